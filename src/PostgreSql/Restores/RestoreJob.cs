using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Performs a point-in-time restore: replaces the data by a base backup, and replays the WAL up to the target. The job
/// may be killed at any point.
/// </summary>
internal sealed class RestoreJob(
    ServerPaths paths, ManagedServer server, DataJobSteps work, ProcedureFacts facts, RestorePreparation preparation)
{
    private readonly CopyContext _context = server.Context;

    /// <summary>
    /// Checks that the restore can finish, and prepares its files if possible. Runs while the database is in service,
    /// and changes none of its data.
    /// </summary>
    public void Check(bool isPrimary)
    {
        preparation.AwaitCleanUp();
        if (isPrimary)
        {
            // A commit flushes the WAL before it, which may end with the restore point that is the target.
            using var session = server.Sessions.Connect(ManagedServer.Timeout);
            session.Query("set synchronous_commit = local; select pg_current_xact_id()");
        }

        var source = new RestoreSource(paths, _context, work, facts, preparation) { IsServerRunning = true };
        if (source.MustSetDataAsideFirst)
        {
            source.FetchUnarchivedWal();
            source.CheckRoom();
        }
        else
        {
            var prepared = source.Prepare();
            prepared.Search.Demands.CheckTablespaces();
            var laterWalBytes = Math.Max(0, (long)facts.Known.End.Lsn - (long)prepared.Search.End.Lsn);
            prepared.Search.Demands.CheckRoom(paths, prepared.Staged, laterWalBytes);
            preparation.Prepared = prepared;
        }
    }

    /// <summary>Stops the server, and replaces its data with the restored data.</summary>
    public void Run()
    {
        preparation.AwaitCleanUp();
        server.Stop(ManagedServer.Timeout);
        // After an interrupted attempt, put the previous data back and begin again.
        ReplacementMark.Read(paths)?.PutBack(paths);
        var queue = new ArchiveQueue(paths);
        queue.EnqueueReady();

        var source = new RestoreSource(paths, _context, work, facts, preparation);
        // Unless the fetch needs its folders, the present data stays in place until the restore is known to work.
        var mark = preparation.Prepared is null && source.MustSetDataAsideFirst ? SetPresentDataAside() : null;
        var prepared = preparation.Prepared is { } earlier ? source.Complete(earlier) : source.Prepare();
        preparation.Prepared = null;
        var (end, lastCommit) = prepared.Search.BestStop ?? throw new IOException("the WAL has no consistent end");
        var restoreCommand = prepared.Supply.CutOffAt(
            end, source.ArchiveFor(prepared.Staged), new ArchiveTool(paths, source.ArchiveOptions).RestoreCommand);

        mark ??= SetPresentDataAside();
        Install(prepared.Staged);
        var timeline = Recover(prepared.History, end, restoreCommand, prepared.Search.Demands);

        // Arrange for the replayed WAL that the archive lacks, and the new timeline's history file, to be archived.
        if (prepared.Control.System != facts.Record.System) queue.Abandon();
        foreach (var segment in prepared.Supply.UnarchivedBefore(end)) queue.Add(segment);
        queue.MarkDone(queue.ReadyNames);
        var historyFile = Path.Combine(paths.Wal, WalFolder.HistoryName(timeline));
        ServerFiles.WriteIfChanged(
            historyFile, WalText.WithRestoreAsReason(File.ReadAllText(historyFile), DateTime.UtcNow));
        queue.MarkReady(WalFolder.HistoryName(timeline));
        SwitchWalSegment();
        var endOfWal = StopsAtEndOfWal(prepared.Search) ? prepared.Search.End : (WalPosition?)null;
        mark.Complete(paths, new RestoreResult(end, prepared.History.Timeline, lastCommit, endOfWal));
    }

    /// <summary>Whether the replay ends because the WAL has run out, and not at a named point.</summary>
    private bool StopsAtEndOfWal(TargetSearch search) => search is { IsFinished: false, EndsAtNamedCommit: false }
        && facts.Procedure.Goal.Target is not { Kind: RestoreTargetKind.RestorePoint };

    private ReplacementMark SetPresentDataAside()
    {
        var mark = ReplacementMark.Begin(paths, work, facts.Procedure.Id);
        work.WriteMark(RebuildStage.Copying, tablespaces: []);
        return mark;
    }

    /// <summary>
    /// Installs the staged data without the WAL segments that came with the backup, since they may extend past the
    /// target.
    /// </summary>
    private void Install(StagedData staged)
    {
        OwnedFiles.Wal(staged.Wal).Delete();
        Directory.CreateDirectory(Path.Combine(staged.Wal, "archive_status"));
        var tablespaces = staged.Tablespaces.Count > 0 ? staged.Tablespaces : OwnedFiles.TablespacesOf(staged.Data);
        work.Install(staged, work.WriteMark(RebuildStage.Repairing, tablespaces.Values));
    }

    /// <summary>Replays the WAL up to the end, stops the server, and verifies the new timeline's fork.</summary>
    /// <returns>The timeline that the server has begun.</returns>
    private int Recover(RestoreHistory history, WalPosition end, string restoreCommand, ReplayDemands demands)
    {
        var postmaster = new Postmaster(paths);
        var highestUsed = Math.Max(facts.Record.Timeline, history.NewestArchived);
        var preparedTransactions = demands.MaxPrepared + ServerFiles.ListEntries(paths.InData("pg_twophase")).Length;
        server.StartRecovery(end.Timeline, restoreCommand, preparedTransactions, () =>
            history.WriteFiles(paths.Wal, end.Timeline, highestUsed));
        if (!work.TryReplayUntil(() => server.HasEnded || postmaster.IsReady, onOutOfWal: () => { }))
            throw new IOException($"the replay stands still; see {paths.Log}");
        if (server.HasEnded)
            throw new IOException($"the recovery has failed: {postmaster.LastLogMessage}; see {paths.Log}");
        server.Stop(DataJobSteps.SilenceTimeout);

        var checkpoint = ControlFile.Read(paths).Checkpoint;
        if (checkpoint.Timeline <= highestUsed)
            throw new IOException($"the server has begun a timeline that was used before; see {paths.Log}");
        var fork = new WalFolder(paths.Wal).ReadHistoryUpTo(checkpoint).Ends.SkipLast(1).LastOrDefault();
        if (fork != end)
            throw new IOException(
                $"the recovery has ended at {DatabaseCopyFormatter.FormatLsn(fork.Lsn)} on timeline {fork.Timeline}, "
                + $"and its target is "
                + $"{DatabaseCopyFormatter.FormatLsn(end.Lsn)} on timeline {end.Timeline}; see {paths.Log}");
        return checkpoint.Timeline;
    }

    /// <summary>
    /// Switches to a new WAL segment, so that the following promotion does not fork within the same one. See
    /// <see cref="UpstreamServer.SegmentSentFrom"/>.
    /// </summary>
    private void SwitchWalSegment() => work.Programs.Run(
    [
        "sh", "-c", """echo 'select pg_switch_wal()' | "$@" """, "sh", "postgres", "--single", "-D", paths.ConfigFolder,
        $"--config_file={ServerSettings.GetFilePath(paths)}", "--exit_on_error=on",
        .. ServerLimits.GetRaisingArguments(paths),
        "postgres",
    ]);
}
