using System.Diagnostics;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Checks that the WAL archive of a new database does not belong to another database, as it does when a cluster is
/// rebuilt in order to restore from that archive. The new database would add its own timelines there, or overwrite
/// files with the same names. The same risk exists after an upgrade is undone, while the settings still name the
/// archive of the newer version.
/// </summary>
/// <remarks>
/// Archiving stays on hold until the check has passed. It passes if the archive has a WAL segment of this database.
/// Otherwise it fails if the archive has any file, or a backup of another database, and passes if it has neither.
/// </remarks>
internal sealed class ArchiveOwnership(ServerPaths paths, ManagedServer server) : IDisposable
{
    private const string StagingPurpose = "probe";

    /// <summary>
    /// The largest database for which the backup is probed. A larger one is not new and empty, and its backup would
    /// take long to fetch.
    /// </summary>
    private const long MaxProbedBytes = 1 << 30;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMinutes(1);

    private readonly Stopwatch _sinceCheck = new();
    private CancellationTokenSource? _cancellation;

    // The background check; null before the first. It fails by throwing an exception with the reason.
    private Task? _check;
    private string _checkedSettings = "";

    /// <summary>
    /// Whether the archive is known to be this database's. See <see cref="CopyDetails.OwnsArchive"/>.
    /// </summary>
    public bool IsOwnershipProven { get; private set; }

    /// <summary>Why archiving must stay on hold, as a message for the operator; null if no check has failed.</summary>
    public string? Fault { get; private set; }

    /// <summary>
    /// Returns whether the archive can be read for the check, which needs a restore command. pgBackRest needs no check,
    /// because it refuses another database's files itself.
    /// </summary>
    public static bool CanCheck(ServerOptions options) => options.RestoreCommand != "";

    /// <summary>
    /// Starts the background check, or picks up its result. Call this on a primary whose record has archiving on hold.
    /// </summary>
    public void StartOrPollCheck(Func<string, List<string[]>> query, DatabaseRecord record, Action wake)
    {
        var options = server.Context.Options;
        var row = query("""
            select current_setting('archive_mode') <> 'off',
                current_setting('archive_library') <> '' or current_setting('archive_command') <> ''
            """)[0];
        var isArchiveModeOn = row[0] == "t";

        // Without archive_mode nothing is archived, and without a restore command the archive cannot be read.
        if (!isArchiveModeOn || !CanCheck(options))
        {
            // The archive cannot be probed, so it counts as this database's as soon as archiving is fully configured:
            // archive_mode is on, and there is an archive library or command.
            IsOwnershipProven = row is ["t", "t"];
            Fault = null;
            return;
        }

        // Start a new check if the commands have changed, or if the last check failed long enough ago.
        var settings = string.Join('\n', options.RestoreCommand, options.BackupCommand);
        var isRetryDue = _check is { IsFaulted: true } && _sinceCheck.Elapsed > RetryDelay;
        if (settings != _checkedSettings || isRetryDue)
        {
            Dispose(); // Cancels the previous check.
            _cancellation = new CancellationTokenSource();
            var jobSteps = new DataJobSteps(paths, server, _cancellation.Token);
            _check = Background.Run(() => Check(options, record, jobSteps), wake);
            _checkedSettings = settings;
            _sinceCheck.Restart();
        }

        if (_check is not { IsCompleted: true }) return;
        IsOwnershipProven = _check.IsCompletedSuccessfully;
        Fault = IsOwnershipProven ? null : $"nothing is archived, because {_check.Exception?.InnerException?.Message}";
    }

    /// <summary>
    /// Whether a check has finished and <see cref="StartOrPollCheck"/> has yet to pick up its result.
    /// </summary>
    public bool HasPendingResult => _check is { IsCompleted: true } && !IsOwnershipProven && Fault is null;

    /// <summary>Cancels the check and forgets its result. The object can be used again afterwards.</summary>
    public void Dispose()
    {
        _cancellation?.Cancel();
        if (_check is not null) Task.WaitAny([_check], Postmaster.KillTimeout);
        _cancellation?.Dispose();
        _cancellation = null;
        _check = null;
        _checkedSettings = "";
        IsOwnershipProven = false;
    }

