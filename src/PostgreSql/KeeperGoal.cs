using System.Diagnostics;
using System.Net.Sockets;
using Ocf.Client;
using Ocf.Real;
using Ocf.Resources;
using InstanceState = Ocf.Client.InstanceState;

namespace Ocf.PostgreSql;

/// <summary>
/// Receives the resource agent's actions (start, promote, demote, reload, monitor) on the keeper's socket, and holds
/// the goal that they set for the keeper. Each action blocks on its own thread until the keeper has reached that goal.
/// </summary>
/// <remarks>
/// The keeper works in rounds: in each it observes its server and takes one step towards the goal. The goal is to be
/// the primary while there is a promotion "attempt", and a standby otherwise. A promote action begins an attempt. The
/// keeper reads the attempt in <see cref="BeginRound"/>, and either makes its server the primary or calls
/// <see cref="FailAttempt"/>. A successful attempt lasts until the next demote action. <see cref="BeginRound"/> also
/// wakes the blocked actions, which then test what the keeper saw in that round.
/// </remarks>
internal sealed class KeeperGoal(CopyContext initialContext, Action wakeKeeper)
{
    /// <summary>
    /// How long a start waits at most for a server that is replaying WAL, which may take hours. It also limits the wait
    /// of a reload, and the wait for a keeper that seems hung.
    /// </summary>
    private static readonly TimeSpan MaxActionWait = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The time without a round after which the keeper counts as hung, for example on its disk. It is longer than any
    /// call to the server.
    /// </summary>
    private static readonly TimeSpan RoundTimeout = ManagedServer.Timeout * 1.5;

    private readonly object _gate = new();

    /// <summary>The time since the attempt began, or since the server was promoted if that was later.</summary>
    private readonly Stopwatch _attemptAge = new();

    private readonly Stopwatch _sinceRound = new();

    /// <summary>The random id of the promotion that is requested or has succeeded; zero if there is none.</summary>
    private ulong _attempt;

    private int _reloadCount;

    /// <summary>What the keeper saw at the beginning of its last round.</summary>
    private (ulong Attempt, ServerState Server, bool IsSettled) _lastRound;

    /// <summary>The resource's parameters and environment, as sent by the last action that had valid ones.</summary>
    public CopyContext Context { get; private set; } = initialContext;

    /// <summary>The timeout of the last promotion.</summary>
    public TimeSpan PromotionTimeout { get; private set; } = TimeSpan.MaxValue;

    /// <summary>
    /// The number of reload actions so far. Read it before <see cref="Context"/>, so that the context has the
    /// parameters of every reload that was counted.
    /// </summary>
    public int Reloads => Volatile.Read(ref _reloadCount);

    /// <summary>The latest value of <c>Reloads</c> whose effect has been reported to the cluster.</summary>
    public int PublishedReloads { get; set; }

    /// <summary>Serves the actions until the process ends.</summary>
    public void Listen()
    {
        var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        File.Delete(KeeperProcess.SocketName);
        UnixListenerAddress.Bind(listener, KeeperProcess.SocketName);
        listener.Listen();
        new Thread(() => AcceptActions(listener)) { IsBackground = true }.Start();
    }

    /// <summary>
    /// Records what the keeper has observed in this round, and wakes the waiting actions. Returns the current promotion
    /// attempt (zero if none) and its age.
    /// </summary>
    /// <param name="isSettled">The cluster has this copy's report, and the server has finished starting.</param>
    public (ulong Attempt, TimeSpan Age) BeginRound(ServerState server, bool isSettled)
    {
        lock (_gate)
        {
            _lastRound = (_attempt, server, isSettled);
            _sinceRound.Restart();
            System.Threading.Monitor.PulseAll(_gate);
            return (_attempt, _attemptAge.Elapsed);
        }
    }

    public void OnPromoted()
    {
        lock (_gate) _attemptAge.Restart();
    }

    /// <summary>Ends that promotion attempt as failed, unless it has already ended.</summary>
    public void FailAttempt(ulong attempt)
    {
        lock (_gate)
            if (_attempt == attempt)
                _attempt = 0;
    }

