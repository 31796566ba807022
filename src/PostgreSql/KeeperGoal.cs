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
internal sealed class KeeperGoal(CopyContext first, Action wake)
{
    /// <summary>How long a start waits at most for a server that is replaying WAL, which may take hours.</summary>
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The time without a round after which the keeper counts as hung, for example on its disk. It is longer than any
    /// call to the server.
    /// </summary>
    private static readonly TimeSpan RoundTimeout = ManagedServer.Timeout * 1.5;

    private readonly object _gate = new();
    private readonly Stopwatch _age = new(), _sinceRound = new();

    /// <summary>The random id of the promotion that is requested or has succeeded; zero if there is none.</summary>
    private ulong _attempt;

    private int _reloads;

    /// <summary>What the keeper saw at the beginning of its last round.</summary>
    private (ulong Attempt, ServerState Server, bool IsSettled) _round;

    /// <summary>The context that the last action sent.</summary>
    public CopyContext Context { get; private set; } = first;

    /// <summary>The timeout of the last promotion.</summary>
    public TimeSpan PromotionTimeout { get; private set; } = TimeSpan.MaxValue;

    /// <summary>Counts the changes of the parameters. Read it before <see cref="Context"/>.</summary>
    public int Reloads => Volatile.Read(ref _reloads);

    /// <summary>The latest value of <c>Reloads</c> whose effect has been reported to the cluster.</summary>
    public int Published { get; set; }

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
    /// <param name="isSettled">The cluster knows this copy, and it is not about to start.</param>
    public (ulong Attempt, TimeSpan Age) BeginRound(ServerState server, bool isSettled)
    {
        lock (_gate)
        {
            _round = (_attempt, server, isSettled);
            _sinceRound.Restart();
            System.Threading.Monitor.PulseAll(_gate);
            return (_attempt, _age.Elapsed);
        }
    }

    public void OnPromoted()
    {
        lock (_gate) _age.Restart();
    }

    /// <summary>Ends that promotion attempt as failed, unless it has already ended.</summary>
    public void Decline(ulong attempt)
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
    private int Serve(NetworkStream action)
    {
        var words = new BinaryReader(action).ReadString().Split('\0');
        int code;
        lock (_gate)
        {
            // Ignore invalid parameters, so that a monitor that has them does not stop a working server.
            if (new CopyContext(words[1..]) is { Self: not null, Options.AreValid: true } context) Context = context;
            code = Answer(words[0], action.Socket);
        }

        action.WriteByte((byte)code);
        return code;
    }

    /// <summary>Performs the action and returns its exit code. The caller holds the lock.</summary>
    private int Answer(string action, Socket caller)
    {
        var seemsHung = _attempt != 0 && _round.Server == ServerState.Primary && _sinceRound.Elapsed > RoundTimeout;
        // Wait briefly for a round before reporting a hang, in case the machine was only suspended.
        if (seemsHung && !System.Threading.Monitor.Wait(_gate, StartTimeout)) return KeeperProcess.Hangs;
        switch (action)
        {
            case "start":
                var waited = Stopwatch.StartNew();
                WaitUntil(() => _round.IsSettled || waited.Elapsed > StartTimeout);
                return 0;
            case "reload":
                var own = Interlocked.Increment(ref _reloads);
                var sinceThen = Stopwatch.StartNew();
                WaitUntil(() => Published >= own || sinceThen.Elapsed > StartTimeout);
                return 0;
            case "promote":
                return TryPromote(caller) ? 0 : DatabaseSettings.Declined;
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
    /// because the manager then no longer expects it.
    /// </summary>
    private bool TryPromote(Socket caller)
    {
        if (_attempt == 0) _age.Restart();
        PromotionTimeout = Context.ActionTimeout;
        if (_attempt == 0) _attempt = (ulong)Random.Shared.NextInt64(1, long.MaxValue);
        var own = _attempt;
        // The caller sends nothing more, so its socket becomes readable only when it is closed.
        WaitUntil(() => _attempt != own || HasWon() || caller.Poll(0, SelectMode.SelectRead));
        if (!HasWon()) Decline(own);
        // After a failed attempt, wait until the keeper has seen that and runs no primary.
        WaitUntil(() => _attempt != 0 || !MayBePrimary);
        return _attempt == own;

        bool HasWon() => (_round.Attempt, _round.Server) == (own, ServerState.Primary);
    }

    private bool MayBePrimary => _round.Attempt != 0 || _round.Server == ServerState.Primary;

    private void WaitUntil(Func<bool> isReached)
    {
        wake();
        while (!isReached()) System.Threading.Monitor.Wait(_gate);
    }
}
