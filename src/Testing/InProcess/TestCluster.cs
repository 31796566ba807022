using System.Runtime.CompilerServices;
using Ocf.Client;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Testing;

/// <summary>
/// A cluster in this process, for unit tests of code that uses <see cref="ICluster"/>. Clients are the real library,
/// and nodes run the real protocols on simulated machines. It needs no socket, file or privilege, and any thread may
/// call it.
/// </summary>
/// <remarks>
/// A fault begins at once, but nodes and clients need their normal time to notice it. So await its effect, such as
/// <see cref="IHold.Lost"/>, or <see cref="SettleAsync"/>.
/// </remarks>
public sealed class TestCluster : IDisposable
{
    private const int MaxNodes = 16;
    private const int SettleTimeoutInTokens = 200;

    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan BootTime = TimeSpan.FromMilliseconds(100);

    /// <summary>For each client, the object that identifies its connections in <see cref="Disconnect"/>.</summary>
    private readonly ConditionalWeakTable<ICluster, object> _clients = [];
    private readonly ClusterConfiguration _configuration;
    private readonly LiveWorld _liveWorld;

    /// <summary>Starts three nodes, as <see cref="TestCluster(int)"/> does.</summary>
    public TestCluster()
        : this(3)
    {
    }

    /// <summary>
    /// Starts the nodes <c>n1</c>, <c>n2</c> and so on, with a token timeout of 250 ms and without fencing. They have
    /// quorum when the constructor returns.
    /// </summary>
    /// <param name="nodes">From 1 to 16.</param>
    public TestCluster(int nodes)
        : this(CreateDefaultConfiguration(nodes))
    {
    }

    /// <summary>Starts a cluster with other names, timeouts, fencing or resources.</summary>
    /// <param name="configuration">The YAML that a scenario would have under <c>cluster</c>.</param>
    /// <exception cref="ScenarioException">
    /// The configuration cannot be read. The message says where the error is, and how to fix it.
    /// </exception>
    public TestCluster(string configuration)
    {
        ArgumentNullException.ThrowIfNull(configuration);
        var read = FileReader.Read(configuration, "the configuration", static (root, values) =>
            values.Mapping(root, "the configuration") is { } cluster
                ? new ClusterReader(values, extraComponents: []).Read(cluster, "test", isRealCluster: false)
                : null);
        var parts = read.Value ?? throw new ScenarioException(string.Join('\n', read.Diagnostics));
        _configuration = SimulatedCluster.WithActualFenceScopes(parts.Configuration);
        var options = new WorldOptions
        {
            Devices = parts.Devices, Clocks = parts.Clocks, BootTime = SpanDistribution.Uniform(BootTime, BootTime),
        };
        var world = new World(
            _configuration, RunOptions.Default.BuildStack, new CodecFormat(Composition.CodecOf(_configuration)),
            new SeededChoices(1), options);
        Nodes = [.. world.Nodes.Select(node => _configuration.NameOf(node.Id))];
        // Simulate the start at once, so that the cluster has formed before any client connects.
        _liveWorld = new LiveWorld(world, headStart: TimeSpan.FromSeconds(10) + 10 * _configuration.Timing.Token);
    }

    /// <summary>The names of the nodes.</summary>
    public IReadOnlyList<string> Nodes { get; }

    /// <summary>The first 10,000 faults, views and fencings, one per line, for the output of a failed test.</summary>
    public string Log => string.Join('\n', _liveWorld.Events.Select(each => FormattableString.Invariant(
        $"{new TimeSpan(each.Time).TotalSeconds,8:F3} s  {NameOf(each.Node)}  {each.Text}")));

    /// <summary>Makes a new client on a node, with an administrator's rights. The node need not run yet.</summary>
    /// <param name="node">One of <see cref="Nodes"/>.</param>
    /// <param name="options">The client's options, such as timeouts. They must not name a socket.</param>
    public Cluster Connect(string node, ClusterOptions? options = null)
    {
        if (options?.Socket is not null)
            throw new ArgumentException("a test cluster has no sockets: leave Socket null", nameof(options));
        var id = GetNodeId(node);
        var owner = new object();
        // The socket name is never opened, because Dial replaces the way in which the client connects.
        var client = new Cluster((options ?? new ClusterOptions()) with { Socket = node })
        {
            Dial = (_, cancellation) => _liveWorld.ConnectAsync(id, owner, cancellation),
        };
        _clients.Add(client, owner);
        return client;
    }

    /// <summary>
    /// Ends the connections of one client, so that it loses its locks, leaderships and group memberships. Its next call
    /// connects again.
    /// </summary>
    /// <param name="client">A result of <see cref="Connect"/>.</param>
    public void Disconnect(ICluster client)
    {
        if (!_clients.TryGetValue(client, out var owner))
            throw new ArgumentException("this is no result of Connect of this test cluster", nameof(client));
        _liveWorld.Disconnect(owner);
    }

