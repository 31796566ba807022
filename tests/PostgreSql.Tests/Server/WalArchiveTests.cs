using Ocf.PostgreSql;
using Ocf.Resources;

namespace Ocf.Tests;

[Slow, Needs(Need.Databases)]
public sealed class WalArchiveTests
{
    [Fact]
    public async Task A_promoted_server_gets_no_segment_of_an_earlier_timeline_for_its_archiver()
    {
        using var server = new TestServer(TestServer.Debians);
        var (queue, wal) = (new ArchiveQueue(server.Paths), new WalFolder(server.Paths.Wal));
        File.AppendAllText(server.Paths.Config, "archive_mode = on\narchive_command = 'false'\n");
        server.Start();
        var archived = SwitchSegment(server);
        server.Control("stop");
        foreach (var name in queue.ReadyNames)
            File.Delete(Path.Combine(server.Paths.Wal, $"archive_status/{name}.ready"));
        server.Run("touch", server.Paths.InData("standby.signal"));
        server.Start();
        server.Control("promote");

        var control = ControlFile.Read(server.Paths);
        var fork = wal.ReadHistoryUpTo(new(2, ulong.MaxValue)).Ends[0];
        var primary = LocalCopy.Empty with
        {
            Server = ServerState.Primary, NewestTimeline = 2, Position = new(2, fork.Lsn), System = control.System,
        };
        using var archive = new WalArchive(server.Paths);
        archive.Advance(
            server.Query, primary, $"{archived} {ArchivedRange.GetSegmentName(fork, control.SegmentSize)}",
            archiveReader: null);
        server.Query("alter system set wal_keep_size = 0");
        server.Query("select pg_reload_conf()");
        await Polling.UntilAsync(() => server.Query("show wal_keep_size")[0][0] == "0", "the server has reloaded");
        var own = SwitchSegment(server);
        server.Query("checkpoint");
        Assert.Equal([own], queue.ReadyNames.Where(WalFolder.IsSegment));
    }

    private static string SwitchSegment(TestServer server)
    {
        server.Query("select pg_logical_emit_message(true, 'test', '')");
        return server.Query("select pg_walfile_name(pg_switch_wal())")[0][0];
    }
}
