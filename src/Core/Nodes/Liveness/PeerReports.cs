using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Tells administrators and programs how this node judges its peers, and why (paper 4.2.1). No decision of the cluster
/// depends on these reports.
/// </summary>
/// <param name="heard">By node index: the last heartbeat of each peer.</param>
internal sealed class PeerReports(
    NodeId self, NodeSet others, FailureDetector detector, RoundTrips trips, Heartbeat[] heard,
    Func<NodeId, string> nameOf)
{
    private Judgement[] _told = new Judgement[heard.Length];
    private (NodeSet Suspects, NodeSet Returning) _sets;

    /// <summary>A heartbeat or a goodbye has brought news since the last report.</summary>
    public bool HasNews { get; set; }

    public void Take(NodeSet peers, Heartbeat[] said)
    {
        Invariant.That(said.Length >= peers.IndexLimit && !peers.Contains(self));
        (others, heard) = (peers, said);
        peers.MakeRoomIn(ref _told);
    }

    /// <summary>
    /// Reports what has changed. Once in a heartbeat is often enough, and spares the log the moment in which only one
    /// of two nodes that meet hears the other.
    /// </summary>
    public void TellChanges(Instant now, Effects effects)
    {
        if (!HasNews && _sets == (detector.Suspects, detector.Returning)) return;
        Invariant.That(others.Contains(detector.Suspects | detector.Returning));
        (HasNews, _sets) = (false, (detector.Suspects, detector.Returning));
        foreach (var peer in others)
        {
            var judgement = Judge(peer);
            if (judgement == _told[peer.Index]) continue;
            _told[peer.Index] = judgement;
            effects.Raise(new PeerJudged(peer, EvidenceOf(peer, now)));
        }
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
        foreach (var peer in detector.Hears)
            if (trips.To(peer) is { } trip)
                values.Add(new($"microseconds to {nameOf(peer)} and back", trip.Ticks / TimeSpan.TicksPerMicrosecond));
        return values;
    }

    private PeerEvidence EvidenceOf(NodeId peer, Instant now)
    {
        var (state, judged) = (detector[peer], Judge(peer));
        Invariant.That(state.IsHeard == (judged.Condition != PeerCondition.Unknown));
        var silence = state.IsHeard && state.LastHeard < now ? now - state.LastHeard : TimeSpan.Zero;
        return new PeerEvidence(
            nameOf(peer), judged.Condition, silence, detector.SuspicionOf(peer, silence), state.Missed, state.IsClosed,
            judged.IsLossy, judged.IsLossyThere, judged.IsOneWay, judged.HasSlowDisk, judged.HasSlowProcessor,
            detector.Hears.Contains(peer) ? trips.To(peer) : null, judged.LacksCarrier);
    }

    /// <summary>What a silent peer said last is out of date, so it is left out.</summary>
    private Judgement Judge(NodeId peer)
    {
        Invariant.That(others.Contains(peer));
        var (said, isHeard) = (heard[peer.Index], detector.Hears.Contains(peer));
        return new Judgement(
            detector.ConditionOf(peer), detector.Lossy.Contains(peer), isHeard && said.Doubts.Contains(self),
            isHeard && !said.Hears.Contains(self), isHeard && said.Doubts.Contains(peer),
            isHeard && said.HasSlowProcessor, !isHeard && !detector.HasCarrier);
    }

    private readonly record struct Judgement(
        PeerCondition Condition, bool IsLossy, bool IsLossyThere, bool IsOneWay, bool HasSlowDisk,
        bool HasSlowProcessor, bool LacksCarrier);
}
