using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// Detects deadlocks between transactions, on the coordinator (paper 4.5). It collects the wait-for graph from all
/// members twice, and aborts a victim only for a cycle that appears in both rounds. Such a cycle really existed at one
/// moment between them, whatever messages were in flight, and a deadlock does not end by itself.
/// </summary>
internal sealed class DeadlockDetector(View view, TimeSpan timeout)
    // Which transaction waits for which, as the members have reported it in this round.
{
    private WaitGraph _graph = new();

    // The cycles of the last finished round of this search.
    private IReadOnlyList<WaitCycle> _suspectedCycles = [];

    // The members that have not answered in this round.
    private NodeSet _awaitedMembers;
    private ulong _round;
    private Instant _roundStartedAt;

    /// <summary>
    /// Starts a search because a transaction has waited for a long time, unless one has started recently.
    /// </summary>
    public void OnSuspected(Instant now, Effects effects)
    {
        // All waiters report repeatedly, so limit the rate. The timeout also abandons a round whose answer was lost.
        if (_round > 0 && now - _roundStartedAt < timeout) return;
        _suspectedCycles = [];
        StartRound(now, effects);
    }

    public void OnWaitsReported(Instant now, NodeId from, WaitsTold response, Effects effects)
    {
        if (response.Round != _round || !_awaitedMembers.Contains(from)) return;

        // Add the member's part of the graph: its transactions' locks, each under the client call that owns it, and
        // the waits between them.
        foreach (var reported in response.Locks)
            _graph.Add(new ProgramCall(from, view.IncarnationOf(from), reported.Number), reported);
        foreach (var wait in response.Waits) _graph.Add(wait);
        Invariant.That(view.Contains(from) && response.View == view.Id);
        _awaitedMembers -= from;
        if (_awaitedMembers.IsEmpty) FinishRound(now, effects);
    }

    private void StartRound(Instant now, Effects effects)
    {
        _graph = new WaitGraph();
        _awaitedMembers = view.Nodes;
        _roundStartedAt = now;
        _round++;
        effects.Send(view.Nodes, new WaitsWanted(view.Id, _round));
    }

    /// <summary>
    /// Finds the cycles of this round. A cycle that the previous round has found too is a real deadlock. It is reported
    /// to the node of its victim, the transaction that is to be aborted.
    /// </summary>
    private void FinishRound(Instant now, Effects effects)
    {
        var cycles = _graph.FindCycles();
        var previousCycles = _suspectedCycles;
        _suspectedCycles = cycles;
        var hasUnconfirmedCycle = false;
        foreach (var cycle in cycles)
        {
            Invariant.That(view.Contains(cycle.Victim.Node) && cycle.VictimRequestNumber > 0);
            var isConfirmed = previousCycles.Any(cycle.IsSameAs);
            if (!isConfirmed)
            {
                hasUnconfirmedCycle = true;
                continue;
            }

            var deadlock = new DeadlockFound(
                view.Id, cycle.Victim.Number, cycle.VictimRequestNumber, _graph.FormatTransactions(cycle));
            effects.Send(cycle.Victim.Node, deadlock);
        }

        Invariant.That(_awaitedMembers.IsEmpty);

        // Only the first round of a search has no previous cycles. A second round must confirm what it has found.
        var isFirstRound = previousCycles.Count == 0;
        if (hasUnconfirmedCycle && isFirstRound) StartRound(now, effects);
    }
}
