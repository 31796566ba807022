using Ocf.Charts;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Builds the timeline bands of each node. A band is a stretch of time in which the node's state stays the same:
/// whether it has power, whether its daemon runs, its view, and whether it has quorum. Power and daemon state are the
/// simulator's ground truth. View and quorum are what the node believes.
/// </summary>
internal sealed class NodeBands
{
    private const int StartRank = 0, QuorumRank = 1, StopRank = 2;

    private readonly TimelineRun _run;
    private readonly NodeSnapshot[] _states;
    private readonly List<Band>[] _bands;

    // The band that is still open for each node: its start time, the event that started it, and its appearance.
    private readonly long[] _openSince;
    private readonly long[] _openEvent;
    private readonly (string Style, string Text)[] _openAppearance;

    private NodeBands(TimelineRun run)
    {
        _run = run;
        var count = run.Scenario.Cluster.Nodes.Count;
        _states = [.. Enumerable.Range(0, count).Select(i => new NodeSnapshot(new NodeId((byte)i), count))];
        _bands = [.. _states.Select(_ => new List<Band>())];
        _openSince = new long[count];
        _openEvent = new long[count];
        _openAppearance = [.. _states.Select(state => state.Describe(isSplit: false))];
    }

    /// <summary>Returns the bands of all nodes, by node index.</summary>
    public static IReadOnlyList<IReadOnlyList<Band>> Build(TimelineRun run)
    {
        var bands = new NodeBands(run);
        foreach (var change in CollectChanges(run)) bands.Apply(change);
        for (var i = 0; i < bands._states.Length; i++) bands.CloseBand(i, run.End);
        return bands._bands;
    }

    private void Apply(Change change)
    {
        var state = _states[change.Node.Index];
        if (change.QuorumDecision is { } decided)
        {
            state.View = decided.View;
            state.Quorate = decided.Quorate;
        }
        else Apply(state, change);

        // Check all nodes, because one node's change can start or end a split brain for another.
        for (var i = 0; i < _states.Length; i++)
        {
            var isSplit = Array.Exists(_states, _states[i].IsInSplitBrainWith);
            var appearance = _states[i].Describe(isSplit);
            if (appearance == _openAppearance[i]) continue;
            CloseBand(i, change.Time);
            _openAppearance[i] = appearance;
            _openSince[i] = change.Time;
            _openEvent[i] = change.Number;
        }
    }

    private static void Apply(NodeSnapshot state, Change change)
    {
        switch (change.TimelineEntry)
        {
            case PowerChanged { IsOn: var isOn }:
                state.HasPower = isOn;
                state.WasFenced = !isOn && change.IsFenced;
                break;
            case DaemonChanged { IsRunning: true }:
                state.IsRunning = true;
                state.IsFrozen = false;
                state.View = null;
                state.Quorate = false;
                break;
            case DaemonChanged:
                state.IsRunning = false;
                state.View = null;
                state.Quorate = false;
                break;
            case DaemonFrozen { IsFrozen: var isFrozen }:
                state.IsFrozen = isFrozen;
                break;
        }
    }

    private void CloseBand(int node, long now)
    {
        if (now <= _openSince[node]) return;
        _bands[node].Add(
            new Band(_openSince[node], now, _openAppearance[node].Style, _openAppearance[node].Text, _openEvent[node]));
    }

    /// <summary>Merges the nodes' key events and quorum decisions in the order in which they occurred.</summary>
    private static IEnumerable<Change> CollectChanges(TimelineRun run)
    {
        var changes = new List<Change>();
        foreach (var keyEvent in run.Result.Story)
        {
            if (keyEvent.Node is not { } node) continue;
            var isStop = keyEvent.What is DaemonChanged { IsRunning: false } or PowerChanged { IsOn: false };
            var rank = isStop ? StopRank : StartRank;

            // Whether a fence device cut this node's power at this very moment.
            var isFenced = run.Result.Fencing.Any(entry => entry.Target == node && entry.Time == keyEvent.Time
                && entry.Kind is FencingKind.Cut or FencingKind.CutInstead);
            changes.Add(
                new Change(keyEvent.Number, rank, keyEvent.Time, node, keyEvent.What, isFenced, QuorumDecision: null));
        }

        foreach (var step in run.Recording.Steps)
        {
            if (step.Happened is not QuorumDecided decided) continue;

            // Events are numbered from 1.
            var time = run.Recording.Events[(int)step.Number - 1].Time;
            changes.Add(
                new Change(step.Number, QuorumRank, time, step.Node, TimelineEntry: null, IsFenced: false, decided));
        }

        return changes.OrderBy(change => change.Number).ThenBy(change => change.Rank);
    }

    /// <summary>
    /// A change of one node: either an entry of the run's timeline (<paramref name="TimelineEntry"/>), such as a power
    /// cut, or a quorum decision (<paramref name="QuorumDecision"/>). The other of the two is null.
    /// </summary>
    /// <param name="Number">The number of the simulator event in which the change occurred.</param>
    /// <param name="Rank">The order within one event: starts first, then quorum decisions, then stops.</param>
    private sealed record Change(
        long Number, int Rank, long Time, NodeId Node, Happening? TimelineEntry, bool IsFenced,
        QuorumDecided? QuorumDecision);
}
