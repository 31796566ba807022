using Ocf.PostgreSql;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>The search for a restore's target reads the WAL of a real server, which says where each event is.</summary>
[Slow, Needs(Need.Databases)]
public sealed class TargetSearchTests
{
    [Fact]
    public void Each_kind_of_target_is_found_in_the_wal_of_debians_server() => Search(TestServer.Debians);

    [Fact, ReleaseOnly, Needs(Need.NewestPostgreSql)]
    public void Each_kind_of_target_is_found_in_the_wal_of_the_newest_server() => Search(TestMachine.NewestPostgreSql);

    private static void Search(string programs)
    {
        using var server = new TestServer(programs);
        server.Start("-c max_prepared_transactions=1 -c wal_level=logical");
        server.Query("create database shop");
        server.Query("create table public.mistake as select 1");
        server.Query("checkpoint");
        var control = ControlFile.Read(server.Paths);
        var xid = Value("select pg_current_xact_id()");
        var afterCommit = Position();
        server.Query("select pg_create_restore_point('deploy')");
        // This commit has subtransactions, files to delete, statistics and invalidations before its id.
        var prepared = Value(
            "begin; savepoint s; drop table public.mistake; select pg_current_xact_id(); prepare transaction 'p'");
        var afterPrepare = Position();
        var whilePrepared = Now();
        server.Query("commit prepared 'p'");
        var afterPrepared = Position();
        var secondPoint = WalText.ParseLsn(Value("select pg_create_restore_point('deploy')"));
        var beforeDrop = Now();
        server.Query("drop database shop");

        Assert.Equal(afterCommit, Find(new(RestoreTargetKind.Transaction, ulong.Parse(xid) + (1UL << 32))));
        Assert.Equal(afterPrepared, Find(new(RestoreTargetKind.Transaction, ulong.Parse(prepared))));
        Assert.Equal(secondPoint, Find(new(RestoreTargetKind.RestorePoint, Name: "deploy")));
        Assert.Equal(afterPrepare, Find(new(RestoreTargetKind.Lsn, afterPrepare)));
        Assert.Equal(afterPrepare, StopOf(new(DatabaseTask.Restore, whilePrepared)));
        Assert.Equal(afterPrepared, StopOf(new(DatabaseTask.Restore, beforeDrop)));
        Assert.Null(Find(new(RestoreTargetKind.RestorePoint, Name: "other")));
        Assert.Null(Find(new(RestoreTargetKind.Lsn, control.Redo.Lsn)));

        string Value(string statements) => server.Query(statements)[0][0];

        ulong Position() => WalText.ParseLsn(Value("select pg_current_wal_insert_lsn()"));

        long Now() => long.Parse(Value("select (extract(epoch from clock_timestamp()) * 1e6)::bigint"));

        ulong? Find(RestoreTarget target) => StopOf(DatabaseGoal.RestoreTo(target));

        ulong? StopOf(DatabaseGoal goal)
        {
            var origin = new ReplayOrigin(control.Redo, control.Checkpoint.Lsn + 1);
            var search =
                new TargetSearch(goal, origin, ulong.MaxValue, ServerPaths.ReadVersionFile(server.Paths.Data) ?? 0);
            using var reader = new WalReader(server.Paths.Wal, control, new([new(1, ulong.MaxValue)]));
            foreach (var record in reader.ReadRecords(search.ResumeLsn).TakeWhile(_ => !search.IsFinished))
                search.Add(record);
            return search.HasTarget ? search.BestStop?.End.Lsn : null;
        }
    }
}
