using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Tests.Groups;

public sealed class ReplicatedLogTests
{
    private const ulong InOneMiB = 64;

    private static readonly StateCommand Command = StateCommand.Of(
        new StateAction(StateActionKind.Set, "key", new string('v', (16 << 10) - 2 * StateLimits.Overhead - 3)));

    private readonly ReplicatedLog _log = new();

    [Fact]
    public void The_last_MiB_before_the_snapshot_stays_in_memory_over_many_snapshots()
    {
        for (ulong last = 10; last < 300; last += 10)
        {
            AppendUpTo(last);
            FoldAt(last - 3);
            Assert.Equal(last - 3 <= InOneMiB ? 1 : last - 2 - InOneMiB, _log.OldestPosition);
        }
    }

    [Fact]
    public void A_snapshot_beyond_the_log_leaves_the_whole_MiB_to_later_entries()
    {
        AppendUpTo(100);
        FoldAt(90);
        FoldAt(200);
        Assert.False(_log.NeedsSnapshotNow);
        AppendUpTo(300);
        FoldAt(300);
        Assert.Equal(301 - InOneMiB, _log.OldestPosition);
    }

    [Fact]
    public void A_snapshot_is_read_without_the_pieces_of_a_longer_one_that_a_crash_interrupted()
    {
        StatePiece own = new([], []), leftOver = new([], []);
        _log.Restore(
            [
                new SnapshotRecord(1, new SnapshotHead(new LogPoint(1, 9), 0, Pieces: 1, 0, [])),
                new SnapshotPieceRecord(1, 0, own), new SnapshotPieceRecord(1, 1, leftOver),
            ],
            new Effects());
        Assert.Same(own, Assert.Single(_log.Snapshot.Chunks));
    }

    private void AppendUpTo(ulong last)
    {
        while (_log.Last.Position < last)
            _log.Append(new LogEntry(new LogPoint(1, _log.Last.Position + 1), null, Command), new Effects());
    }

    private void FoldAt(ulong position) =>
        _log.Compact(new StateSnapshot(new SnapshotHead(new LogPoint(1, position), 0, 0, 0, []), []), new Effects());
}
