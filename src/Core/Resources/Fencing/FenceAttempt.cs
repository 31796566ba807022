using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>What the coordinator has under way against one node.</summary>
internal sealed class FenceAttempt(NodeId target, ulong id)
{
    public NodeId Target { get; } = target;

    /// <summary>
    /// The newest life of the target that was known when the order was given. A node that boots again before the answer
    /// comes has a newer one, of which the answer says nothing.
    /// </summary>
    public ulong Life { get; set; }

    /// <summary>Names the present try, so that answers to and alarms of an earlier one are recognised.</summary>
    public ulong Id { get; set; } = id;

    public int Number { get; set; }

    public NodeId Executor { get; set; }

    public Instant Since { get; set; }

    /// <summary>Kept from the start of the try: the target is known off, and unwanted, before the try ends.</summary>
    public string Reason { get; set; } = "";

    public bool IsExecuting { get; set; }

    /// <summary>
    /// The present try ends whichever life of the target it finds. A watchdog spares a member. A life that only loses
    /// its storage must be a member for the confirmation to cover it, or each next life is cut off again
    /// (a-node-that-cannot-stop-a-resource-keeps-no-storage).
    /// </summary>
    public bool CutsPower { get; set; }

    /// <summary>The target would have joined during the present try.</summary>
    public bool KeepsOut { get; set; }

    /// <summary>The levels take turns; null if nothing reaches the target.</summary>
    public FencingLevel? LevelAmong(IReadOnlyList<FencingLevel> levels) =>
        levels.Count == 0 ? null : levels[Turn % levels.Count];

    /// <summary>
    /// The coordinator first, then the others in turn: one may reach a switch that it cannot. Each round of the levels
    /// begins with the next member, so that in time every member has tried every level.
    /// </summary>
    /// <param name="doubters">Their last check of a device of this level failed, so they come last.</param>
    public NodeId? ExecutorAmong(View view, NodeId coordinator, int levels, NodeSet doubters)
    {
        Invariant.That(view.Contains(coordinator));
        Invariant.That(levels >= 0);
        var able = view.Nodes - view.Remotes - Target;
        if (able.IsEmpty) return null;
        var turn = levels == 0 ? 0 : (Turn / levels + (able.Overlaps(doubters) ? 0 : Turn % levels)) % able.Count;
        foreach (var members in (ReadOnlySpan<NodeSet>)[able - doubters, able & doubters])
        {
            if (members.Contains(coordinator) && turn-- == 0) return coordinator;
            foreach (var node in members - coordinator)
                if (turn-- == 0)
                    return node;
        }

        return null;
    }

    private int Turn => Math.Max(Number - 1, 0);
}
