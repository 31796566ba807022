using System.Diagnostics;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// The server that a keeper has started, with its settings and a session. One thread uses it at a time.
/// </summary>
internal sealed class ManagedServer(ServerPaths paths, NodeId self, Func<CopyContext> context) : IDisposable
{
    /// <summary>A server that answers nothing for this long has failed.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    private const string PasswordLink = "pgpass.stream-";

    private static readonly TimeSpan ReloadTimeout = TimeSpan.FromSeconds(1), ReloadPause = TimeSpan.FromSeconds(5);

    private readonly Postmaster _postmaster = new(paths);
    private readonly Stopwatch _sinceReload = new(), _sinceShutdown = new();
    private ServerSettings? _written;
    private string[] _raised = [];
    private string _stamp = "", _rulesFile = "", _upstream = "", _passwordFile = "";
    private bool _isInForce, _wasReady;
    private int _process;

    public ServerSessions Sessions => field ??= new(_postmaster, (timeout, isForReplication) =>
        SqlSession.Open(_postmaster.Socket, context().Options.User, timeout, isForReplication));

    public OperatorSettings OwnSettings { get; } = new(paths, () => context().Options);

    public CopyContext Context => context();

    /// <inheritdoc cref="ServerSettings.Successors"/>
    public NodeSet? Successors { get; set; }

    /// <inheritdoc cref="ServerSettings.HoldsArchiving"/>
    public bool HoldsArchiving { get; set; }

    /// <summary>See <see cref="ReplicationLogin.WithRules"/>.</summary>
    public bool IsInspected { get; set; }

    /// <summary>An upgrade of the package has replaced the program that it runs.</summary>
    public bool HasNewPrograms => Libc.IdentityOf($"/proc/{_process}/exe") is { } running
        && running != Libc.IdentityOf(Path.Combine(paths.Programs, "postgres"));

    public SyncRule Rule { get; set; } = SyncRule.Never;

    public bool IsStarted => _process != 0 && !_sinceShutdown.IsRunning;

    /// <summary>It has shut down, and its archiver gets a moment to finish.</summary>
    public bool IsArchiving => _sinceShutdown.IsRunning && _sinceShutdown.Elapsed < Postmaster.ArchiverTimeout
        && ProcessEntry.Find(_process) is not null;

    public bool HasEnded => ProcessEntry.Find(_process) is null;

    public bool IsAttached => _upstream != "";

    /// <summary>A session has shown that the server has not taken the agent's settings.</summary>
    public bool IgnoresReloads { get; private set; }

    /// <summary>How often somebody else has changed what the agent has set.</summary>
    public int Overrides { get; private set; }

    public ILookup<string, ServerProcess> Processes => ServerProcess.Below(_process);

    private ServerSettings Wanted => new(
        self, context().Options.Port, context().Options.SlotSize, OwnSettings.Usable,
        IsAttached ? $"{_upstream} passfile={ServerSettings.Quote(_passwordFile)}" : "", Rule,
        new ArchiveQueue(paths).IsEmpty)
    {
        Common = OwnSettings.Common, Successors = Successors, HoldsArchiving = HoldsArchiving,
    };

    /// <summary>Starts it as a standby.</summary>
    public void Start(string upstream = "")
    {
        _raised = [];
        StartStandby(upstream);
    }

    /// <summary>
    /// Starts it as the primary. Without a recovery it keeps its unlogged tables, and can lower a limit.
    /// </summary>
    public void Resume(SyncRule rule)
    {
        Prepare(rule, upstream: "");
        File.Delete(paths.InData("standby.signal"));
        Launch([]);
        var isReady = Postmaster.WaitFor(() => HasEnded || _postmaster.IsReady, context().ActionTimeout) && !HasEnded;
        KeepStandbySignal();
        if (!isReady) throw new IOException($"the server does not start: {_postmaster.LastWords}");
        (_raised, _wasReady) = ([], true);
    }

    /// <summary>Starts the recovery of a restore, which replays all WAL that the command gives.</summary>
    /// <param name="preparedTransactions">How many are open at once, which the present settings may not allow.</param>
    /// <param name="prepareWal">
    /// Writes the history files, of which the preparation of a start would delete some.
    /// </param>
    public void StartRecovery(int timeline, string restoreCommand, int preparedTransactions, Action prepareWal)
    {
        Prepare(SyncRule.Alone, upstream: "");
        prepareWal();
        ServerFiles.Keep(paths.InData("recovery.signal"), "");
        WriteSettings();
        LaunchClosed(
        [
            $"--restore_command={restoreCommand}", $"--recovery_target_timeline={timeline}", "--hot_standby=off",
            .. ServerLimits.RaisedFor(preparedTransactions, paths),
        ]);
    }

