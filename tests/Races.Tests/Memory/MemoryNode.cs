using Ocf.Client;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Testing;

namespace Ocf.Tests;

/// <summary>
/// A cluster of one real <see cref="NodeHost"/> in this process, without resources. Any thread may call it. Its
/// <see cref="ConnectAsync"/> is the <see cref="Dialer"/> of its clients.
/// </summary>
internal sealed class MemoryNode(TimeProvider time) : IClock, IDisk, INetwork, IPowerSwitch, IAgentRunner, IPinger
{
    private static readonly TimeSpan Sync = TimeSpan.FromMilliseconds(1);

    private static readonly ClusterConfiguration Configuration = new(
        "memory", [new NodeConfiguration("n0")], new QuorumOptions(), TimingOptions.Default,
        ClusterProperties.Default with { FencingEnabled = false }, [], []);

    private readonly object _gate = new();
    private readonly Queue<Action> _inputs = new();
    private readonly List<MemoryTransport> _connections = [];
    private readonly StoredRecords _disk = new();
    private readonly Queue<StoreChange> _unsynced = new();
    private readonly WireWriter _writer = new();
    private readonly long _began = time.GetTimestamp();
    private (NodeHost Host, MemoryClients Clients)? _running;
    private bool _isFrozen;
    private bool _isStepping;

    /// <summary>Connections that their clients have not disposed, also those that the node has ended.</summary>
    public int OpenConnections
    {
        get
        {
            lock (_gate) return _connections.Count(each => !each.IsDisposed);
        }
    }

    /// <summary>Is given each request and answer, with the number of its connection.</summary>
    public Action<ulong, object>? OnFrame { get; init; }

    public int Level
    {
        set => _writer.Level = value;
    }

    Instant IClock.Now => new(time.GetElapsedTime(_began).Ticks);

    long IClock.Date => time.GetUtcNow().ToUnixTimeSeconds();

    public void Start()
    {
        lock (_gate)
        {
            if (_running is not null) return;
            var stack = Composition.Build(Configuration, default);
            NodeHost? host = null;
            var clients = new MemoryClients(stack.Routes, Composition.Codec, input => Post(host, input), OnFrame);
            host = new NodeHost(default, stack, new Ports(this, this, this, this, this, clients, this));
            _running = (host, clients);
            var records = _disk.Bytes.Select(
                bytes => Composition.Codec.DecodeRecord(bytes) ?? throw new InvalidDataException());
            Post(host, started => started.Start([.. records], machine: "boot-id 1"));
        }
    }

    /// <param name="keepsUnsynced">What the node has written and not synced reaches the disk all the same.</param>
    public void Crash(bool keepsUnsynced)
    {
        lock (_gate)
        {
            _running?.Host.Halt("crash");
            (_running, _isFrozen) = (null, false);
            _inputs.Clear();
            while (_unsynced.TryDequeue(out var change))
                if (keepsUnsynced)
                    _disk.Apply(change);
            DropConnections();
        }
    }

    /// <summary>The node goes on, and still reads the requests that were written.</summary>
    public void DropConnections()
    {
        lock (_gate)
            foreach (var connection in _connections)
                connection.Peer.Break();
    }

    /// <summary>As a stopped process: connections and requests are taken, and nothing is answered.</summary>
    public void Freeze(bool isFrozen)
    {
        lock (_gate)
        {
            _isFrozen = isFrozen;
            Step();
        }
    }

    public Task<ITransport> ConnectAsync(string path, CancellationToken cancellation)
    {
        if (cancellation.IsCancellationRequested) return Task.FromCanceled<ITransport>(cancellation);
        lock (_gate)
        {
            if (_running is not var (host, clients))
                return Task.FromException<ITransport>(new NodeUnavailableException($"{path}: no node answers there"));
            var connection = new MemoryTransport();
            _connections.RemoveAll(each => each.IsDisposed);
            _connections.Add(connection);
            Post(host, _ => clients.Accept(connection.Peer));
            return Task.FromResult<ITransport>(connection);
        }
    }

    void IClock.WakeAfter(TimeSpan delay, int component, Alarm timer) =>
        After(delay, host => host.OnAlarm(component, timer));

    void IDisk.Write(long sequence, Record record)
    {
        _writer.Clear();
        Codec.Encode(record, _writer);
        Store(sequence, StoreChange.Write(record.Tag, record.Key, _writer.Written.ToArray()));
    }

    void IDisk.Delete(long sequence, RecordRange range) => Store(sequence, StoreChange.Delete(range));

    void INetwork.Send(NodeSet to, Message message) => throw new NotSupportedException("there is no other node");

    void IPowerSwitch.Ask(int component, PowerCall call) => throw new NotSupportedException("there is no fencing");

    void IAgentRunner.Ask(int component, AgentCall call) => throw new NotSupportedException("there is no resource");

    void IPinger.Ask(int component, PingCall call) => throw new NotSupportedException("there is no router");

    private void Store(long sequence, StoreChange change)
    {
        _unsynced.Enqueue(change);
        After(Sync, host =>
        {
            while (_unsynced.TryDequeue(out var next)) _disk.Apply(next);
            host.OnDurable(sequence);
        });
    }

    private void After(TimeSpan delay, Action<NodeHost> input)
    {
        var host = _running?.Host;
        time.CreateTimer(_ => Post(host, input), null, delay, Timeout.InfiniteTimeSpan);
    }

    /// <summary>An input of an incarnation that has ended is dropped.</summary>
    private void Post(NodeHost? host, Action<NodeHost> input)
    {
        lock (_gate)
        {
            if (host is null || host != _running?.Host) return;
            _inputs.Enqueue(() => input(host));
            Step();
        }
    }

    private void Step()
    {
        if (_isStepping) return;
        _isStepping = true;
        while (!_isFrozen && _inputs.TryDequeue(out var input)) input();
        _isStepping = false;
    }
}
