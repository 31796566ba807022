using Ocf.Groups;
using Ocf.Nodes;

namespace Ocf.Sim;

/// <summary>
/// The commits that an operator has given up by a recovery, a restore or the takeover of a pair. Views cannot tell
/// which these are, because a survivor may share one with the lost nodes and get nothing from them
/// (a-recovery-gives-up-what-a-returned-node-had-not-fetched). The log can: it goes on a multiple of
/// <see cref="EpochGaps.RevisionsPerEpoch"/> after the last entry that a survivor has.
/// </summary>
internal sealed class GivenUpCommits(World world)
{
    private const ulong Stride = EpochGaps.RevisionsPerEpoch;

    private readonly List<(ulong Position, long Time)> _gaps = [];

    /// <summary>The log goes on at that position, which does not follow the last commit.</summary>
    public void OnGap(ulong position)
    {
        if (world.Exemptions.Quorums is { IsRevived: true } or { HasConfirmation: true })
            _gaps.Add((position, world.Simulation.Now));
    }

    /// <summary>A crash has undone the entries from that position on.</summary>
    public void OnUndone(ulong position) => _gaps.RemoveAll(gap => gap.Position > position);

    public bool Include(Commit commit) => _gaps.Exists(gap => commit.Time < gap.Time
        && (commit.At.Position + Stride - gap.Position % Stride) % Stride is > 0 and < Stride / 2);
}

/// <summary>An entry of the log, and when the first node applied it.</summary>
internal readonly record struct Commit(LogPoint At, long Time)
{
    public ViewId View => ViewId.FromPacked(At.Term);
}