    /// <summary>Starts it as a primary with its real configuration, to show that it can start.</summary>
    public void StartClosed()
    {
        Prepare(SyncRule.Alone, upstream: "");
        if (OwnSettings.Error != "") throw new IOException($"the configuration does not load: {OwnSettings.Error}");
        LaunchClosed();
    }

    /// <summary>Of a server that is down: whether a start as a standby would keep a limit above its setting.</summary>
    public bool WouldRaiseLimits()
    {
        ServerLimits.RemoveNote(paths);
        OwnSettings.Check();
        if (OwnSettings.Error != "") return false;
        WriteSettings();
        return ServerLimits.Raised(paths) is not [];
    }

    /// <summary>Takes another connection string for the same upstream.</summary>
    public void Reattach(string upstream)
    {
        if (IsAttached && upstream != _upstream) Attach(upstream);
    }

    /// <summary>
    /// Each attachment reads the password by a link of its own. Without it no new WAL receiver can log in to that
    /// upstream, even if the server never reloads its settings.
    /// </summary>
    /// <param name="upstream">A connection string; empty for none.</param>
    public void Attach(string upstream)
    {
        Array.ForEach(Directory.GetFiles(paths.Home, PasswordLink + "*"), File.Delete);
        (_upstream, _passwordFile) = (upstream, paths.InHome($"{PasswordLink}{Guid.NewGuid():N}"));
        if (IsAttached) File.CreateSymbolicLink(_passwordFile, "pgpass");
    }

    public void Detach()
    {
        if (IsAttached) Attach("");
    }

    /// <summary>A primary has the file too, so whoever starts it after a crash gets no second primary.</summary>
    public void KeepStandbySignal() => ServerFiles.Keep(paths.InData("standby.signal"), "");

    /// <summary>As <c>pg_ctl promote</c> does it, which works also for a server that admits no session.</summary>
    public void Promote()
    {
        const int userSignal = 10;
        File.WriteAllText(paths.InData("promote"), "");
        _postmaster.Signal(userSignal);
        SqlSession.Ping(_postmaster.Socket, Timeout);
        if (!Postmaster.WaitFor(HasEndedRecovery, context().ActionTimeout))
            throw new IOException($"the server does not end its recovery; see {paths.Log}");
        KeepStandbySignal();

        bool HasEndedRecovery() => IsReady() && !File.Exists(paths.InData("standby.signal"))
            && Query("select pg_is_in_recovery()") is [["f"]];
    }

    /// <summary>Returns as soon as the standbys have all WAL. See <see cref="IsArchiving"/>.</summary>
    public void ShutDown(TimeSpan cleanly)
    {
        Dispose();
        if (_postmaster.TryShutDown(cleanly) && _postmaster.Id is not null) _sinceShutdown.Restart();
        else Stop(TimeSpan.Zero);
    }

    public void Stop(TimeSpan cleanly)
    {
        Dispose();
        _postmaster.Stop(cleanly);
        if (_process != 0 && Postmaster.WaitFor(() => ProcessEntry.Find(_process) is null, Postmaster.KillTimeout))
            ChildProcess.Collect(_process);
        _process = 0;
        _sinceShutdown.Reset();
        Detach();
    }

    /// <summary>
    /// Whether it has begun to take connections. A standby does not while it cannot tell which transactions run, as
    /// when one with more than 64 subtransactions was open at its last checkpoint.
    /// </summary>
    /// <exception cref="ServerEnded">It does not run any more.</exception>
    public bool IsReady()
    {
        if (!HasEnded) return _wasReady = _wasReady || _postmaster.IsReady;
        var words = _postmaster.LastWords;
        if (_wasReady) throw new ServerEnded($"the server has ended: {words}; see {paths.Log}");
        return TryRaiseLimits() ? false : throw new ServerEnded($"the server does not start: {words}");
    }

    /// <summary>Whether the data of a rewind or a backup needs no more WAL than it has. It takes no session.</summary>
    public bool IsConsistent() => IsReady()
        || (!File.Exists(paths.InData("backup_label")) && !ControlFile.Read(paths).IsInBackup
            && WalEnd.Find(paths) is not null);

