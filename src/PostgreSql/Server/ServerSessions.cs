using System.Diagnostics;

namespace Ocf.PostgreSql;

/// <summary>
/// Holds the keeper's SQL session, and probes whether the server admits new ones. A login blocks while a catalog is
/// locked, which on a standby may last until its promotion, so the probes run in the background.
/// </summary>
/// <param name="openSession">
/// Opens a session with the given timeout. If its second argument is true, the session is a WAL sender.
/// </param>
internal sealed class ServerSessions(Postmaster postmaster, Func<TimeSpan, bool, SqlSession> openSession) : IDisposable
{
    private static readonly TimeSpan ProbeInterval = TimeSpan.FromSeconds(5), RetryInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ShortTimeout = TimeSpan.FromSeconds(3), LoginTimeout = TimeSpan.FromSeconds(10);

    private readonly Stopwatch _sinceProbe = new();

    /// <summary>The keeper's own session; null if none is open.</summary>
    private SqlSession? _session;

    /// <summary>The background attempt to log in; null once its result has been handled.</summary>
    private Task<SqlSession>? _probe;

    /// <summary>The error of the last finished probe; empty if it has succeeded.</summary>
    private string _lastRefusal = "";

    /// <summary>
    /// When the first ping since the last answer began, as a <c>Stopwatch</c> timestamp; null after an answer.
    /// </summary>
    private long? _silentSince;

    /// <summary>Why the server admits no new session; empty if no refusal is known.</summary>
    public string RefusalReason => _probe is { IsCompleted: false } && _sinceProbe.Elapsed > ShortTimeout
        ? "a login hangs, as when a catalog is locked"
        : _lastRefusal;

    /// <summary>Whether the keeper has a session, and the server is not known to refuse new ones.</summary>
    public bool IsOpen => _session is not null && RefusalReason == "";

    /// <summary>Whether at most <c>margin</c> connections are left for unprivileged roles.</summary>
    public static bool AreConnectionsExhausted(Func<string, List<string[]>> query, int margin) => query($"""
        select count(*) + {margin} >= current_setting('max_connections')::int
            - current_setting('superuser_reserved_connections')::int
            - coalesce(current_setting('reserved_connections', true)::int, 0)
        from pg_stat_get_activity(null) where backend_type = 'client backend'
        """) is [["t"]];

    /// <summary>Handles the result of the last probe, and starts the next probe when it is due.</summary>
    /// <exception cref="ServerEnded">The postmaster itself has stopped answering pings.</exception>
    public void Probe()
    {
        if (_probe is { IsCompleted: true } probe)
        {
            _probe = null;
            _lastRefusal = probe.Exception?.InnerException?.Message ?? "";
            if (probe.Exception?.InnerException is ServerEnded ended) throw ended;
            if (probe.IsCompletedSuccessfully)
            {
                // Keep an older session: it has its catalogs cached, so fewer locks can block it.
                _session ??= probe.Result;
                if (_session != probe.Result) probe.Result.Dispose();
            }
        }

        if (_probe is not null) return;
        var interval = IsOpen ? ProbeInterval : RetryInterval;
        if (_sinceProbe.IsRunning && _sinceProbe.Elapsed < interval) return;
        _sinceProbe.Restart();
        _probe = Background.Run(PingAndConnect);
    }

    /// <summary>
    /// Opens a session. If clients have used up the ordinary connections, it connects as a WAL sender, which also
    /// accepts SQL and has its own connection limit.
    /// </summary>
    public SqlSession Connect(TimeSpan timeout)
    {
        try
        {
            const bool asWalSender = false;
            return openSession(timeout, asWalSender);
        }
        catch (SqlFault fault) when (fault.IsTooManyConnections)
        {
            const bool asWalSender = true;
            return openSession(timeout, asWalSender);
        }
    }

    /// <summary>
    /// Runs statements in the keeper's session, which is opened if necessary. A session whose connection breaks is
    /// closed, so that the next query opens a new one.
    /// </summary>
    public List<string[]> Query(string statements, TimeSpan timeout)
    {
        try
        {
            _session ??= Connect(timeout);
            _session.Timeout = timeout;
            return _session.Query(statements);
        }
        catch (IOException) when (_session is { IsReady: false })
        {
            Close();
            throw;
        }
    }

    /// <summary>
    /// Runs a query with a short timeout. Used on a standby, whose keeper must stay ready to answer an election.
    /// </summary>
    public List<string[]> QueryWithShortTimeout(string statements) => Query(statements, ShortTimeout);

    /// <summary>Runs a query with a short timeout, but never opens a session.</summary>
    /// <returns>The rows; null if there is no session, or the query fails or times out.</returns>
    public List<string[]>? TryQuery(string statements)
    {
        try
        {
            return _session is null ? null : QueryWithShortTimeout(statements);
        }
        catch (IOException)
        {
            Close();
            return null;
        }
    }

    /// <summary>Closes the session and resets the probe state.</summary>
    public void Dispose()
    {
        Close();
        // A probe that is still running may yet open a session, which must be closed too.
        _ = _probe?.ContinueWith(
            lateProbe => lateProbe.Result.Dispose(), CancellationToken.None,
            TaskContinuationOptions.OnlyOnRanToCompletion,
            TaskScheduler.Default);
        _probe = null;
        _lastRefusal = "";
        _silentSince = null;
        _sinceProbe.Reset();
    }

    private void Close()
    {
        _session?.Dispose();
        _session = null;
    }

    /// <summary>
    /// Runs one probe. A failed ping is only a refusal, until the postmaster has been silent for so long that the
    /// server counts as ended.
    /// </summary>
    private SqlSession PingAndConnect()
    {
        // Work with a copy, because Dispose may reset the field on another thread.
        var silentSince = _silentSince ??= Stopwatch.GetTimestamp();
        try
        {
            SqlSession.Ping(postmaster.Socket, LoginTimeout);
        }
        catch (IOException fault) when (Stopwatch.GetElapsedTime(silentSince) >= ManagedServer.Timeout)
        {
            throw new ServerEnded(fault.Message);
        }

        _silentSince = null;
        return Connect(LoginTimeout);
    }
}
