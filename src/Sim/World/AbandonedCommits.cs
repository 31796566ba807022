using Ocf.Groups;
using Ocf.Nodes;

namespace Ocf.Sim;

/// <summary>
/// Tells the simulator's checks which commits were lost on purpose: an operator gave them up through a recovery, a
/// restore, or the takeover by one node of a two-node cluster.
/// </summary>
/// <remarks>
/// <para>
/// The surviving node continues its log after the last entry that it has, but first skips a multiple of
/// <see cref="Stride"/> positions. That jump is a "gap". Suppose that the stride is 50,000, the lost nodes committed up
/// to position 120, and the survivor has only 100. The log then continues just after, say, 50,100. The remainder of
/// that position modulo the stride shows where the survivor's log ended, so the later commits up to 120 were abandoned.
/// </para>
/// <para>
/// Views cannot show this, because a survivor may share a view with the lost nodes and still receive nothing from them
/// (scenario <c>a-recovery-gives-up-what-a-returned-node-had-not-fetched</c>).
/// </para>
/// </remarks>
internal sealed class AbandonedCommits(World world)
{
    private const ulong Stride = EpochGaps.RevisionsPerEpoch;

    // For each gap: the position at which the log continued, and the simulated time at which it did.
    private readonly List<(ulong Position, long Time)> _gaps = [];

    /// <summary>Records that the log continues at a position that does not directly follow the last commit.</summary>
    public void RecordGap(ulong position)
    {
        // A gap excuses lost commits only if an operator has recovered the cluster, or confirmed that a node is off.
        if (world.Exemptions.Quorums is { WasRecovered: true } or { WasAnyNodeConfirmedOff: true })
            _gaps.Add((position, world.Simulation.Now));
    }

    /// <summary>Forgets the gaps after the position, because a crash has undone the entries from there on.</summary>
    public void ForgetGapsAfter(ulong position) => _gaps.RemoveAll(gap => gap.Position > position);

    /// <summary>Whether a later gap in the log has skipped the commit.</summary>
    public bool IsAbandoned(Commit commit) =>
        _gaps.Exists(gap => commit.Time < gap.Time && IsSkippedByGap(commit.At.Position, gap.Position));

    /// <summary>
    /// Whether the commit lies beyond the end of the survivor's log. Both positions are compared modulo the stride, as
    /// on a circle: less than half a stride ahead counts as later, and anything else as earlier.
    /// </summary>
    private static bool IsSkippedByGap(ulong commitPosition, ulong gapPosition)
    {
        var distance = (commitPosition + Stride - gapPosition % Stride) % Stride;
        return distance is > 0 and < Stride / 2;
    }
}

/// <summary>An entry of the log, and when the first node applied it.</summary>
internal readonly record struct Commit(LogPoint At, long Time)
{
    public ViewId View => ViewId.FromPacked(At.Term);
}
