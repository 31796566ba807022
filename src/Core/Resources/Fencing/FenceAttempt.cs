using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The coordinator's state for fencing one node. An attempt consists of successive tries, which rotate through the
/// fencing levels and the executing members.
/// </summary>
internal sealed class FenceAttempt(NodeId target, ulong id)
{
    public NodeId Target { get; } = target;

    /// <summary>
    /// The newest incarnation of the target that was known when the request was sent. A node that boots again before
    /// the reply arrives has a newer incarnation, which the reply does not cover.
    /// </summary>
    public ulong Incarnation { get; set; }

    /// <summary>Identifies the current try, so that replies and timers of an earlier try are recognised.</summary>
    public ulong Id { get; set; } = id;

    /// <summary>The number of the current try, counted from one; zero before the first.</summary>
    public int TryNumber { get; set; }

    public NodeId Executor { get; set; }

    public Instant StartedAt { get; set; }

    /// <summary>
    /// Why the target is fenced. Saved when the try starts, because the target is known off, and its fencing no longer
    /// requested, before the try ends.
    /// </summary>
    public string Reason { get; set; } = "";

    public bool IsExecuting { get; set; }

    /// <summary>
    /// Whether the current try ends whichever incarnation of the target is running. False for a watchdog, which spares
    /// a member, and for kdump, which only listens (a-restarted-node-joins-while-kdump-waits-for-it). Also false for a
    /// storage fence: an incarnation that only loses its storage must be a member for the confirmation to cover it, or
    /// each following incarnation is fenced again (a-node-that-cannot-stop-a-resource-keeps-no-storage).
    /// </summary>
    public bool CutsPower { get; set; }

    /// <summary>Whether the target was prevented from joining during the current try.</summary>
    public bool WasTargetKeptOut { get; set; }

    /// <summary>The random number for <c>delay-max</c>.</summary>
    public ushort DelayRandom { get; init; }

    /// <summary>
    /// Derives a pseudo-random number from the clock and the node number, because Core has no random source. These
    /// differ between two racing nodes, and the finalizer of SplitMix64 spreads any difference over all bits.
    /// </summary>
    public static ushort DeriveRandom(Instant now, NodeId self)
    {
        unchecked
        {
            var bits = (ulong)now.Ticks + (ulong)self.Index * 0x9e3779b97f4a7c15;
            bits = (bits ^ bits >> 30) * 0xbf58476d1ce4e5b9;
            bits = (bits ^ bits >> 27) * 0x94d049bb133111eb;
            return (ushort)(bits >> 48);
        }
    }

    /// <summary>
    /// Returns the amount by which the next level's delay exceeds the longest delay of the levels before it. A fence
    /// race may be decided at a later level, for example after kdump (a-delay-on-the-second-level-decides-the-race).
    /// </summary>
    public TimeSpan GetNextTryDelay(IReadOnlyList<FencingLevel> levels, NodeId self)
    {
        return LongestDelayOfFirstLevels(TryNumber + 1) - LongestDelayOfFirstLevels(TryNumber);

        TimeSpan LongestDelayOfFirstLevels(int count) =>
            levels.Take(count).Select(level => level.DelayOf(self, DelayRandom)).DefaultIfEmpty().Max();
    }

    /// <summary>
    /// Returns the level for the current try, in round-robin order; null if no level can fence the target.
    /// </summary>
    public FencingLevel? ChooseLevel(IReadOnlyList<FencingLevel> levels) =>
        levels.Count == 0 ? null : levels[TryIndex % levels.Count];

    /// <summary>
    /// Chooses the member that executes the current try: first the coordinator, then the others in turn, because one of
    /// them may reach a switch that the coordinator cannot. Each round of the levels begins with the next member, so
    /// that eventually every member has tried every level.
    /// </summary>
    /// <param name="doubters">Members whose last check of a device of this level failed. They are chosen last.</param>
    public NodeId? ChooseExecutor(View view, NodeId coordinator, int levelCount, NodeSet doubters)
    {
        Invariant.That(view.Contains(coordinator));
        var candidates = view.Nodes - view.Remotes - Target;
        if (candidates.IsEmpty) return null;
        var position = 0;
        if (levelCount != 0)
        {
            // The executor changes with each round of the levels. Unless there are doubters, it also changes with each
            // level.
            var round = TryIndex / levelCount;
            var offset = candidates.Overlaps(doubters) ? 0 : TryIndex % levelCount;
            position = (round + offset) % candidates.Count;
        }

        // Return the candidate at that position. Doubters come last, and the coordinator is first within its group.
        foreach (var preferenceGroup in (ReadOnlySpan<NodeSet>)[candidates - doubters, candidates & doubters])
        {
            if (preferenceGroup.Contains(coordinator))
            {
                if (position == 0) return coordinator;
                position--;
            }

            foreach (var node in preferenceGroup - coordinator)
            {
                if (position == 0) return node;
                position--;
            }
        }

        return null;
    }

    /// <summary>The number of the current try, counted from zero.</summary>
    private int TryIndex => Math.Max(TryNumber - 1, 0);
}
