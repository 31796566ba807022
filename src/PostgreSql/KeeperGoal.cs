using System.Diagnostics;
using System.Net.Sockets;
using Ocf.Client;
using Ocf.Real;
using Ocf.Resources;
using InstanceState = Ocf.Client.InstanceState;

namespace Ocf.PostgreSql;

/// <summary>What the actions ask of a keeper. Each waits here, on a thread of its own, until that is reached.</summary>
internal sealed class KeeperGoal(CopyContext first, Action wake)
{
    /// <summary>A start does not wait longer for a server that replays WAL, which may take hours.</summary>
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(5);

    /// <summary>Longer than any call to the server, so the keeper itself hangs, as on its disk.</summary>
    private static readonly TimeSpan RoundTimeout = ManagedServer.Timeout * 1.5;

    private readonly object _gate = new();
    private readonly Stopwatch _age = new(), _sinceRound = new();
    private ulong _attempt;
    private int _reloads;
    private (ulong Attempt, ServerState Server, bool IsSettled) _round;

    /// <summary>That of the last action.</summary>
    public CopyContext Context { get; private set; } = first;

    /// <summary>The timeout of the last promotion.</summary>
    public TimeSpan PromotionTimeout { get; private set; } = TimeSpan.MaxValue;

    /// <summary>Counts the changes of the parameters. To be read before <see cref="Context"/>.</summary>
    public int Reloads => Volatile.Read(ref _reloads);

    /// <summary>The last of those whose effect the cluster knows.</summary>
    public int Published { get; set; }

    /// <summary>Serves the actions until the process ends.</summary>
    public void Listen()
    {
        var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        File.Delete(KeeperProcess.SocketName);
        UnixListenerAddress.Bind(listener, KeeperProcess.SocketName);
        listener.Listen();
        new Thread(() =>
        {
            while (true)
            {
                var action = new NetworkStream(listener.Accept(), ownsSocket: true);
                _ = Background.Run(() => Serve(action), action.Dispose);
            }
        }) { IsBackground = true }.Start();
    }

    /// <summary>Begins a round of the keeper with what it has observed.</summary>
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

    public void Decline(ulong attempt)
    {
        lock (_gate)
            if (_attempt == attempt)
                _attempt = 0;
    }

    private int Serve(NetworkStream action)
    {
        var words = new BinaryReader(action).ReadString().Split('\0');
        int code;
        lock (_gate)
        {
            // A monitor with wrong parameters must not end a server that works.
            if (new CopyContext(words[1..]) is { Self: not null, Options.AreRight: true } context) Context = context;
            code = Answer(words[0], action.Socket);
        }

        action.WriteByte((byte)code);
        return code;
    }

    private int Answer(string action, Socket caller)
    {
        // The wait spares a machine that was only suspended.
        if (_attempt != 0 && _round.Server == ServerState.Primary && _sinceRound.Elapsed > RoundTimeout
            && !System.Threading.Monitor.Wait(_gate, StartTimeout))
            return KeeperProcess.Hangs;
        switch (action)
        {
            case "start":
                var waited = Stopwatch.StartNew();
                WaitUntil(() => _round.IsSettled || waited.Elapsed > StartTimeout);
                return 0;
            case "reload":
                var (own, sinceThen) = (Interlocked.Increment(ref _reloads), Stopwatch.StartNew());
                WaitUntil(() => Published >= own || sinceThen.Elapsed > StartTimeout);
                return 0;
            case "promote":
                return TryPromote(caller) ? 0 : DatabaseSettings.Declined;
            case "demote":
                _attempt = 0;
                WaitUntil(() => !MayBePrimary);
                return 0;
            default:
                return (int)(_attempt != 0 || MayBePrimary ? InstanceState.Promoted : InstanceState.Running);
        }
    }

    /// <summary>The attempt ends with an action that is killed, since the manager no longer counts on it.</summary>
    private bool TryPromote(Socket caller)
    {
        if (_attempt == 0) _age.Restart();
        PromotionTimeout = Context.ActionTimeout;
        var own = _attempt = _attempt != 0 ? _attempt : (ulong)Random.Shared.NextInt64(1, long.MaxValue);
        WaitUntil(() => _attempt != own || HasWon() || caller.Poll(0, SelectMode.SelectRead));
        if (!HasWon()) Decline(own);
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
