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
/// <remarks>
/// The data directory's owner (<c>paths.Owner</c>) is the resource that last started it. It is empty for a server that
/// the cluster has never managed. The "home" is the agent's own folder beside the data directory, and a keeper is the
/// agent's process that supervises a running copy. A "trial" starts a temporary server with the given settings, to
/// find out whether PostgreSQL accepts them. Data is "used" unless it is a freshly created, empty database.
/// </remarks>
internal sealed partial class Adoption(ServerPaths paths, CopyContext context)
{
    private readonly ServerPrograms _programs = new(paths);

    /// <summary>The major version of the installed programs. The first read throws if they are unsuitable.</summary>
    private int? InstalledVersion => field ??= paths.CheckPrograms(context.Options.Version);

    /// <summary>Whether a rebuild, a restore or an upgrade of the data has begun and not finished.</summary>
    private bool HasUnfinishedData => RebuildMark.Read(paths) is not null || ReplacementMark.Read(paths) is not null;

    /// <summary>Whether the data directory has a database, other than a freshly created one.</summary>
    private bool HasUsedData => paths.HasData && !new DataFolder(paths).IsPristine;

    /// <summary>The parameter <c>waldir</c>, or null if it is unset or <c>pg_wal</c> already points there.</summary>
    private string? UnlinkedWalFolder
    {
        get
        {
            if (context.Options.WalDirectory is not { } folder) return null;
            var isSameFolder = Directory.Exists(folder) && Libc.GetIdentity(folder) == Libc.GetIdentity(paths.Wal);
            var isLinked = isSameFolder || new DirectoryInfo(paths.Wal).LinkTarget == folder;
            return isLinked ? null : folder;
        }
    }

    /// <summary>Checks that a copy can start on this node, and throws if not. Changes nothing.</summary>
    public void Check()
    {
        // Reading the version checks the installed programs.
        _ = InstalledVersion;
        if (context.Options.ConfigPath is not null && paths.ConfigFolder != paths.Data && !File.Exists(paths.Config))
            throw CreateRefusal($"{paths.Config} is missing: create it, or correct 'config'");
        // If this resource already runs in another data directory, the parameters would move it.
        var runningData = ServerProcess.FindKeepers(context.Resource).Values.FirstOrDefault(data => data != paths.Data);
        if (runningData is not null) CheckDataDirectoryChange(paths with { Data = runningData });
        // The remaining checks concern the data, which is about to be replaced.
        if (HasUnfinishedData) return;
        if (paths.HasData) CheckData();
        else CheckDataFolderIsEmpty();

        // Used data must already have its WAL in 'waldir'. Skip this check while a server without an owner runs: it may
        // be the unused one that a package installs, which can be recognised as unused only once it is stopped.
        if (UnlinkedWalFolder is { } folder && HasUsedData && !IsUnownedServerRunning())
            throw CreateWalNotLinkedError(folder);
    }

    /// <summary>
    /// Runs the checks that apply only to a change of the parameters. These faults do not keep a copy from running.
    /// </summary>
    public void CheckChange()
    {
        var options = context.Options;
        if (options.RootCertificate is { } file && ServerFiles.ReadIfAccessible(file) == "")
            throw CreateRefusal($"'{options.User}' cannot read {file}: correct 'sslrootcert'");
        // A stanza is the name of pgBackRest's configuration for this database.
        if (options.Stanza != "" && !File.Exists(_programs.CreateLaunch("pgbackrest").Path))
            throw CreateRefusal("pgBackRest is not installed: install it, or remove 'pgbackrest'");
        CheckOverriddenSettings([.. ConfigurationText.Parse(options.Settings)]);
        // Cache a successful trial, because it takes a second and runs for every change of any parameter.
        var lastTrialFile = paths.InAgentFolder("tried");
        var text = string.Join('\n', [options.Settings, .. options.HbaRules]);
        if (text == "" || ServerFiles.ReadIfAccessible(lastTrialFile) == text) return;
        if (new SettingsTrial(paths).Run(BuildTrialSetup()) is { } fault) throw CreateRefusal(fault);
        if (Directory.Exists(paths.AgentFolder)) ServerFiles.WriteIfChanged(lastTrialFile, text);
    }

