using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Decides whether a peer's configuration and release are compatible with this node's, so that both can be members.
/// </summary>
/// <remarks>
/// Nodes apply a configuration change at different moments and must stay in contact meanwhile, so differences are
/// tolerated for a while. An incarnation that was once compatible still has the same components and node numbers,
/// because these cannot change within an incarnation. Safety does not depend on how long other differences are
/// tolerated: a view requires equal members and votes, and a plan requires equal resources.
/// </remarks>
/// <param name="configurationHash">The hash of the <see cref="SettingList"/> of this node.</param>
internal sealed class PeerCompatibility(ulong configurationHash, TimingOptions timing)
{
    private Instant _tolerateUntil;
    private NodeSet _excludedPeers;

    /// <summary>The protocol levels that this node speaks.</summary>
    public LevelRange SupportedLevels { get; set; }

    /// <summary>The hash of the <see cref="SettingList"/> of this node.</summary>
    public ulong ConfigurationHash => configurationHash;

    /// <summary>Applies a new configuration, and starts the period in which differences are tolerated.</summary>
    /// <returns>The time by which the other nodes must have applied it too.</returns>
    public Instant ApplyConfiguration(Instant now, ClusterConfiguration next)
    {
        TolerateDifferences(now);
        configurationHash = SettingList.Of(next).Hash;
        timing = next.Timing;
        TolerateDifferences(now);
        Invariant.That(_tolerateUntil > now);
        return _tolerateUntil;
    }

    /// <summary>Tolerates differences for at least as long as a node may need to apply a change.</summary>
    public void TolerateDifferences(Instant now)
    {
        Invariant.That(timing.Token > TimeSpan.Zero);
        if (now + timing.TakeUp > _tolerateUntil) _tolerateUntil = now + timing.TakeUp;
    }

    /// <summary>
    /// Returns whether the sender of a heartbeat is compatible, and raises events about any difference.
    /// </summary>
    /// <param name="lastCompatible">The last compatible heartbeat from that node.</param>
    /// <param name="level">The protocol level in force on this node.</param>
    public bool CheckCompatible(
        Instant now, NodeId from, Heartbeat heartbeat, Heartbeat lastCompatible, int level, Effects effects)
    {
        Invariant.That(SupportedLevels.Contains(level));

        // An incarnation has been compatible before if the last compatible heartbeat is one of its own.
        var wasCompatible = lastCompatible.Incarnation == heartbeat.Incarnation;
        if (wasCompatible && heartbeat.Configuration != lastCompatible.Configuration)
        {
            TolerateDifferences(now);
            effects.Raise(new PeerReconfigured(from));
        }

        if (heartbeat.Configuration != configurationHash)
        {
            var isTemporary = wasCompatible && now < _tolerateUntil;
            var isExcluded = !isTemporary && !SettingList.AgreeOnVital(heartbeat.Configuration, configurationHash);
            var mustAdoptLevelFirst = MustAdoptLevelFirst(heartbeat, level);
            effects.Raise(new PeerDiffers(from, heartbeat.Incarnation, isExcluded)
            {
                IsPassing = isTemporary, LowLevel = heartbeat.Newest > heartbeat.Level ? heartbeat.Level : 0,
                OwnLevel = level, Level = heartbeat.Level, Cluster = heartbeat.History?.Cluster ?? 0,
                Watchdog = heartbeat.Watchdog, IsPremature = mustAdoptLevelFirst,
                IsServing = heartbeat.History?.State == ServiceState.Serving,
            });
            if (isExcluded) _excludedPeers += from;
            if (isExcluded || mustAdoptLevelFirst) return false;
        }

        if (_excludedPeers.Contains(from))
        {
            _excludedPeers -= from;
            effects.Raise(new PeerReconfigured(from));
        }

        var reason = DescribeLevelMismatch(heartbeat, level);
        if (reason == "") return true;
        effects.Raise(new PeerDiffers(from, heartbeat.Incarnation, IsKeptOut: true, reason));
        return false;
    }

    /// <summary>
    /// Returns whether a new node must adopt our protocol level before it is accepted. A node with an empty store
    /// starts at the oldest level, which cannot report its watchdog, and adopts ours when it hears this node. A view
    /// agreed before that would leave its watchdog unknown and the node impossible to fence
    /// (a-new-node-with-an-old-file-is-reset-by-its-pill). A node that already has a view is exempt, because it may
    /// never adopt a level.
    /// </summary>
    private static bool MustAdoptLevelFirst(Heartbeat heartbeat, int level) => level >= FeatureLevel.Identity
        && heartbeat is { Level: < FeatureLevel.Identity, Beacon: 0 } && heartbeat.Newest >= level;

    /// <summary>
    /// Returns why the protocol levels are incompatible, or an empty string if they are not. A node that does not speak
    /// the level in force cannot be a member, and reports that itself.
    /// </summary>
    private string DescribeLevelMismatch(Heartbeat heartbeat, int level)
    {
        if (!SupportedLevels.Contains(heartbeat.Level))
            return $"it is at protocol level {heartbeat.Level}, and this node speaks {SupportedLevels}";
        var peerLevels = new LevelRange(heartbeat.Oldest, heartbeat.Newest);
        return peerLevels.Contains(level)
            ? ""
            : $"this node is at protocol level {level}, and that one speaks {peerLevels}";
    }
}
