using System.Text;
using System.Text.RegularExpressions;
using Ocf.Client;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Prepares a node's PostgreSQL data directory for management by the cluster. It validates the local data and
/// configuration against the resource's parameters before a start, and takes the server over from whoever ran it
/// before.
/// </summary>
internal sealed partial class Adoption(ServerPaths paths, CopyContext context)
{
    private readonly ServerPrograms _programs = new(paths);

    /// <summary>The major version of the installed programs. The first read throws if they are unsuitable.</summary>
    private int? Version => field ??= paths.CheckPrograms(context.Options.Version);

    /// <summary>Whether a rebuild, a restore or an upgrade of the data has begun and not finished.</summary>
    private bool IsUnfinished => RebuildMark.Read(paths) is not null || ReplacementMark.Read(paths) is not null;

    /// <summary>Whether the data directory has a database, other than a freshly created one.</summary>
    private bool IsUsed => paths.HasData && !new DataFolder(paths).IsPristine;

    /// <summary>The parameter <c>waldir</c>, or null if it is unset or <c>pg_wal</c> already points there.</summary>
    private string? UnlinkedWal
    {
        get
        {
            if (context.Options.Wal is not { } folder) return null;
            var isSameFolder = Directory.Exists(folder) && Libc.IdentityOf(folder) == Libc.IdentityOf(paths.Wal);
            var isLinked = isSameFolder || new DirectoryInfo(paths.Wal).LinkTarget == folder;
            return isLinked ? null : folder;
        }
    }

    /// <summary>Checks that a copy can start on this node, and throws if not. Changes nothing.</summary>
    public void Check()
    {
        // Reading the version checks the installed programs.
        _ = Version;
        if (context.Options.Config is not null && paths.ConfigFolder != paths.Data && !File.Exists(paths.Config))
            throw Refusal($"{paths.Config} is missing: create it, or correct 'config'");
        var runningData = ServerProcess.KeepersOf(context.Resource).Values.FirstOrDefault(data => data != paths.Data);
        if (runningData is not null) CheckMove(paths with { Data = runningData });
        if (IsUnfinished) return;
        if (paths.HasData) CheckData();
        else CheckDataFolderIsEmpty();
        // Skip a running server that has no owner: it may be a package's unused one, which shows only once it is
        // stopped.
        if (UnlinkedWal is { } folder && IsUsed && (paths.Owner != "" || new Postmaster(paths).Id is null))
            throw WalElsewhere(folder);
    }

    /// <summary>
    /// Runs the checks that apply only to a change of the parameters. These faults do not keep a copy from running.
    /// </summary>
    public void CheckChange()
    {
        var options = context.Options;
        if (options.Authority is { } file && ServerFiles.Peek(file) == "")
            throw Refusal($"'{options.User}' cannot read {file}: correct 'sslrootcert'");
        if (options.Stanza != "" && !File.Exists(_programs.LaunchOf("pgbackrest").Path))
            throw Refusal("pgBackRest is not installed: install it, or remove 'pgbackrest'");
        CheckOverriddenSettings([.. ConfigurationText.Parse(options.Settings)]);
        // Cache a successful trial, because it takes a second and runs for every change of any parameter.
        var tried = paths.InHome("tried");
        var text = string.Join('\n', [options.Settings, .. options.Rules]);
        if (text == "" || ServerFiles.Peek(tried) == text) return;
        if (new SettingsTrial(paths).Run(TrialOfChange()) is { } fault) throw Refusal(fault);
        if (Directory.Exists(paths.Home)) ServerFiles.WriteIfChanged(tried, text);
    }

    /// <summary>
    /// Records this resource as the owner of the data directory, and stops a server that somebody else has started.
    /// </summary>
    public void TakeOver()
    {
        if (new KeeperProcess(paths).HasProcesses)
            throw Refusal($"the resource {paths.Owner} runs in {paths.Data}: set another 'pgdata' and 'port'");
        ServerFiles.CreateFolders(paths, context.Options.User, UnlinkedWal is { } wal ? [wal] : []);
        ServerFiles.WriteIfChanged(paths.InHome("PG_VERSION"), $"{Version}\n");
        if (paths.Owner == "" && paths.HasData)
        {
            paths.RememberConfig();
            if (!File.Exists(paths.InData("standby.signal"))) new OriginNote(paths).Write(CopyOrigin.AdoptedPrimary);
        }

        DurableFile.Replace(paths.OwnerFile, Encoding.UTF8.GetBytes(context.Resource + "\n"));
        // Switch to manual startup. Otherwise Debian would start the server at the next boot.
        var start = Path.Combine(paths.ConfigFolder, "start.conf");
        if (File.Exists(start)) ServerFiles.Edit(start, text => Automatic().Replace(text, "manual"));
        new Postmaster(paths).Stop(context.CleanStop);
        if (UnlinkedWal is { } folder && !IsUnfinished) LinkWal(folder);
    }