    /// <summary>Throws if the archive has files or a backup of another database.</summary>
    private void Check(ServerOptions options, DatabaseRecord record, DataJobSteps jobSteps)
    {
        var staged = new StagedData(paths, tablespaces: [], StagingPurpose);
        try
        {
            var archive = new ArchiveReader(paths, options, paths.Data, staged.Wal, jobSteps.Cancellation);
            if (HasOwnSegment(archive, record)) return;
            var foreignItem = FindAnyArchivedFile(archive);
            // record.Former is set once the database has been upgraded.
            if (foreignItem is null && record.Former is null
                && HasForeignBackup(options, record.System, staged, jobSteps))
                foreignItem = "a backup";
            if (foreignItem is null) return;
            // A backup of another major version cannot be restored.
            var hasChangedVersion = record.Former is not null || record.Procedure?.Goal.Task == DatabaseTask.Undo;
            var restoreAdvice = hasChangedVersion
                ? ""
                : $", or run 'ocf database restore {server.Context.Resource} latest' to get the other one";
            throw new IOException(
                $"the archive has {foreignItem} of another database: give this one its own archive{restoreAdvice}");
        }
        finally
        {
            // The backup command may have written tablespaces to their real folders. Delete those that are not ours.
            foreach (var folder in staged.FindWrittenTablespaces().Except(OwnedFiles.TablespacesOf(paths.Data).Values))
                OwnedFiles.Tablespace(folder, paths).Delete();
            staged.Discard();
        }
    }

    /// <summary>
    /// Returns whether the archive has a WAL segment of this database. It tries the last segments before the current
    /// position, and then exponentially older ones, because archiving may have failed for a while. Only a segment
    /// identifies its database: two databases can have identical history files.
    /// </summary>
    private bool HasOwnSegment(ArchiveReader archive, DatabaseRecord record)
    {
        const int recentSegments = 16, maxSegments = 1 << 20;
        var control = ControlFile.Read(paths);
        var history =
            new WalFolder(paths.Wal).ReadHistoryUpTo(new WalPosition(record.Timeline, control.Checkpoint.Lsn));
        // ListFilesOfEarlierTimelines lists the files of all timelines but the last. The current timeline is needed
        // too, so append its end once more, as a dummy last timeline.
        var extendedHistory = new TimelineHistory([.. history.Ends, history.End]);
        var segments =
            ArchivedRange.ListFilesOfEarlierTimelines(extendedHistory, control.SegmentSize).Where(WalFolder.IsSegment)
                .Take(maxSegments);
        // The segments come newest first, so the index is a segment's age.
        return segments.Where((_, age) => age < recentSegments || int.IsPow2(age)).Any(IsOwnArchivedSegment);

        // Fetch returns null on success, and otherwise the archive's refusal.
        bool IsOwnArchivedSegment(string name) =>
            archive.Fetch(name) is null
            && ArchiveQueue.IsIntact(archive.FetchedFile, name)
            && !ArchiveQueue.IsForeign(archive.FetchedFile, record.System, name);
    }

    /// <summary>
    /// Returns the name of some file in the archive, or null. The archive has no segment of this database, so any file
    /// belongs to another. History files are tried first, because they never expire.
    /// </summary>
    private string? FindAnyArchivedFile(ArchiveReader archive)
    {
        var timeline = archive.FetchHistoriesAbove(1).Keys.FirstOrDefault();
        if (timeline > 0) return WalFolder.HistoryName(timeline);

        // Try the first names that this database would archive, and the first segment of any database.
        const int maxWaitingNames = 8;
        const string firstSegment = "000000010000000000000001";
        var queue = new ArchiveQueue(paths);
        var waitingNames = queue.Files.Select(each => Path.GetFileName(each)).Concat(queue.ReadyNames);
        var candidates = waitingNames.Order(StringComparer.Ordinal).Take(maxWaitingNames).Append(firstSegment);
        // Fetch returns null if the archive has delivered the file.
        return candidates.FirstOrDefault(name => archive.Fetch(name) is null);
    }

    /// <summary>
    /// Returns whether the latest backup belongs to another database. This is needed because a database that never left
    /// its first timeline has no history file, and its early WAL may have expired. A backup that grows far beyond this
    /// database's size is not fetched to its end.
    /// </summary>
    private bool HasForeignBackup(
        ServerOptions options, ulong systemIdentifier, StagedData staged, DataJobSteps jobSteps)
    {
        if (options.BackupCommand == "") return false;

        // There is one size for the data directory, and one for each tablespace. Skip a database with tablespaces,
        // because the backup command would overwrite them.
        var sizes = new DataFolder(paths).MeasureSizes(paths.Data);
        var hasTablespaces = sizes.Length != 1;
        if (hasTablespaces || sizes[0].Bytes > MaxProbedBytes) return false;
        var ownBytes = sizes[0].Bytes;
        const int maxSizeFactor = 4;
        var isTooLarge = false;
        try
        {
            // The fetch calls this with the bytes fetched so far, and is aborted if the result is true.
            bool CheckTooLarge(long fetchedBytes)
            {
                isTooLarge |= fetchedBytes > maxSizeFactor * ownBytes;
                return isTooLarge;
            }

            new BaseBackups(paths, options, jobSteps)
                .Fetch(new BaseBackup(DatabaseGoal.Latest), staged, ownBytes, CheckTooLarge);
            return ControlFile.Read(paths with { Data = staged.Data }).System != systemIdentifier;
        }
        catch (IOException)
        {
            // A backup that was aborted for its size is another database's. Any other failure proves nothing.
            return isTooLarge;
        }
    }
}