    /// <summary>
    /// Records this resource as the owner of the data directory, and stops a server that somebody else has started.
    /// </summary>
    public void TakeOver()
    {
        if (new KeeperProcess(paths).HasProcesses)
            throw CreateRefusal($"the resource {paths.Owner} runs in {paths.Data}: set another 'pgdata' and 'port'");
        ServerFiles.CreateFolders(paths, context.Options.User, UnlinkedWalFolder is { } wal ? [wal] : []);
        ServerFiles.WriteIfChanged(paths.InAgentFolder("PG_VERSION"), $"{InstalledVersion}\n");
        // At the first takeover of existing data, note where its configuration is, and whether it was a primary.
        if (paths.Owner == "" && paths.HasData)
        {
            paths.RememberConfig();
            if (!File.Exists(paths.InData("standby.signal"))) new OriginNote(paths).Write(CopyOrigin.AdoptedPrimary);
        }

        DurableFile.Replace(paths.OwnerFile, Encoding.UTF8.GetBytes(context.Resource + "\n"));
        // Switch to manual startup. Otherwise Debian would start the server at the next boot.
        var startConfig = Path.Combine(paths.ConfigFolder, "start.conf");
        if (File.Exists(startConfig)) ServerFiles.Edit(startConfig, text => AutoStartPattern().Replace(text, "manual"));
        new Postmaster(paths).Stop(context.CleanStopTimeout);
        if (UnlinkedWalFolder is { } folder && !HasUnfinishedData) LinkWal(folder);
    }

    private bool IsUnownedServerRunning() => paths.Owner == "" && new Postmaster(paths).RunningProcessId is not null;

    /// <summary>
    /// Builds the setup for a trial of the new settings. The trial includes this node's own configuration and files if
    /// the node has complete, used data. Otherwise the node has no certificates yet, so they cannot be checked.
    /// </summary>
    private TrialSetup BuildTrialSetup()
    {
        var setup = new TrialSetup(context.Options.Settings, context.Options.HbaRules);
        if (!HasUsedData || HasUnfinishedData) return setup with { LacksCertificates = true };

        // Check sets Error if the node's own configuration does not load. The trial then leaves that configuration out.
        var nodeSettings = new OperatorSettings(paths, () => new ServerOptions(each => each.Default ?? ""));
        nodeSettings.Check();
        return setup with
        {
            NodeConfig = nodeSettings.Error == "" ? paths.Config : null, LacksCertificates = nodeSettings.Error != "",
            Files = OwnedFiles.OperatorEntriesIn(paths.Data),
        };
    }

    /// <summary>
    /// Checks the settings that a trial cannot check, because it has no standbys and uses its own rule files.
    /// </summary>
    private void CheckOverriddenSettings(List<Assignment> settings)
    {
        var standbys = context.Nodes.Length - 1;
        if (settings.ValueOf("max_wal_senders") is { } senders && ServerOptions.ParseNumber(senders) < standbys)
            throw CreateRefusal(
                $"'settings': with max_wal_senders = {senders} a standby cannot stream: set {2 * standbys}");
        if (settings.ValueOf("max_replication_slots") is { } slots && ServerOptions.ParseNumber(slots) < standbys)
            throw CreateRefusal(
                $"'settings': each standby needs a slot: set max_replication_slots to at least {standbys}");
        // Only an absolute path is checked.
        if (settings.ValueOf("hba_file") is ['/', ..] rules && HasUsedData && !File.Exists(rules))
            throw CreateRefusal($"'settings': {rules} is missing: create it, or correct hba_file");
    }

    /// <summary>
    /// Refuses parameters that point to a data directory without this database, which would leave it without a primary.
    /// </summary>
    /// <param name="running">The paths at which this node's copy currently runs.</param>
    private void CheckDataDirectoryChange(ServerPaths running)
    {
        // An upgrade, or the undoing of one, permits the move by writing the target version to the permit file.
        if (ServerFiles.ReadIfAccessible(running.PermitFile) == $"{InstalledVersion}") return;
        if (running.HasData)
        {
            var runningVersion = ServerPaths.ReadVersionFile(running.Data);
            if (runningVersion != InstalledVersion)
                throw CreateRefusal(
                    $"this database has version {runningVersion}: change that by 'ocf database upgrade' or "
                    + $"'undo-upgrade'");
        }

        if (!HasUnfinishedData && !HasUsedData)
            throw CreateRefusal(
                $"{paths.Data} has no database that '{context.Options.User}' can read, and this one runs in "
                    + $"{running.Data}: correct 'pgdata' or 'user', or disable the resource and move its data first");
    }