    /// <summary>Restarts a standby whose primary has had higher limits.</summary>
    public bool TryRaiseLimits()
    {
        var (raised, upstream) = (ServerLimits.Raised(paths), _upstream);
        if (!raised.Except(_raised).Any()) return false;
        // Of two arguments for one setting the last counts.
        _raised = [.. _raised, .. raised];
        Stop(Timeout);
        StartStandby(upstream);
        return true;
    }

    /// <summary>
    /// Has the server reload the wanted settings. Returns true once a session shows them, and each process has been
    /// signalled to take them.
    /// </summary>
    public bool TryApply()
    {
        var isNew = _written != Wanted;
        var shows = isNew ? false : ShowsSettings();
        if (shows == false && (isNew || _isInForce || _sinceReload.Elapsed > ReloadPause))
        {
            if (!isNew && _isInForce) Overrides++;
            WriteSettings();
            _postmaster.Signal(Postmaster.Reload);
            IgnoresReloads = !Postmaster.WaitFor(() => (shows = ShowsSettings()) != false, ReloadTimeout) && !isNew;
            if (shows != true) OwnSettings.Check();
        }

        if (shows != true) return false;
        // The postmaster answers only after it has signalled the last of its children. Only a rule depends on that.
        if (!_isInForce && Rule != SyncRule.Never) SqlSession.Ping(_postmaster.Socket, Timeout);
        IgnoresReloads = false;
        return _isInForce = true;
    }

    /// <summary>Configuration management may replace <c>pg_hba.conf</c>, which must cause no failover.</summary>
    public void KeepRules()
    {
        if (WriteRules()) _postmaster.Signal(Postmaster.Reload);
    }

    public List<string[]> Query(string statements) => Sessions.Query(statements, Timeout);

    /// <summary>Closes the session.</summary>
    public void Dispose() => Sessions.Dispose();

    private void StartStandby(string upstream)
    {
        Prepare(SyncRule.Never, upstream);
        new ArchiveQueue(paths).TakeReadyBeforeStart(OwnSettings.Usable);
        Launch(_raised);
    }

    private void Prepare(SyncRule rule, string upstream)
    {
        if (_process != 0) Stop(TimeSpan.Zero);
        (Rule, _wasReady, IgnoresReloads) = (rule, false, false);
        Attach(upstream);
        KeepStandbySignal();
        new WalFolder(paths.Wal).ForgetTimelinesAfter(null);
        ServerLimits.RemoveNote(paths);
        OwnSettings.Check();
    }

    /// <summary>No client gets in, and nothing is archived or subscribed to.</summary>
    private void LaunchClosed(params string[] arguments)
    {
        File.Delete(paths.InData("standby.signal"));
        File.WriteAllText(paths.InHome("closed.conf"), "local all all reject\n");
        Launch(
        [
            .. arguments, "--listen_addresses=", "--archive_mode=off", "--max_logical_replication_workers=0",
            $"--hba_file={paths.InHome("closed.conf")}",
        ]);
    }

    private void Launch(string[] arguments)
    {
        WriteSettings();
        _rulesFile = new ServerPrograms(paths).ReadSetting("hba_file", ServerSettings.FileOf(paths));
        WriteRules();
        _process = _postmaster.Start(
            ["-D", paths.ConfigFolder, "-c", $"config_file={ServerSettings.FileOf(paths)}", .. arguments]);
    }

    private void WriteSettings()
    {
        var wanted = Wanted;
        if (wanted != _written) _stamp = $"{Guid.NewGuid():N}";
        (_written, _isInForce) = (null, false);
        if (wanted.Included != OwnSettings.SavedFile) OwnSettings.Write();
        wanted.Write(paths, _stamp);
        _written = wanted;
        _sinceReload.Restart();
    }

    private bool WriteRules() =>
        ServerFiles.Edit(_rulesFile, text => ReplicationLogin.WithRules(text, context(), IsInspected));

    /// <summary>Null without a session.</summary>
    private bool? ShowsSettings() => Sessions.TryQuery($"""
        select current_setting('{ServerSettings.Stamp}'), current_setting('synchronous_standby_names'),
            current_setting('primary_conninfo')
        """)?[0].SequenceEqual([_stamp, Wanted.StandbyNames, Wanted.Upstream]);
}
