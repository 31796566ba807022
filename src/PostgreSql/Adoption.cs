using System.Text;
using System.Text.RegularExpressions;
using Ocf.Client;
using Ocf.Real;

namespace Ocf.PostgreSql;

/// <summary>Checks what is on this node before a start, and takes it over from whoever has run it.</summary>
internal sealed partial class Adoption(ServerPaths paths, CopyContext context)
{
    private readonly ServerPrograms _programs = new(paths);

    private int? Version => field ??=
        ServerOptions.NumberOf(MajorVersion().Match(_programs.Run("postgres", "--version")[^1]).Groups[1].Value);

    /// <summary>Changes nothing.</summary>
    public void Check()
    {
        if (ServerPrograms.Needed.FirstOrDefault(each => !File.Exists($"{paths.Programs}/{each}")) is { } lacking)
            throw new AgentException(
                AgentError.NotInstalled, $"{paths.Programs} lacks {lacking}: install it, or correct 'bindir'");
        if (Version is not >= ServerPaths.OldestVersion || (context.Options.Version ?? Version) != Version)
            throw Refusal($"{paths.Programs} has PostgreSQL {Version}: install version "
                + (context.Options.Version is { } wanted ? $"{wanted}" : $"{ServerPaths.OldestVersion} or later"));
        if (context.Options.Config is not null && paths.ConfigFolder != paths.Data && !File.Exists(paths.Config))
            throw Refusal($"{paths.Config} is missing: create it, or correct 'config'");
        if (RebuildMark.Read(paths) is not null) return;
        if (paths.HasData) CheckData();
        else if (ServerFiles.EntriesOf(paths.Data).FirstOrDefault(each => !IsOfEmptyFolder(each)) is { } entry)
            throw Refusal(
                $"{paths.Data} has {Path.GetFileName(entry)}, but no database: set 'pgdata' to an empty folder");
        else if (KeeperProcess.KeepersOf(context.Resource).Values.FirstOrDefault(it => it != paths.Data) is { } used)
            throw Refusal($"{paths.Data} has no database that '{context.Options.User}' can read, and this one runs in "
                + $"{used}: correct 'pgdata' or 'user', or disable the resource and move its data first");
    }

    public void TakeOver()
    {
        if (new KeeperProcess(paths).HasProcesses)
            throw Refusal($"the resource {paths.Owner} runs in {paths.Data}: set another 'pgdata' and 'port'");
        foreach (var folder in (string[])[paths.Data, paths.Home])
        {
            try
            {
                DurableFile.CreateDirectory(folder);
            }
            catch (UnauthorizedAccessException)
            {
                throw Refusal($"the agent needs a folder: run 'install -d -m 700 -o {context.Options.User} {folder}'");
            }
        }

        ServerFiles.Keep(paths.InHome("PG_VERSION"), $"{Version}\n");
        DurableFile.Replace(paths.OwnerFile, Encoding.UTF8.GetBytes(context.Resource + "\n"));
        // Debian would start the server at the next boot.
        if (Path.Combine(paths.ConfigFolder, "start.conf") is var start && File.Exists(start))
            ServerFiles.Edit(start, text => Automatic().Replace(text, "manual"));
        new Postmaster(paths).Stop(context.CleanStop);
    }

    private void CheckData()
    {
        if (ServerPaths.VersionIn(paths.Data) is var made && made != Version)
            throw Refusal($"{paths.Data} is of PostgreSQL {made}, and the programs of {Version}: set 'version'");
        if (File.Exists(paths.InData("recovery.signal")))
            throw Refusal($"{paths.Data} has recovery.signal: let PostgreSQL finish that recovery first");
        var settings = new OperatorSettings(paths);
        if (settings.IsSaved) settings.Check();
        if (context.Parameter("port") is null && File.Exists(paths.Config)
            && _programs.ReadSetting("port", settings.Usable) is var port && port != context.Options.Port)
            throw Refusal($"{paths.Config} has the port {port}: set the parameter 'port', which all copies then use");
        if (File.Exists(paths.InData(DataFolder.IdName)) || File.Exists(paths.InData("standby.signal"))) return;
        // Each start as a standby resets an unlogged relation to its init fork.
        var all = new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = 4 };
        if (new DirectoryInfo(paths.Data).EnumerateFiles("*_init", all).Any(each =>
            new FileInfo(each.FullName[..^"_init".Length]) is { Exists: true } main && main.Length > each.Length))
            throw Refusal("the database has unlogged tables with rows, which each start by the cluster empties: "
                + "use ALTER TABLE SET LOGGED, or TRUNCATE them");
    }

    /// <summary>The data directory may be a mount point, and the place of the WAL may be prepared.</summary>
    private static bool IsOfEmptyFolder(string entry) =>
        Path.GetFileName(entry) is RepairAccess.LostAndFound or "pg_wal" or Disks.KeptName;

    private static AgentException Refusal(string message) => new(AgentError.InvalidHere, message);

    [GeneratedRegex(@"\) (\d+)")]
    private static partial Regex MajorVersion();

    [GeneratedRegex(@"^[ \t]*auto\b", RegexOptions.Multiline)]
    private static partial Regex Automatic();
}
