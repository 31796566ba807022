using System.Text;
using System.Text.RegularExpressions;
using Ocf.Client;
using Ocf.Real;
using Ocf.Resources;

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
        CheckOverriddenSettings([.. ConfigurationText.Parse(options.Settings)]);
        // The trial takes a second, and each change of any parameter asks for it.
        var (tried, text) = (paths.InHome("tried"), string.Join('\n', [options.Settings, .. options.Rules]));
        if (text == "" || ServerFiles.Peek(tried) == text) return;
        if (new SettingsTrial(paths).Run(TrialOfChange()) is { } fault) throw Refusal(fault);
        if (Directory.Exists(paths.Home)) ServerFiles.Keep(tried, text);
    }

    public void TakeOver()
    {
        if (new KeeperProcess(paths).HasProcesses)
            throw Refusal($"the resource {paths.Owner} runs in {paths.Data}: set another 'pgdata' and 'port'");
        ServerFiles.CreateFolders(paths, context.Options.User, UnlinkedWal is { } wal ? [wal] : []);
        ServerFiles.Keep(paths.InHome("PG_VERSION"), $"{Version}\n");
        if (paths.Owner == "" && paths.HasData)
        {
            paths.RememberConfig();
            if (!File.Exists(paths.InData("standby.signal"))) new OriginNote(paths).Write(CopyOrigin.AdoptedPrimary);
        }

        DurableFile.Replace(paths.OwnerFile, Encoding.UTF8.GetBytes(context.Resource + "\n"));
        // Debian would start the server at the next boot.
        if (Path.Combine(paths.ConfigFolder, "start.conf") is var start && File.Exists(start))
            ServerFiles.Edit(start, text => Automatic().Replace(text, "manual"));
        new Postmaster(paths).Stop(context.CleanStop);
        if (UnlinkedWal is { } folder && !IsUnfinished) LinkWal(folder);
    }

    /// <summary>
    /// A node without data gets the certificates with its first copy, so they cannot be judged there.
    /// </summary>
    private TrialSetup TrialOfChange()
    {
        var setup = new TrialSetup(context.Options.Settings, context.Options.Rules);
        if (!IsUsed || IsUnfinished) return setup with { LacksCertificates = true };
        var own = new OperatorSettings(paths, () => new ServerOptions(each => each.Default ?? ""));
        own.Check();
        return setup with
        {
            NodeConfig = own.Error == "" ? paths.Config : null, LacksCertificates = own.Error != "",
            Files = OwnedFiles.OthersIn(paths.Data),
        };
    }

    /// <summary>A trial has no standbys, and has files for the rules of its own.</summary>
    private void CheckOverriddenSettings(List<Assignment> settings)
    {
        var standbys = context.Nodes.Length - 1;
        if (settings.ValueOf("max_wal_senders") is { } senders && ServerOptions.NumberOf(senders) < standbys)
            throw Refusal($"'settings': with max_wal_senders = {senders} a standby cannot stream: set {2 * standbys}");
        if (settings.ValueOf("max_replication_slots") is { } slots && ServerOptions.NumberOf(slots) < standbys)
            throw Refusal($"'settings': each standby needs a slot: set max_replication_slots to at least {standbys}");
        if (settings.ValueOf("hba_file") is ['/', ..] rules && IsUsed && !File.Exists(rules))
            throw Refusal($"'settings': {rules} is missing: create it, or correct hba_file");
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
        if (paths.Owner == "" && IsUsed)
        {
            CheckConfigurationExists();
            CheckWalLevelStays();
        }

        // The package of a second version takes the next port. An upgrade replaces that, also on a node that was away.
        var awaitsUpgrade = new CarriedFiles(paths).AreWaiting || (context.Options.Version is not null && !IsUsed);
        if (context.Parameter("port") is null && File.Exists(paths.Config) && !awaitsUpgrade
            && _programs.ReadSetting("port", settings.Usable) is var port && port != context.Options.Port)
            throw Refusal($"{paths.Config} has the port {port}: set the parameter 'port', which all copies then use");
    }

    /// <summary>With default settings and no rules the database would run, and refuse its clients.</summary>
    private void CheckConfigurationExists()
    {
        if (!File.Exists(paths.Config))
            throw Refusal($"{paths.Data} has a database, and no postgresql.conf is found for it: set 'config'");
        if (_programs.ReadSetting("hba_file", paths.Config) is var rules && !File.Exists(rules))
            throw Refusal($"{rules} is missing: create it, or set hba_file in {paths.Config}");
    }

    /// <summary>
    /// The agent does not repeat the server's command line, and a logical slot would block the start.
    /// </summary>
    private void CheckWalLevelStays()
    {
        if (!ServerFiles.Peek(paths.InData("postmaster.opts")).Contains("wal_level=logical")
            || ConfigurationText.Parse(context.Options.Settings).Any(line => line.Sets("wal_level"))
            || _programs.ReadSetting("wal_level", paths.Config) == "logical")
            return;
        throw Refusal("only the server's command line has wal_level=logical: add it to 'settings'");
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
