using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>A base backup to fetch.</summary>
/// <param name="Time">See <see cref="DatabaseGoal.Time"/>. The backup has ended before it.</param>
/// <param name="Label">Its name in pgBackRest; empty if the operator's command chooses.</param>
/// <param name="Bytes">Zero if unknown.</param>
/// <param name="Origin">Null if only the fetched data can tell.</param>
internal sealed record BaseBackup(long Time, string Label = "", long Bytes = 0, ReplayOrigin? Origin = null);

/// <summary>Chooses and fetches a base backup, with pgBackRest or by the operator's command.</summary>
internal sealed partial class BaseBackups(ServerPaths paths, ServerOptions options, NewData work)
{
    private static readonly TimeSpan ListTimeout = TimeSpan.FromMinutes(5);

    /// <summary>
    /// Chooses the newest backup that ended by the given time and belongs to the history. Left to itself, pgBackRest
    /// would take the newest one even if a restore has since left that backup's timeline.
    /// </summary>
    /// <param name="system">
    /// The system identifier of the history. Backups of another database are considered only if this one has none.
    /// </param>
    /// <param name="history">Null if it is unknown.</param>
    /// <param name="mayBeForeign">The database may have been lost, and a new one created in its place.</param>
    /// <param name="endsBy">The last LSN at which the backup may end.</param>
    /// <returns>Null if there is none.</returns>
    public BaseBackup? Choose(
        long time, ulong system, TimelineHistory? history, bool mayBeForeign = false, ulong endsBy = ulong.MaxValue)
    {
        if (options.Stanza == "") return new BaseBackup(time);
        var all = List();
        var isLost = mayBeForeign && !all.Exists(each => each.System == system);
        // A backup in which pgBackRest has found damaged pages is the last resort.
        return all.Where(each => each.Backup.Time <= time && each.End.Lsn <= endsBy)
            .Where(each => isLost || (each.System == system && BackupLabel.Has(history, each.End)))
            .OrderBy(each => !each.HasErrors).Select(each => each.Backup).LastOrDefault();
    }

    /// <summary>
    /// Fetches a backup and installs it as the new copy. The previous data must be cleared first, because tablespaces
    /// are written directly to their folders.
    /// </summary>
    /// <param name="expected">The approximate size of the backup, used if its real size is unknown.</param>
    /// <param name="spaces">Folders that are known to be tablespaces.</param>
    public void Install(BaseBackup backup, long expected, IEnumerable<string> spaces)
    {
        var staged = new StagedData(paths, tablespaces: []);
        try
        {
            Fetch(backup, staged, expected);
        }
        finally
        {
            // The backup may have tablespaces that the primary lacks, and the next attempt must clear those too.
            work.Mark(RebuildStage.Copying, staged.FindWrittenTablespaces());
        }

        work.Install(
            staged, work.Mark(RebuildStage.Repairing, spaces.Union(OwnedFiles.TablespacesOf(staged.Data).Values)));
    }

    /// <summary>
    /// Fetches a backup into the staging area. Only pgBackRest stages tablespaces; the operator's command writes them
    /// to their real folders.
    /// </summary>
    /// <param name="expected">The approximate size of the backup, used if its real size is unknown.</param>
    /// <param name="isTooLarge">See <see cref="NewData.RunWatching"/>.</param>
    public void Fetch(BaseBackup backup, StagedData staged, long expected, Predicate<long>? isTooLarge = null)
    {
        staged.Check();
        Directory.CreateDirectory(staged.Data);
        ServerLog.Write($"fetch the base backup {backup.Label}".TrimEnd());
        work.RunWatching(
            staged, backup.Bytes > 0 ? backup.Bytes : expected, programs => RunTool(programs, backup, staged),
            isTooLarge);
        if (ServerPaths.VersionIn(staged.Data) is var version && version != ServerPaths.VersionIn(paths.Home))
            throw new IOException(version is null
                ? $"'{DatabaseSettings.BackupKey}' has left no database in %d"
                : $"the backup is of PostgreSQL {version}: take a new one");
        BackupLabel.StartIn(staged.Data);
        Directory.CreateDirectory(Path.Combine(staged.Wal, "archive_status"));
        if (Path.Combine(staged.Data, "pg_wal") is var wal && Disks.IsFolder(wal))
            work.Programs.Run("cp", "-a", $"{wal}/.", staged.Wal);
        File.Delete(Path.Combine(staged.Data, "recovery.signal"));
    }

