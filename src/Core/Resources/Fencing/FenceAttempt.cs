using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The coordinator's state for fencing one node. An attempt consists of successive tries. Each try uses one fencing
/// level (a set of devices that fence the target together) and one executor (the member that operates the devices).
/// The tries rotate through the levels and the executors.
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
    /// Why the target is fenced. The reason is saved when the try starts, because the request for fencing is withdrawn
    /// as soon as the target is known off, which happens before the try ends.
    /// </summary>
    public string Reason { get; set; } = "";

    public bool IsExecuting { get; set; }

    /// <summary>
    /// Whether the current try switches the target's power off, and so ends whichever incarnation is running.
    /// </summary>
    /// <remarks>
    /// False for these kinds of fencing:
    /// <list type="bullet">
    /// <item>A watchdog, which does not reset a node that has become a member again.</item>
    /// <item>Kdump, which only waits for a message from the crashed node
    /// (scenario <c>a-restarted-node-joins-while-kdump-waits-for-it</c>).</item>
    /// <item>A storage fence. A restarted target must be allowed to join, because the fence's confirmation covers the
    /// new incarnation only if that is a member. Otherwise each new incarnation would be fenced again
    /// (scenario <c>a-node-that-cannot-stop-a-resource-keeps-no-storage</c>).</item>
    /// </list>
    /// </remarks>
    public bool CutsPower { get; set; }

    /// <summary>Whether the target was prevented from joining during the current try.</summary>
    public bool WasTargetKeptOut { get; set; }

    /// <summary>The random number that picks the fencing delay, up to a device's <c>delay-max</c> setting.</summary>
    public ushort DelayRandom { get; init; }

    /// <summary>
    /// Derives a pseudo-random number from the clock and the node number, because protocol code has no random source.
    /// Both inputs differ between two nodes that race to fence each other. The constants are those of the SplitMix64
    /// generator, whose final mixing step spreads any difference over all bits.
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
    /// Returns how long to wait before the next try: the amount by which that try's level has a longer delay than all
    /// levels before it. For example, levels with delays of 2 s and 5 s wait 2 s, and then 3 s more. Delays decide
    /// which of two nodes fences the other first. That race may be decided at a later level, for example after kdump
    /// (scenario <c>a-delay-on-the-second-level-decides-the-race</c>).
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
    /// <param name="membersWithFailedCheck">
    /// Members whose last check of a device of this level failed. They are chosen last.
    /// </param>
    public NodeId? ChooseExecutor(View view, NodeId coordinator, int levelCount, NodeSet membersWithFailedCheck)
    {
        Invariant.That(view.Contains(coordinator));
        var candidates = view.Nodes - view.Remotes - Target;
        if (candidates.IsEmpty) return null;
        var position = 0;
        if (levelCount != 0)
        {
            // The executor changes with each round of the levels. If no candidate has failed a check, the executor
            // also changes with each level.
            var round = TryIndex / levelCount;
            var offset = candidates.Overlaps(membersWithFailedCheck) ? 0 : TryIndex % levelCount;
            position = (round + offset) % candidates.Count;
        }

        // Return the candidate at that position. Members with a failed check come last, and the coordinator is first
        // within its group.
        ReadOnlySpan<NodeSet> preferenceGroups =
            [candidates - membersWithFailedCheck, candidates & membersWithFailedCheck];
        foreach (var preferenceGroup in preferenceGroups)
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
