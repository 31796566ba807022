using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Reports to administrators and clients how this node assesses its peers, and why (paper 4.2.1). No cluster decision
/// depends on these reports.
/// </summary>
/// <param name="lastHeartbeats">By node index: the last heartbeat of each peer.</param>
/// <param name="networks">The names of the networks; empty if there is only one.</param>
internal sealed class PeerReporter(
    NodeId self, NodeSet others, FailureDetector detector, RoundTripTracker roundTrips, SlowDiskDetector disk,
    PacketSizeProber probes,
    Heartbeat[] lastHeartbeats, Func<NodeId, string> nameOf, IReadOnlyList<string> networks)
{
    public static readonly Gauge ImpairedLinks = new("liveness", "impaired links");

    private static readonly FindingKind ImpairedNetwork = new(
        "network-impaired", "finds the network {network} lossy or down to {peers}; {remedy}",
        "check its cables and switches");

    private static readonly FindingKind SlowDisk = new(
        "disk-slow", "has a slow disk, so the others recover without it",
        "check the disk of its data directory, and what else writes to it");

    private static readonly FindingKind LowMtu = new(
        "large-packets-lost", "gets no large packets from {peers}; {remedy}",
        "raise the MTU of the path to at least 1280");

    // By node index: the assessment that was last reported for each peer.
    private Assessment[] _reported = new Assessment[lastHeartbeats.Length];

    // The failure detector's suspect and returning peers at the last report. The detector changes these sets without
    // setting HasUpdates, so ReportChanges compares them itself.
    private (NodeSet Suspects, NodeSet Returning) _reportedSuspectsAndReturning;

    // The peers for which the condition of a network has changed since the last report.
    private NodeSet _peersWithNetworkChanges;

    /// <summary>Whether something that affects an assessment may have changed since the last report.</summary>
    public bool HasUpdates { get; set; }

    /// <summary>The monitor of redundant networks; null if there is only one network.</summary>
    public NetworkMonitor? Networks { get; private set; } = networks.Count > 1 ? new(self, networks) : null;

    public IEnumerable<Finding> Findings
    {
        get
        {
            Invariant.That(!probes.NarrowPeers.Contains(self));
            foreach (var finding in NetworkFindings) yield return finding;
            if (disk.IsSlow) yield return SlowDisk.Of();

            // A narrow peer is one from which large packets get lost.
            var narrow = probes.NarrowPeers & detector.Hears;
            if (!narrow.IsEmpty) yield return LowMtu.Of(JoinNames(narrow));
        }
    }

    /// <summary>A finding for each redundant network that is lossy or down to a peer that is still heard.</summary>
    private IEnumerable<Finding> NetworkFindings
    {
        get
        {
            foreach (var (index, name) in (Networks?.Names ?? []).Index())
            {
                var peers = Networks?.FindImpairedPeers(index, detector.Hears) ?? NodeSet.Empty;
                if (!peers.IsEmpty) yield return ImpairedNetwork.About(name, JoinNames(peers));
            }
        }
    }

    public void Reconfigure(NodeSet peers, Heartbeat[] heartbeats, IReadOnlyList<string> networkNames)
    {
        Invariant.That(heartbeats.Length >= peers.IndexLimit && !peers.Contains(self));
        Networks?.Forget(others - peers);
        others = peers;
        lastHeartbeats = heartbeats;
        peers.MakeRoomIn(ref _reported);

        // If the list of networks has changed, discard what was measured, and report every peer again.
        if (networkNames.SequenceEqual(Networks?.Names ?? [])) return;
        Networks = networkNames.Count > 1 ? new(self, networkNames) : null;
        HasUpdates = true;
        _peersWithNetworkChanges = detector.Hears;
    }

    /// <summary>Records a beat, the message by which a peer tests one of several redundant networks.</summary>
    public void Receive(Instant now, NodeId from, NetworkBeat beat)
    {
        Invariant.That(others.Contains(detector.Hears));
        if (!detector.Hears.Contains(from)) return;
        var hasChanged = Networks?.Receive(now, from, beat, detector.Timing.Heartbeat) == true;
        if (!hasChanged) return;
        HasUpdates = true;
        _peersWithNetworkChanges += from;
    }

    /// <summary>
    /// Raises an event for each peer whose assessment has changed. It is called only once per heartbeat, so that the
    /// log does not show the brief moment in which only one of two connecting nodes hears the other.
    /// </summary>
    public void ReportChanges(Instant now, Effects effects)
    {
        var haveSetsChanged = _reportedSuspectsAndReturning != (detector.Suspects, detector.Returning);
        if (!HasUpdates && !haveSetsChanged) return;
        Invariant.That(others.Contains(detector.Suspects | detector.Returning));
        HasUpdates = false;
        _reportedSuspectsAndReturning = (detector.Suspects, detector.Returning);
        foreach (var peer in others)
        {
            var assessment = Assess(peer);
            if (assessment == _reported[peer.Index] && !_peersWithNetworkChanges.Contains(peer)) continue;
            _reported[peer.Index] = assessment;
            effects.Raise(new PeerJudged(peer, GetEvidence(peer, now)));
            if (Networks is not null) effects.Raise(new NetworksJudged(peer));
        }

        _peersWithNetworkChanges = NodeSet.Empty;
    }

    public LivenessTold AssessAllPeers(Instant now)
    {
        Invariant.That(!others.Contains(self));
        var all = new List<PeerEvidence>();
        foreach (var peer in others) all.Add(GetEvidence(peer, now));
        return new LivenessTold(all);
    }

    public List<StatusValue> GetStatusValues()
    {
        Invariant.That(others.Contains(detector.Hears));
        var values = new List<StatusValue>();
        if (detector.Processor.IsSlow) values.Add(new("slow processor", Flag: true));

        // With redundant networks, each network to each peer counts as a link. Otherwise each lossy peer counts as one.
        if (Networks is { } networkMonitor)
        {
            var impairedPerNetwork =
                networkMonitor.Names.Select((_, i) => networkMonitor.FindImpairedPeers(i, detector.Hears).Count);
            values.Add(ImpairedLinks.CreateValue(impairedPerNetwork.Sum()));
        }
        else if ((detector.Lossy & detector.Hears) is { IsEmpty: false } lossy)
        {
            values.Add(ImpairedLinks.CreateValue(lossy.Count));
        }

        foreach (var peer in detector.Hears)
            if (roundTrips.GetLastRoundTrip(peer) is { } trip)
                values.Add(new($"microseconds to {nameOf(peer)} and back", trip.Ticks / TimeSpan.TicksPerMicrosecond));
        return values;
    }

    public void Describe(StateText state)
    {
        Invariant.That(!detector.Lossy.Contains(self));
        state.Add("hears", detector.Hears);
        foreach (var peer in detector.Hears) state.Add($"{state.NameOf(peer)} hears", lastHeartbeats[peer.Index].Hears);
        if (!detector.Lossy.IsEmpty) state.Add("loses many heartbeats of", detector.Lossy);
        if (!probes.NarrowPeers.IsEmpty) state.Add("gets no large packets from", probes.NarrowPeers & others);
        if (disk.IsSlow) state.Add("has a slow disk", true);
        if (detector.Processor.IsSlow) state.Add("has a slow processor", true);
    }

    private string JoinNames(NodeSet peers)
    {
        Invariant.That(others.Contains(peers));
        return string.Join(", ", peers.Select(nameOf));
    }

    /// <summary>Returns the assessment of a peer, with the measurements behind it.</summary>
    private PeerEvidence GetEvidence(NodeId peer, Instant now)
    {
        var state = detector[peer];
        var assessment = Assess(peer);
        var isHeard = detector.Hears.Contains(peer);
        Invariant.That(state.WasEverHeard == (assessment.Condition != PeerCondition.Unknown));
        var silence = state.WasEverHeard && state.SilentSince < now ? now - state.SilentSince : TimeSpan.Zero;
        var suspicionPercent = detector.GetSuspicionPercent(peer, silence);
        TimeSpan? roundTrip = isHeard ? roundTrips.GetLastRoundTrip(peer) : null;
        return new PeerEvidence(
            nameOf(peer), assessment.Condition, silence, suspicionPercent, state.MissedHeartbeats, state.IsPortClosed,
            assessment.IsLossy, assessment.IsLossyThere, assessment.IsOneWay, assessment.HasSlowDisk,
            assessment.HasSlowProcessor, roundTrip, assessment.LacksCarrier,
            isHeard && Networks is not null ? Networks.GetEvidence(peer, now) : []);
    }

    /// <summary>
    /// Returns the current assessment of a peer. A silent peer's last heartbeat is out of date, and is ignored.
    /// </summary>
    private Assessment Assess(NodeId peer)
    {
        Invariant.That(others.Contains(peer));
        var heartbeat = lastHeartbeats[peer.Index];
        var isHeard = detector.Hears.Contains(peer);

        // A heartbeat's Doubts lists the nodes from which its sender has a bad link, and the sender if its disk is
        // slow.
        return new Assessment(
            Condition: detector.GetCondition(peer),
            IsLossy: detector.Lossy.Contains(peer),
            IsLossyThere: isHeard && heartbeat.Doubts.Contains(self),
            IsOneWay: isHeard && !heartbeat.Hears.Contains(self),
            HasSlowDisk: isHeard && heartbeat.Doubts.Contains(peer),
            HasSlowProcessor: isHeard && heartbeat.HasSlowProcessor,
            LacksCarrier: !isHeard && !detector.HasCarrier);
    }

    /// <summary>The fields of <see cref="PeerEvidence"/> whose change causes a report.</summary>
    /// <param name="Condition">Whether the peer is alive, suspect, dead and so on.</param>
    /// <param name="IsLossy">This node misses many of the peer's heartbeats.</param>
    /// <param name="IsLossyThere">The peer reports that the link from this node is bad.</param>
    /// <param name="IsOneWay">This node hears the peer, but the peer does not hear this node.</param>
    /// <param name="HasSlowDisk">The peer reports that its disk is slow.</param>
    /// <param name="HasSlowProcessor">The peer reports that its timers fire late.</param>
    /// <param name="LacksCarrier">The peer is silent, and this node's own network interface has no carrier.</param>
    private readonly record struct Assessment(
        PeerCondition Condition, bool IsLossy, bool IsLossyThere, bool IsOneWay, bool HasSlowDisk,
        bool HasSlowProcessor, bool LacksCarrier);
}