    /// <summary>Cuts the links between these nodes and all others, in addition to earlier partitions.</summary>
    /// <param name="nodes">Some of the nodes, but not all.</param>
    public void Partition(params IReadOnlyList<string> nodes)
    {
        var side = nodes.Aggregate(NodeSet.Empty, (set, node) => set + GetNodeId(node));
        var others = _configuration.AllNodes - side;
        if (side.IsEmpty || others.IsEmpty)
            throw new ArgumentException("name the nodes of one side: at least one, and not all", nameof(nodes));
        _liveWorld.Change(world =>
        {
            world.Report(
                node: null, new Told("partition", $"partition: {string.Join(", ", nodes)} against the others"));
            world.Network.Cables.Add(new LinkFault { IsCut = true }, side, others, bothWays: true);
        });
    }

    /// <summary>Ends all partitions. A node that is off stays off.</summary>
    public void Heal() => _liveWorld.Change(world =>
    {
        world.Report(node: null, new Told("heal", "all links are healed"));
        world.Network.Cables.Heal(_configuration.AllNodes);
    });

    /// <summary>
    /// Cuts the power of a node. Its clients lose their connections, and its disk loses all unsynced writes.
    /// </summary>
    public void Crash(string node) => ChangeNode(node, machine => machine.PowerOff("loses its power"));

    /// <summary>Starts a node that has crashed, has left or was fenced, with the data on its disk.</summary>
    public void Start(string node) => ChangeNode(node, machine =>
    {
        if (machine.HasBooted) machine.StartDaemon();
        else machine.PowerOn();
    });

    /// <summary>
    /// Stops a node as SIGSTOP does. Its clients notice only after <see cref="ClusterOptions.SessionTimeout"/>, so a
    /// lock can pass on before its holder knows: the case that fencing tokens are for.
    /// </summary>
    /// <exception cref="InvalidOperationException">The node does not run.</exception>
    public void Pause(string node) => ChangeNode(node, machine =>
    {
        if (!machine.IsRunning)
            throw new InvalidOperationException($"{node} does not run: start it, and await SettleAsync");
        machine.Pause();
    });

    /// <summary>Lets a paused node go on.</summary>
    public void Resume(string node) => ChangeNode(node, machine => machine.Resume());

    /// <summary>
    /// Waits until each running node's view consists of the nodes that it can reach. Locks and leaderships may still
    /// change hands afterwards.
    /// </summary>
    /// <exception cref="TimeoutException">That takes over 200 token timeouts. The message contains the log.</exception>
    public async Task SettleAsync(CancellationToken cancellation = default)
    {
        var timeoutTicks = SettleTimeoutInTokens * _configuration.Timing.Token.Ticks;
        var deadline = _liveWorld.Read(world => world.Simulation.Now) + timeoutTicks;
        while (!_liveWorld.Read(world => world.Nodes.All(node => IsSettled(world, node))))
        {
            if (_liveWorld.Read(world => world.Simulation.Now) > deadline)
                throw new TimeoutException($"the membership does not settle:\n{Log}");
            await Task.Delay(CheckInterval, cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>Ends all nodes and connections. Clients that try to connect again are refused.</summary>
    /// <exception cref="InvalidOperationException">An assertion of a node has failed: a bug of Ocf.</exception>
    public void Dispose() => _liveWorld.Dispose();

    private static string CreateDefaultConfiguration(int nodes)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(nodes, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(nodes, MaxNodes);
        return $$"""
            nodes: [{{string.Join(", ", Enumerable.Range(1, nodes).Select(number => $"n{number}"))}}]
            timing: {token: 250ms}
            properties: {fencing-enabled: false}
            """;
    }

    /// <summary>Whether the node shares its view with every member that it can reach, and has no other in it.</summary>
    private static bool IsSettled(World world, SimNode node)
    {
        var members = world.Configuration.MemberNodes;
        // A node that is down, paused or remote has no view to wait for, unless it is booting and will soon join.
        if (!node.IsHealthy || !members.Contains(node.Id)) return !node.IsBooting;
        if (world.Truth.Beliefs.ViewOf(node.Id) is not { } view) return false;
        // Compare view ids and not only members, because a node that resumes still has its old view.
        return world.Nodes.Where(other => members.Contains(other.Id)).All(other =>
        {
            var isReachable = other == node || (other.IsHealthy && world.Network.AreConnected(node.Id, other.Id));
            return isReachable ? world.Truth.Beliefs.ViewOf(other.Id)?.Id == view.Id : !view.Contains(other.Id);
        });
    }

    private string NameOf(NodeId? node) => node is { } id ? _configuration.NameOf(id) : "-";

    private NodeId GetNodeId(string node) => _configuration.FindNode(node)
        ?? throw new ArgumentException($"there is no node '{node}', only {string.Join(", ", Nodes)}", nameof(node));

    private void ChangeNode(string node, Action<SimNode> change) =>
        _liveWorld.Change(world => change(world.Nodes[GetNodeId(node).Index]));
}
