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

    private static readonly TimeSpan ReloadTimeout = TimeSpan.FromSeconds(1);

    private readonly Postmaster _postmaster = new(paths);
    private SqlSession? _session;
    private ServerSettings? _written;
    private string[] _raised = [];
    private string _stamp = "", _rulesFile = "";
    private bool _isInForce, _wasReady;
    private int _process;

    /// <inheritdoc cref="ServerSettings.Upstream"/>
    public string Upstream { get; set; } = "";

    public SyncRule Rule { get; set; } = SyncRule.Never;

    public bool IsStarted => _process != 0;

    /// <summary>How often somebody else has changed what the agent has set.</summary>
    public int Overrides { get; private set; }

    private ServerSettings Wanted => new(self, context().Options.Port, context().Options.SlotSize, Upstream, Rule);

    /// <summary>Starts it as a standby.</summary>
    public void Start(string upstream = "")
    {
        (Upstream, Rule, _wasReady) = (upstream, SyncRule.Never, false);
        KeepStandbySignal();
        // A copy from a server with Debian's layout has no configuration.
        if (!File.Exists(paths.Config)) ServerFiles.Keep(paths.Config, "");
        new WalFolder(paths.Wal).ForgetTimelinesAfter(null);
        WriteSettings();
        _rulesFile = new ServerPrograms(paths).ReadSetting("hba_file", ServerSettings.FileOf(paths));
        WriteRules();
        _process = _postmaster.Start(
            ["-D", paths.ConfigFolder, "-c", $"config_file={ServerSettings.FileOf(paths)}", .. _raised]);
    }

    /// <summary>A primary has the file too, so whoever starts it after a crash gets no second primary.</summary>
    public void KeepStandbySignal() => ServerFiles.Keep(paths.InData("standby.signal"), "");

    public void Stop(TimeSpan cleanly)
    {
        Dispose();
        _postmaster.Stop(cleanly);
        if (IsStarted) ChildProcess.Collect(_process);
        (_process, Upstream) = (0, "");
    }

    /// <summary>Whether it has begun to take connections.</summary>
    /// <exception cref="ServerEnded">It does not run any more.</exception>
    public bool IsReady()
    {
        if (ProcessEntry.Find(_process) is not null) return _wasReady = _wasReady || _postmaster.IsReady;
        if (_wasReady) throw new ServerEnded($"the server has ended; see {paths.Log}");
        return TryRaiseLimits() ? false : throw new ServerEnded($"the server does not start: {_postmaster.LastWords}");
    }

    /// <summary>Restarts a standby whose primary has had higher limits.</summary>
    public bool TryRaiseLimits()
    {
        var (raised, upstream) = (ServerSettings.RaisedLimits(paths), Upstream);
        if (!raised.Except(_raised).Any()) return false;
        _raised = raised;
        Stop(Timeout);
        Start(upstream);
        return true;
    }

    /// <summary>Returns true once each process of the server has been signalled to take the wanted settings.</summary>
    public bool TryApply()
    {
        if (_written == Wanted && _isInForce)
        {
            if (ShowsSettings()) return true;
            Overrides++;
        }

        if (_written != Wanted || !ShowsSettings())
        {
            WriteSettings();
            _postmaster.Signal(Postmaster.Reload);
            if (!Postmaster.WaitFor(ShowsSettings, ReloadTimeout)) return false;
        }

        // The postmaster answers only after it has signalled the last of its children.
        Reconnect();
        return _isInForce = true;
    }

    /// <summary>A warning if the operator's configuration lets commits return before a standby has them.</summary>
    public string FindWeakCommits() => Query("""
        select lower(setting) from pg_file_settings where lower(name) = 'synchronous_commit' order by seqno desc limit 1
        """) is [[not ("on" or "true" or "yes" or "1" or "remote_apply") and var weak]]
        ? $"synchronous_commit is {weak}, so a failover can lose commits: set it to on, or use 'replication: async'"
        : "";

    public void KeepRules()
    {
        if (WriteRules()) _postmaster.Signal(Postmaster.Reload);
    }

    /// <summary>
    /// Shows that the postmaster works. A flood of clients is no failure, so the old session stays then.
    /// </summary>
    public void Reconnect()
    {
        try
        {
            var next = Connect(Timeout);
            Dispose();
            _session = next;
        }
        catch (SqlFault fault) when (fault.IsTooManyConnections && _session is not null)
        {
            // That was an answer too.
        }
    }

    public SqlSession Connect(TimeSpan timeout, bool isForReplication = false)
    {
        try
        {
            return SqlSession.Open(_postmaster.Socket, context().Options.User, timeout, isForReplication);
        }
        catch (IOException)
        {
            // Configuration management may have replaced pg_hba.conf, which must cause no failover.
            KeepRules();
            throw;
        }
    }

    public List<string[]> Query(string statements)
    {
        try
        {
            return (_session ??= Connect(Timeout)).Query(statements);
        }
        catch (IOException)
        {
            Dispose();
            throw;
        }
    }

    /// <summary>Closes the session.</summary>
    public void Dispose()
    {
        _session?.Dispose();
        _session = null;
    }

    private void WriteSettings()
    {
        var wanted = Wanted;
        if (wanted != _written) _stamp = $"{Guid.NewGuid():N}";
        (_written, _isInForce) = (wanted, false);
        wanted.Write(paths, _stamp);
    }

    private bool WriteRules() => ServerFiles.Edit(_rulesFile, text => ReplicationLogin.WithRules(text, context()));

    private bool ShowsSettings() => Query($"""
        select current_setting('{ServerSettings.Stamp}'), current_setting('synchronous_standby_names'),
            current_setting('primary_conninfo')
        """)[0].SequenceEqual([_stamp, Wanted.StandbyNames, Upstream]);
}