    /// <summary>The folders of the tablespaces that pgBackRest has in that backup, by OID.</summary>
    public Dictionary<string, string> TablespacesOf(BaseBackup backup) => backup.Label == "" ? [] : ReadInfo(
        stanza => stanza.GetProperty("backup")[0].GetProperty("tablespace") is { ValueKind: JsonValueKind.Array } spaces
            ? spaces.EnumerateArray()
                .ToDictionary(each => $"{each.GetProperty("oid")}", each => $"{each.GetProperty("destination")}")
            : [],
        $"--set={backup.Label}");

    private void RunTool(ServerPrograms programs, BaseBackup backup, StagedData staged)
    {
        if (options.Stanza != "")
        {
            foreach (var oid in staged.Tablespaces.Keys) Directory.CreateDirectory(staged.Tablespace(oid));
            // With --delta or --link-all, pgBackRest could delete files that are not ours.
            RunPgBackRest(
                programs,
                [
                    $"--pg1-path={staged.Data}", $"--set={backup.Label}", "--type=none", "--no-delta", "--no-link-all",
                    .. staged.Tablespaces.Keys.Select(oid => $"--tablespace-map={oid}={staged.Tablespace(oid)}"),
                    "restore",
                ]);
            return;
        }

        var time = backup.Time >= DatabaseGoal.NoTime
            ? "latest"
            : DateTime.UnixEpoch.AddSeconds(backup.Time / 1_000_000).ToString("s", CultureInfo.InvariantCulture) + "Z";
        var command = Placeholder().Replace(options.BackupCommand, each =>
            each.Value switch { "%d" => ArchiveTool.Quote(staged.Data), "%t" => time, _ => "%" });
        try
        {
            programs.Run(ArchiveCommand.InShell(paths.Data, command, paths.Log));
        }
        catch (IOException)
        {
            throw new IOException($"'{DatabaseSettings.BackupKey}' has failed for the time {time}; see {paths.Log}");
        }
    }

    /// <summary>Lists the backups of this major version, oldest first.</summary>
    private List<(BaseBackup Backup, ulong System, WalPosition End, bool HasErrors)> List() => ReadInfo(stanza => (
        from backup in stanza.GetProperty("backup").EnumerateArray()
        from database in stanza.GetProperty("db").EnumerateArray()
        where KeyOf(database) == KeyOf(backup.GetProperty("database"))
            && database.GetProperty("version").GetString() == $"{ServerPaths.VersionIn(paths.Home)}"
            // A backup of a stopped server has no WAL.
            && backup.GetProperty("archive").GetProperty("stop").GetString() is not null
        let end = PositionOf(backup, "stop")
        let found = new BaseBackup(
            backup.GetProperty("timestamp").GetProperty("stop").GetInt64() * 1_000_000,
            backup.GetProperty("label").GetString() ?? "", backup.GetProperty("info").GetProperty("size").GetInt64(),
            new ReplayOrigin(PositionOf(backup, "start"), end.Lsn))
        orderby found.Time
        select (found, database.GetProperty("system-id").GetUInt64(), end,
            backup.TryGetProperty("error", out var error) && error.ValueKind == JsonValueKind.True)).ToList());

    private static string KeyOf(JsonElement database) =>
        $"{database.GetProperty("repo-key")} {database.GetProperty("id")}";

    private static WalPosition PositionOf(JsonElement backup, string edge) => new(
        (int)WalText.Hex($"{backup.GetProperty("archive").GetProperty(edge)}"[..8]),
        WalText.LsnOf($"{backup.GetProperty("lsn").GetProperty(edge)}"));

    private T ReadInfo<T>(Func<JsonElement, T> readStanza, params string[] arguments)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(work.Cancellation);
        limit.CancelAfter(ListTimeout);
        var lines = RunPgBackRest(new ServerPrograms(paths, limit.Token), [.. arguments, "--output=json", "info"]);
        try
        {
            using var json = JsonDocument.Parse(lines.FindLast(each => each.StartsWith('[')) ?? "");
            return readStanza(json.RootElement[0]);
        }
        catch (Exception fault)
            when (fault is JsonException or KeyNotFoundException or InvalidOperationException
                or IndexOutOfRangeException)
        {
            throw new IOException($"the output of 'pgbackrest info' cannot be read: {fault.Message}");
        }
    }

    private List<string> RunPgBackRest(ServerPrograms programs, params string[] arguments)
    {
        string? error = null;
        try
        {
            return programs.Run(Note, ["pgbackrest", $"--stanza={options.Stanza}", .. arguments]);
        }
        catch (IOException) when (error is not null)
        {
            throw new IOException($"pgbackrest: {error}");
        }

        bool Note(string line)
        {
            if (line.Split("ERROR: ", 2) is [_, var text]) error ??= text;
            return false;
        }
    }

    [GeneratedRegex("%[dt%]")]
    private static partial Regex Placeholder();
}
