using System.Diagnostics;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Controls the PostgreSQL server of a keeper: starts, stops and promotes it, writes and reloads its settings, and
/// holds a session to it. Only one thread may use it at a time.
/// </summary>
/// <remarks>
/// Settings take effect in three steps: the keeper sets properties such as <see cref="Rule"/>, <see cref="TryApply"/>
/// writes them to a file and signals a reload, and a session shows that the server has loaded them. They are then "in
/// force". A "limit" is a setting such as <c>max_connections</c>, which must be at least as high on a standby as it was
/// on its primary; see <see cref="ServerLimits"/>.
/// <para>
/// The <see cref="Rule"/> says which standbys a commit waits for. Under <c>Never</c> no commit is acknowledged, and
/// under <c>Alone</c> a commit waits for no standby. The "upstream" is the server from which a standby streams.
/// </para>
/// </remarks>
internal sealed class ManagedServer(ServerPaths paths, NodeId self, Func<CopyContext> getContext) : IDisposable
{
    /// <summary>A server that answers nothing for this long has failed.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    private const string PasswordLinkPrefix = "pgpass.stream-";

    /// <summary>How long <see cref="TryApply"/> waits for a session to show the reloaded settings.</summary>
    private static readonly TimeSpan ReloadTimeout = TimeSpan.FromSeconds(1);

    /// <summary>The time after which a reload that had no effect is repeated.</summary>
    private static readonly TimeSpan ReloadRetryInterval = TimeSpan.FromSeconds(5);

    private readonly Postmaster _postmaster = new(paths);
    private readonly Stopwatch _sinceReload = new();

    /// <summary>
    /// Runs only after a clean shutdown, while the postmaster is left alive so that its archiver can finish.
    /// </summary>
    private readonly Stopwatch _sinceShutdown = new();

    /// <summary>The settings that are in the file; null before the first write, and after one that failed.</summary>
    private ServerSettings? _writtenSettings;

    /// <summary>The command-line arguments that raise a standby's limits to those of its primary.</summary>
    private string[] _raisedLimits = [];

    /// <summary>A random value in the written settings, by which a session shows that they are loaded.</summary>
    private string _stamp = "";

    /// <summary>The path of the <c>pg_hba.conf</c> that the server was started with.</summary>
    private string _hbaFile = "";

    /// <summary>The connection string of the server to stream from; empty for none.</summary>
    private string _upstream = "";

    /// <summary>The present attachment's link to the password file; see <see cref="Attach"/>.</summary>
    private string _passwordFile = "";

    /// <summary>Whether a session has shown the settings since they were last written.</summary>
    private bool _areSettingsInForce;

    /// <summary>Whether the server has accepted connections since its start.</summary>
    private bool _wasReady;

    /// <summary>The process id of the postmaster; zero if none was started.</summary>
    private int _processId;

    public ServerSessions Sessions => field ??= new(_postmaster, (timeout, isForReplication) =>
        SqlSession.Open(_postmaster.Socket, getContext().Options.User, timeout, isForReplication));

    /// <summary>The operator's settings, from this node's files and the cluster file.</summary>
    public OperatorSettings OperatorSettings { get; } = new(paths, () => getContext().Options);

    public CopyContext Context => getContext();

    /// <inheritdoc cref="ServerSettings.Successors"/>
    public NodeSet? Successors { get; set; }

    /// <inheritdoc cref="ServerSettings.HoldsArchiving"/>
    public bool HoldsArchiving { get; set; }

    /// <summary>
    /// Whether <c>pg_upgrade</c> must be able to log in to every database. See
    /// <see cref="ReplicationLogin.AddHbaRules"/>.
    /// </summary>
    public bool AllowsUpgradeLogins { get; set; }

    /// <summary>Whether a package upgrade has replaced the executable that the server is running.</summary>
    public bool HasNewPrograms => Libc.GetIdentity($"/proc/{_processId}/exe") is { } running
        && running != Libc.GetIdentity(Path.Combine(paths.Programs, "postgres"));

    /// <summary>The synchronous replication rule, which <see cref="TryApply"/> puts into force.</summary>
    public SyncRule Rule { get; set; } = SyncRule.Never;

    public bool IsStarted => _processId != 0 && !_sinceShutdown.IsRunning;

    /// <summary>Whether the server has shut down and its archiver is still within its grace period.</summary>
    public bool IsArchiving => _sinceShutdown.IsRunning && _sinceShutdown.Elapsed < Postmaster.ArchiverTimeout
        && ProcessEntry.Find(_processId) is not null;

    /// <summary>Whether the postmaster's process is gone, or was never started.</summary>
    public bool HasEnded => ProcessEntry.Find(_processId) is null;

    /// <summary>Whether the server has an upstream to stream from.</summary>
    public bool IsAttached => _upstream != "";

