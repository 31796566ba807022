using System.Diagnostics;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Fills the data directory: creates a new database, rewinds a diverged copy, or fetches a new copy from the primary or
/// a backup. The job has exclusive use of the server while it runs, and may be killed at any point.
/// </summary>
/// <remarks>
/// Before it changes the data, a job writes the rebuild mark, a file that it removes once the new data is consistent.
/// So a mark at the start means that an earlier attempt was interrupted. PostgreSQL's programs work in staging folders,
/// whose content is then moved into place. <see cref="UpstreamServer"/> is the primary's address, and
/// <see cref="RepairSource"/> (the "source") queries that primary. An LSN is a position in the write-ahead log (WAL).
/// The archive queue holds the WAL files that have yet to be archived.
/// </remarks>
internal sealed class RebuildJob(ServerPaths paths, ManagedServer server, NodeId self, DataJobSteps jobSteps)
{
    private static readonly TimeSpan ConnectionTimeout = TimeSpan.FromSeconds(20), RetryDelay = TimeSpan.FromSeconds(1);

    private readonly ServerPrograms _programs = jobSteps.Programs;
    private readonly DataFolder _data = new(paths);
    private readonly ArchiveQueue _archiveQueue = new(paths);

    /// <summary>Whether the rewind failed although the source was available, so that only a new copy helps.</summary>
    public bool NeedsNewCopy { get; private set; }

    private PreviousDataMover PreviousData => jobSteps.PreviousData;

    /// <summary>
    /// Creates the database. If the distribution's package has left an unused ("pristine") database, that one is kept
    /// instead, because the package's configuration files name its locale.
    /// </summary>
    public void Create()
    {
        // Release 0.3.0 moved the operator's files away during a rebuild. Put them back if it was interrupted.
        PreviousData.RestoreOperatorFiles();
        if (RebuildMark.Read(paths) is not null || !_data.IsPristine)
        {
            var staged = new StagedData(paths, tablespaces: []);
            staged.CheckFolders();

            // MoveDataAway writes a mark with the stage Clearing, so call it only if there is data. After a crash that
            // mark would make an empty directory look like a partial database, and block the next attempt.
            var isEmpty = !OwnedFiles.Data(paths.Data).HasFiles && !OwnedFiles.Wal(paths.Wal).HasFiles;
            if (!isEmpty) PreviousData.MoveDataAway(isMerelyOutdated: false);
            var mark = jobSteps.WriteMark(RebuildStage.Creating, tablespaces: []);
            _programs.Run(
                "initdb", "--data-checksums", "--auth-local=peer", "--auth-host=scram-sha-256", "-D", staged.Data,
                $"--waldir={staged.Wal}");
            jobSteps.Install(staged, mark);
        }

        jobSteps.CreateMissingConfig();
        _data.RenewId();
        RebuildMark.Remove(paths);
    }

    /// <summary>Rewinds a diverged copy with <c>pg_rewind</c>, after saving the WAL that only this copy has.</summary>
    /// <param name="end">The end of this copy's WAL.</param>
    /// <param name="fork">The LSN at which this copy diverged from the upstream.</param>
    public void Rewind(UpstreamServer upstream, WalPosition end, ulong fork)
    {
        var source = new RepairSource(paths, upstream, jobSteps.Cancellation);
        source.CheckIsPrimary();
        // Before version 16 pg_rewind takes the source's timeline from its last checkpoint.
        source.Checkpoint();
        PreviousData.RestoreOperatorFiles();

        // Check that a rewind can succeed, and save the WAL that it will destroy.
        var tablespaces =
            OwnedFiles.TablespacesOf(paths.Data).UnionBy(source.Tablespaces, each => each.Key).ToDictionary();
        var staged = CheckFolders(tablespaces);
        if (FindRewindObstacle(source, tablespaces) is { } obstacle) throw AbandonRewind(source, obstacle);
        if (new WalFolder(paths.Wal).ListFilesBetween(fork, end.Lsn, _data.SegmentSize) is not { } divergedWalFiles)
            throw AbandonRewind(source, "the diverged WAL is not complete");
        PreviousData.SetWalAside(divergedWalFiles, end.Timeline, fork);
        if (!TryStopCleanlyPastFork(fork))
            throw AbandonRewind(source, $"the server does not stop cleanly; see {paths.Log}");

        // Keep the WAL that has yet to be archived. The queue holds hard links, so those to files that the rewind may
        // overwrite must become real copies.
        _archiveQueue.EnqueueReady();
        if (!_archiveQueue.IsEmpty) _archiveQueue.BreakHardLinks(source.ListWalNames());
        RewindWithRetries(upstream, source, staged, tablespaces);

        StartAndCatchUp(upstream, source, server.Context.Settings.HasArchive);
    }

