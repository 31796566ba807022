using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// Detects deadlocks between transactions, on the coordinator (paper 4.5). It collects the wait-for graph from all
/// members twice, and aborts a victim only for a cycle that appears in both rounds. Such a cycle really existed at one
/// moment between them, whatever messages were in flight, and a deadlock does not end by itself.
/// </summary>
internal sealed class DeadlockSearch(View view, TimeSpan timeout)
{
    private WaitGraph _graph = new();

    // The cycles of the last finished round of this search.
    private IReadOnlyList<WaitCycle> _suspected = [];

    // The members that have not answered in this round.
    private NodeSet _missing;
    private ulong _round;
    private Instant _since;

    /// <summary>
    /// Starts a search because a transaction has waited for a long time, unless one has started recently.
    /// </summary>
    public void OnSuspected(Instant now, Effects effects)
    {
        // All waiters report repeatedly, so limit the rate. The timeout also abandons a round whose answer was lost.
        if (_round > 0 && now - _since < timeout) return;
        _suspected = [];
        Ask(now, effects);
    }

    public void OnWaitsReported(Instant now, NodeId from, WaitsTold response, Effects effects)
    {
        if (response.Round != _round || !_missing.Contains(from)) return;
        foreach (var known in response.Locks)
            _graph.Add(new ProgramCall(from, view.IncarnationOf(from), known.Number), known);
        foreach (var wait in response.Waits) _graph.Add(wait);
        Invariant.That(view.Contains(from) && response.View == view.Id);
        _missing -= from;
        if (_missing.IsEmpty) Judge(now, effects);
    }

    private void Ask(Instant now, Effects effects)
    {
        _graph = new WaitGraph();
        _missing = view.Nodes;
        _since = now;
        _round++;
        effects.Send(view.Nodes, new WaitsWanted(view.Id, _round));
    }

    /// <summary>Reports each cycle that the previous round has found too to the node of its victim.</summary>
    private void Judge(Instant now, Effects effects)
    {
        var cycles = _graph.FindCycles();
        var before = _suspected;
        _suspected = cycles;
        var isNew = false;
        foreach (var cycle in cycles)
        {
            Invariant.That(view.Contains(cycle.Victim.Node) && cycle.Turn > 0);
            if (before.Any(cycle.IsSameAs))
                effects.Send(
                    cycle.Victim.Node,
                    new DeadlockFound(view.Id, cycle.Victim.Number, cycle.Turn, _graph.OwnersOf(cycle)));
            else isNew = true;
        }

        Invariant.That(_missing.IsEmpty);

        // A second round must confirm the cycles of the first.
        if (isNew && before.Count == 0) Ask(now, effects);
    }
}