    private void CheckDataFolderIsEmpty()
    {
        var entry = ServerFiles.ListEntries(paths.Data).FirstOrDefault(each => !OwnedFiles.IsAllowedWhenEmpty(each));
        if (entry is not null)
            throw CreateRefusal(
                $"{paths.Data} has {Path.GetFileName(entry)}, but no database: set 'pgdata' to an empty folder");
    }

    private void CheckData()
    {
        var dataVersion = ServerPaths.ReadVersionFile(paths.Data);
        if (dataVersion != InstalledVersion)
            throw CreateRefusal(
                $"{paths.Data} is of PostgreSQL {dataVersion}, and the programs of {InstalledVersion}: set 'version'");
        if (File.Exists(paths.InData("recovery.signal")))
            throw CreateRefusal($"{paths.Data} has recovery.signal: let PostgreSQL finish that recovery first");

        // If a last working copy of the operator's settings is saved, test whether the current settings still load. The
        // port is read below from whichever of the two is usable.
        var settings = new OperatorSettings(paths, () => new ServerOptions(each => each.Default ?? ""));
        if (settings.IsSaved) settings.Check();
        if (paths.Owner == "" && HasUsedData)
        {
            CheckConfigurationExists();
            CheckLogicalWalLevelIsConfigured();
        }

        // If the parameter 'port' is unset, the data's own configuration must name the default port. Data that awaits
        // an upgrade is exempt: the package of a second major version configures the next free port, but the upgrade
        // will replace that setting. Data awaits an upgrade if configuration files of the old version wait to be
        // installed, or if 'version' is set and the data is still unused, as on a node that missed the upgrade.
        var awaitsUpgrade = new CarriedFiles(paths).AreWaiting || (context.Options.Version is not null && !HasUsedData);
        if (context.GetParameter("port") is not null || !File.Exists(paths.Config) || awaitsUpgrade) return;
        var port = _programs.ReadSetting("port", settings.UsableFile);
        if (port != context.Options.Port)
            throw CreateRefusal(
                $"{paths.Config} has the port {port}: set the parameter 'port', which all copies then use");
    }

    /// <summary>
    /// Refuses a database without its configuration files. With default settings and no rules it would run, but refuse
    /// its clients.
    /// </summary>
    private void CheckConfigurationExists()
    {
        if (!File.Exists(paths.Config))
            throw CreateRefusal($"{paths.Data} has a database, and no postgresql.conf is found for it: set 'config'");
        var rules = _programs.ReadSetting("hba_file", paths.Config);
        if (!File.Exists(rules))
            throw CreateRefusal($"{rules} is missing: create it, or set hba_file in {paths.Config}");
    }

    /// <summary>
    /// Refuses a server that has <c>wal_level=logical</c> only on its command line. The agent does not reuse that
    /// command line, and a logical slot would then block the start.
    /// </summary>
    private void CheckLogicalWalLevelIsConfigured()
    {
        var commandLine = ServerFiles.ReadIfAccessible(paths.InData("postmaster.opts"));
        if (!commandLine.Contains("wal_level=logical")) return;
        var isSetInClusterFile = ConfigurationText.Parse(context.Options.Settings).Any(line => line.Sets("wal_level"));
        if (isSetInClusterFile || _programs.ReadSetting("wal_level", paths.Config) == "logical") return;
        throw CreateRefusal("only the server's command line has wal_level=logical: add it to 'settings'");
    }

    /// <summary>
    /// Moves the WAL of an unused database to the folder, and replaces <c>pg_wal</c> with a link to it. The database's
    /// single segment is copied before it is deleted.
    /// </summary>
    private void LinkWal(string folder)
    {
        if (HasUsedData) throw CreateWalNotLinkedError(folder);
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

    private AgentException CreateWalNotLinkedError(string folder) => CreateRefusal(
        $"{paths.Wal} does not lead to {folder}: stop this copy, move its WAL there and link it, or remove 'waldir'");

    private static AgentException CreateRefusal(string message) => new(AgentError.InvalidHere, message);

    /// <summary>Matches the word <c>auto</c> at the start of a line of Debian's <c>start.conf</c>.</summary>
    [GeneratedRegex(@"^[ \t]*auto\b", RegexOptions.Multiline)]
    private static partial Regex AutoStartPattern();
}
