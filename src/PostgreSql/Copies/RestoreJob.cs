using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Makes the data of an earlier time from a base backup and the archive. It may be killed at any point.
/// </summary>
/// <param name="record">The one that has the procedure.</param>
internal sealed class RestoreJob(
    ServerPaths paths, ManagedServer server, NewData work, DatabaseRecord record, DatabaseProcedure procedure)
{
    /// <summary>A forced promotion skips 32 timelines, of which the archive has no history.</summary>
    private const int MaxSkipped = 40;

    private readonly ServerOptions _options = server.Context.Options;

    private ArchiveTool Archive => new(paths, _options);

    private BaseBackups Backups => new(paths, _options, work);

    /// <summary>Changes no data.</summary>
    public void Check(bool isPrimary)
    {
        var backup = Choose(record.System, HistoryOf(procedure.Timeline, paths.Wal));
        var sizes = new DataFolder(paths).Sizes(paths.Data);
        if (backup.Bytes > 0) sizes[0].Bytes = backup.Bytes - sizes.Skip(1).Sum(each => each.Bytes);
        if (Disks.FindShortage(sizes) is { } shortage) throw new IOException(shortage);
        if (!isPrimary) return;
        // A recovery knows that it has reached its time only by a later commit, and fails without one.
        using var session = server.Sessions.Connect(ManagedServer.Timeout);
        session.Query("set synchronous_commit = local; select pg_current_xact_id()");
    }

    public void Run()
    {
        server.Stop(ManagedServer.Timeout);
        var queue = new ArchiveQueue(paths);
        var (earlier, size) = (ReplacementMark.Read(paths), new DataFolder(paths).Sizes("").Sum(each => each.Bytes));
        if (earlier is null) queue.TakeReady();
        var present = earlier is null ? paths.Wal : work.Former.WalIn(earlier.Aside);
        var backup = Choose(record.System, HistoryOf(procedure.Timeline, present));
        var mark = Install(backup, size);

        // Only data in its place lets pgBackRest read the archive of a database that this cluster has not known.
        var system = ControlFile.Read(paths).System;
        var isSame = system == record.System;
        var timeline = isSame && procedure.Goal.Time != DatabaseGoal.Latest ? procedure.Timeline : FindNewestTimeline();
        var history = HistoryOf(timeline, isSame ? work.Former.WalIn(mark.Aside) : paths.Wal);
        if (Choose(system, history) is var better && better != backup) Install(better, size);
        if (!BackupLabel.IsIn(history, paths.Data))
            throw new IOException($"the backup is of a history that timeline {timeline} has left: fetch an older one");
        // The last WAL may not have reached the archive, or may have been set aside by an earlier restore.
        string[] folders = isSame ? [work.Former.WalIn(mark.Aside), queue.Own, queue.Inherited, queue.Abandoned] : [];
        var command = $"({Archive.RestoreCommand}\n)" + string.Concat(folders.Select(each =>
            $" || cp {ArchiveTool.Quote(each).Replace("%", "%%")}/%f %p 2> /dev/null"));
        Recover(timeline, command);
        queue.MarkDone(queue.Ready);
        queue.MarkReady(WalFolder.HistoryName(ControlFile.Read(paths).Checkpoint.Timeline));
        EndSegment();
        mark.Complete(paths);
    }

    private ReplacementMark Install(BaseBackup backup, long size)
    {
        var mark = ReplacementMark.Begin(paths, work, procedure.Id);
        work.Mark(RebuildStage.Copying, []);
        Backups.Install(backup, size, []);
        return mark;
    }

    private BaseBackup Choose(ulong system, TimelineHistory? history) =>
        Backups.Choose(procedure.Goal.Time, system, history, mayBeForeign: true) ?? throw new IOException(
            $"pgBackRest has no backup that leads to {procedure.Goal.Moment()}, and none from before an upgrade "
            + $"counts; see 'pgbackrest --stanza={_options.Stanza} info'");

    /// <summary>Null if neither that folder nor the archive gives it.</summary>
    private TimelineHistory? HistoryOf(int timeline, string wal)
    {
        if (timeline == 0) return null;
        var own = ServerFiles.Read(Path.Combine(wal, WalFolder.HistoryName(timeline)));
        // The present data has only a placeholder for a timeline that a restore has left.
        var text = timeline == 1 || own.Contains('\t') ? own
            : paths.HasData ? Archive.FetchHistory(timeline, work.Cancellation)
            : null;
        return text is null ? null : WalText.HistoryOf(text, new(timeline, ulong.MaxValue));
    }

    /// <summary>The server's own search would end at the first timeline that was skipped.</summary>
    private int FindNewestTimeline()
    {
        var newest = BackupLabel.StartIn(paths.Data).Timeline;
        for (var next = newest + 1; next <= newest + MaxSkipped; next++)
            if (Archive.FetchHistory(next, work.Cancellation) is not null)
                newest = next;
        return newest;
    }

    private void Recover(int timeline, string command)
    {
        var (postmaster, goal) = (new Postmaster(paths), procedure.Goal);
        server.StartRecovery(goal.Time == DatabaseGoal.Latest ? "" : goal.Moment(), timeline, record.Timeline, command);
        if (!work.TryReplayUntil(() => server.HasEnded || postmaster.IsReady, onOutOfWal: () => { }))
            throw new IOException($"the replay stands still; see {paths.Log}");
        if (server.HasEnded) throw new IOException(Explain(postmaster.LastWords));
        server.Stop(NewData.SilenceTimeout);
        if (ControlFile.Read(paths).Checkpoint.Timeline <= record.Timeline)
            throw new IOException($"the server has begun a timeline that was used before; see {paths.Log}");
    }

    /// <summary>
    /// The promotion that follows must not fork in the same segment. See <see cref="UpstreamServer.SentSegment"/>.
    /// </summary>
    private void EndSegment() => work.Programs.Run(
        "sh", "-c", """echo 'select pg_switch_wal()' | "$@" """, "sh", "postgres", "--single", "-D", paths.ConfigFolder,
        $"--config_file={ServerSettings.FileOf(paths)}", "--exit_on_error=on", "postgres");

    private string Explain(string words) =>
        words.Contains("before configured recovery target")
            ? $"the archive has no commit after {procedure.Goal.Moment()}: give an earlier time, or 'latest'"
        : words.Contains("before consistent recovery point")
            ? $"the backup has ended after {procedure.Goal.Moment()}: give a later time, or fetch an older backup"
        : $"the recovery has failed: {words}; see {paths.Log}";
}