    /// <summary>Whether a session has shown that the server did not load the agent's settings after a reload.</summary>
    public bool IgnoresReloads { get; private set; }

    /// <summary>How often somebody else has changed what the agent has set.</summary>
    public int OverrideCount { get; private set; }

    public ILookup<string, ServerProcess> Processes => ServerProcess.GetChildren(_processId);

    private ServerSettings DesiredSettings => new(
        self, getContext().Options.Port, getContext().Options.SlotSize, OperatorSettings.UsableFile,
        IsAttached ? $"{_upstream} passfile={ServerSettings.Quote(_passwordFile)}" : "", Rule,
        new ArchiveQueue(paths).IsEmpty)
    {
        CommonSettings = OperatorSettings.CommonLines, Successors = Successors, HoldsArchiving = HoldsArchiving,
    };

    /// <summary>Starts the server as a standby.</summary>
    public void Start(string upstream = "")
    {
        _raisedLimits = [];
        StartStandby(upstream);
    }

    /// <summary>
    /// Starts the server directly as the primary. Because it skips recovery, it keeps its unlogged tables and can lower
    /// a limit.
    /// </summary>
    public void Resume(SyncRule rule)
    {
        PrepareStart(rule, upstream: "");
        File.Delete(paths.InData("standby.signal"));
        Launch([]);
        var isReady =
            Postmaster.WaitFor(() => HasEnded || _postmaster.IsReady, getContext().ActionTimeout) && !HasEnded;
        EnsureStandbySignal();
        if (!isReady) throw new IOException($"the server does not start: {_postmaster.LastLogMessage}");
        _raisedLimits = [];
        _wasReady = true;
    }

    /// <summary>Starts the recovery of a restore, which replays all WAL that the command gives.</summary>
    /// <param name="preparedTransactions">
    /// How many prepared transactions are open at once, which may exceed what the current settings allow.
    /// </param>
    /// <param name="prepareWal">
    /// Writes the history files. It is called after the preparation of the start, which would delete some of them.
    /// </param>
    public void StartRecovery(int timeline, string restoreCommand, int preparedTransactions, Action prepareWal)
    {
        PrepareStart(SyncRule.Alone, upstream: "");
        prepareWal();
        ServerFiles.WriteIfChanged(paths.InData("recovery.signal"), text: "");
        WriteSettings();
        LaunchClosedToClients(
        [
            $"--restore_command={restoreCommand}", $"--recovery_target_timeline={timeline}", "--hot_standby=off",
            .. ServerLimits.GetPreparedTransactionArguments(preparedTransactions, paths),
        ]);
    }

    /// <summary>
    /// Starts the server as a primary with its real configuration but closed to clients, to verify that it can start.
    /// </summary>
    public void StartClosedToClients()
    {
        PrepareStart(SyncRule.Alone, upstream: "");
        if (OperatorSettings.Error != "")
            throw new IOException($"the configuration does not load: {OperatorSettings.Error}");
        LaunchClosedToClients();
    }

    /// <summary>
    /// For a stopped server: whether starting it as a standby would keep a limit above its configured value.
    /// </summary>
    public bool WouldRaiseLimits()
    {
        ServerLimits.RemoveNote(paths);
        OperatorSettings.Check();
        if (OperatorSettings.Error != "") return false;
        WriteSettings();
        return ServerLimits.GetRaisingArguments(paths) is not [];
    }

    /// <summary>Switches to another connection string for the same upstream.</summary>
    public void Reattach(string upstream)
    {
        if (IsAttached && upstream != _upstream) Attach(upstream);
    }

    /// <summary>
    /// Sets the upstream to stream from. Each attachment reads the password file through its own symbolic link. Once
    /// that link is deleted, no new WAL receiver can log in to the old upstream, even if the server never reloads its
    /// settings.
    /// </summary>
    /// <param name="upstream">A connection string; empty for none.</param>
    public void Attach(string upstream)
    {
        Array.ForEach(Directory.GetFiles(paths.AgentFolder, PasswordLinkPrefix + "*"), File.Delete);
        _upstream = upstream;
        _passwordFile = paths.InAgentFolder($"{PasswordLinkPrefix}{Guid.NewGuid():N}");
        if (IsAttached) File.CreateSymbolicLink(_passwordFile, "pgpass");
    }

    public void Detach()
    {
        if (IsAttached) Attach("");
    }

    /// <summary>
    /// Creates <c>standby.signal</c>. A primary has the file too, so that whoever starts it after a crash does not
    /// create a second primary.
    /// </summary>
    public void EnsureStandbySignal() => ServerFiles.WriteIfChanged(paths.InData("standby.signal"), text: "");

