using Ocf.PostgreSql;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>PostgreSQL judges the reader of its WAL: a promotion must fork where that has found the end.</summary>
[Slow, Needs(Need.Databases)]
public sealed class WalEndTests
{
    private const ulong Segment = 1 << 20;

    [Fact]
    public void The_wal_ends_where_debians_server_says() => Compare(TestServer.Debians);

    [Fact, ReleaseOnly, Needs(Need.NewestPostgreSql)]
    public void The_wal_ends_where_the_newest_server_says() => Compare(TestMachine.NewestPostgreSql);

    private static void Compare(string programs)
    {
        using var server = new TestServer(programs);
        server.Start();
        var first = new WalPosition(1, Write(server, 1));
        // A crash recovery gives up the unfinished record, and writes over its continuation.
        TearARecord(server);
        server.Start();
        Action<TestServer>[] endings =
            [CrossPages, SwitchSegments, TearARecord, DamageARecord, RecycleARecord, InterruptANewTimeline];
        foreach (var end in endings)
        {
            end(server);
            var found = Find(server);
            var wal = new WalFolder(server.Paths.Wal);
            wal.DeleteTimelinesAfter(found.TargetTimeline);
            var control = ControlFile.Read(server.Paths);
            using (var all = new WalReader(server.Paths.Wal, control, wal.ReadHistoriesThrough(first).First()))
                Assert.Equal(found.Position, all.FindEnd(first).Position);
            server.Run("touch", server.Paths.InData("standby.signal"));
            server.Start();
            server.Control("promote");
            Assert.Equal(wal.ReadHistoryUpTo(new(wal.NewestTimeline, 0)).Ends[^2], found.Position);
            server.Query("checkpoint");
        }

        server.Crash();
        File.Delete(FileOf(server, ControlFile.Read(server.Paths).Checkpoint.Lsn));
        Assert.Null(WalEnd.Find(server.Paths));
    }

    private static void CrossPages(TestServer server)
    {
        server.Query("select pg_logical_emit_message(true, '', repeat('x', n)) from generate_series(1, 2000) n");
        server.Crash();
    }

    private static void SwitchSegments(TestServer server)
    {
        server.Query("select pg_switch_wal()");
        server.Crash();
    }

    private static void TearARecord(TestServer server)
    {
        var end = Write(server, 2_500_000) - 1;
        server.Crash();
        File.Delete(FileOf(server, end));
        var found = Find(server);
        Assert.Equal(end - end % Segment, found.Position.Lsn + found.TornBytes);
    }

    private static void DamageARecord(TestServer server)
    {
        var end = Write(server, 500);
        server.Crash();
        Put(FileOf(server, end - 200), end - 200, new byte[1]);
        Put(FileOf(server, end - 100), end - 100, new byte[1]);
        Assert.True(Find(server).Position.Lsn < end);
    }

    /// <summary>The replay has reached the last new record, and a sound copy of an earlier one follows it.</summary>
    private static void RecycleARecord(TestServer server)
    {
        server.Query("select pg_switch_wal()");
        var old = Write(server, 1);
        Write(server, 1000);
        server.Crash();
        var end = Find(server).Position;
        Put(FileOf(server, end.Lsn), end.Lsn, File.ReadAllBytes(FileOf(server, old))[(int)(old % Segment)..][..200]);
        foreach (var replayed in (ulong[])[old - old % Segment, old, end.Lsn])
            Assert.Equal(end, WalEnd.Find(server.Paths, end with { Lsn = replayed })?.Position);
    }

    /// <summary>A standby has the history of the next timeline, and only the first page of its first segment.</summary>
    private static void InterruptANewTimeline(TestServer server)
    {
        server.Query("select pg_switch_wal()");
        Write(server, 100_000);
        server.Crash();
        var (end, wal) = (Find(server).Position, server.Paths.Wal);
        var begun = File.ReadAllBytes(FileOf(server, end.Lsn));
        begun.AsSpan(8192).Clear();
        File.WriteAllText(
            Path.Combine(wal, WalFolder.HistoryName(end.Timeline + 1)),
            File.ReadAllText(Path.Combine(wal, WalFolder.HistoryName(end.Timeline)))
            + $"{end.Timeline}\t{DatabaseCopyFormatter.FormatLsn(end.Lsn)}\tpromoted\n");
        File.WriteAllBytes(FileOf(server, end.Lsn), begun);
        Assert.Equal(new WalEnd(end, 0, end.Timeline), Find(server));
    }

    /// <returns>The end of a record with that many bytes, which a commit follows.</returns>
    private static ulong Write(TestServer server, int bytes) =>
        WalText.ParseLsn(server.Query($"select pg_logical_emit_message(true, '', repeat('x', {bytes}))")[0][0]);

    private static WalEnd Find(TestServer server) => Assert.IsType<WalEnd>(WalEnd.Find(server.Paths));

    private static string FileOf(TestServer server, ulong lsn) => Path.Combine(
        server.Paths.Wal,
        $"{new WalFolder(server.Paths.Wal).NewestTimeline:X8}{WalFolder.GetSegmentSuffix(lsn, Segment)}");

    private static void Put(string path, ulong lsn, byte[] bytes)
    {
        using var file = File.OpenHandle(path, access: FileAccess.Write);
        RandomAccess.Write(file, bytes, (long)(lsn % Segment));
    }
}
