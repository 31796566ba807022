using System.Diagnostics;
using System.Net;
using System.Text;
using Microsoft.Extensions.Time.Testing;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>Nodes of one cluster in this process, with real sockets on the loopback and real files.</summary>
/// <remarks>Their clock moves only while a test waits here, so a stalled machine makes no node look silent.</remarks>
internal sealed class LoopbackCluster : IDisposable
{
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(10);

    private readonly FakeTimeProvider _time = new();
    private readonly TemporaryFolder _folder = new();
    private readonly ClusterConfiguration _configuration;
    private readonly RealNode?[] _nodes;

    /// <param name="addresses">One for each network.</param>
    public LoopbackCluster(int nodes, params IPAddress[] addresses)
    {
        string[] names = [.. Enumerable.Range(0, nodes).Select(i => $"n{i}")];
        _configuration = new ClusterConfiguration(
            "loopback",
            [.. names.Select(name => new NodeConfiguration(name))],
            new QuorumOptions(),
            TimingOptions.Default,
            ClusterProperties.Default with { FencingEnabled = false },
            [],
            [])
        {
            Networks = addresses.Length > 1 ? [.. addresses.Select((_, i) => $"net{i}")] : [],
        };
        Networks = [.. addresses.Select(address => FreeEndPoints(nodes, address))];
        _nodes = new RealNode?[nodes];
    }

    /// <summary>For a node that is alone.</summary>
    public static EndPoints AnyPort { get; } = new([[new IPEndPoint(IPAddress.Loopback, 0)]]);

    /// <summary>By network and node, as the next node to start takes them.</summary>
    public IPEndPoint[][] Networks { get; }

    public RealNode this[int node] => _nodes[node] ?? throw new InvalidOperationException($"n{node} is not running");

    /// <summary>For a test that waits elsewhere.</summary>
    public bool HasRealClock { get; init; }

    public string? AgentRoot { get; init; }

    /// <summary>The log of all nodes.</summary>
    public MemoryStream Log { get; } = new();

    public static IPEndPoint[] FreeEndPoints(int count, IPAddress address) =>
        [.. Enumerable.Range(0, count).Select(_ => new IPEndPoint(address, FreePort.Take()))];

    /// <param name="change">Makes the configuration that this node has instead of the common one.</param>
    public void Start(int node, byte key = 3, Func<ClusterConfiguration, ClusterConfiguration>? change = null)
    {
        var secret = ClusterKey.FromSecret(Enumerable.Repeat(key, 32).ToArray(), "loopback");
        var place = new RealNodeOptions(_folder.At($"n{node}"), new EndPoints(Networks), secret)
        {
            Time = HasRealClock ? TimeProvider.System : _time,
        };
        if (AgentRoot is not null) place = place with { AgentRoot = AgentRoot };
        var configuration = change?.Invoke(_configuration) ?? _configuration;
        var log = new NodeLog(Stream.Synchronized(Log), LogFormat.Text, $"n{node}");
        var started = new RealNode(configuration, new NodeId((byte)node), place, new NodeEvents(configuration, log));
        _nodes[node] = started;
        started.Start();
    }

    public void StartAll()
    {
        for (var i = 0; i < _nodes.Length; i++) Start(i);
    }

    public void Crash(int node)
    {
        _nodes[node]?.Dispose();
        _nodes[node] = null;
    }

    /// <summary>Its disk was replaced by an empty one.</summary>
    public void LoseStore(int node) => Directory.Delete(_folder.At($"n{node}"), recursive: true);

    /// <summary>
    /// Waits until all running nodes have one view with these members; says what it saw if they do not.
    /// </summary>
    public async Task<View> AgreeOnAsync(params int[] members)
    {
        var wanted = members.Aggregate(NodeSet.Empty, (set, node) => set + new NodeId((byte)node));
        var seen = "";
        for (var began = Stopwatch.GetTimestamp(); Stopwatch.GetElapsedTime(began) < Polling.Limit;)
        {
            var views = new List<View?>();
            foreach (var node in _nodes)
                if (node is not null)
                    views.Add(await node.AskAsync(stack => stack.Of<Membership>().View));
            seen = string.Join(", ", views);
            if (views[0] is { } first && first.Nodes == wanted && views.All(view => view?.Id == first.Id)) return first;
            await PassAsync(Step);
        }

        throw new Xunit.Sdk.XunitException($"no common view of {wanted}: {seen}");
    }

    /// <summary>Waits until the status of a node and the log both say that of another node.</summary>
    public async Task ReceiveAsync(int node, string stranger)
    {
        var seen = "";
        for (var began = Stopwatch.GetTimestamp(); Stopwatch.GetElapsedTime(began) < Polling.Limit;)
        {
            var mismatches = (await this[node].ReadStatusAsync()).Details!.Mismatches;
            seen = string.Join('\n', mismatches) + "\n" + Encoding.UTF8.GetString(Log.ToArray());
            if (mismatches.Any(text => text.Contains(stranger)) && seen.Contains($" n{node} error: ")) return;
            await PassAsync(Step);
        }

        throw new Xunit.Sdk.XunitException($"n{node} does not say '{stranger}': {seen}");
    }

    /// <summary>Every node has a turn after each step of the clock.</summary>
    public async Task PassAsync(TimeSpan span)
    {
        for (; span > TimeSpan.Zero; span -= Step)
        {
            _time.Advance(Step);
            foreach (var node in _nodes.OfType<RealNode>()) await node.AskAsync(_ => true).WaitAsync(Polling.Limit);
            await Task.Delay(Step); // Disks and handshakes take real time.
        }
    }

    public Task UntilAsync(Func<bool> condition, string what) => UntilAsync(() => Task.FromResult(condition()), what);

    public Task UntilAsync(Func<Task<bool>> condition, string what) => Polling.UntilAsync(
        async () =>
        {
            await PassAsync(5 * Step);
            return await condition();
        },
        what);

    public void Dispose()
    {
        foreach (var node in _nodes) node?.Dispose();
        _folder.Dispose();
    }
}