    /// <summary>
    /// Promotes the server by file and signal, as <c>pg_ctl promote</c> does. This works even if the server admits no
    /// session.
    /// </summary>
    public void Promote()
    {
        const int sigusr1 = 10;
        // The signal makes the postmaster look for this file.
        File.WriteAllText(paths.InData("promote"), "");
        _postmaster.Signal(sigusr1);
        SqlSession.Ping(_postmaster.Socket, Timeout);
        if (!Postmaster.WaitFor(HasEndedRecovery, getContext().ActionTimeout))
            throw new IOException($"the server does not end its recovery; see {paths.Log}");
        EnsureStandbySignal();

        // The server deletes standby.signal when it ends its recovery.
        bool HasEndedRecovery() => IsReady() && !File.Exists(paths.InData("standby.signal"))
            && Query("select pg_is_in_recovery()") is [["f"]];
    }

    /// <summary>
    /// Shuts the server down, and returns as soon as the standbys have all WAL. See <see cref="IsArchiving"/>.
    /// </summary>
    public void ShutDown(TimeSpan cleanStopTimeout)
    {
        Dispose();
        // If the postmaster outlives a clean shutdown, only its archiver is left, which gets a grace period.
        if (_postmaster.TryShutDown(cleanStopTimeout) && _postmaster.RunningProcessId is not null)
            _sinceShutdown.Restart();
        else Stop(TimeSpan.Zero);
    }

    /// <summary>Stops the server entirely, reaps the postmaster's process, and clears the upstream.</summary>
    public void Stop(TimeSpan cleanStopTimeout)
    {
        Dispose();
        _postmaster.Stop(cleanStopTimeout);
        if (_processId != 0 && Postmaster.WaitFor(() => ProcessEntry.Find(_processId) is null, Postmaster.KillTimeout))
            ChildProcess.Reap(_processId);
        _processId = 0;
        _sinceShutdown.Reset();
        Detach();
    }

    /// <summary>
    /// Whether the server has begun to accept connections. A standby accepts none while it cannot tell which
    /// transactions are running, for example if one with more than 64 subtransactions was open at its last checkpoint.
    /// </summary>
    /// <exception cref="ServerEnded">The server is no longer running.</exception>
    public bool IsReady()
    {
        if (!HasEnded)
        {
            if (!_wasReady) _wasReady = _postmaster.IsReady;
            return _wasReady;
        }

        var logMessage = _postmaster.LastLogMessage;
        if (_wasReady) throw new ServerEnded($"the server has ended: {logMessage}; see {paths.Log}");
        // A standby exits at its start if its limits are too low. It is then restarted with higher ones.
        if (!TryRaiseLimits()) throw new ServerEnded($"the server does not start: {logMessage}");
        return false;
    }

    /// <summary>
    /// Whether the data from a rewind or a backup has become consistent. That is so if the server accepts connections,
    /// or if it has replayed past the end of the backup and has all the WAL that it requires. This needs no session.
    /// </summary>
    public bool IsConsistent()
    {
        if (IsReady()) return true;
        var isBackupUnfinished = File.Exists(paths.InData("backup_label")) || ControlFile.Read(paths).IsInBackup;
        return !isBackupUnfinished && WalEnd.Find(paths) is not null;
    }

    /// <summary>
    /// Restarts a standby with the higher limits that its primary has had. Returns false if no limit needs raising.
    /// </summary>
    public bool TryRaiseLimits()
    {
        var raised = ServerLimits.GetRaisingArguments(paths);
        var upstream = _upstream;
        var hasNewArgument = raised.Except(_raisedLimits).Any();
        if (!hasNewArgument) return false;
        // Of two arguments for one setting the last counts.
        _raisedLimits = [.. _raisedLimits, .. raised];
        Stop(Timeout);
        StartStandby(upstream);
        return true;
    }

