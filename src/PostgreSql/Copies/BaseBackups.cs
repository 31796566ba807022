using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>A base backup to fetch.</summary>
/// <param name="Time">
/// When the backup ended, in microseconds since 1970. If the operator's command chooses the backup, the latest time at
/// which the backup may have ended.
/// </param>
/// <param name="Label">The backup's name in pgBackRest; empty if the operator's command chooses the backup.</param>
/// <param name="Bytes">The backup's size; zero if unknown.</param>
/// <param name="Origin">Where its replay begins; null if that must be read from the fetched data.</param>
internal sealed record BaseBackup(long Time, string Label = "", long Bytes = 0, ReplayOrigin? Origin = null);

/// <summary>Chooses and fetches a base backup, with pgBackRest or by the operator's command.</summary>
/// <remarks>
/// pgBackRest is used if the options name a stanza, which is its configuration for one database. A fetched backup is
/// first "staged" in temporary folders. The "mark" is a file that records the job's progress in case it is killed.
/// </remarks>
internal sealed partial class BaseBackups(ServerPaths paths, ServerOptions options, DataJobSteps jobSteps)
{
    private const int MicrosecondsPerSecond = 1_000_000;

    private static readonly TimeSpan ListTimeout = TimeSpan.FromMinutes(5);

    /// <summary>
    /// Chooses the newest backup that ended by the given time, and lies on the database's timeline history. pgBackRest
    /// itself would choose the newest of all, even if a restore has since left that backup's timeline.
    /// </summary>
    /// <param name="system">
    /// The database's system identifier. Backups of other databases are considered only if there is none of this one,
    /// and <paramref name="mayBeForeign"/> is set.
    /// </param>
    /// <param name="history">Null if it is unknown.</param>
    /// <param name="mayBeForeign">The database may have been lost, and a new one created in its place.</param>
    /// <param name="endsBy">The last LSN at which the backup may end.</param>
    /// <returns>Null if there is none.</returns>
    public BaseBackup? Choose(
        long time, ulong system, TimelineHistory? history, bool mayBeForeign = false, ulong endsBy = ulong.MaxValue)
    {
        // Without a pgBackRest stanza, the operator's command chooses the backup by the time.
        if (options.Stanza == "") return new BaseBackup(time);
        var allBackups = ListBackups();
        var acceptsAnyDatabase = mayBeForeign && !allBackups.Exists(each => each.System == system);
        var candidates = allBackups
            .Where(each => each.Backup.Time <= time && each.End.Lsn <= endsBy)
            .Where(each =>
                acceptsAnyDatabase || (each.System == system && BackupLabel.HistoryContains(history, each.End)));
        // The last one in this order wins. Backups with damaged pages sort first, so they are the last resort. The
        // sort is stable and the list is oldest first, so the last of the others is the newest.
        return candidates.OrderBy(each => !each.HasErrors).Select(each => each.Backup).LastOrDefault();
    }

    /// <summary>
    /// Fetches a backup and installs it as the new copy. The previous data must be cleared first, because tablespaces
    /// are written directly to their folders.
    /// </summary>
    /// <param name="estimatedBytes">The approximate size of the backup, used if its real size is unknown.</param>
    /// <param name="tablespaces">Folders that are known to be tablespaces.</param>
    public void Install(BaseBackup backup, long estimatedBytes, IEnumerable<string> tablespaces)
    {
        var staged = new StagedData(paths, tablespaces: []);
        try
        {
            Fetch(backup, staged, estimatedBytes);
        }
        finally
        {
            // The backup may have tablespaces that the primary lacks, and the next attempt must clear those too.
            jobSteps.WriteMark(RebuildStage.Copying, staged.FindWrittenTablespaces());
        }

        var mark =
            jobSteps.WriteMark(RebuildStage.Repairing, tablespaces.Union(OwnedFiles.TablespacesOf(staged.Data).Values));
        jobSteps.Install(staged, mark);
    }

    /// <summary>
    /// Fetches a backup into the staging area. Only pgBackRest stages tablespaces; the operator's command writes them
    /// to their real folders.
    /// </summary>
    /// <param name="estimatedBytes">The approximate size of the backup, used if its real size is unknown.</param>
    /// <param name="isTooLarge">See <see cref="DataJobSteps.RunWithSizeProgress"/>.</param>
    public void Fetch(BaseBackup backup, StagedData staged, long estimatedBytes, Predicate<long>? isTooLarge = null)
    {
        staged.CheckFolders();
        Directory.CreateDirectory(staged.Data);
        ServerLog.Write($"fetch the base backup {backup.Label}".TrimEnd());
        var expectedBytes = backup.Bytes > 0 ? backup.Bytes : estimatedBytes;
        jobSteps.RunWithSizeProgress(
            staged, expectedBytes, programs => RunRestoreTool(programs, backup, staged), isTooLarge);
        var version = ServerPaths.ReadVersionFile(staged.Data);
        // The agent's own folder (Home) records the major version that the resource runs.
        if (version != ServerPaths.ReadVersionFile(paths.AgentFolder))
            throw new IOException(version is null
                ? $"'{DatabaseSettings.BackupKey}' has left no database in %d"
                : $"the backup is of PostgreSQL {version}: take a new one");
        // This throws if the fetched data is not a base backup.
        BackupLabel.ReadStart(staged.Data);
        // Copy any WAL that came with the backup into the staged WAL folder.
        Directory.CreateDirectory(Path.Combine(staged.Wal, "archive_status"));
        var wal = Path.Combine(staged.Data, "pg_wal");
        if (Disks.IsFolder(wal)) jobSteps.Programs.Run("cp", "-a", $"{wal}/.", staged.Wal);
        File.Delete(Path.Combine(staged.Data, "recovery.signal"));
    }

