using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Announces that this node is leaving. It repeats a goodbye message until every peer has reacted by no longer counting
/// this node as heard, but for at most a token. The repetition matters if this node has no quorum, because the goodbye
/// is then the only notice that the peers get. A peer that missed it would consider this node lost, and have it fenced.
/// </summary>
internal sealed class DepartureAnnouncer(TimingOptions timing)
{
    // The peers that may not have received the goodbye yet.
    private NodeSet _unawarePeers;
    private Instant _deadline;
    private bool _hasFinished;

    public bool HasBegun { get; private set; }

    /// <summary>
    /// The peers that are fenced but may still be running. They get no goodbye, because they would treat it as
    /// permission to continue alone.
    /// </summary>
    public NodeSet Fenced { get; set; }

    /// <summary>Whether this node detaches: its daemon stops, but its resources keep running.</summary>
    public bool IsDetaching { get; set; }

    public void ApplyTiming(TimingOptions next) => timing = next;

    /// <summary>Sends the first goodbye to all other nodes, but waits only for those that are in contact.</summary>
    public void Begin(Instant now, NodeSet others, Connectivity connectivity, ulong incarnation, Effects effects)
    {
        var peers = connectivity.Reachable - connectivity.Self;
        Invariant.That(others.Contains(peers));
        if (HasBegun) return;
        HasBegun = true;
        _unawarePeers = peers - Fenced;
        _deadline = now + timing.Token;
        effects.Send(others - Fenced, CreateGoodbye(incarnation));
        FinishIfDone(now, effects);
    }

    /// <summary>Stops waiting for a peer that no longer hears this node, or has itself shut down.</summary>
    public void StopWaitingFor(NodeId peer, Instant now, Effects effects)
    {
        Invariant.That(HasBegun);
        _unawarePeers -= peer;
        FinishIfDone(now, effects);
    }

    /// <summary>Sends the goodbye again, and sets the heartbeat timer that triggers the next repetition.</summary>
    public void RepeatGoodbye(Instant now, ulong incarnation, Effects effects)
    {
        Invariant.That(HasBegun);
        effects.Send(_unawarePeers, CreateGoodbye(incarnation));
        effects.After(timing.Heartbeat, BeatDue.Instance);
        FinishIfDone(now, effects);
    }

    private Message CreateGoodbye(ulong incarnation) =>
        IsDetaching ? new DetachGoodbye(incarnation) : new Goodbye(incarnation);

    private void FinishIfDone(Instant now, Effects effects)
    {
        var isStillWaiting = !_unawarePeers.IsEmpty && now < _deadline;
        if (_hasFinished || isStillWaiting) return;
        _hasFinished = true;
        effects.Raise(new GoodbyeSaid());
    }
}
