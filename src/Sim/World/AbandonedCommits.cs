using Ocf.Groups;
using Ocf.Nodes;

namespace Ocf.Sim;

/// <summary>
/// Identifies the commits that an operator has given up through a recovery, a restore or the takeover of a pair. Views
/// cannot identify them, because a survivor may share a view with the lost nodes and still receive nothing from them
/// (a-recovery-gives-up-what-a-returned-node-had-not-fetched). The log can: after the last entry that a survivor has,
/// it skips ahead by a multiple of <see cref="EpochGaps.RevisionsPerEpoch"/>.
/// </summary>
internal sealed class AbandonedCommits(World world)
{
    private const ulong Stride = EpochGaps.RevisionsPerEpoch;

    private readonly List<(ulong Position, long Time)> _gaps = [];

    /// <summary>Records that the log continues at a position that does not directly follow the last commit.</summary>
    public void OnGap(ulong position)
    {
        if (world.Exemptions.Quorums is { WasRecovered: true } or { WasAnyNodeConfirmedOff: true })
            _gaps.Add((position, world.Simulation.Now));
    }

    /// <summary>Forgets the gaps after the position, because a crash has undone the entries from there on.</summary>
    public void OnUndone(ulong position) => _gaps.RemoveAll(gap => gap.Position > position);

    /// <summary>Whether a later gap in the log has skipped the commit.</summary>
    public bool Contains(Commit commit) =>
        _gaps.Exists(gap => commit.Time < gap.Time && IsSkippedByGap(commit.At.Position, gap.Position));

    /// <summary>
    /// Modulo the stride, a skipped commit lies after the position at which the log continued, by less than half a
    /// stride.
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
