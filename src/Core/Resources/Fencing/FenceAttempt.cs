using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>What the coordinator has under way against one node.</summary>
internal sealed class FenceAttempt(NodeId target, ulong id)
{
    public NodeId Target { get; } = target;

    /// <summary>
    /// The newest incarnation of the target that was known when the order was given. A node that boots again before the
    /// answer comes has a newer one, of which the answer says nothing.
    /// </summary>
    public ulong Incarnation { get; set; }

    /// <summary>Names the present try, so that answers to and timers of an earlier one are recognised.</summary>
    public ulong Id { get; set; } = id;

    public int Number { get; set; }

    public NodeId Executor { get; set; }

    public Instant Since { get; set; }

    /// <summary>Kept from the start of the try: the target is known off, and unwanted, before the try ends.</summary>
    public string Reason { get; set; } = "";

    public bool IsExecuting { get; set; }

    /// <summary>
    /// The present try ends whichever incarnation of the target it finds. A watchdog spares a member, and kdump only
    /// listens (a-restarted-node-joins-while-kdump-waits-for-it). An incarnation that only loses its storage must be a
    /// member for the confirmation to cover it, or each next incarnation is fenced again
    /// (a-node-that-cannot-stop-a-resource-keeps-no-storage).
    /// </summary>
    public bool CutsPower { get; set; }

    /// <summary>The target would have joined during the present try.</summary>
    public bool KeepsOut { get; set; }

    /// <summary>The random number for <c>delay-max</c>.</summary>
    public ushort Draw { get; init; }

    /// <summary>
    /// Core has no random source. The clocks and numbers of two racing nodes differ, and the finalizer of SplitMix64
    /// spreads any such difference over all bits.
    /// </summary>
    public static ushort DrawAt(Instant now, NodeId self)
    {
        unchecked
        {
            var bits = (ulong)now.Ticks + (ulong)self.Index * 0x9e3779b97f4a7c15;
            bits = (bits ^ bits >> 30) * 0xbf58476d1ce4e5b9;
            return (ushort)((bits ^ bits >> 27) * 0x94d049bb133111eb >> 48);
        }
    }

    /// <summary>
    /// What the next level's delay exceeds those of the levels before it by. A race may be decided at a later level,
    /// as behind kdump (a-delay-on-the-second-level-decides-the-race).
    /// </summary>
    public TimeSpan NextDelay(IReadOnlyList<FencingLevel> levels, NodeId self)
    {
        return Longest(Number + 1) - Longest(Number);

        TimeSpan Longest(int count) =>
            levels.Take(count).Select(level => level.DelayOf(self, Draw)).DefaultIfEmpty().Max();
    }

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