    /// <summary>
    /// Builds the setup for a trial of the new settings. A node without data gets its certificates with its first copy,
    /// so they cannot be checked there.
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

    /// <summary>
    /// Checks the settings that a trial cannot check, because it has no standbys and uses its own rule files.
    /// </summary>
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

    /// <summary>
    /// Refuses parameters that point to a data directory without this database, which would leave it without a primary.
    /// </summary>
    /// <param name="running">The paths at which this node's copy currently runs.</param>
    private void CheckMove(ServerPaths running)
    {
        // An upgrade, or the undoing of one, has permitted the move to this version.
        if (ServerFiles.Peek(running.PermitFile) == $"{Version}") return;
        if (running.HasData)
        {
            var now = ServerPaths.VersionIn(running.Data);
            if (now != Version)
                throw Refusal(
                    $"this database has version {now}: change that by 'ocf database upgrade' or 'undo-upgrade'");
        }

        if (!IsUnfinished && !IsUsed)
            throw Refusal($"{paths.Data} has no database that '{context.Options.User}' can read, and this one runs in "
                + $"{running.Data}: correct 'pgdata' or 'user', or disable the resource and move its data first");
    }

    private void CheckDataFolderIsEmpty()
    {
        var entry = ServerFiles.EntriesOf(paths.Data).FirstOrDefault(each => !OwnedFiles.MayPrecedeData(each));
        if (entry is not null)
            throw Refusal(
                $"{paths.Data} has {Path.GetFileName(entry)}, but no database: set 'pgdata' to an empty folder");
    }

    private void CheckData()
    {
        var made = ServerPaths.VersionIn(paths.Data);
        if (made != Version)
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

        // The package of a second major version is configured with the next free port. That is no error if an upgrade
        // will replace the setting, which it does even on a node that was down meanwhile.
        var awaitsUpgrade = new CarriedFiles(paths).AreWaiting || (context.Options.Version is not null && !IsUsed);
        if (context.Parameter("port") is not null || !File.Exists(paths.Config) || awaitsUpgrade) return;
        var port = _programs.ReadSetting("port", settings.Usable);
        if (port != context.Options.Port)
            throw Refusal($"{paths.Config} has the port {port}: set the parameter 'port', which all copies then use");
    }

    /// <summary>
    /// Refuses a database without its configuration files. With default settings and no rules it would run, but refuse
    /// its clients.
    /// </summary>
    private void CheckConfigurationExists()
    {
        if (!File.Exists(paths.Config))
            throw Refusal($"{paths.Data} has a database, and no postgresql.conf is found for it: set 'config'");
        var rules = _programs.ReadSetting("hba_file", paths.Config);
        if (!File.Exists(rules))
            throw Refusal($"{rules} is missing: create it, or set hba_file in {paths.Config}");
    }

    /// <summary>
    /// Refuses a server that has <c>wal_level=logical</c> only on its command line. The agent does not reuse that
    /// command line, and a logical slot would then block the start.
    /// </summary>
    private void CheckWalLevelStays()
    {
        if (!ServerFiles.Peek(paths.InData("postmaster.opts")).Contains("wal_level=logical")
            || ConfigurationText.Parse(context.Options.Settings).Any(line => line.Sets("wal_level"))
            || _programs.ReadSetting("wal_level", paths.Config) == "logical")
            return;
        throw Refusal("only the server's command line has wal_level=logical: add it to 'settings'");
    }

    /// <summary>
    /// Moves the WAL of an unused database to the folder, and replaces <c>pg_wal</c> with a link to it. The database's
    /// single segment is copied before it is deleted.
    /// </summary>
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
