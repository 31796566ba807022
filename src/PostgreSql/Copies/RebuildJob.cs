using System.Diagnostics;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Fills the data directory: creates a new database, rewinds a diverged copy, or fetches a new copy from the primary or
/// a backup. The job has exclusive use of the server while it runs, and may be killed at any point.
/// </summary>
internal sealed class RebuildJob(ServerPaths paths, ManagedServer server, NodeId self, NewData work)
{
    private static readonly TimeSpan ConnectionTimeout = TimeSpan.FromSeconds(20), Pause = TimeSpan.FromSeconds(1);

    private readonly ServerPrograms _programs = work.Programs;
    private readonly DataFolder _data = new(paths);
    private readonly ArchiveQueue _unarchived = new(paths);

    /// <summary>Whether the rewind failed although the source was available, so that only a new copy helps.</summary>
    public bool IsHopeless { get; private set; }

    private PreviousData Previous => work.Previous;

    /// <summary>
    /// Creates the database. An unused one that the distribution's package created is kept, because its configuration
    /// names its locale.
    /// </summary>
    public void Create()
    {
        Previous.RestoreOwnFiles();
        if (RebuildMark.Read(paths) is not null || !_data.IsPristine)
        {
            var staged = new StagedData(paths, tablespaces: []);
            staged.Check();
            // A mark of any other stage would make this look like a partial database, and block the next attempt.
            var isEmpty = !OwnedFiles.Data(paths.Data).HasFiles && !OwnedFiles.Wal(paths.Wal).HasFiles;
            if (!isEmpty) Previous.Clear(isOnlyBehind: false);
            var mark = work.Mark(RebuildStage.Creating, spaces: []);
            _programs.Run(
                "initdb", "--data-checksums", "--auth-local=peer", "--auth-host=scram-sha-256", "-D", staged.Data,
                $"--waldir={staged.Wal}");
            work.Install(staged, mark);
        }

        work.CreateMissingConfig();
        _data.RenewId();
        RebuildMark.Remove(paths);
    }

    /// <summary>Rewinds a diverged copy with <c>pg_rewind</c>, after saving the WAL that only this copy has.</summary>
    /// <param name="end">The end of this copy's WAL.</param>
    /// <param name="fork">The LSN at which this copy diverged from the upstream.</param>
    public void Rewind(UpstreamServer upstream, WalPosition end, ulong fork)
    {
        var source = new RepairSource(paths, upstream, work.Cancellation);
        source.CheckIsPrimary();
        // Before version 16 pg_rewind takes the source's timeline from its last checkpoint.
        source.Checkpoint();
        Previous.RestoreOwnFiles();
        var spaces = OwnedFiles.TablespacesOf(paths.Data).UnionBy(source.Tablespaces, each => each.Key).ToDictionary();
        var staged = CheckFolders(spaces);
        if (FindRewindObstacle(source, spaces) is { } obstacle) throw GiveUp(source, obstacle);
        if (new WalFolder(paths.Wal).FilesBetween(fork, end.Lsn, _data.SegmentSize) is not { } diverged)
            throw GiveUp(source, "the diverged WAL is not complete");
        Previous.SetWalAside(diverged, end.Timeline, fork);
        if (!TryStopPast(fork)) throw GiveUp(source, $"the server does not stop cleanly; see {paths.Log}");
        _unarchived.EnqueueReady();
        if (!_unarchived.IsEmpty) _unarchived.Unshare(source.WalNames());
        var waiting = Stopwatch.StartNew();
        while ((source.FindRefusal() ?? RunRewind(upstream, staged, spaces)) is { } why)
        {
            // Only a failure to connect is retried.
            if (!why.Contains("connection to server") || waiting.Elapsed > ConnectionTimeout) throw GiveUp(source, why);
            work.Cancellation.WaitHandle.WaitOne(Pause);
        }

        Finish(upstream, source, server.Context.Settings.HasArchive);
    }

