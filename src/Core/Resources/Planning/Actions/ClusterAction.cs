using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>What one action has to do with the next, beyond their order in time.</summary>
[Flags]
internal enum Link
{
    Order = 0,

    /// <summary>If the first happens, the second must happen too.</summary>
    RequiresThen = 1,

    /// <summary>If the second happens, the first must happen too.</summary>
    RequiresFirst = 2,

    /// <summary>If the first is impossible, so is the second.</summary>
    NeedsFirst = 4,

    /// <summary>If the first is impossible, the second does not happen anew; what it has done may stay.</summary>
    NeedsFirstToAct = 8,
}

/// <summary>
/// A step that the plan may contain. It is planned if it is required and possible; steps that are not required stand
/// ready in case another step requires them.
/// </summary>
internal sealed class ClusterAction(int index, string task, Instance? instance, Node? node)
{
    private LinkList _before;
    private LinkList _after;

    public int Index { get; } = index;

    /// <summary>Its place in the order of execution; -1 if the plan does not contain it.</summary>
    public int Place { get; set; } = -1;

    public string Task { get; } = task;

    /// <summary>Null for a point in the plan, and for the steps that only a CIB has.</summary>
    public AgentAction? Action { get; set; }

    public Instance? Instance { get; } = instance;

    public Node? Node { get; } = node;

    public long IntervalMs { get; init; }

    /// <summary>The id under which the node knows what is meant, if that is no instance.</summary>
    public string? RecordId { get; set; }

    /// <summary>The resource arrives alive from another node, so those that need it notice nothing.</summary>
    public bool IsMigration { get; set; }

    /// <summary>Marks a point in the plan; no node carries it out.</summary>
    public bool IsPseudo { get; set; }

    public bool IsRequired { get; set; }

    public bool IsPossible { get; set; } = true;

    /// <summary>The cluster does not act here; the step only shows to others how things are.</summary>
    public bool IsFixed { get; set; }

    public bool IsPlanned => IsRequired && IsPossible;

    /// <summary>Why it is required or impossible.</summary>
    public string Reason { get; set; } = "";

    /// <summary>The other resource that has made it so.</summary>
    public Instance? Cause { get; set; }

    /// <summary>A start that has become impossible means that what runs must be stopped.</summary>
    public ClusterAction? Undo { get; set; }

    /// <summary>So many of the steps before it must be possible; zero if it does not count them.</summary>
    public int LeastBefore { get; init; }

    public ReadOnlySpan<(ClusterAction First, Link Link)> Before => _before.All;

    public ReadOnlySpan<(ClusterAction Then, Link Link)> After => _after.All;

    public static void Connect(ClusterAction first, ClusterAction then, Link link)
    {
        Invariant.That(first != then);
        first._after.Add(then, link);
        then._before.Add(first, link);
    }

    /// <summary>The indexes of all steps that wait for it. A link from one of them would close a cycle.</summary>
    public SortedSet<int> Followers()
    {
        var seen = new SortedSet<int>();
        var open = new Stack<ClusterAction>([this]);
        while (open.TryPop(out var action))
            foreach (var (next, _) in action.After)
                if ((next.IsPlanned || next.LeastBefore > 0) && seen.Add(next.Index))
                    open.Push(next);
        return seen;
    }

    /// <summary>The places of the steps that come first, in ascending order.</summary>
    public int[] PlacesBefore()
    {
        List<int>? places = null;
        foreach (var (first, _) in Before)
            if (first.Place >= 0)
                (places ??= []).Add(first.Place);
        return places is { Count: > 1 } ? [.. places.Order().Distinct()] : places?.ToArray() ?? [];
    }

    public override string ToString() => $"{Instance?.Id}_{Task}_{IntervalMs}@{Node}";
}
