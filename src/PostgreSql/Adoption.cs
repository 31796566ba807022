using System.Text;
using System.Text.RegularExpressions;
using Ocf.Client;
using Ocf.Real;

namespace Ocf.PostgreSql;

/// <summary>Checks what is on this node before a start, and takes it over from whoever has run it.</summary>
internal sealed partial class Adoption(ServerPaths paths, CopyContext context)
{
    private readonly ServerPrograms _programs = new(paths);

    private int? Version => field ??= paths.CheckPrograms(context.Options.Version);

    private bool IsUnfinished => RebuildMark.Read(paths) is not null || ReplacementMark.Read(paths) is not null;

    private bool IsUsed => paths.HasData && !new DataFolder(paths).IsPristine;

    /// <summary>The parameter <c>waldir</c>, unless <c>pg_wal</c> leads there already.</summary>
    private string? UnlinkedWal => context.Options.Wal is { } folder
        && (!Directory.Exists(folder) || Libc.IdentityOf(folder) != Libc.IdentityOf(paths.Wal))
        && new DirectoryInfo(paths.Wal).LinkTarget != folder
            ? folder
            : null;

    /// <summary>Changes nothing.</summary>
    public void Check()
    {
        _ = Version;
        if (context.Options.Config is not null && paths.ConfigFolder != paths.Data && !File.Exists(paths.Config))
            throw Refusal($"{paths.Config} is missing: create it, or correct 'config'");
        if (ServerProcess.KeepersOf(context.Resource).Values.FirstOrDefault(it => it != paths.Data) is { } used)
            CheckMove(paths with { Data = used });
        if (IsUnfinished) return;
        if (paths.HasData) CheckData();
        else if (ServerFiles.EntriesOf(paths.Data)
            .FirstOrDefault(each => !OwnedFiles.MayPrecedeData(each)) is { } entry)
            throw Refusal(
                $"{paths.Data} has {Path.GetFileName(entry)}, but no database: set 'pgdata' to an empty folder");
        // A server that runs may be the unused one of a package, which shows only once it is stopped.
        if (UnlinkedWal is { } folder && IsUsed && (paths.Owner != "" || new Postmaster(paths).Id is null))
            throw WalElsewhere(folder);
    }

    /// <summary>What only a change of the parameters is checked for. A copy runs in spite of these faults.</summary>
    public void CheckChange()
    {
        var options = context.Options;
        if (options.Authority is { } file && ServerFiles.Peek(file) == "")
            throw Refusal($"'{options.User}' cannot read {file}: correct 'sslrootcert'");
        if (options.Stanza != "" && !File.Exists(_programs.LaunchOf("pgbackrest").Path))
            throw Refusal("pgBackRest is not installed: install it, or remove 'pgbackrest'");
        // The trial takes a second, and each change of any parameter asks for it.
        var (tried, text) = (paths.InHome("tried"), string.Join('\n', [options.Settings, .. options.Rules]));
        if (text == "" || ServerFiles.Peek(tried) == text) return;
        if (new SettingsTrial(paths).Run(options.Settings, options.Rules) is { } fault) throw Refusal(fault);
        if (Directory.Exists(paths.Home)) ServerFiles.Keep(tried, text);
    }

    public void TakeOver()
    {
        if (new KeeperProcess(paths).HasProcesses)
            throw Refusal($"the resource {paths.Owner} runs in {paths.Data}: set another 'pgdata' and 'port'");
        ServerFiles.CreateFolders(paths, context.Options.User, UnlinkedWal is { } wal ? [wal] : []);
        ServerFiles.Keep(paths.InHome("PG_VERSION"), $"{Version}\n");
        DurableFile.Replace(paths.OwnerFile, Encoding.UTF8.GetBytes(context.Resource + "\n"));
        // Debian would start the server at the next boot.
        if (Path.Combine(paths.ConfigFolder, "start.conf") is var start && File.Exists(start))
            ServerFiles.Edit(start, text => Automatic().Replace(text, "manual"));
        new Postmaster(paths).Stop(context.CleanStop);
        if (UnlinkedWal is { } folder && !IsUnfinished) LinkWal(folder);
    }

    /// <summary>Parameters that lead to other data would leave the database without a primary.</summary>
    /// <param name="running">Where this node's copy runs now.</param>
    private void CheckMove(ServerPaths running)
    {
        if (ServerFiles.Peek(running.PermitFile) == $"{Version}") return;
        if (running.HasData && ServerPaths.VersionIn(running.Data) is var now && now != Version)
            throw Refusal($"this database has version {now}: change that by 'ocf database upgrade' or 'undo-upgrade'");
        if (!IsUnfinished && !IsUsed)
            throw Refusal($"{paths.Data} has no database that '{context.Options.User}' can read, and this one runs in "
                + $"{running.Data}: correct 'pgdata' or 'user', or disable the resource and move its data first");
    }

    private void CheckData()
    {
        if (ServerPaths.VersionIn(paths.Data) is var made && made != Version)
            throw Refusal($"{paths.Data} is of PostgreSQL {made}, and the programs of {Version}: set 'version'");
        if (File.Exists(paths.InData("recovery.signal")))
            throw Refusal($"{paths.Data} has recovery.signal: let PostgreSQL finish that recovery first");
        var settings = new OperatorSettings(paths, () => new ServerOptions(each => each.Default ?? ""));
        if (settings.IsSaved) settings.Check();
        // The package of a second version takes the next port, which an upgrade replaces.
        if (context.Parameter("port") is null && File.Exists(paths.Config) && !new CarriedFiles(paths).AreWaiting
            && _programs.ReadSetting("port", settings.Usable) is var port && port != context.Options.Port)
            throw Refusal($"{paths.Config} has the port {port}: set the parameter 'port', which all copies then use");
    }

    /// <summary>An unused database has one segment, which is copied before it is deleted.</summary>
    private void LinkWal(string folder)
    {
        if (IsUsed) throw WalElsewhere(folder);
        if (Disks.IsFolder(paths.Wal))
        {
            _programs.Run("cp", "-a", "--backup=numbered", $"{paths.Wal}/.", folder);
            _programs.Run("sync", "--file-system", folder);
            Directory.Delete(paths.Wal, recursive: true);
        }

        File.Delete(paths.Wal);
        File.CreateSymbolicLink(paths.Wal, folder);
        Disks.Sync(paths.Data);
    }

    private AgentException WalElsewhere(string folder) => Refusal(
        $"{paths.Wal} does not lead to {folder}: stop this copy, move its WAL there and link it, or remove 'waldir'");

    private static AgentException Refusal(string message) => new(AgentError.InvalidHere, message);

    [GeneratedRegex(@"^[ \t]*auto\b", RegexOptions.Multiline)]
    private static partial Regex Automatic();
}