    /// <summary>Replaces the data by a new copy.</summary>
    /// <param name="isOnlyBehind">The source has everything that the present data has.</param>
    /// <param name="mayUseBackup">
    /// Prefer a base backup. If none is in the source's history, the data comes from the source.
    /// </param>
    public void Copy(UpstreamServer upstream, bool isOnlyBehind, bool mayUseBackup)
    {
        var source = new RepairSource(paths, upstream, work.Cancellation);
        source.CheckIsPrimary();
        source.CheckVersion();
        var backups = new BaseBackups(paths, server.Context.Options, work);
        var history = mayUseBackup ? source.History : null;
        var backup = history is null ? null : backups.Choose(DatabaseGoal.Latest, upstream.System, history);
        if (new DataParts(paths).FindUnmounted() is { } unmounted) throw new IOException(unmounted);
        DurableFile.CreateDirectory(paths.Data);
        // Reading any setting throws if this node's configuration does not load, before the data is touched.
        if (paths.ConfigFolder != paths.Data && !server.OwnSettings.IsSaved)
            _programs.ReadSetting("port", paths.Config);
        Previous.RestoreOwnFiles();
        // Clear the leftovers of an earlier attempt, which occupy the space that this one needs.
        var isResumed = RebuildMark.Read(paths) is not null;
        if (isResumed) Previous.Clear(isOnlyBehind);
        var staged = CheckFolders(source.Tablespaces);
        var size = CheckRoomForCopy(source);
        server.Stop(ManagedServer.Timeout);
        if (!isResumed)
        {
            if (_data.IsPristine) Previous.SetConfigurationAside();
            // The WAL of another database would spoil the archive.
            if (IsOfAnotherDatabase(upstream)) _unarchived.Abandon();
            else _unarchived.EnqueueReady();
            Previous.Clear(isOnlyBehind);
        }

        var spaces = source.Tablespaces.Values;
        work.Mark(RebuildStage.Copying, spaces);
        if (backup is null)
        {
            work.RunWithProgress(
            [
                "pg_basebackup", "--progress", "--checkpoint=fast", "--no-manifest", "--no-password",
                $"--slot={ServerSettings.SlotOf(self)}", "-D", staged.Data, $"--waldir={staged.Wal}",
                .. staged.Mappings, "-d", upstream.Connection,
            ]);
            work.Install(staged, work.Mark(RebuildStage.Repairing, spaces));
        }
        else
        {
            backups.Install(backup, size, spaces);
            if (ControlFile.Read(paths).System != upstream.System || !BackupLabel.IsIn(history, paths.Data))
                throw new IOException("the newest backup is not of the primary's history: take a new one");
        }

        Finish(upstream, source, mayNeedArchive: backup is not null);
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
    /// Checks that the target folders are usable, and returns the staging area. Another local server of this version
    /// may have its tablespace at a path where the primary has ours.
    /// </summary>
    private StagedData CheckFolders(Dictionary<string, string> spaces)
    {
        var own = Array.ConvertAll(Previous.Tablespaces, Libc.IdentityOf);
        foreach (var folder in spaces.Values)
            if (!own.Contains(Libc.IdentityOf(folder)) && OwnedFiles.Tablespace(folder, paths).HasFiles)
                throw new IOException($"the primary has a tablespace in {folder}, which has other data here: "
                    + $"move its PG_{ServerPaths.VersionIn(paths.Home)}_* away");
        var staged = new StagedData(paths, spaces);
        staged.Check();
        return staged;
    }

    /// <summary>Throws if the disks have no room for a full copy.</summary>
    /// <returns>The size of the copy in bytes.</returns>
    private long CheckRoomForCopy(RepairSource source)
    {
        var sizes = source.Sizes(isForRewind: false);
        var needs = sizes.Select(each => (PartOf(each.Key, source.Tablespaces).Folder, each.Value));
        if (Disks.FindShortage(needs) is { } shortage) throw new IOException(shortage);
        return sizes.Values.Sum();
    }

    /// <summary>Returns why a rewind would fail (too little space, or unreadable source files), or null.</summary>
    private string? FindRewindObstacle(RepairSource source, Dictionary<string, string> spaces)
    {
        try
        {
            return Disks.FindShortage(
                from size in source.Sizes(isForRewind: true)
                let part = PartOf(size.Key, spaces)
                select (part.Folder, size.Value - part.Bytes));
        }
        catch (IOException fault)
        {
            return $"the primary cannot read all its files: {fault.Message}";
        }
    }

    /// <summary>Returns the local files of a part that <see cref="RepairSource.Sizes"/> names.</summary>
    private OwnedFiles PartOf(string name, Dictionary<string, string> spaces)
    {
        if (spaces.TryGetValue(name, out var folder)) return OwnedFiles.Tablespace(folder, paths);
        return name == "pg_wal" ? OwnedFiles.Wal(paths.Wal) : OwnedFiles.Data(paths.Data);
    }

    /// <summary>
    /// Stops the server cleanly, with a control file that records a position at or past the fork. <c>pg_rewind</c>
    /// needs a clean stop, and reads the end of the WAL from that file. Only a stop that finds no new checkpoint is
    /// sure to record it, so a second start and stop may be needed.
    /// </summary>
    private bool TryStopPast(ulong fork)
    {
        const int maxStarts = 2;
        for (var starts = 0; ; starts++)
        {
            server.Stop(NewData.SilenceTimeout);
            var control = ControlFile.Read(paths);
            var isShutDown = control.State.StartsWith("shut down", StringComparison.Ordinal);
            if (isShutDown && (control.ConsistentFrom > fork || control.Checkpoint.Lsn >= fork)) return true;
            if (starts == maxStarts) return false;
            server.Start();
            work.TryReplayUntil(() => server.IsConsistent() && work.Startup is { IsOutOfWal: true });
        }
    }

    /// <returns>Null if the data was rewound; otherwise the reason why it was left untouched.</returns>
    private string? RunRewind(UpstreamServer upstream, StagedData staged, Dictionary<string, string> spaces)
    {
        var mark = work.Mark(RebuildStage.Repairing, spaces.Values);
        staged.StageCurrentData();
        string? why;
        try
        {
            // pg_rewind makes new files group-readable if the directory is.
            _programs.Run("chmod", $"--reference={paths.Data}", staged.Data);
            why = work.RunWithProgress(
                    "pg_rewind", "--progress", "--no-ensure-shutdown", "-D", staged.Data,
                    $"--source-server={upstream.Connection}")
                .Find(each => each.EndsWith("no rewind required", StringComparison.Ordinal));
        }
        catch (Exception fault) when (fault is IOException or OperationCanceledException && !work.HasProgress)
        {
            // pg_rewind prints a progress line before it changes the first file, so the data is untouched.
            why = fault.Message;
        }

        staged.Install(mark);
        if (why is not null) RebuildMark.Remove(paths);
        return why;
    }

    /// <summary>
    /// Gives up the rewind in favour of a new copy. If a new copy has no room, this throws instead, and the rewind is
    /// tried again.
    /// </summary>
    private IOException GiveUp(RepairSource source, string why)
    {
        source.CheckIsPrimary();
        ServerLog.Write($"it cannot be rewound: {why}");
        CheckRoomForCopy(source);
        IsHopeless = true;
        return new IOException(why);
    }

    /// <summary>
    /// Starts the server and waits until the new data is consistent, which requires replaying what the source wrote
    /// during the rebuild.
    /// </summary>
    /// <param name="mayNeedArchive">The data may be older than the source's WAL.</param>
    private void Finish(UpstreamServer upstream, RepairSource source, bool mayNeedArchive)
    {
        // These archive status files came from the source, which archives its WAL itself.
        _unarchived.MarkDone(_unarchived.Ready);
        _data.RenewId();
        // The consistency point may lie just after an idle source's last record, so make it write another.
        source.WriteRecord();
        var fetch = new WalFetch(paths, server.Context.Options, source, work.Cancellation);
        var next = mayNeedArchive ? fetch.Run(BackupLabel.StartIn(paths.Data).Lsn) : null;
        server.Start(upstream.StreamFor(new(self, _data.Id)));
        if (!work.TryReplayUntil(server.IsConsistent, next is null ? null : FetchMore))
            throw new IOException($"its replay stands still: {new Postmaster(paths).LastLogMessage}; see {paths.Log}");
        Previous.Release();

        void FetchMore()
        {
            if (next is { } from) next = fetch.Run(from);
        }
    }
}