    private void AcceptActions(Socket listener)
    {
        while (true)
        {
            var connection = new NetworkStream(listener.Accept(), ownsSocket: true);
            _ = Background.Run(() => Serve(connection), connection.Dispose);
        }
    }

    /// <summary>Reads an action's name and environment variables, and replies with the action's exit code.</summary>
    private int Serve(NetworkStream connection)
    {
        var actionAndVariables = new BinaryReader(connection).ReadString().Split('\0');
        int code;
        lock (_gate)
        {
            // Ignore invalid parameters, so that a monitor that has them does not stop a working server.
            var context = new CopyContext(actionAndVariables[1..]);
            if (context is { Self: not null, Options.AreValid: true }) Context = context;
            code = HandleAction(actionAndVariables[0], connection.Socket);
        }

        connection.WriteByte((byte)code);
        return code;
    }

    /// <summary>Performs the action and returns its exit code. The caller holds the lock.</summary>
    private int HandleAction(string action, Socket caller)
    {
        var isRunningPrimary = _attempt != 0 && _lastRound.Server == ServerState.Primary;
        var seemsHung = isRunningPrimary && _sinceRound.Elapsed > RoundTimeout;
        // Wait briefly for a round before reporting a hang, in case the machine was only suspended.
        if (seemsHung && !System.Threading.Monitor.Wait(_gate, MaxActionWait)) return KeeperProcess.HungReply;
        switch (action)
        {
            case "start":
                // A start, like a reload, succeeds (exit code 0) even if its wait times out.
                var waited = Stopwatch.StartNew();
                WaitUntil(() => _lastRound.IsSettled || waited.Elapsed > MaxActionWait);
                return 0;
            case "reload":
                var reloadNumber = Interlocked.Increment(ref _reloadCount);
                var sinceReload = Stopwatch.StartNew();
                WaitUntil(() => PublishedReloads >= reloadNumber || sinceReload.Elapsed > MaxActionWait);
                return 0;
            case "promote":
                return TryPromote(caller) ? 0 : DatabaseSettings.DeclinedExitCode;
            case "demote":
                _attempt = 0;
                WaitUntil(() => !MayBePrimary);
                return 0;
            default:
                // Any other action is a monitor.
                return (int)(_attempt != 0 || MayBePrimary ? InstanceState.Promoted : InstanceState.Running);
        }
    }

    /// <summary>
    /// Starts a promotion attempt and waits for its outcome. The attempt is abandoned if the calling action is killed,
    /// because the cluster manager then no longer expects a promotion.
    /// </summary>
    private bool TryPromote(Socket caller)
    {
        // If an attempt is already under way or has succeeded, this action joins it.
        var isNewAttempt = _attempt == 0;
        if (isNewAttempt) _attemptAge.Restart();
        PromotionTimeout = Context.ActionTimeout;
        if (isNewAttempt) _attempt = (ulong)Random.Shared.NextInt64(1, long.MaxValue);
        var ownAttempt = _attempt;
        WaitUntil(() => _attempt != ownAttempt || HasBecomePrimary() || HasCallerGone());
        // If the wait has ended because the caller has gone, abandon the attempt.
        if (!HasBecomePrimary()) FailAttempt(ownAttempt);
        // If the attempt has failed (_attempt is zero), wait until the keeper has seen that and runs no primary. There
        // is no wait if this attempt has succeeded, or if a later action has begun another.
        WaitUntil(() => _attempt != 0 || !MayBePrimary);
        return _attempt == ownAttempt;

        // The caller sends nothing more, so its socket becomes readable only when it is closed.
        bool HasCallerGone() => caller.Poll(0, SelectMode.SelectRead);

        bool HasBecomePrimary() => (_lastRound.Attempt, _lastRound.Server) == (ownAttempt, ServerState.Primary);
    }

    /// <summary>
    /// Whether the server was the primary when the last round began, or that round saw an attempt and may promote it.
    /// </summary>
    private bool MayBePrimary => _lastRound.Attempt != 0 || _lastRound.Server == ServerState.Primary;

    /// <summary>Wakes the keeper, and tests the condition after each round. Releases the lock while it waits.</summary>
    private void WaitUntil(Func<bool> isReached)
    {
        wakeKeeper();
        while (!isReached()) System.Threading.Monitor.Wait(_gate);
    }
}
