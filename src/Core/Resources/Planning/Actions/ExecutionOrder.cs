using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Sorts the planned steps topologically, so that each comes after the steps that it waits for. A step is a
/// <see cref="ClusterAction"/> of the action graph.
/// </summary>
internal static class ExecutionOrder
{
    /// <summary>
    /// Returns the steps in execution order. Among the ready steps, the one with the lowest index comes next. Steps
    /// that wait for each other in a cycle are forbidden, and so are the steps after them.
    /// </summary>
    public static ClusterAction[] Sort(ActionGraph graph)
    {
        var count = graph.Actions.Count(IsInPlan);
        if (count == 0) return [];
        var isInPlan = new bool[graph.Actions.Count];
        // By step: how many of its predecessors are not in the order yet.
        var pendingPredecessors = new int[graph.Actions.Count];
        var ordered = new ClusterAction[count];
        var orderedCount = 0;
        // The main loop scans the steps once, by index. This queue has the steps that were not ready when the scan
        // passed them, and that have become ready since.
        var readyBehindScan = new PriorityQueue<ClusterAction, int>();

        // Count the predecessors that each step waits for.
        foreach (var action in graph.Actions) isInPlan[action.Index] = IsInPlan(action);
        foreach (var action in graph.Actions)
            if (isInPlan[action.Index])
                foreach (var (predecessor, _) in action.Predecessors)
                    if (isInPlan[predecessor.Index])
                        pendingPredecessors[action.Index]++;

        // Append each ready step, and then the earlier steps that it has made ready.
        foreach (var action in graph.Actions)
        {
            if (!isInPlan[action.Index] || pendingPredecessors[action.Index] > 0) continue;
            Append(action, action.Index);
            while (readyBehindScan.TryDequeue(out var next, out _)) Append(next, action.Index);
        }

        // A step that still has a predecessor left is in a cycle, or behind one.
        foreach (var action in graph.Actions)
            if (isInPlan[action.Index] && pendingPredecessors[action.Index] > 0)
                graph.Forbid(action, "it would have to wait for itself");
        Array.Resize(ref ordered, orderedCount);
        return ordered;

        // Appends a step and releases its successors. The scan will reach those with a higher index by itself.
        void Append(ClusterAction next, int scanIndex)
        {
            Invariant.That(isInPlan[next.Index]);
            next.ExecutionIndex = orderedCount;
            ordered[orderedCount++] = next;
            foreach (var (successor, _) in next.Successors)
            {
                if (!isInPlan[successor.Index]) continue;
                pendingPredecessors[successor.Index]--;
                if (pendingPredecessors[successor.Index] == 0 && successor.Index < scanIndex)
                    readyBehindScan.Enqueue(successor, successor.Index);
            }
        }
    }

    /// <summary>
    /// Whether a step takes part in the order. Besides the planned steps, this includes each gate that can be passed
    /// and that follows a planned step. A gate is a pseudo-action at which the resources that are ordered after a clone
    /// wait for a minimum number of its instances. No step requires a gate, so it is not planned itself. But if the
    /// gate were left out, an IP address would start before its database is promoted.
    /// </summary>
    private static bool IsInPlan(ClusterAction action)
    {
        if (action.IsPlanned) return true;
        var isPossibleGate = action is { MinPossiblePredecessors: > 0, IsPossible: true };
        if (!isPossibleGate) return false;
        foreach (var (predecessor, _) in action.Predecessors)
            if (predecessor.IsPlanned)
                return true;
        return false;
    }
}
