using System.Diagnostics;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Checks that the archive of a new database has no other one, as when a cluster is built anew to restore from it. The
/// new database would add its own timelines there, or overwrite files of the same names.
/// </summary>
internal sealed class ArchiveOwnership(ServerPaths paths, ManagedServer server) : IDisposable
{
    private const string Purpose = "probe";

    /// <summary>A larger database is not new and empty, and its backup would take long to fetch.</summary>
    private const long MaxProbedBytes = 1 << 30;

    private static readonly TimeSpan Pause = TimeSpan.FromMinutes(1);

    private readonly Stopwatch _sinceCheck = new();
    private CancellationTokenSource? _cancellation;
    private Task? _check;
    private string _checkedSettings = "";

    /// <summary>See <see cref="CopyDetails.OwnsArchive"/>.</summary>
    public bool IsShown { get; private set; }

    public string? Fault { get; private set; }

    /// <summary>
    /// pgBackRest refuses the files of another database itself, and without a command nothing can be read.
    /// </summary>
    public static bool CanCheck(ServerOptions options) => options.RestoreCommand != "";

    /// <summary>On a primary whose record holds the archiving.</summary>
    public void Advance(Func<string, List<string[]>> query, DatabaseRecord record, Action wake)
    {
        var options = server.Context.Options;
        var row = query("""
            select current_setting('archive_mode') <> 'off',
                current_setting('archive_library') <> '' or current_setting('archive_command') <> ''
            """)[0];
        if (row[0] != "t" || !CanCheck(options))
        {
            IsShown = row is ["t", "t"];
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
        IsShown = _check.IsCompletedSuccessfully;
        Fault = IsShown ? null : $"nothing is archived, because {_check.Exception?.InnerException?.Message}";
    }

    /// <summary>Whether <see cref="Advance"/> has a result to take.</summary>
    public bool HasNews => _check is { IsCompleted: true } && !IsShown && Fault is null;

    public void Dispose()
    {
        _cancellation?.Cancel();
        if (_check is not null) Task.WaitAny([_check], Postmaster.KillTimeout);
        _cancellation?.Dispose();
        _cancellation = null;
        _check = null;
        _checkedSettings = "";
        IsShown = false;
    }

    private void Check(ServerOptions options, DatabaseRecord record, NewData work)
    {
        var staged = new StagedData(paths, [], Purpose);
        try
        {
            var found = FindFile(new ArchiveReader(paths, options, paths.Data, staged.Wal, work.Cancellation))
                ?? (record.Former is null
                    && HasForeignBackup(options, record.System, staged, work) ? "a backup" : null);
            if (found is not null)
                throw new IOException($"the archive has {found} of another database: run 'ocf database restore "
                    + $"{server.Context.Resource} latest' to get that database, or give this one its own archive");
        }
        finally
        {
            foreach (var folder in staged.FindWrittenTablespaces().Except(OwnedFiles.TablespacesOf(paths.Data).Values))
                OwnedFiles.Tablespace(folder, paths).Delete();
            staged.Discard();
        }
    }

    /// <summary>
    /// This database has archived nothing yet, so any file is another's. History files are never expired.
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
    /// A database that has never left its first timeline has no history file, and its early WAL may have expired. A
    /// backup that grows far beyond this database is not fetched to its end.
    /// </summary>
    private bool HasForeignBackup(ServerOptions options, ulong system, StagedData staged, NewData work)
    {
        // The command would write over the tablespaces of this database.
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