    /// <summary>Runs <c>pg_rewind</c>, and retries for a while if it cannot connect. Throws if it fails.</summary>
    private void RewindWithRetries(
        UpstreamServer upstream, RepairSource source, StagedData staged, Dictionary<string, string> tablespaces)
    {
        var waiting = Stopwatch.StartNew();
        while (true)
        {
            // Each call returns the reason for its failure, or null.
            var failure = source.FindRefusal() ?? RunRewind(upstream, staged, tablespaces);
            if (failure is null) return;
            var isConnectionFailure = failure.Contains("connection to server");
            if (!isConnectionFailure || waiting.Elapsed > ConnectionTimeout) throw AbandonRewind(source, failure);
            jobSteps.Cancellation.WaitHandle.WaitOne(RetryDelay);
        }
    }

    /// <summary>Replaces the data by a new copy.</summary>
    /// <param name="isMerelyOutdated">The source has everything that the present data has.</param>
    /// <param name="mayUseBackup">
    /// Prefer a base backup. If none is in the source's history, the data comes from the source.
    /// </param>
    public void ReplaceWithNewCopy(UpstreamServer upstream, bool isMerelyOutdated, bool mayUseBackup)
    {
        var source = new RepairSource(paths, upstream, jobSteps.Cancellation);
        source.CheckIsPrimary();
        source.CheckVersion();
        var backups = new BaseBackups(paths, server.Context.Options, jobSteps);
        var history = mayUseBackup ? source.History : null;
        var backup = history is null ? null : backups.Choose(DatabaseGoal.Latest, upstream.System, history);
        if (new DataParts(paths).FindUnmounted() is { } unmounted) throw new IOException(unmounted);
        DurableFile.CreateDirectory(paths.Data);
        // Fail before the data is touched if this node's configuration does not load: reading any setting then throws.
        // The check applies only to a configuration outside the data directory that has no saved copy to fall back on.
        if (paths.ConfigFolder != paths.Data && !server.OperatorSettings.IsSaved)
            _programs.ReadSetting("port", paths.Config);
        PreviousData.RestoreOperatorFiles();

        // Clear the leftovers of an earlier attempt, which occupy the space that this one needs.
        var isResumed = RebuildMark.Read(paths) is not null;
        if (isResumed) PreviousData.MoveDataAway(isMerelyOutdated);
        var staged = CheckFolders(source.Tablespaces);
        var size = CheckRoomForCopy(source);
        server.Stop(ManagedServer.Timeout);
        if (!isResumed)
        {
            if (_data.IsPristine) PreviousData.SetConfigurationAside();
            // Queue the WAL that has yet to be archived, unless it is another database's, which would spoil the
            // archive.
            if (IsOfAnotherDatabase(upstream)) _archiveQueue.Abandon();
            else _archiveQueue.EnqueueReady();
            PreviousData.MoveDataAway(isMerelyOutdated);
        }

        var tablespaces = source.Tablespaces.Values;
        jobSteps.WriteMark(RebuildStage.Copying, tablespaces);

        // Fetch the data from the primary, or install the backup. The stage Repairing means that the new files are in
        // place, or being moved there, but are not consistent yet.
        if (backup is null)
        {
            jobSteps.RunWithProgress(
            [
                "pg_basebackup", "--progress", "--checkpoint=fast", "--no-manifest", "--no-password",
                $"--slot={ServerSettings.GetSlotName(self)}", "-D", staged.Data, $"--waldir={staged.Wal}",
                .. staged.MappingArguments, "-d", upstream.Connection,
            ]);
            jobSteps.Install(staged, jobSteps.WriteMark(RebuildStage.Repairing, tablespaces));
        }
        else
        {
            backups.Install(backup, size, tablespaces);
            if (ControlFile.Read(paths).System != upstream.System || !BackupLabel.IsInHistory(history, paths.Data))
                throw new IOException("the newest backup is not of the primary's history: take a new one");
        }

        StartAndCatchUp(upstream, source, mayNeedArchive: backup is not null);
    }

