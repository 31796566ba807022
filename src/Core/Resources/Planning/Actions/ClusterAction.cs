using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// The dependency between two linked actions, beyond their order in time. "First" is the earlier action, and "then" is
/// the later one.
/// </summary>
[Flags]
internal enum Link
{
    /// <summary>If both happen, the first runs before the second. Neither depends on the other.</summary>
    Order = 0,

    /// <summary>If the first happens, the second must happen too.</summary>
    RequiresThen = 1,

    /// <summary>If the second happens, the first must happen too.</summary>
    RequiresFirst = 2,

    /// <summary>If the first is impossible, so is the second.</summary>
    NeedsFirst = 4,

    /// <summary>
    /// If the first is impossible, the second becomes impossible only if it is required. So a resource cannot be
    /// started, but one that already runs may keep running.
    /// </summary>
    NeedsFirstToAct = 8,
}

/// <summary>
/// A candidate step of the plan. It is planned if it is both required and possible. Steps that are not required stay in
/// the graph in case another step requires them.
/// </summary>
internal sealed class ClusterAction(int index, string task, Instance? instance, Node? node)
{
    private LinkList _predecessors;
    private LinkList _successors;

    public int Index { get; } = index;

    /// <summary>The step's position in the execution order; -1 if the plan does not contain it.</summary>
    public int ExecutionIndex { get; set; } = -1;

    /// <summary>The name of the step, such as <c>start</c>, <c>monitor</c> or <c>reboot</c>.</summary>
    public string Task { get; } = task;

    /// <summary>The agent action. Null for a pseudo-action, and for steps only of Pacemaker configurations.</summary>
    public AgentAction? Action { get; set; }

    public Instance? Instance { get; } = instance;

    public Node? Node { get; } = node;

    public long IntervalMs { get; init; }

    /// <summary>The id under which the node knows the step's subject, if that subject is not an instance.</summary>
    public string? RecordId { get; set; }

    /// <summary>Whether the resource arrives by live migration, so that its dependents notice nothing.</summary>
    public bool IsMigration { get; set; }

    /// <summary>Whether this is a pseudo-action: a synchronization point in the plan that no node executes.</summary>
    public bool IsPseudo { get; set; }

    public bool IsRequired { get; set; }

    public bool IsPossible { get; set; } = true;

    /// <summary>
    /// Whether the cluster must not execute the step. Such a step only shows the current state to linked steps.
    /// </summary>
    public bool IsFixed { get; set; }

    public bool IsPlanned => IsRequired && IsPossible;

    /// <summary>Why the step is required or impossible.</summary>
    public string Reason { get; set; } = "";

    /// <summary>The other resource that has made the step required or impossible.</summary>
    public Instance? Cause { get; set; }

    /// <summary>
    /// The step that becomes required if this one is impossible. For a start it is the stop of what is running.
    /// </summary>
    public ClusterAction? Fallback { get; set; }

    /// <summary>The minimum number of preceding steps that must be possible; zero for no minimum.</summary>
    public int MinPossiblePredecessors { get; init; }

    public ReadOnlySpan<(ClusterAction First, Link Link)> Predecessors => _predecessors.All;

    public ReadOnlySpan<(ClusterAction Then, Link Link)> Successors => _successors.All;

    public static void Connect(ClusterAction first, ClusterAction then, Link link)
    {
        Invariant.That(first != then);
        first._successors.Add(then, link);
        then._predecessors.Add(first, link);
    }

    /// <summary>
    /// Returns the indexes of all steps that wait for this one, directly or not. A link from one of them to this step
    /// would close a cycle. Only planned steps count, and the pseudo-actions with a minimum of predecessors, which take
    /// part in the execution order without being required.
    /// </summary>
    public SortedSet<int> FindTransitiveSuccessors()
    {
        var visited = new SortedSet<int>();
        var pending = new Stack<ClusterAction>([this]);
        while (pending.TryPop(out var action))
            foreach (var (next, _) in action.Successors)
                if ((next.IsPlanned || next.MinPossiblePredecessors > 0) && visited.Add(next.Index))
                    pending.Push(next);
        return visited;
    }

    /// <summary>Returns the execution positions of the directly preceding steps, in ascending order.</summary>
    public int[] GetPredecessorExecutionIndexes()
    {
        List<int>? indexes = null;
        foreach (var (first, _) in Predecessors)
        {
            if (first.ExecutionIndex < 0) continue;
            indexes ??= [];
            indexes.Add(first.ExecutionIndex);
        }
        if (indexes is null) return [];
        return indexes.Count > 1 ? [.. indexes.Order().Distinct()] : indexes.ToArray();
    }

    public override string ToString() => $"{Instance?.Id}_{Task}_{IntervalMs}@{Node}";
}
