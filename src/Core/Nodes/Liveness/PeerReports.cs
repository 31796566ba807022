using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Reports to administrators and clients how this node assesses its peers, and why (paper 4.2.1). No cluster decision
/// depends on these reports.
/// </summary>
/// <param name="heard">By node index: the last heartbeat of each peer.</param>
/// <param name="networks">The names of the networks; empty if there is only one.</param>
internal sealed class PeerReports(
    NodeId self, NodeSet others, FailureDetector detector, RoundTrips trips, DiskWatch disk, SizeProbes probes,
    Heartbeat[] heard, Func<NodeId, string> nameOf, IReadOnlyList<string> networks)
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

    // What was last reported: the assessment of each peer by node index, and the failure detector's two sets.
    private Judgement[] _reported = new Judgement[heard.Length];
    private (NodeSet Suspects, NodeSet Returning) _sets;

    // The peers for which the condition of a network has changed since the last report.
    private NodeSet _withOtherNetworks;

    /// <summary>Whether something that affects an assessment may have changed since the last report.</summary>
    public bool HasUpdates { get; set; }

    /// <summary>The monitor of redundant networks; null if there is only one network.</summary>
    public NetworkWatch? Networks { get; private set; } = networks.Count > 1 ? new(self, networks) : null;

    public IEnumerable<Finding> Findings
    {
        get
        {
            Invariant.That(!probes.Narrow.Contains(self));
            foreach (var finding in OfNetworks) yield return finding;
            if (disk.IsSlow) yield return SlowDisk.Of();
            var narrow = probes.Narrow & detector.Hears;
            if (!narrow.IsEmpty) yield return LowMtu.Of(NamesOf(narrow));
        }
    }

    private IEnumerable<Finding> OfNetworks =>
        from network in (Networks?.Names ?? []).Index()
        let peers = Networks?.ImpairedOn(network.Index, detector.Hears) ?? NodeSet.Empty
        where !peers.IsEmpty
        select ImpairedNetwork.About(network.Item, NamesOf(peers));

    public void Reconfigure(NodeSet peers, Heartbeat[] heartbeats, IReadOnlyList<string> next)
    {
        Invariant.That(heartbeats.Length >= peers.IndexLimit && !peers.Contains(self));
        Networks?.Forget(others - peers);
        others = peers;
        heard = heartbeats;
        peers.MakeRoomIn(ref _reported);

        if (next.SequenceEqual(Networks?.Names ?? [])) return;
        Networks = next.Count > 1 ? new(self, next) : null;
        HasUpdates = true;
        _withOtherNetworks = detector.Hears;
    }

    public void Receive(Instant now, NodeId from, NetworkBeat beat)
    {
        Invariant.That(others.Contains(detector.Hears));
        if (!detector.Hears.Contains(from)) return;
        var hasChanged = Networks?.Receive(now, from, beat, detector.Pace.Heartbeat) == true;
        if (!hasChanged) return;
        HasUpdates = true;
        _withOtherNetworks += from;
    }

    /// <summary>
    /// Raises an event for each peer whose assessment has changed. It is called only once per heartbeat, so that the
    /// log does not show the brief moment in which only one of two connecting nodes hears the other.
    /// </summary>
    public void ReportChanges(Instant now, Effects effects)
    {
        if (!HasUpdates && _sets == (detector.Suspects, detector.Returning)) return;
        Invariant.That(others.Contains(detector.Suspects | detector.Returning));
        HasUpdates = false;
        _sets = (detector.Suspects, detector.Returning);
        foreach (var peer in others)
        {
            var judgement = Judge(peer);
            if (judgement == _reported[peer.Index] && !_withOtherNetworks.Contains(peer)) continue;
            _reported[peer.Index] = judgement;
            effects.Raise(new PeerJudged(peer, EvidenceOf(peer, now)));
            if (Networks is not null) effects.Raise(new NetworksJudged(peer));
        }

        _withOtherNetworks = NodeSet.Empty;
    }

    public LivenessTold All(Instant now)
    {
        Invariant.That(!others.Contains(self));
        var all = new List<PeerEvidence>();
        foreach (var peer in others) all.Add(EvidenceOf(peer, now));
        return new LivenessTold(all);
    }

    public List<StatusValue> Status()
    {
        Invariant.That(others.Contains(detector.Hears));
        var values = new List<StatusValue>();
        if (detector.Processor.IsSlow) values.Add(new("slow processor", Flag: true));
        if (Networks is { } watch)
        {
            var impairedPerNetwork = watch.Names.Select((_, i) => watch.ImpairedOn(i, detector.Hears).Count);
            values.Add(ImpairedLinks.Of(impairedPerNetwork.Sum()));
        }
        else if ((detector.Lossy & detector.Hears) is { IsEmpty: false } lossy)
        {
            values.Add(ImpairedLinks.Of(lossy.Count));
        }

        foreach (var peer in detector.Hears)
            if (trips.To(peer) is { } trip)
                values.Add(new($"microseconds to {nameOf(peer)} and back", trip.Ticks / TimeSpan.TicksPerMicrosecond));
        return values;
    }

    public void Describe(StateText state)
    {
        Invariant.That(!detector.Lossy.Contains(self));
        state.Add("hears", detector.Hears);
        foreach (var peer in detector.Hears) state.Add($"{state.NameOf(peer)} hears", heard[peer.Index].Hears);
        if (!detector.Lossy.IsEmpty) state.Add("loses many heartbeats of", detector.Lossy);
        if (!probes.Narrow.IsEmpty) state.Add("gets no large packets from", probes.Narrow & others);
        if (disk.IsSlow) state.Add("has a slow disk", true);
        if (detector.Processor.IsSlow) state.Add("has a slow processor", true);
    }

    private string NamesOf(NodeSet peers)
    {
        Invariant.That(others.Contains(peers));
        return string.Join(", ", peers.Select(nameOf));
    }

    private PeerEvidence EvidenceOf(NodeId peer, Instant now)
    {
        var state = detector[peer];
        var judged = Judge(peer);
        var isHeard = detector.Hears.Contains(peer);
        Invariant.That(state.IsHeard == (judged.Condition != PeerCondition.Unknown));
        var silence = state.IsHeard && state.SilentSince < now ? now - state.SilentSince : TimeSpan.Zero;
        return new PeerEvidence(
            nameOf(peer), judged.Condition, silence, detector.SuspicionOf(peer, silence), state.Missed, state.IsClosed,
            judged.IsLossy, judged.IsLossyThere, judged.IsOneWay, judged.HasSlowDisk, judged.HasSlowProcessor,
            isHeard ? trips.To(peer) : null, judged.LacksCarrier,
            isHeard && Networks is not null ? Networks.EvidenceOf(peer, now) : []);
    }

    /// <summary>
    /// Returns the current assessment of a peer. A silent peer's last heartbeat is out of date, and is ignored.
    /// </summary>
    private Judgement Judge(NodeId peer)
    {
        Invariant.That(others.Contains(peer));
        var heartbeat = heard[peer.Index];
        var isHeard = detector.Hears.Contains(peer);
        return new Judgement(
            Condition: detector.ConditionOf(peer),
            IsLossy: detector.Lossy.Contains(peer),
            IsLossyThere: isHeard && heartbeat.Doubts.Contains(self),
            IsOneWay: isHeard && !heartbeat.Hears.Contains(self),
            HasSlowDisk: isHeard && heartbeat.Doubts.Contains(peer), // A node with a slow disk lists itself.
            HasSlowProcessor: isHeard && heartbeat.HasSlowProcessor,
            LacksCarrier: !isHeard && !detector.HasCarrier);
    }

    /// <summary>The fields of <see cref="PeerEvidence"/> whose change causes a report.</summary>
    private readonly record struct Judgement(
        PeerCondition Condition, bool IsLossy, bool IsLossyThere, bool IsOneWay, bool HasSlowDisk,
        bool HasSlowProcessor, bool LacksCarrier);
}