    /// <summary>
    /// Whether the local data has another system identifier than the upstream. Data with a damaged control file more
    /// likely belongs to this database, and counts as such.
    /// </summary>
    private bool IsOfAnotherDatabase(UpstreamServer upstream)
    {
        try
        {
            return paths.HasData && ControlFile.Read(paths).System != upstream.System;
        }
        catch (IOException)
        {
            return false;
        }
    }

    /// <summary>
    /// Checks that the target folders are usable, and returns the staging area. The primary's tablespace paths are used
    /// here too, so this throws if another local server of the same version has its data in one of them.
    /// </summary>
    private StagedData CheckFolders(Dictionary<string, string> tablespaces)
    {
        var ownFolders = Array.ConvertAll(PreviousData.Tablespaces, Libc.GetIdentity);
        foreach (var folder in tablespaces.Values)
            if (!ownFolders.Contains(Libc.GetIdentity(folder)) && OwnedFiles.Tablespace(folder, paths).HasFiles)
                throw new IOException($"the primary has a tablespace in {folder}, which has other data here: "
                    + $"move its PG_{ServerPaths.ReadVersionFile(paths.AgentFolder)}_* away");
        var staged = new StagedData(paths, tablespaces);
        staged.CheckFolders();
        return staged;
    }

    /// <summary>Throws if the disks have no room for a full copy.</summary>
    /// <returns>The size of the copy in bytes.</returns>
    private long CheckRoomForCopy(RepairSource source)
    {
        var sizes = source.MeasureSizes(isForRewind: false);
        var needs = sizes.Select(each => (GetLocalPart(each.Key, source.Tablespaces).Folder, each.Value));
        if (Disks.FindShortage(needs) is { } shortage) throw new IOException(shortage);
        return sizes.Values.Sum();
    }

    /// <summary>Returns why a rewind would fail (too little space, or unreadable source files), or null.</summary>
    private string? FindRewindObstacle(RepairSource source, Dictionary<string, string> tablespaces)
    {
        try
        {
            // A rewind needs room only for what each part of the source has beyond the local one.
            return Disks.FindShortage(
                from size in source.MeasureSizes(isForRewind: true)
                let part = GetLocalPart(size.Key, tablespaces)
                select (part.Folder, size.Value - part.Bytes));
        }
        catch (IOException fault)
        {
            return $"the primary cannot read all its files: {fault.Message}";
        }
    }

    /// <summary>
    /// Returns the local files of one part of the database: a tablespace, the WAL or the data directory.
    /// <paramref name="name"/> is a key in the result of <see cref="RepairSource.MeasureSizes"/>.
    /// </summary>
    private OwnedFiles GetLocalPart(string name, Dictionary<string, string> tablespaces)
    {
        if (tablespaces.TryGetValue(name, out var folder)) return OwnedFiles.Tablespace(folder, paths);
        return name == "pg_wal" ? OwnedFiles.Wal(paths.Wal) : OwnedFiles.Data(paths.Data);
    }

