using Ocf.Client;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Checks and performs a major version upgrade. The new data is made by copying the data of the last primary, which
/// stays in place. The job may be killed at any point.
/// </summary>
/// <remarks>
/// The constructor's paths and server are those of the version under which the keeper runs now. That is the old version
/// in <see cref="Check"/>, and the new one in <see cref="Run"/> and <see cref="CheckUndo"/>. Each of these methods gets
/// the other version as a <see cref="ServerPlace"/>: its number, and the location of its programs and data.
/// </remarks>
/// <param name="record">The database record that contains the procedure.</param>
internal sealed class UpgradeJob(
    ServerPaths paths, ManagedServer server, DataJobSteps jobSteps, DatabaseRecord record, DatabaseProcedure procedure)
{
    private readonly CopyContext _context = server.Context;

    /// <summary>
    /// Checks that the upgrade can succeed. Runs on each node under the old version, and changes no data.
    /// </summary>
    /// <param name="newVersion">The new version and the location of its programs and data.</param>
    public void Check(ServerPlace newVersion, bool isPrimary)
    {
        var newPaths = FindPaths(newVersion);
        if (newPaths.Data == paths.Data) throw new IOException("the new version needs its own folder: add pgdata=PATH");
        if (new Postmaster(newPaths).RunningProcessId is not null)
            throw new IOException($"a server runs in {newPaths.Data}: stop it, and disable its unit");
        // The owner of a data directory is the resource that has started it last.
        if (newPaths.Owner != _context.Resource && IsInUse(newPaths))
            throw new IOException($"{newPaths.Data} is in use: move it away, or add pgdata=PATH");
        // The data of an earlier, undone upgrade will be set aside, which requires all its parts.
        if (newPaths.Owner == _context.Resource && new DataFolder(newPaths).Observe().IsIncomplete)
            throw new IOException($"{newPaths.Data} has a part of the data of an earlier upgrade: move it away");
        if (Disks.FindShortage(new DataFolder(paths).MeasureSizes(newPaths.Data)) is { } shortage)
            throw new IOException(shortage);

        // If the WAL is outside the data directory, pg_wal is a link. The new version then needs such a folder too.
        // Either the command names one, or the new data directory already links to one.
        bool HasNewWalFolder() => newVersion.Wal != "" || new DirectoryInfo(newPaths.Wal).LinkTarget is not null;
        if (new DirectoryInfo(paths.Wal).LinkTarget is { } wal && !HasNewWalFolder())
            throw new IOException(
                $"the WAL is in {wal}, and the new version needs its own folder there: add waldir=PATH");

        var nodeConfig = new NodeConfiguration(paths, server.OperatorSettings.CommonLines);
        var allSettings = string.Join('\n', nodeConfig.Settings, server.OperatorSettings.CommonLines);
        if (RunSettingsTrial(newPaths, nodeConfig, allSettings) is { } fault)
            throw new IOException(
                $"version {newVersion.Version} refuses a line in 'settings', in this node's files or of "
                + $"ALTER SYSTEM: "
                + fault);
        if (isPrimary) CheckDatabase(newPaths, $"{allSettings}\n{ServerFiles.Read(paths.AutoConfig)}");
        if (procedure.IsCheckOnly) return;
        // Save this node's configuration files in the new version's folder, until that version has data to use them.
        ServerFiles.CreateFolders(newPaths, _context.Options.User);
        new CarriedFiles(newPaths).Collect(nodeConfig, _context.Options.Port);
    }

    /// <summary>
    /// Checks that the upgrade can be undone: the old copies must be able to elect a primary and to start. Runs on each
    /// node under the new version.
    /// </summary>
    public void CheckUndo(ServerPlace oldVersion, NodeId self)
    {
        var oldPaths = FindPaths(oldVersion);

        // The election after an undo needs the copies that were complete before the upgrade. A node without such a
        // copy has nothing to check.
        var beforeUpgrade = record.Former;
        var neededCopies = beforeUpgrade?.FindCompleteCopies(procedure.Nodes);
        var neededCopiesOnThisNode = neededCopies?.Where(each => each.Node == self).ToList();
        if (neededCopiesOnThisNode is not [var neededCopy]) return;
        if (!oldPaths.HasData)
            throw new IOException($"the data of version {oldVersion.Version} is gone from {oldPaths.Data}");
        var copy = new DataFolder(oldPaths).Observe();
        if (copy.Data != CopyData.Whole || copy.Id != neededCopy.Id)
            throw new IOException($"{oldPaths.Data} no longer has the copy from before the upgrade"
                + (copy.Fault == "" ? "" : $": {copy.Fault}"));
        var clusterFileSettings = new OperatorSettings(oldPaths, () => _context.Options).CommonLines;
        var nodeConfig = new NodeConfiguration(oldPaths, clusterFileSettings);
        if (RunSettingsTrial(oldPaths, nodeConfig, $"{nodeConfig.Settings}\n{clusterFileSettings}") is { } fault)
            throw new IOException($"version {oldVersion.Version} would not start: {fault}");
    }

    /// <summary>
    /// Carries the configuration over on a node that was down during the upgrade, before it gets its first copy of the
    /// new version.
    /// </summary>
    public static void CarryOverMissedUpgrade(ServerPaths paths, ManagedServer server, ServerPlace oldVersion)
    {
        // Nothing is left to do if the new version already has a saved configuration, or has files waiting for it.
        if (server.OperatorSettings.IsSaved || new CarriedFiles(paths).AreWaiting) return;
        ServerPaths oldPaths;
        try
        {
            oldPaths = ServerPaths.Find(server.Context.WithServerLocation(oldVersion));
        }
        catch (AgentException)
        {
            // The node has never had the old version.
            return;
        }

        var hasOwnOldCopy =
            oldPaths.Data != paths.Data && oldPaths.Owner == server.Context.Resource && File.Exists(oldPaths.Config)
                && oldPaths.HasData;
        if (!hasOwnOldCopy) return;
        new CarriedFiles(paths)
            .Collect(new(oldPaths, server.OperatorSettings.CommonLines), server.Context.Options.Port);
    }

    /// <summary>Runs <c>pg_upgrade</c> and installs its result. Called under the new version.</summary>
    /// <param name="oldVersion">The version and location of the data to upgrade.</param>
    /// <param name="primaryEnd">The last position that the last primary has reported.</param>
    public void Run(ServerPlace oldVersion, WalPosition primaryEnd)
    {
        var oldPaths = FindPaths(oldVersion);
        // Stop any servers left by an attempt that was killed.
        server.Stop(TimeSpan.Zero);
        if (ServerProcess.FindKeepers(_context.Resource).ContainsValue(oldPaths.Data))
            throw new IOException($"the agent still runs in {oldPaths.Data}");
        new Postmaster(oldPaths).Stop(ManagedServer.Timeout);
        var source = new DataFolder(oldPaths);
        var copy = source.Observe();
        if (copy.Id != record.Primary?.Id || copy.Position.Timeline != record.Timeline)
            throw new IOException($"{oldPaths.Data} does not have the data of the last primary");
        if (copy.Position.IsRolledBackFrom(primaryEnd, source.End?.TornBytes ?? 0))
            throw new IOException($"{oldPaths.Data} has gone back in time, as to a snapshot, and lacks commits");

        // Set aside what is in the new data directory, and stage an empty database for pg_upgrade to fill. Before that,
        // write two marker files: the replacement mark and the rebuild mark (WriteMark). If this job is killed, they
        // keep a later keeper from mistaking the data for complete.
        var sizes = source.MeasureSizes(paths.Data);
        var staged = new StagedData(paths, tablespaces: []);
        var tablespaces = OwnedFiles.TablespacesOf(oldPaths.Data).Values;
        var replacementMark = ReplacementMark.Begin(paths, jobSteps, procedure.Id);
        jobSteps.WriteMark(RebuildStage.Copying, tablespaces);
        staged.CheckFolders();
        var upgrade = new PgUpgrade(keeper: paths, oldVersion: oldPaths, newVersion: paths, _context.Options.User);
        upgrade.Prepare(
            jobSteps.Programs, staged.Data, staged.Wal,
            $"{new CarriedFiles(paths).Settings}\n{server.OperatorSettings.CommonLines}");
        // The old server will archive nothing more, so move its unarchived WAL into the agent's queue.
        new ArchiveQueue(oldPaths).EnqueueReady();
        try
        {
            upgrade.StopOldAsPrimary(jobSteps.Cancellation);
            jobSteps.RunWithSizeProgress(
                staged, sizes.Sum(each => each.Bytes),
                programs => upgrade.Run(programs, staged.Data, $"--jobs={Math.Min(Environment.ProcessorCount, 8)}"));
        }
        finally
        {
            // Leave the old copy as a stopped standby, so that whoever starts it does not create a second primary.
            new Postmaster(oldPaths).Stop(TimeSpan.Zero);
            ServerFiles.WriteIfChanged(oldPaths.InData("standby.signal"), text: "");
        }

        // Move the upgraded data into the data directory, and check it before the replacement counts as complete.
        var rebuildMark = jobSteps.WriteMark(RebuildStage.Repairing, tablespaces);
        jobSteps.Install(staged, rebuildMark);
        CheckServerStarts();
        replacementMark.Complete(paths);
    }

    /// <summary>Whether the data directory has a database that somebody has used, or any foreign files.</summary>
    private static bool IsInUse(ServerPaths newPaths) =>
        newPaths.HasData ? !new DataFolder(newPaths).IsPristine : HasFiles(newPaths);

    private static bool HasFiles(ServerPaths newPaths) =>
        ServerFiles.ListEntries(newPaths.Data).Any(entry => !OwnedFiles.IsAllowedWhenEmpty(entry));

    /// <summary>Starts a trial server of that version with this node's settings, rules and files.</summary>
    /// <returns>The reason why it does not start; null if it starts.</returns>
    private string? RunSettingsTrial(ServerPaths versionPaths, NodeConfiguration nodeConfig, string settings)
    {
        var rules = ServerFiles.Read(nodeConfig.RuleFiles["pg_hba.conf"]).Split('\n');
        return new SettingsTrial(versionPaths, jobSteps.Cancellation).Run(
            new TrialSetup(settings, rules) { Files = [.. nodeConfig.DataEntries, .. nodeConfig.ConfigEntries],
                ReportsLineNumbers = false });
    }

    /// <summary>
    /// Checks that the server starts on the new data. Once the cluster has adopted that data, going back would lose all
    /// later commits.
    /// </summary>
    private void CheckServerStarts()
    {
        var postmaster = new Postmaster(paths);
        server.StartClosedToClients();
        var isStarted = Postmaster.WaitFor(
            () => server.HasEnded || postmaster.IsReady || jobSteps.Cancellation.IsCancellationRequested,
            DataJobSteps.SilenceTimeout);
        jobSteps.Cancellation.ThrowIfCancellationRequested();
        if (!isStarted || server.HasEnded)
            throw new IOException($"the new server does not start: {postmaster.LastLogMessage}");
        server.Stop(DataJobSteps.SilenceTimeout);
    }

    /// <summary>Resolves the paths of the version at that place, and checks that its programs are installed.</summary>
    private ServerPaths FindPaths(ServerPlace otherVersion)
    {
        var context = _context.WithServerLocation(otherVersion);
        context.Options.Validate();
        if (context.Options.ProgramsDirectory is { } programs)
        {
            var withNamedPrograms = paths with { Programs = programs };
            withNamedPrograms.CheckPrograms(otherVersion.Version);
        }

        ServerPaths found;
        try
        {
            found = ServerPaths.Find(context);
        }
        catch (AgentException fault) when (fault.Error == AgentError.NotInstalled)
        {
            throw new IOException(otherVersion.Programs == ""
                ? $"PostgreSQL {otherVersion.Version} is in no usual place: install it, or add bindir=PATH pgdata=PATH"
                : $"the programs in {otherVersion.Programs} have no usual data directory: add pgdata=PATH");
        }

        found.CheckPrograms(otherVersion.Version);
        return found;
    }

    /// <summary>Runs <c>pg_upgrade --check</c> against the running primary, with a temporary empty database.</summary>
    private void CheckDatabase(ServerPaths newPaths, string settings)
    {
        // The port of the temporary server. The running primary has the configured one.
        const string freePort = "50433";
        var data = paths.InAgentFolder("upgrade-check");
        var programs = new ServerPrograms(newPaths, jobSteps.Cancellation);
        var upgrade = new PgUpgrade(keeper: paths, oldVersion: paths, newVersion: newPaths, _context.Options.User);
        if (Directory.Exists(data)) ServerFiles.Remove(data);
        try
        {
            upgrade.Prepare(programs, data, walDirectory: null, settings);
            upgrade.Run(programs, data, "--check", "-p", _context.Options.Port, "-P", freePort);
            CheckStoredSettings(programs, data);
        }
        finally
        {
            if (Directory.Exists(data)) ServerFiles.Remove(data);
        }
    }

    /// <summary>
    /// Checks that the new version knows the settings stored for databases and roles, which the check of
    /// <c>pg_upgrade</c> omits.
    /// </summary>
    private void CheckStoredSettings(ServerPrograms newPrograms, string data)
    {
        using var session = server.Sessions.Connect(ManagedServer.Timeout);
        var names = session.Query("select distinct split_part(unnest(setconfig), '=', 1) from pg_db_role_setting");
        // A name with a dot belongs to an extension, and is accepted even if the extension is absent.
        foreach (var name in names.Select(row => row[0]).Where(each => !each.Contains('.')))
        {
            try
            {
                newPrograms.Run("postgres", "-C", name, "-D", data);
            }
            catch (ProgramFailure fault) when (fault.Message.Contains("unrecognized configuration parameter"))
            {
                throw new IOException(
                    $"the new version has no setting {name}: reset it by ALTER DATABASE or ALTER ROLE (see \\drds)");
            }
        }
    }
}
