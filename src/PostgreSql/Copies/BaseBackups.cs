using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>A base backup to fetch.</summary>
/// <param name="Time">See <see cref="DatabaseGoal.Time"/>. The backup has ended before it.</param>
/// <param name="Label">Its name in pgBackRest; empty if the operator's command chooses.</param>
/// <param name="Bytes">Zero if unknown.</param>
internal sealed record BaseBackup(long Time, string Label = "", long Bytes = 0);

/// <summary>Chooses and fetches a base backup, with pgBackRest or by the operator's command.</summary>
internal sealed partial class BaseBackups(ServerPaths paths, ServerOptions options, NewData work)
{
    private static readonly TimeSpan ListTimeout = TimeSpan.FromMinutes(5);

    /// <summary>pgBackRest alone would take the newest, also if a restore has left its timeline since.</summary>
    /// <param name="system">
    /// That of the history. Backups of another database count only if there is none of this.
    /// </param>
    /// <param name="history">Null if it is unknown.</param>
    /// <param name="mayBeForeign">The database may have been lost, and a new one created in its place.</param>
    /// <returns>Null if there is none.</returns>
    public BaseBackup? Choose(long time, ulong system, TimelineHistory? history, bool mayBeForeign = false)
    {
        if (options.Stanza == "") return new BaseBackup(time);
        var all = List();
        var isLost = mayBeForeign && !all.Exists(each => each.System == system);
        // It gives the end in whole seconds.
        return all.Where(each => (each.Seconds + 1) * 1_000_000 <= time)
            .Where(each => isLost || (each.System == system && BackupLabel.Has(history, each.End)))
            .Select(each => new BaseBackup(time, each.Label, each.Bytes)).LastOrDefault();
    }

    /// <summary>The former data must be cleared. Tools write a tablespace to the folder that it had.</summary>
    /// <param name="expected">About the size of the backup, if that does not know it.</param>
    /// <param name="spaces">Folders that are known to be tablespaces.</param>
    public void Install(BaseBackup backup, long expected, IEnumerable<string> spaces)
    {
        var staged = new StagedData(paths, []);
        staged.Check();
        Directory.CreateDirectory(staged.Data);
        ServerLog.Write($"fetch the base backup {backup.Label}".TrimEnd());
        work.RunWatching(
            staged, backup.Bytes > 0 ? backup.Bytes : expected, programs => Fetch(programs, backup, staged));
        if (ServerPaths.VersionIn(staged.Data) is var version && version != ServerPaths.VersionIn(paths.Home))
            throw new IOException(version is null
                ? $"'{DatabaseSettings.BackupKey}' has left no database in %d"
                : $"the backup is of PostgreSQL {version}: take a new one");
        BackupLabel.StartIn(staged.Data);
        Directory.CreateDirectory(Path.Combine(staged.Wal, "archive_status"));
        if (Path.Combine(staged.Data, "pg_wal") is var wal && Disks.IsFolder(wal))
            work.Programs.Run("cp", "-a", $"{wal}/.", staged.Wal);
        File.Delete(Path.Combine(staged.Data, "recovery.signal"));
        work.Install(
            staged, work.Mark(RebuildStage.Repairing, spaces.Union(OwnedFiles.TablespacesOf(staged.Data).Values)));
    }

    private void Fetch(ServerPrograms programs, BaseBackup backup, StagedData staged)
    {
        if (options.Stanza != "")
        {
            // With the last two it could delete the files of others.
            RunPgBackRest(
                programs, $"--pg1-path={staged.Data}", $"--set={backup.Label}", "--type=none", "--no-delta",
                "--no-link-all", "restore");
            return;
        }

        var time = backup.Time == DatabaseGoal.Latest
            ? "latest"
            : DateTime.UnixEpoch.AddSeconds(backup.Time / 1_000_000).ToString("s", CultureInfo.InvariantCulture) + "Z";
        var command = Placeholder().Replace(options.BackupCommand, each =>
            each.Value switch { "%d" => ArchiveTool.Quote(staged.Data), "%t" => time, _ => "%" });
        try
        {
            programs.Run(ArchiveCommand.InShell(paths, command));
        }
        catch (IOException)
        {
            throw new IOException($"'{DatabaseSettings.BackupKey}' has failed; see {paths.Log}");
        }
    }

    /// <summary>Those of this version, the oldest first.</summary>
    private List<(string Label, ulong System, long Seconds, WalPosition End, long Bytes)> List()
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(work.Cancellation);
        limit.CancelAfter(ListTimeout);
        var lines = RunPgBackRest(new ServerPrograms(paths, limit.Token), "--output=json", "info");
        try
        {
            using var json = JsonDocument.Parse(lines.FindLast(each => each.StartsWith('[')) ?? "");
            var stanza = json.RootElement[0];
            return
            [
                .. from backup in stanza.GetProperty("backup").EnumerateArray()
                   from database in stanza.GetProperty("db").EnumerateArray()
                   where KeyOf(database) == KeyOf(backup.GetProperty("database"))
                       && database.GetProperty("version").GetString() == $"{ServerPaths.VersionIn(paths.Home)}"
                   let seconds = backup.GetProperty("timestamp").GetProperty("stop").GetInt64()
                   // A backup of a stopped server has no WAL.
                   let segment = backup.GetProperty("archive").GetProperty("stop").GetString()
                   where segment is not null
                   let end = WalText.LsnOf(backup.GetProperty("lsn").GetProperty("stop").GetString() ?? "")
                   orderby seconds
                   select (backup.GetProperty("label").GetString() ?? "", database.GetProperty("system-id").GetUInt64(),
                       seconds, new WalPosition((int)WalText.Hex(segment[..8]), end),
                       backup.GetProperty("info").GetProperty("size").GetInt64()),
            ];
        }
        catch (Exception fault)
            when (fault is JsonException or KeyNotFoundException or InvalidOperationException
                or IndexOutOfRangeException)
        {
            throw new IOException($"the output of 'pgbackrest info' cannot be read: {fault.Message}");
        }

        static string KeyOf(JsonElement database) => $"{database.GetProperty("repo-key")} {database.GetProperty("id")}";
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