    /// <summary>
    /// Stops the server so that <c>pg_rewind</c> can work, and returns false if that fails. The stop must be clean, and
    /// the control file must record a position at or past the fork, because <c>pg_rewind</c> reads the end of the WAL
    /// there. A stop is sure to record that position only if replay has found no new checkpoint since the start. So the
    /// server may have to be started and stopped again.
    /// </summary>
    private bool TryStopCleanlyPastFork(ulong fork)
    {
        const int maxStarts = 2;
        for (var starts = 0; ; starts++)
        {
            server.Stop(DataJobSteps.SilenceTimeout);
            var control = ControlFile.Read(paths);
            var isShutDown = control.State.StartsWith("shut down", StringComparison.Ordinal);
            // ConsistentFrom is the minimum recovery ending location. Either it or the checkpoint must show the fork.
            if (isShutDown && (control.ConsistentFrom > fork || control.Checkpoint.Lsn >= fork)) return true;
            if (starts == maxStarts) return false;
            server.Start();
            jobSteps.TryReplayUntil(() => server.IsConsistent() && jobSteps.StartupProcess is { IsOutOfWal: true });
        }
    }

    /// <summary>
    /// Runs <c>pg_rewind</c>. Returns null if the data was rewound, and otherwise the reason why it was left untouched.
    /// </summary>
    private string? RunRewind(UpstreamServer upstream, StagedData staged, Dictionary<string, string> tablespaces)
    {
        var mark = jobSteps.WriteMark(RebuildStage.Repairing, tablespaces.Values);
        staged.StageCurrentData();
        string? failure;
        try
        {
            // pg_rewind makes new files group-readable if the directory is.
            _programs.Run("chmod", $"--reference={paths.Data}", staged.Data);
            // The copy has diverged, so it counts as a failure if pg_rewind finds nothing to do.
            failure = jobSteps.RunWithProgress(
                    "pg_rewind", "--progress", "--no-ensure-shutdown", "-D", staged.Data,
                    $"--source-server={upstream.Connection}")
                .Find(each => each.EndsWith("no rewind required", StringComparison.Ordinal));
        }
        catch (Exception fault) when (fault is IOException or OperationCanceledException && !jobSteps.HasProgress)
        {
            // pg_rewind prints a progress line before it changes the first file, so the data is untouched.
            failure = fault.Message;
        }

        // Move the data back from the staging folders, whether or not it was rewound.
        staged.Install(mark);
        if (failure is not null) RebuildMark.Remove(paths);
        return failure;
    }

    /// <summary>
    /// Gives up the rewind in favour of a new copy, and returns the exception for the caller to throw. If a new copy
    /// has no room, this throws before it sets <see cref="NeedsNewCopy"/>, so the rewind is tried again later.
    /// </summary>
    private IOException AbandonRewind(RepairSource source, string failure)
    {
        source.CheckIsPrimary();
        ServerLog.Write($"it cannot be rewound: {failure}");
        CheckRoomForCopy(source);
        NeedsNewCopy = true;
        return new IOException(failure);
    }

    /// <summary>
    /// Starts the server and waits until the new data is consistent, which requires replaying what the source wrote
    /// during the rebuild.
    /// </summary>
    /// <param name="mayNeedArchive">The data may be older than the source's WAL.</param>
    private void StartAndCatchUp(UpstreamServer upstream, RepairSource source, bool mayNeedArchive)
    {
        // These archive status files came from the source, which archives its WAL itself.
        _archiveQueue.MarkDone(_archiveQueue.ReadyNames);
        _data.RenewId();
        // The consistency point may lie just after an idle source's last record, so make it write another.
        source.WriteWalRecord();
        var fetch = new WalFetch(paths, server.Context.Options, source, jobSteps.Cancellation);
        // The position from which WAL must still be fetched from the archive; null if the primary has the rest.
        var nextLsn = mayNeedArchive ? fetch.Run(BackupLabel.ReadStart(paths.Data).Lsn) : null;
        server.Start(upstream.StreamingConnectionFor(new(self, _data.Id)));
        if (!jobSteps.TryReplayUntil(server.IsConsistent, nextLsn is null ? null : FetchMore))
            throw new IOException($"its replay stands still: {new Postmaster(paths).LastLogMessage}; see {paths.Log}");
        PreviousData.FinishRebuild();

        void FetchMore()
        {
            if (nextLsn is { } from) nextLsn = fetch.Run(from);
        }
    }
}
