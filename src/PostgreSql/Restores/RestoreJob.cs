using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Performs a point-in-time restore: replaces the data by a base backup, and replays the WAL up to the target. The job
/// may be killed at any point.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item><see cref="Check"/> stages a backup, that is, fetches it into a folder next to the present data. It then
/// searches the WAL for the exact position at which the replay must end, and leaves the result in
/// <c>preparation.Prepared</c>.</item>
/// <item><see cref="Run"/> stops the server, and extends the search to the WAL that was written since the check.</item>
/// <item>It sets the present data aside, and installs the staged data.</item>
/// <item>It starts a server that replays the WAL and begins a new timeline.</item>
/// </list>
/// If the backup cannot be staged while the present data is in place, <see cref="Run"/> does the staging too.
/// </remarks>
internal sealed class RestoreJob(
    ServerPaths paths, ManagedServer server, DataJobSteps jobSteps, ProcedureFacts facts,
    RestorePreparation preparation)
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
            // The target may be a restore point whose WAL record is not flushed yet. Any commit flushes all earlier
            // WAL, so commit an empty transaction.
            using var session = server.Sessions.Connect(ManagedServer.Timeout);
            session.Query("set synchronous_commit = local; select pg_current_xact_id()");
        }

        var source = new RestoreSource(paths, _context, jobSteps, facts, preparation) { IsServerRunning = true };
        if (source.MustSetDataAsideFirst)
        {
            // The backup cannot be fetched yet. Check the disk space, and get the WAL that only running servers give.
            source.FetchUnarchivedWal();
            source.CheckRoom();
        }
        else
        {
            var prepared = source.Prepare();
            // While it read the WAL, the search has noted in Demands which tablespaces and how much disk space the
            // replay will need.
            prepared.Search.Demands.CheckTablespaces();
            // The amount of WAL that is known to exist beyond what the search has read.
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
        // A ReplacementMark on disk shows that an earlier attempt was interrupted after it set the data aside. Put that
        // data back and begin again.
        ReplacementMark.Read(paths)?.RollBack(paths);
        var archiveQueue = new ArchiveQueue(paths);
        archiveQueue.EnqueueReady();

        var source = new RestoreSource(paths, _context, jobSteps, facts, preparation);
        // Normally the present data stays in place until the restore is known to work. It must go first only if the
        // backup has yet to be fetched, and would overwrite its tablespaces.
        var mustSetAsideNow = preparation.Prepared is null && source.MustSetDataAsideFirst;
        var replacementMark = mustSetAsideNow ? SetPresentDataAside() : null;
        var prepared = preparation.Prepared is { } earlier ? source.CatchUp(earlier) : source.Prepare();
        preparation.Prepared = null;
        // BestStop is the position at which the replay is to end, with the last commit before that position.
        var (replayEnd, lastCommit) =
            prepared.Search.BestStop ?? throw new IOException("the WAL has no consistent end");
        // The server replays all WAL that it is given, so the WAL itself is cut off at the chosen end.
        var restoreCommand = prepared.Supply.CutOffAt(
            replayEnd, source.CreateArchiveReader(prepared.Staged),
            new ArchiveTool(paths, source.ArchiveOptions).RestoreCommand);

        replacementMark ??= SetPresentDataAside();
        Install(prepared.Staged);
        var timeline = Recover(prepared.History, replayEnd, restoreCommand, prepared.Search.Demands);

        // Queue for archiving the replayed WAL that the archive lacks. If the backup is of another database (it has
        // another system identifier), first drop the queued files, because they belong to the replaced database.
        var isOtherDatabase = prepared.Control.System != facts.Record.System;
        if (isOtherDatabase) archiveQueue.Abandon();
        foreach (var segment in prepared.Supply.ListUnarchivedBefore(replayEnd)) archiveQueue.Add(segment);
        // The agent's queue now has what the archive lacks, so the server's own archiver must not send it again.
        archiveQueue.MarkDone(archiveQueue.ReadyNames);

        // Archive the new timeline's history file too, with the restore as its stated reason.
        var historyFile = Path.Combine(paths.Wal, WalFolder.HistoryName(timeline));
        ServerFiles.WriteIfChanged(
            historyFile, WalText.WithRestoreAsReason(File.ReadAllText(historyFile), DateTime.UtcNow));
        archiveQueue.MarkReady(WalFolder.HistoryName(timeline));

        SwitchWalSegment();
        var endOfWal = StopsAtEndOfWal(prepared.Search) ? prepared.Search.End : (WalPosition?)null;
        replacementMark.Complete(paths, new RestoreResult(replayEnd, prepared.History.Timeline, lastCommit, endOfWal));
    }

    /// <summary>
    /// Whether the replay ends because the WAL has run out, and not at a point that the operator has named. The replay
    /// ends at a named point if the search has finished, if the target time is exactly that of the last commit, or if
    /// the target is a restore point.
    /// </summary>
    private bool StopsAtEndOfWal(TargetSearch search) => search is { IsFinished: false, EndsAtNamedCommit: false }
        && facts.Procedure.Goal.Target is not { Kind: RestoreTargetKind.RestorePoint };

    /// <summary>Moves the present data away, and returns the marker on disk from which it can be put back.</summary>
    private ReplacementMark SetPresentDataAside()
    {
        var replacementMark = ReplacementMark.Begin(paths, jobSteps, facts.Procedure.Id);
        jobSteps.WriteMark(RebuildStage.Copying, tablespaces: []);
        return replacementMark;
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
        jobSteps.Install(staged, jobSteps.WriteMark(RebuildStage.Repairing, tablespaces.Values));
    }

    /// <summary>Replays the WAL up to the end, stops the server, and verifies the new timeline's fork.</summary>
    /// <returns>The timeline that the server has begun.</returns>
    private int Recover(RestoreHistory history, WalPosition replayEnd, string restoreCommand, ReplayDemands demands)
    {
        var postmaster = new Postmaster(paths);
        // The new timeline must get a number above all that the cluster's record or the archive already has.
        var highestUsedTimeline = Math.Max(facts.Record.Timeline, history.NewestArchived);
        // The server needs room for the prepared transactions of the WAL, and for those that the backup already has.
        var preparedTransactions = demands.MaxPrepared + ServerFiles.ListEntries(paths.InData("pg_twophase")).Length;
        server.StartRecovery(replayEnd.Timeline, restoreCommand, preparedTransactions, () =>
            history.WriteFiles(paths.Wal, replayEnd.Timeline, highestUsedTimeline));
        if (!jobSteps.TryReplayUntil(() => server.HasEnded || postmaster.IsReady, onOutOfWal: () => { }))
            throw new IOException($"the replay stands still; see {paths.Log}");
        if (server.HasEnded)
            throw new IOException($"the recovery has failed: {postmaster.LastLogMessage}; see {paths.Log}");
        server.Stop(DataJobSteps.SilenceTimeout);

        var checkpoint = ControlFile.Read(paths).Checkpoint;
        if (checkpoint.Timeline <= highestUsedTimeline)
            throw new IOException($"the server has begun a timeline that was used before; see {paths.Log}");
        // The last but one entry of the history is the position at which the new timeline forks from its parent.
        var fork = new WalFolder(paths.Wal).ReadHistoryUpTo(checkpoint).Ends.SkipLast(1).LastOrDefault();
        if (fork != replayEnd)
            throw new IOException(
                $"the recovery has ended at {DatabaseCopyFormatter.FormatLsn(fork.Lsn)} on timeline {fork.Timeline}, "
                + $"and its target is "
                + $"{DatabaseCopyFormatter.FormatLsn(replayEnd.Lsn)} on timeline {replayEnd.Timeline}; see "
                + $"{paths.Log}");
        return checkpoint.Timeline;
    }

    /// <summary>
    /// Switches to a new WAL segment. The restore has just forked a timeline, and the promotion that follows will fork
    /// another. If both forks were in one segment, the server would rename a file that standbys need (see
    /// <see cref="UpstreamServer.GetSegmentNameToSend"/>). The server is stopped, so the statement is piped into
    /// <c>postgres --single</c>.
    /// </summary>
    private void SwitchWalSegment() => jobSteps.Programs.Run(
    [
        "sh", "-c", """echo 'select pg_switch_wal()' | "$@" """, "sh", "postgres", "--single", "-D", paths.ConfigFolder,
        $"--config_file={ServerSettings.GetFilePath(paths)}", "--exit_on_error=on",
        .. ServerLimits.GetRaisingArguments(paths),
        "postgres",
    ]);
}