    /// <summary>
    /// Writes the wanted settings and has the server reload them. Returns true once a session shows them and every
    /// server process has been signalled to reload.
    /// </summary>
    public bool TryApply()
    {
        var haveSettingsChanged = _writtenSettings != DesiredSettings;
        // This has three values: true, false, or null if there is no session to ask.
        var areSettingsLoaded = haveSettingsChanged ? false : QueryWhetherSettingsAreLoaded();
        // Reload at once if the settings have changed or were lost. Repeat a reload without effect only after a pause.
        var isReloadDue = haveSettingsChanged || _areSettingsInForce || _sinceReload.Elapsed > ReloadRetryInterval;
        if (areSettingsLoaded == false && isReloadDue)
        {
            // Unchanged settings that were in force, and no longer show, have been overridden by somebody else.
            if (!haveSettingsChanged && _areSettingsInForce) OverrideCount++;
            WriteSettings();
            _postmaster.Signal(Postmaster.ReloadSignal);
            var hasTimedOut = !Postmaster.WaitFor(IsWaitOver, ReloadTimeout);
            // A first reload may just be slow, so only a repeated one counts as ignored.
            IgnoresReloads = hasTimedOut && !haveSettingsChanged;
            // An error in the operator's settings makes the server ignore every reload, so look for one.
            if (areSettingsLoaded != true) OperatorSettings.Check();
        }

        if (areSettingsLoaded != true) return false;
        // A sync rule holds only once every server process knows it. The postmaster answers a ping only after it has
        // passed the reload signal on to all its children. The rule Never acknowledges no commit, and gets no ping.
        if (!_areSettingsInForce && Rule != SyncRule.Never) SqlSession.Ping(_postmaster.Socket, Timeout);
        IgnoresReloads = false;
        _areSettingsInForce = true;
        return true;

        // The wait ends when a session shows the settings, or when there is no session to ask.
        bool IsWaitOver()
        {
            areSettingsLoaded = QueryWhetherSettingsAreLoaded();
            return areSettingsLoaded != false;
        }
    }

    /// <summary>
    /// Restores the agent's lines in <c>pg_hba.conf</c>. Configuration management may replace that file, which must not
    /// cause a failover.
    /// </summary>
    public void EnsureHbaRules()
    {
        if (WriteHbaRules()) _postmaster.Signal(Postmaster.ReloadSignal);
    }

    public List<string[]> Query(string statements) => Sessions.Query(statements, Timeout);

    /// <summary>Closes the session.</summary>
    public void Dispose() => Sessions.Dispose();

    private void StartStandby(string upstream)
    {
        PrepareStart(SyncRule.Never, upstream);
        new ArchiveQueue(paths).EnqueueReadyBeforeStart(OperatorSettings.UsableFile);
        Launch(_raisedLimits);
    }

    /// <summary>Stops any running server, and resets the state and the files for a new start.</summary>
    private void PrepareStart(SyncRule rule, string upstream)
    {
        if (_processId != 0) Stop(TimeSpan.Zero);
        Rule = rule;
        _wasReady = false;
        IgnoresReloads = false;
        Attach(upstream);
        EnsureStandbySignal();
        // Delete the history files of timelines that have no WAL here, because a standby would try to recover to them.
        new WalFolder(paths.Wal).DeleteTimelinesAfter(timeline: null);
        // Remove the limits that were noted in the server's files, which would override the operator's settings.
        ServerLimits.RemoveNote(paths);
        OperatorSettings.Check();
    }

    /// <summary>Starts the server with no client access, no archiving and no subscriptions.</summary>
    private void LaunchClosedToClients(params string[] arguments)
    {
        File.Delete(paths.InData("standby.signal"));
        File.WriteAllText(paths.InAgentFolder("closed.conf"), "local all all reject\n");
        Launch(
        [
            .. arguments, "--listen_addresses=", "--archive_mode=off", "--max_logical_replication_workers=0",
            $"--hba_file={paths.InAgentFolder("closed.conf")}",
        ]);
    }

    private void Launch(string[] arguments)
    {
        WriteSettings();
        _hbaFile = new ServerPrograms(paths).ReadSetting("hba_file", ServerSettings.GetFilePath(paths));
        WriteHbaRules();
        _processId = _postmaster.Start(
            ["-D", paths.ConfigFolder, "-c", $"config_file={ServerSettings.GetFilePath(paths)}", .. arguments]);
    }

    private void WriteSettings()
    {
        var desired = DesiredSettings;
        if (desired != _writtenSettings) _stamp = $"{Guid.NewGuid():N}";
        _writtenSettings = null;
        _areSettingsInForce = false;
        // While the operator's settings have an error, the server reads the last good ones, which were saved.
        if (desired.IncludedFile != OperatorSettings.SavedFile) OperatorSettings.Write();
        desired.Write(paths, _stamp);
        _writtenSettings = desired;
        _sinceReload.Restart();
    }

    /// <summary>Adds the agent's lines to <c>pg_hba.conf</c>, and returns whether the file has changed.</summary>
    private bool WriteHbaRules() =>
        ServerFiles.Edit(_hbaFile, text => ReplicationLogin.AddHbaRules(text, getContext(), AllowsUpgradeLogins));

    /// <summary>Whether a session shows the wanted settings; null if there is no session.</summary>
    private bool? QueryWhetherSettingsAreLoaded()
    {
        var rows = Sessions.TryQuery($"""
            select current_setting('{ServerSettings.Stamp}'), current_setting('synchronous_standby_names'),
                current_setting('primary_conninfo')
            """);
        if (rows is null) return null;
        return rows[0].SequenceEqual([_stamp, DesiredSettings.StandbyNames, DesiredSettings.Upstream]);
    }
}
