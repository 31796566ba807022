using System.Diagnostics;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Fetches the backup for a restore, and reads all its WAL up to the target. That shows whether the restore can finish,
/// and changes nothing of the present data, whose server may run meanwhile.
/// </summary>
/// <remarks>
/// <para>
/// The replay starts from a base backup or, to undo the last restore, from the data which that restore has set aside.
/// </para>
/// <list type="number">
/// <item><see cref="Prepare"/> "stages" that data, that is, copies it to a folder next to the present data.</item>
/// <item>A <see cref="TargetSearch"/> reads the WAL from there on, until it finds the target of the restore.</item>
/// <item>If the target is not found, the search is repeated from the next older backup.</item>
/// <item>Later, <see cref="CatchUp"/> reads the WAL that has been written since.</item>
/// </list>
/// <para>
/// Two databases may be involved, each with its own PostgreSQL system identifier (<c>System</c>). <c>facts.Record</c>
/// describes the present database. <c>facts.Known</c> describes the history to restore: its database, how far its WAL
/// reaches, and whether an earlier restore has abandoned it.
/// </para>
/// </remarks>
internal sealed class RestoreSource(
    ServerPaths paths, CopyContext context, DataJobSteps jobSteps, ProcedureFacts facts, RestorePreparation preparation)
{
    /// <summary>A standby may need a moment to receive the WAL that its primary has reported.</summary>
    private static readonly TimeSpan StreamTimeout = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(300);

    // What to restore to. A goal without a Target restores to its Time.
    private readonly DatabaseGoal _goal = facts.Procedure.Goal;
    private readonly BaseBackups _backups = new(paths, context.Options, jobSteps);

    /// <summary>
    /// Whether the current data must be moved away before the backup is fetched, because the operator's backup command
    /// would write the backup's tablespaces over it.
    /// </summary>
    public bool MustSetDataAsideFirst => !UsesPgBackRest && OwnedFiles.TablespacesOf(paths.Data).Count > 0
        && FindSetAsideData() is null;

    /// <summary>Whether this node's copy may still get more WAL.</summary>
    public bool IsServerRunning { get; init; }

    /// <summary>Whether the backups come from pgBackRest, and not from the operator's own backup command.</summary>
    private bool UsesPgBackRest => context.Options.Stanza != "";

    /// <summary>The highest LSN at which a usable backup may end.</summary>
    private ulong MaxBackupEnd =>
        _goal.Target is { Kind: RestoreTargetKind.Lsn } target ? target.Number : ulong.MaxValue;

    /// <summary>
    /// The options for reading the archive. The archive belongs to the present database. A restore that returns to the
    /// set-aside data of a different database has all its WAL on this node, so it gets the default options, which name
    /// no archive.
    /// </summary>
    public ServerOptions ArchiveOptions =>
        facts.Known.System != facts.Record.System && FindSetAsideData() is not null
            ? new ServerOptions(parameter => parameter.Default ?? "")
            : context.Options;

    public ArchiveReader CreateArchiveReader(StagedData staged) =>
        new(paths, ArchiveOptions, staged.Data, WalSupply.GetRestoreFolder(paths), jobSteps.Cancellation);

    /// <summary>Throws if the disks have no room for the backup next to the present data.</summary>
    /// <param name="backupBytes">The size of the backup; zero to assume that of the present data.</param>
    public void CheckRoom(long backupBytes = 0)
    {
        var sizes = new DataFolder(paths).MeasureSizes(paths.Data);
        // The first entry is the data directory, and the others are the tablespaces. Assume that the tablespaces keep
        // their present sizes, and that the rest of the backup goes to the data directory.
        if (backupBytes > 0)
        {
            var tablespaceBytes = sizes.Skip(1).Sum(each => each.Bytes);
            sizes[0].Bytes = backupBytes - tablespaceBytes;
        }
        if (Disks.FindShortage(sizes) is { } shortage) throw new IOException(shortage);
    }

    /// <summary>
    /// Fetches the unarchived WAL of the other nodes in advance, for a restore that reads its WAL only after their
    /// servers have stopped.
    /// </summary>
    public void FetchUnarchivedWal()
    {
        // Only the staging folder is needed here, without any tablespaces.
        preparation.Stage([]);
        CreateRemoteWal(ControlFile.Read(paths)).FetchUnarchived();
    }

    /// <summary>Stages the set-aside data or a backup, and finds the target in its WAL.</summary>
    public PreparedRestore Prepare() =>
        FindSetAsideData() is var (data, control) ? PrepareSetAsideData(data, control) : PrepareBackup();

    /// <summary>
    /// Continues the search with the WAL that has been written since <see cref="Prepare"/>, and returns the restore to
    /// use from now on.
    /// </summary>
    public PreparedRestore CatchUp(PreparedRestore prepared)
    {
        if (prepared.Search.IsFinished) return prepared;
        // A newer timeline means a failover, which may have abandoned WAL that the search has read. So start over.
        if (FindKnownEnd(prepared.Control).Timeline > prepared.History.Timeline) return Prepare();
        SearchWal(prepared);
        return prepared;
    }

    /// <summary>
    /// Returns the set-aside data that this restore returns to; null if the restore is of another kind or that data is
    /// not usable on this node.
    /// </summary>
    private (SetAsideData Data, ControlFile Control)? FindSetAsideData()
    {
        // Aside is the folder with the data that the last restore has replaced.
        if (!_goal.UndoesRestore || facts.Record.Restored is not { Aside: not "" and var asideFolder }) return null;
        var data = new SetAsideData(paths, asideFolder);
        return data.ReadControlFile() is { } control && control.System == facts.Known.System ? (data, control) : null;
    }

    private PreparedRestore PrepareSetAsideData(SetAsideData data, ControlFile control)
    {
        var staged = preparation.Stage(data.Tablespaces);
        if (Disks.FindShortage(data.Sizes) is { } shortage) throw new IOException(shortage);
        data.CopyTo(staged, jobSteps);
        // Replay starts at the last checkpoint's redo point, and must get at least past the checkpoint record.
        var origin = new ReplayOrigin(control.Redo, Math.Max(control.ConsistentFrom, control.Checkpoint.Lsn + 1));
        var prepared =
            CreateSearch(staged, control, FindHistory(staged, control, origin.Start), origin, ulong.MaxValue);
        if (!BackupLabel.HistoryContains(prepared.History.Forks, control.Checkpoint))
            throw new IOException("the data that was set aside here had diverged: restore to a time instead");
        SearchWal(prepared);
        if (!prepared.Search.HasTarget) throw new IOException($"the data lacks WAL: {prepared.Supply.GapDescription}");
        return prepared;
    }

    /// <summary>
    /// Stages the newest backup from which the target can be reached. If the target is not in the WAL after a backup,
    /// the search is repeated from the next older one.
    /// </summary>
    private PreparedRestore PrepareBackup()
    {
        if (!context.Settings.HasBackups)
            throw new IOException("the data that was set aside is not usable on this node, and there are no backups");
        // First fetch the backup that looks best from this node's own timeline history, if it has a copy. That history
        // rules out backups from abandoned timelines.
        var ownHistory = LocalWal.ReadHistoryIn(paths.Wal, facts.Known.End.Timeline) is { } text
            ? WalText.ParseHistory(text, facts.Known.End with { Lsn = ulong.MaxValue })
            : null;
        var stagedBackup = ChooseBackup(facts.Known.System, ownHistory, MaxBackupEnd) ?? throw CreateNoBackupError();
        var staged = Fetch(stagedBackup);

        // Only now can the timeline history in the archive be read, because pgBackRest needs data of the archive's
        // database for that. This history may rule out the staged backup, so choose again.
        var control = ControlFile.Read(paths with { Data = staged.Data });
        var history = FindHistory(staged, control, BackupLabel.ReadStart(staged.Data));
        var candidate = ChooseBackup(control.System, history.Forks, MaxBackupEnd) ?? throw CreateNoBackupError();

        // Search the WAL after ever older candidates. A candidate need not be the staged backup; in that case it is
        // fetched once its search has found the target. Each search may stop at searchEndLsn, because the search from a
        // newer backup has covered the WAL after that.
        var searchEndLsn = ulong.MaxValue;
        while (true)
        {
            var prepared = CreateSearch(staged, control, history, candidate.Origin ?? ReadOrigin(staged), searchEndLsn);
            // A search that has read nothing yet ends at the start of the backup.
            var start = prepared.Search.End;
            if (BackupLabel.HistoryContains(history.Forks, start)) SearchWal(prepared);
            if (prepared.Search.HasTarget)
                return candidate == stagedBackup ? prepared : prepared with { Staged = Fetch(candidate) };
            searchEndLsn = prepared.Search.ConsistentAt ?? searchEndLsn;
            if (candidate.Origin is { ConsistentAt: { } end })
            {
                // pgBackRest lists where each backup ends, so an older one can be searched before it is fetched.
                candidate = ChooseBackup(control.System, history.Forks, end - 1) ?? throw CreateNoBackupError();
            }
            else
            {
                // The operator's command lists no backups, so an older one must be fetched before it can be searched.
                stagedBackup = FetchOlder(candidate, start, staged);
                candidate = stagedBackup;
            }
        }
    }

    /// <summary>
    /// Fetches the next older backup with the operator's command, which chooses by time. The time comes from the
    /// current backup's label, which was written when that backup began.
    /// </summary>
    private BaseBackup FetchOlder(BaseBackup backup, WalPosition start, StagedData staged)
    {
        var written = File.GetLastWriteTimeUtc(Path.Combine(staged.Data, "backup_label")) - DateTime.UnixEpoch;
        const int oneSecondInMicroseconds = 1_000_000;
        var older = new BaseBackup(
            Math.Min(backup.Time - oneSecondInMicroseconds, written.Ticks / TimeSpan.TicksPerMicrosecond));
        try
        {
            Fetch(older);
        }
        catch (IOException fault)
        {
            throw new IOException($"{CreateNoBackupError().Message}: {fault.Message}");
        }

        // The command may have returned the same backup again, in which case there is no older one.
        return BackupLabel.ReadStart(staged.Data).IsBehind(start) ? older : throw CreateNoBackupError();
    }

    /// <summary>
    /// Chooses a backup that can lead to the goal and ends by <paramref name="endsBy"/>; null if there is none.
    /// </summary>
    private BaseBackup? ChooseBackup(ulong system, TimelineHistory? history, ulong endsBy) =>
        _backups.Choose(_goal.Time, system, history, mayBeForeign: !facts.Known.IsAbandoned, endsBy);

    private StagedData Fetch(BaseBackup backup)
    {
        var staged = preparation.Stage(_backups.TablespacesOf(backup));
        CheckRoom(backup.Bytes);
        try
        {
            var presentDataBytes = new DataFolder(paths).MeasureSizes("").Sum(each => each.Bytes);
            _backups.Fetch(backup, staged, estimatedBytes: presentDataBytes);
        }
        finally
        {
            preparation.RecordWrittenTablespaces(staged);
        }

        return staged;
    }

    private IOException CreateNoBackupError()
    {
        var problem = _goal.Target is { Kind: RestoreTargetKind.Transaction or RestoreTargetKind.RestorePoint }
            ? $"{_goal.FormatRestoreTarget()} is not in the WAL of the present history after any backup"
            : $"there is no backup that leads to {_goal.FormatRestoreTarget()}";
        return new IOException(!UsesPgBackRest
            ? $"{problem} that '{DatabaseSettings.BackupKey}' gives"
            : $"{problem}, and none from before an upgrade counts; "
                + $"see 'pgbackrest --stanza={context.Options.Stanza} info'");
    }

    /// <summary>
    /// Reads from a fetched backup where its replay begins and, for a backup of a standby, where it becomes consistent.
    /// </summary>
    private ReplayOrigin ReadOrigin(StagedData staged) => new(
        BackupLabel.ReadStart(staged.Data),
        BackupLabel.IsFromStandby(staged.Data)
            ? ControlFile.Read(paths with { Data = staged.Data }).ConsistentFrom
            : null);

    /// <summary>
    /// Returns the position that the WAL is known to reach, or the default if none is known. Even if all copies are
    /// lost, the cluster knows how far the last primary had archived.
    /// </summary>
    private WalPosition FindKnownEnd(ControlFile control)
    {
        if (control.System != facts.Known.System) return default;
        // The timeline is zero if no copy has data.
        if (facts.Known.End.Timeline != 0) return facts.Known.End;
        if (facts.Archived is not { } range || !WalFolder.IsSegment(range.To)) return default;
        // The first eight digits of a segment's name are its timeline.
        var timeline = (int)WalText.ParseHex(range.To[..8]);
        return new WalPosition(timeline, range.EndLsn(control.SegmentSize));
    }

    /// <summary>Finds the sequence of timelines along which the WAL is replayed from that start.</summary>
    private RestoreHistory FindHistory(StagedData staged, ControlFile control, WalPosition start)
    {
        if (facts.Known.IsAbandoned && control.System != facts.Known.System)
            throw new IOException("the backup is of another database than the one of that time");
        var archive = CreateArchiveReader(staged);
        var isPresentDatabase = control.System == facts.Record.System;
        // Only a restore to a time limits which timelines may be followed.
        var time = _goal.Target is null ? _goal.Time : DatabaseGoal.Latest;
        return RestoreHistory.Find(
            archive, control, FindKnownEnd(control), facts.Known.IsAbandoned, start, time, ReadHistoryFile);

        // Returns the text of a timeline's history file from the first place that has it, or null. A history file does
        // not identify its database, so the files of the nodes count only if the present database is being restored.
        string? ReadHistoryFile(int timeline)
        {
            if (isPresentDatabase && LocalWal.ReadHistoryIn(paths.Wal, timeline) is { } current) return current;
            if (_goal.UndoesRestore && facts.Record.Restored is { Aside: not "" and var asideFolder }
                && LocalWal.ReadHistoryIn(jobSteps.PreviousData.GetMovedWalPath(asideFolder), timeline) is { } setAside)
                return setAside;
            // Fetch returns null on success, and otherwise the archive's refusal.
            var isInArchive = archive.Fetch(WalFolder.HistoryName(timeline)) is null;
            if (isInArchive) return File.ReadAllText(archive.FetchedFile);
            if (LocalWal.ReadHistoryIn(staged.Wal, timeline) is { } inBackup) return inBackup;
            if (!isPresentDatabase) return null;
            return new LocalWal(paths, WalSupply.GetRestoreFolder(paths)).FindHistory(timeline)
                ?? CreateRemoteWal(control).FetchHistory(timeline);
        }
    }

    /// <summary>Sets up the WAL supply and a target search that has read nothing yet.</summary>
    private PreparedRestore CreateSearch(
        StagedData staged, ControlFile control, RestoreHistory history, ReplayOrigin origin, ulong searchEndLsn)
    {
        var localWal = new LocalWal(paths, staged.Wal, WalSupply.GetRestoreFolder(paths));
        var supply = new WalSupply(paths, control, history.Forks, localWal);
        var search = new TargetSearch(_goal, origin, searchEndLsn, ServerPaths.ReadVersionFile(paths.AgentFolder) ?? 0);
        return new PreparedRestore(staged, control, history, supply, search);
    }

    /// <summary>
    /// Reads the WAL from the archive, this node and the other nodes until the target is found or the WAL ends.
    /// </summary>
    /// <exception cref="IOException">WAL is missing that may be needed for the target.</exception>
    private void SearchWal(PreparedRestore prepared)
    {
        var (staged, control, history, supply, search) = prepared;
        var archive = CreateArchiveReader(staged);
        var knownEnd = FindKnownEnd(control);
        var neededLsn = _goal.Target is { Kind: RestoreTargetKind.Lsn } target ? target.Number : knownEnd.Lsn;
        Directory.CreateDirectory(WalSupply.GetRestoreFolder(paths));

        // Other nodes may deliver only the segments that end by remoteLimit. The segment that the primary still writes
        // must come from this node's own stream. Otherwise the search would succeed on a node that cannot get the last
        // records once the other servers have stopped. Nobody writes an abandoned history, so it has no such limit.
        var remoteLimit = facts.Known.IsAbandoned ? ulong.MaxValue : knownEnd.Lsn;
        var remote = CreateRemoteWal(control);
        ReadAvailableWal();

        // While this node's server runs, wait a little for it to receive the missing WAL.
        var waited = Stopwatch.StartNew();
        while (IsWalMissing() && IsServerRunning && waited.Elapsed < StreamTimeout)
        {
            jobSteps.Cancellation.WaitHandle.WaitOne(PollInterval);
            ReadAvailableWal();
        }

        if (search.IsFinished || search.EndsAtNamedCommit) return;
        if (IsWalMissing()) throw CreateMissingWalError(
            search,
            $"before {DatabaseCopyFormatter.FormatLsn(neededLsn)}{DescribeHolder(knownEnd)}: {supply.GapDescription}");
        CheckNoFurtherWalExists(prepared, archive, knownEnd);

        bool IsWalMissing() => !search.IsFinished && search.End.Lsn < neededLsn;

        // Reads the available WAL, and continues whenever another node delivers a segment that was missing.
        void ReadAvailableWal()
        {
            do supply.Feed(search, archive);
            while (IsWalMissing() && supply.ListNamesAtSearchEnd(search, remoteLimit).Any(remote.TryFetchSegment));
        }
    }

    /// <summary>
    /// Called when the WAL has run out before the target. Throws unless the search has reached the true end of the WAL.
    /// </summary>
    private void CheckNoFurtherWalExists(PreparedRestore prepared, ArchiveReader archive, WalPosition knownEnd)
    {
        var (_, control, history, supply, search) = prepared;
        try
        {
            // The end is certain if the WAL has reached a known position, and has ended in this node's own copy. In any
            // other case the archive might have more, behind a gap or an outage.
            var isEndKnown = knownEnd != default;
            if (!supply.EndsInCurrentCopy || !isEndKnown)
                supply.CheckArchiveEnds(archive, history.NewestArchived);
        }
        catch (IOException fault)
        {
            throw CreateMissingWalError(search, $"because {fault.Message}");
        }

        // For a target time, the search has found no later commit. If no copy is left to show where the WAL ends, the
        // archive may lack the last commits before that time.
        var hasCopy = control.System == facts.Known.System && facts.Known.End.Timeline != 0;
        var hasTargetTime = _goal is { Target: null, Time: not DatabaseGoal.Latest };
        if (hasTargetTime && !hasCopy)
            throw CreateMissingWalError(
                search, $"before {_goal.FormatRestoreTarget()}, and no copy shows whether commits are missing");
    }

    private RemoteWal CreateRemoteWal(ControlFile control) => new(paths, context, control, jobSteps.Cancellation);

    /// <summary>Returns the clause of an error message that says who has reached that position.</summary>
    private string DescribeHolder(WalPosition knownEnd)
    {
        if (_goal.Target is { Kind: RestoreTargetKind.Lsn }) return "";
        return Array.Find(context.Nodes, each => each.Id == facts.Known.Holder) is { } node
            && knownEnd == facts.Known.End
            ? $", which the copy on {node.Name} has reached"
            : ", which the database has reached";
    }

    private IOException CreateMissingWalError(TargetSearch search, string why)
    {
        // Suggest the furthest point that can be reached. It is named by the time of its last commit if there is one,
        // and if the goal is a time or the set-aside data. Otherwise it is named by its LSN.
        var remedy = search.BestStop switch
        {
            null => "",
            (End: _, LastCommit: not 0 and var commitTime)
                when _goal.Target is null or { Kind: RestoreTargetKind.SetAside } =>
                $", or accept the loss by restoring to '{DatabaseCopyFormatter.FormatTimestamp(commitTime)}'",
            var (end, _) => $", or accept the loss by restoring to lsn:{DatabaseCopyFormatter.FormatLsn(end.Lsn)}",
        };
        return new IOException(
            $"the WAL ends at {DatabaseCopyFormatter.FormatLsn(search.End.Lsn)}, {why}. "
            + $"Fix the archive, name a node that has this WAL{remedy}");
    }
}
