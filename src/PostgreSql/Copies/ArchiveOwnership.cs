using System.Diagnostics;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Checks that the WAL archive of a new database does not belong to another database, as it does when a cluster is
/// rebuilt in order to restore from that archive. The new database would add its own timelines there, or overwrite
/// files with the same names. The same risk exists after an upgrade is undone, while the settings still name the
/// archive of the newer version.
/// </summary>
internal sealed class ArchiveOwnership(ServerPaths paths, ManagedServer server) : IDisposable
{
    private const string Purpose = "probe";

    /// <summary>
    /// The largest database for which the backup is probed. A larger one is not new and empty, and its backup would
    /// take long to fetch.
    /// </summary>
    private const long MaxProbedBytes = 1 << 30;

    private static readonly TimeSpan Pause = TimeSpan.FromMinutes(1);

    private readonly Stopwatch _sinceCheck = new();
    private CancellationTokenSource? _cancellation;
    private Task? _check;
    private string _checkedSettings = "";

    /// <summary>See <see cref="CopyDetails.OwnsArchive"/>.</summary>
    public bool IsOwnershipProven { get; private set; }

    public string? Fault { get; private set; }

    /// <summary>
    /// Returns whether the archive can be read for the check, which needs a restore command. pgBackRest needs no check,
    /// because it refuses another database's files itself.
    /// </summary>
    public static bool CanCheck(ServerOptions options) => options.RestoreCommand != "";

    /// <summary>
    /// Starts the background check, or picks up its result. Call this on a primary whose record has archiving on hold.
    /// </summary>
    public void Advance(Func<string, List<string[]>> query, DatabaseRecord record, Action wake)
    {
        var options = server.Context.Options;
        var row = query("""
            select current_setting('archive_mode') <> 'off',
                current_setting('archive_library') <> '' or current_setting('archive_command') <> ''
            """)[0];
        if (row[0] != "t" || !CanCheck(options))
        {
            IsOwnershipProven = row is ["t", "t"];
            Fault = null;
            return;
        }

        var settings = string.Join('\n', options.RestoreCommand, options.BackupCommand);
        if (settings != _checkedSettings || (_check is { IsFaulted: true } && _sinceCheck.Elapsed > Pause))
        {
            Dispose();
            var work = new NewData(paths, server, (_cancellation = new CancellationTokenSource()).Token);
            _check = Background.Run(() => Check(options, record, work), wake);
            _checkedSettings = settings;
            _sinceCheck.Restart();
        }

        if (_check is not { IsCompleted: true }) return;
        IsOwnershipProven = _check.IsCompletedSuccessfully;
        Fault = IsOwnershipProven ? null : $"nothing is archived, because {_check.Exception?.InnerException?.Message}";
    }

    /// <summary>Whether a check has finished and <see cref="Advance"/> has yet to pick up its result.</summary>
    public bool HasPendingResult => _check is { IsCompleted: true } && !IsOwnershipProven && Fault is null;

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

    private void Check(ServerOptions options, DatabaseRecord record, NewData work)
    {
        var staged = new StagedData(paths, tablespaces: [], Purpose);
        try
        {
            var archive = new ArchiveReader(paths, options, paths.Data, staged.Wal, work.Cancellation);
            if (HasOwnSegment(archive, record)) return;
            var found = FindFile(archive)
                ?? (record.Former is null
                    && HasForeignBackup(options, record.System, staged, work) ? "a backup" : null);
            if (found is null) return;
            // A backup of another major version cannot be restored.
            var hasChangedVersion = record.Former is not null || record.Procedure?.Goal.Task == DatabaseTask.Undo;
            var restore = hasChangedVersion
                ? ""
                : $", or run 'ocf database restore {server.Context.Resource} latest' to get the other one";
            throw new IOException(
                $"the archive has {found} of another database: give this one its own archive{restore}");
        }
        finally
        {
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
        const int recent = 16, oldest = 1 << 20;
        var control = ControlFile.Read(paths);
        var history = new WalFolder(paths.Wal).HistoryUpTo(new WalPosition(record.Timeline, control.Checkpoint.Lsn));
        var whole = new TimelineHistory([.. history.Ends, history.End]);
        return ArchivedRange.NamesBefore(whole, control.SegmentSize).Where(WalFolder.IsSegment).Take(oldest)
            .Where((_, age) => age < recent || int.IsPow2(age))
            .Any(name => archive.Fetch(name) is null && ArchiveQueue.IsIntact(archive.Fetched, name)
                && !ArchiveQueue.IsForeign(archive.Fetched, record.System, name));
    }

    /// <summary>
    /// Returns the name of some file in the archive, or null. The archive has no segment of this database, so any file
    /// belongs to another. History files are tried first, because they never expire.
    /// </summary>
    private string? FindFile(ArchiveReader archive)
    {
        if (archive.FetchHistoriesAbove(1).Keys.FirstOrDefault() is > 0 and var timeline)
            return WalFolder.HistoryName(timeline);
        var queue = new ArchiveQueue(paths);
        return queue.Files.Select(each => Path.GetFileName(each)).Concat(queue.Ready).Order(StringComparer.Ordinal)
            .Take(8).Append("000000010000000000000001").FirstOrDefault(name => archive.Fetch(name) is null);
    }

    /// <summary>
    /// Returns whether the latest backup belongs to another database. This is needed because a database that never left
    /// its first timeline has no history file, and its early WAL may have expired. A backup that grows far beyond this
    /// database's size is not fetched to its end.
    /// </summary>
    private bool HasForeignBackup(ServerOptions options, ulong system, StagedData staged, NewData work)
    {
        // Skip a database with tablespaces, because the backup command would overwrite them.
        if (options.BackupCommand == ""
            || new DataFolder(paths).Sizes(paths.Data) is not [(_, <= MaxProbedBytes and var own)])
            return false;
        var isLarger = false;
        try
        {
            new BaseBackups(paths, options, work)
                .Fetch(new BaseBackup(DatabaseGoal.Latest), staged, own, bytes => isLarger |= bytes > 4 * own);
            return ControlFile.Read(paths with { Data = staged.Data }).System != system;
        }
        catch (IOException)
        {
            return isLarger;
        }
    }
}
