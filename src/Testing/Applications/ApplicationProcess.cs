using Ocf.Client;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Testing;

/// <summary>
/// Runs the application on one simulated machine, from a boot until the machine loses power. The application's code
/// runs only in response to an input, which is a timer or a reply. A pause therefore holds its inputs back, and a crash
/// drops them.
/// </summary>
internal sealed class ApplicationProcess
{
    /// <summary>
    /// The latency of the local socket. Without it, a loop of queries that the node answers locally would keep
    /// simulated time from advancing.
    /// </summary>
    private const long SocketDelayTicks = 100 * TimeSpan.TicksPerMicrosecond;

    private readonly ApplicationRun _run;
    private readonly SimNode _node;

    // The machine's power generation when this process started. The process has ended once it differs.
    private readonly int _powerGeneration;

    // One bridge for each connection of the application. It carries requests to the simulated node, and answers back.
    private readonly List<ClientBridge> _bridges = [];
    private readonly Queue<Action> _inputs = new();

    public ApplicationProcess(ApplicationRun run, SimNode node, Random clientRandom)
    {
        _run = run;
        _node = node;
        _powerGeneration = node.PowerGeneration;
        ClientRandom = clientRandom;
        NodeName = run.World.Configuration.NameOf(node.Id);
        Clock = new MachineClock(this, run.World, run.Script, node.Clock);
    }

    public string NodeName { get; }

    public MachineClock Clock { get; }

    /// <summary>
    /// A separate random source for the client library, so that its calls do not change the application's random
    /// numbers.
    /// </summary>
    public Random ClientRandom { get; }

    public bool HasEnded => _node.PowerGeneration != _powerGeneration;

    /// <summary>Queues the start of the application as its first input.</summary>
    public void Start(Func<ApplicationNode, Task> entryPoint, StoreServer store, Random random) => Post(() =>
    {
        var cluster = new Cluster(NodeName) { Dial = ConnectAsync, Time = Clock };
        _ = RunAsync(entryPoint, new ApplicationNode(this, cluster, new SimulatedStore(this, store), random));
    });

    /// <summary>Queues an input for the next <see cref="Advance"/>. Drops it if the process has ended.</summary>
    public void Post(Action input)
    {
        if (!HasEnded) _inputs.Enqueue(input);
    }

    /// <summary>Delivers pending inputs and replies to the application, unless its machine is paused.</summary>
    public void Advance()
    {
        if (_node.IsFrozen) return;
        while (_inputs.TryDequeue(out var input)) RunInput(input);
        if (_bridges.Exists(static bridge => bridge.CanDeliver))
            // Deliver the answers, and drop the bridges whose connections have closed.
            RunInput(() => _bridges.RemoveAll(static bridge => !bridge.DeliverAnswers()));
    }

    /// <summary>
    /// Whether the calling code belongs to this process and runs while one of its inputs is being handled. If not, the
    /// violation is recorded, and the test fails.
    /// </summary>
    public bool VerifyCaller() => _run.Pool.VerifyCallerIs(this);

    /// <summary>Adds an event of this node to the run's timeline.</summary>
    public void Report(string kind, string message) => _run.World.Report(_node.Id, new Told(kind, message));

    public void Fail(Exception fault) => _run.Fail($"{NodeName} throws ", fault);

    private async Task RunAsync(Func<ApplicationNode, Task> entryPoint, ApplicationNode node)
    {
        try
        {
            Report("application", "starts its application");
            await entryPoint(node).ConfigureAwait(false);
            Report("application", "has its application end");
        }
        catch (Exception fault)
        {
            Fail(fault);
        }
    }

    /// <summary>Runs the application's code for one input, and then schedules the requests that it wrote.</summary>
    private void RunInput(Action input)
    {
        _run.Pool.Run(this, input);
        foreach (var bridge in _bridges)
            if (bridge.ReadRequests(_run.Codec) is { } send)
                _run.Script.After(SocketDelayTicks, () => SendWhenRunning(send));
    }

    /// <summary>
    /// Sends the requests once the machine is running. A paused daemon must not even refuse a request, because that
    /// would show that it is alive.
    /// </summary>
    private void SendWhenRunning(Action send)
    {
        if (_node.IsFrozen) Post(send);
        else if (!HasEnded) send();
    }

    private Task<ITransport> ConnectAsync(string path, CancellationToken cancellation)
    {
        if (cancellation.IsCancellationRequested) return Task.FromCanceled<ITransport>(cancellation);
        if (!VerifyCaller() || !_node.IsRunning)
            return Task.FromException<ITransport>(new NodeUnavailableException($"{path}: the node does not run"));
        var bridge = new ClientBridge(_run.World, _node, this);
        _bridges.Add(bridge);

        // The bridge holds the node's end of the connection. The application gets the opposite end.
        return Task.FromResult<ITransport>(bridge.NodeEnd.Peer);
    }
}
