using System.Diagnostics;
using Ocf.Client;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Testing;

/// <summary>
/// Runs a simulated world in real time on a background thread, for <see cref="TestCluster"/>, whose clients have real
/// threads and timers. It is thread-safe, and no client code runs under its lock.
/// </summary>
internal sealed class LiveWorld : IDisposable
{
    /// <summary>
    /// The most virtual time that one step of the loop may advance. If the simulation caught up after a pause of this
    /// process, as in a debugger, a lock would pass to another client at the same instant as its holder is notified.
    /// </summary>
    private const long MaxStepTicks = 10 * TimeSpan.TicksPerMillisecond;

    private readonly object _gate = new();
    private readonly World _world;
    private readonly Codec _codec;
    private readonly List<ClientBridge> _bridges = [];
    private readonly Thread _thread;
    private Exception? _unhandledException;
    private bool _isDisposed;

    /// <param name="world">A world that has not been started yet.</param>
    /// <param name="headStart">The virtual time that is simulated at once, before any client can connect.</param>
    public LiveWorld(World world, TimeSpan headStart)
    {
        _world = world;
        _codec = Composition.CodecOf(world.Configuration);
        world.Start();
        RunFor(headStart.Ticks);
        _thread = new Thread(Loop) { Name = "test cluster", IsBackground = true };
        _thread.Start();
    }

    /// <summary>The key events so far. They can also be read after disposal.</summary>
    public IReadOnlyList<KeyEvent> Events
    {
        get
        {
            lock (_gate) return [.. _world.Chronicle.Events];
        }
    }

    public T Read<T>(Func<World, T> read)
    {
        lock (_gate)
        {
            EnsureRunning();
            return read(_world);
        }
    }

    public void Change(Action<World> change)
    {
        lock (_gate)
        {
            EnsureRunning();
            change(_world);
            ExchangeMessages();
            Monitor.Pulse(_gate);
        }
    }

    /// <summary>Breaks all the connections of one client.</summary>
    public void Disconnect(object owner) => Change(_ =>
    {
        foreach (var bridge in _bridges.Where(each => each.Owner == owner)) bridge.NodeEnd.Break();
    });

    /// <inheritdoc cref="Dialer"/>
    public Task<ITransport> ConnectAsync(NodeId id, object owner, CancellationToken cancellation)
    {
        if (cancellation.IsCancellationRequested) return Task.FromCanceled<ITransport>(cancellation);
        lock (_gate)
        {
            var node = _world.Nodes[id.Index];
            var name = _world.Configuration.NameOf(id);
            // Report a refusal, because clients would wait for an unavailable node until the process ends.
            if (_isDisposed || _unhandledException is not null)
                return Task.FromException<ITransport>(
                    new RequestRefusedException(
                        $"{name}: the test cluster has ended: {_unhandledException?.Message ?? "disposed"}"));
            if (!node.IsRunning)
                return Task.FromException<ITransport>(new NodeUnavailableException($"{name}: the node does not run"));
            var bridge = new ClientBridge(_world, node, owner);
            _bridges.Add(bridge);
            _ = ListenAsync(bridge);
            return Task.FromResult<ITransport>(bridge.NodeEnd.Peer);
        }
    }

    public void Dispose()
    {
        lock (_gate)
        {
            if (_isDisposed) return;
            _isDisposed = true;
            Monitor.Pulse(_gate);
        }

        _thread.Join();
        ThrowIfCrashed();
    }

    private void EnsureRunning()
    {
        ObjectDisposedException.ThrowIf(_isDisposed, typeof(TestCluster));
        ThrowIfCrashed();
    }

    private void ThrowIfCrashed()
    {
        if (_unhandledException is not null)
            throw new InvalidOperationException("a bug has ended the test cluster", _unhandledException);
    }

    private async Task ListenAsync(ClientBridge bridge)
    {
        try
        {
            while (true)
            {
                var header = await bridge.NodeEnd.ReadExactlyAsync(ClientFrames.HeaderLength).ConfigureAwait(false);
                if (ClientFrames.LengthOf(header, ClientFrames.MaxAsk) is not { } length) break;
                var frame = await bridge.NodeEnd.ReadExactlyAsync(length).ConfigureAwait(false);
                RunLockedAndWake(() =>
                    bridge.EnqueueRequest(ClientFrames.TryDecode<ClientAsk>(frame, _codec, out var ask) ? ask : null));
            }
        }
        catch (IOException)
        {
            // The client has gone, or was dropped.
        }

        RunLockedAndWake(bridge.OnClientDisconnected);
    }

    private void RunLockedAndWake(Action input)
    {
        lock (_gate)
        {
            input();
            Monitor.Pulse(_gate);
        }
    }

    private void Loop()
    {
        lock (_gate)
        {
            try
            {
                var clock = Stopwatch.StartNew();
                while (!_isDisposed)
                {
                    var elapsedTicks = Math.Min(clock.Elapsed.Ticks, MaxStepTicks);
                    clock.Restart();
                    ExchangeMessages();
                    RunFor(elapsedTicks);
                    ExchangeMessages();
                    // Sleep until the next simulated event, but for at most half a step.
                    var untilNextEvent = _world.Simulation.NextTime - _world.Simulation.Now;
                    var idleTicks = Math.Min(untilNextEvent ?? MaxStepTicks, MaxStepTicks / 2);
                    Monitor.Wait(_gate, (int)Math.Max(1, idleTicks / TimeSpan.TicksPerMillisecond));
                }
            }
            catch (Exception bug)
            {
                // Store the exception. Left unhandled on this thread, it would end the test runner and all other tests.
                _unhandledException = bug;
            }

            foreach (var bridge in _bridges) bridge.NodeEnd.Break();
        }
    }

    /// <summary>Passes requests and answers over every connection, and drops the connections that have ended.</summary>
    private void ExchangeMessages() => _bridges.RemoveAll(bridge => !bridge.Exchange());

    private void RunFor(long ticks)
    {
        var limit = _world.Simulation.Now + ticks;
        while (_world.Simulation.Step(limit))
        {
            // Clear the changes that the world records for checkers. There is no checker here, so they would pile up.
            _world.Truth.ClearNewEvents();
            _world.Transitions.Clear();
        }
    }
}
