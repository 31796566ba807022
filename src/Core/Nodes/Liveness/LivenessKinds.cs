using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Registers the variants of the liveness component, <see cref="HeartbeatLiveness"/>. They differ in how long a peer
/// may be silent.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class LivenessKinds
{
    /// <summary>The variant with a fixed timeout: each peer may be silent for the token timeout.</summary>
    public static ComponentKind Fixed { get; } = new("liveness", "heartbeat", Family: 1)
    {
        RunsOnRemoteNodes = true,
        Create = node => CreateComponent(node, createDetector: null),
        Messages =
        [
            Heartbeat.Wire, Goodbye.Wire, GetLiveness.Wire, LivenessTold.Wire, NetworkBeat.Wire, ProbesAsked.Wire,
            DetachGoodbye.Wire, SizeProbe.Wire, IncarnationTooLow.Wire, HistoryDiffers.Wire, KeepAlive.Wire,
        // Hears lists the events that the component receives. Commands are those that a local client may also send.
        ],
        Hears =
        [
            typeof(BeaconSet), typeof(Departing), typeof(PortClosed), typeof(CarrierChanged), typeof(DiskAnswered),
            typeof(Reconfigured), typeof(DeliveryStalled), typeof(PeersFenced), typeof(IncarnationsKnown),
            typeof(ClusterIdentified), typeof(ServiceChanged), typeof(DifferencesExpected), typeof(PeersIgnored),
        ],
        Commands = [typeof(PortClosed), typeof(CarrierChanged)],
        // Raises lists the events for other components, and Tells those that are only for observers such as logs.
        Raises =
        [
            typeof(ConnectivityChanged), typeof(PeerDiffers), typeof(PeerReconfigured), typeof(PeerLeft),
            typeof(DiskAsked), typeof(PeerJudged), typeof(NewerGenerationSeen), typeof(RivalsChanged),
            typeof(RivalsGone), typeof(ImpairmentChanged), typeof(TimerWasLate),
        ],
        Tells = [typeof(GoodbyeSaid), typeof(NetworksJudged), typeof(IncarnationRefused)],
        // The component receives an event only after the writes that caused the event are on disk.
        HearsLate = true,
    };

    /// <summary>The variant that declares a peer dead sooner if its heartbeats have been arriving steadily.</summary>
    public static ComponentKind Adaptive { get; } =
        With("adaptive", (node, _) => new AdaptiveLinkDetector(node.Configuration.Timing));

    /// <summary>Creates a liveness kind with custom link detectors, for a plug-in to export.</summary>
    /// <param name="detectorOf">
    /// Creates the detector for the link from a peer. If it returns null, that link's timeout is a token.
    /// </param>
    public static ComponentKind With(string name, Func<ComponentContext, NodeId, ILinkDetector?> detectorOf) =>
        Fixed with { Name = name, Create = node => CreateComponent(node, peer => detectorOf(node, peer)) };

    private static HeartbeatLiveness CreateComponent(
        ComponentContext node, Func<NodeId, ILinkDetector?>? createDetector)
    {
        return new HeartbeatLiveness(
            node.Self,
            node.Configuration.AllNodes,
            node.Configuration.Timing,
            SettingList.Of(node.Configuration).Hash,
            peer => node.Configuration.NameOf(peer),
            createDetector,
            node.Configuration.Networks)
        {
            MayActAlone = AllowsActingWithoutMajority(node.Configuration),
            Watchdog = node.Configuration.GetWatchdogKey(node.Self),
        };
    }

    /// <summary>
    /// Whether a partition without a majority of the configured votes can act: as one half of a two-node cluster,
    /// through a quorum rule such as a tie-breaker, or because the loss of quorum is ignored.
    /// </summary>
    internal static bool AllowsActingWithoutMajority(ClusterConfiguration configuration) =>
        PairRules.HalfHasQuorum(configuration) || configuration.Quorum.HasRules
        || configuration.Properties.NoQuorumPolicy == NoQuorumPolicy.Ignore;
}