    /// <summary>The folders of the tablespaces that pgBackRest has in that backup, by OID.</summary>
    public Dictionary<string, string> TablespacesOf(BaseBackup backup) =>
        backup.Label == "" ? [] : ReadInfo(ParseTablespaces, $"--set={backup.Label}");

    private static Dictionary<string, string> ParseTablespaces(JsonElement stanza)
    {
        var tablespaces = stanza.GetProperty("backup")[0].GetProperty("tablespace");
        if (tablespaces.ValueKind != JsonValueKind.Array) return [];
        return tablespaces.EnumerateArray()
            .ToDictionary(each => $"{each.GetProperty("oid")}", each => $"{each.GetProperty("destination")}");
    }

    private void RunRestoreTool(ServerPrograms programs, BaseBackup backup, StagedData staged)
    {
        if (options.Stanza != "")
        {
            foreach (var oid in staged.Tablespaces.Keys)
                Directory.CreateDirectory(staged.GetTablespaceFolder(oid));
            // With --delta or --link-all, pgBackRest could delete files that are not ours.
            RunPgBackRest(
                programs,
                [
                    $"--pg1-path={staged.Data}", $"--set={backup.Label}", "--type=none", "--no-delta", "--no-link-all",
                    .. staged.Tablespaces.Keys
                        .Select(oid => $"--tablespace-map={oid}={staged.GetTablespaceFolder(oid)}"),
                    "restore",
                ]);
            return;
        }

        var seconds = backup.Time / MicrosecondsPerSecond;
        // The two highest values, NoTime and Latest, stand for no particular time.
        var time = backup.Time >= DatabaseGoal.NoTime
            ? "latest"
            : DateTime.UnixEpoch.AddSeconds(seconds).ToString("s", CultureInfo.InvariantCulture) + "Z";
        var command = PlaceholderPattern().Replace(options.BackupCommand, each =>
            each.Value switch { "%d" => ArchiveTool.Quote(staged.Data), "%t" => time, _ => "%" });
        try
        {
            programs.Run(ArchiveCommand.WrapInShell(paths.Data, command, paths.Log));
        }
        catch (IOException)
        {
            throw new IOException($"'{DatabaseSettings.BackupKey}' has failed for the time {time}; see {paths.Log}");
        }
    }

    /// <summary>Lists the backups of this major version, oldest first.</summary>
    private List<(BaseBackup Backup, ulong System, WalPosition End, bool HasErrors)> ListBackups() =>
        ReadInfo(stanza => (
            from backup in stanza.GetProperty("backup").EnumerateArray()
            from database in stanza.GetProperty("db").EnumerateArray()
            where GetDatabaseKey(database) == GetDatabaseKey(backup.GetProperty("database"))
                && database.GetProperty("version").GetString() == $"{ServerPaths.ReadVersionFile(paths.AgentFolder)}"
                // A backup of a stopped server has no WAL.
                && backup.GetProperty("archive").GetProperty("stop").GetString() is not null
            let end = PositionOf(backup, "stop")
            let parsedBackup = ParseBackup(backup, end)
            orderby parsedBackup.Time
            select (parsedBackup, database.GetProperty("system-id").GetUInt64(), end, HasPageErrors(backup))).ToList());

    private static BaseBackup ParseBackup(JsonElement backup, WalPosition end) => new(
        Time: backup.GetProperty("timestamp").GetProperty("stop").GetInt64() * MicrosecondsPerSecond,
        Label: backup.GetProperty("label").GetString() ?? "",
        Bytes: backup.GetProperty("info").GetProperty("size").GetInt64(),
        Origin: new ReplayOrigin(PositionOf(backup, "start"), end.Lsn));

    private static bool HasPageErrors(JsonElement backup) =>
        backup.TryGetProperty("error", out var error) && error.ValueKind == JsonValueKind.True;

    /// <summary>Returns the key by which a backup refers to its database in pgBackRest's list.</summary>
    private static string GetDatabaseKey(JsonElement database) =>
        $"{database.GetProperty("repo-key")} {database.GetProperty("id")}";

    /// <summary>Returns where the backup's WAL begins or ends. A segment's name begins with its timeline.</summary>
    /// <param name="edge">Either <c>start</c> or <c>stop</c>.</param>
    private static WalPosition PositionOf(JsonElement backup, string edge) => new(
        (int)WalText.ParseHex($"{backup.GetProperty("archive").GetProperty(edge)}"[..8]),
        WalText.ParseLsn($"{backup.GetProperty("lsn").GetProperty(edge)}"));

    /// <summary>Runs <c>pgbackrest info</c>, and passes the JSON of the stanza to the given parser.</summary>
    private T ReadInfo<T>(Func<JsonElement, T> readStanza, params string[] arguments)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(jobSteps.Cancellation);
        timeout.CancelAfter(ListTimeout);
        var lines = RunPgBackRest(new ServerPrograms(paths, timeout.Token), [.. arguments, "--output=json", "info"]);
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
            return programs.Run(CaptureError, ["pgbackrest", $"--stanza={options.Stanza}", .. arguments]);
        }
        catch (IOException) when (error is not null)
        {
            throw new IOException($"pgbackrest: {error}");
        }

        // Remembers the first error message, and leaves every line in the output.
        bool CaptureError(string line)
        {
            if (line.Split("ERROR: ", 2) is [_, var text]) error ??= text;
            return false;
        }
    }

    /// <summary>
    /// Matches the placeholders of the operator's command: <c>%d</c> for the directory, <c>%t</c> for the time, and
    /// <c>%%</c>.
    /// </summary>
    [GeneratedRegex("%[dt%]")]
    private static partial Regex PlaceholderPattern();
}
