using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates how one node reads and caches the meta-data of fence agents, by the rules of a real node. Only from the
/// meta-data, or from a peer, does a node learn that a device fences storage. MODEL: an agent that answers does so at
/// once, and no agent is ever updated.
/// </summary>
internal sealed class SimFenceAgents(World world, SimNode node) : IWorldPart
{
    private static readonly long MaxTime = TimeSpan.FromSeconds(10).Ticks;

    // The meta-data by agent; null if reading it has failed.
    private readonly Dictionary<string, FenceAbilities?> _read = [];
    private readonly HashSet<string> _failed = [];
    private readonly HashSet<string> _reportedByPeers = [];

    // The agents that the node has stored as fencing storage, and the number of the disk that holds this list.
    private (int Disk, string[] Agents) _remembered = (0, []);
    private RandomSource? _random;
    private long _delay;
    private long _retries;

    public NodeId? Owner => node.Id;

    /// <summary>The configuration with which the node would run a cluster file.</summary>
    /// <param name="running">Null at a start.</param>
    public ClusterConfiguration Scope(ClusterConfiguration file, ClusterConfiguration? running)
    {
        var scoped = AgentScopes.Apply(AsWritten(file), running, device => AgentScopes.OrRemembered(
            Describe(device, isUrgent: true),
            _remembered.Disk == node.Disk.Number && _remembered.Agents.Contains(device.Agent),
            _reportedByPeers.Contains(device.Agent)));
        return scoped.Fencing.Select(OriginOf).SequenceEqual(file.Fencing.Select(OriginOf)) ? file : scoped;

        static ScopeOrigin OriginOf(FencingDevice device) => device.Origin;
    }

    /// <summary>Persists what is known about the agents of the cluster file that the node runs from now on.</summary>
    public void Remember()
    {
        _reportedByPeers.Clear();
        if (node.Disk.Error == "") _remembered = (node.Disk.Number, [.. AgentScopes.ToRemember(node.Program.File)]);
    }

    /// <summary>Records a peer's report about an agent, for which the node restarts within its process.</summary>
    public void Learn(string agent) => _reportedByPeers.Add(agent);

    /// <summary>Retries the agents whose meta-data could not be read.</summary>
    public void Happen(in Occurrence occurrence)
    {
        if (occurrence.Incarnation != node.IncarnationCount) return;
        var doubted = node.Program.File.Fencing
            .Where(device => AgentScopes.IsAssumed(device) && _failed.Contains(device.Agent));
        if (node.IsRunning && !node.IsFrozen && doubted.Any(device => Describe(device, isUrgent: false).Unfences))
        {
            node.StopDaemon("starts again, because a fence agent now asks for unfencing");
            node.StartDaemon();
            return;
        }

        _delay = 0;
        world.Simulation.Schedule(NextRetry(), occurrence);
    }

    /// <param name="isUrgent">Whether to use the cached result even if it was a failure.</param>
    public FenceAbilities Describe(FencingDevice device, bool isUrgent)
    {
        if (!_read.TryGetValue(device.Agent, out var known) || (known is null && !isUrgent))
        {
            known = Read(device);
            _read[device.Agent] = known;
        }
        return known ?? FenceAbilities.Unknown;
    }

    /// <summary>Returns and resets the time for which agents have hung since the last call.</summary>
    public long ConsumeDelay()
    {
        var delay = _delay;
        _delay = 0;
        return delay;
    }

    /// <summary>Clears the cache when the daemon's process ends.</summary>
    public void Forget()
    {
        _read.Clear();
        _failed.Clear();
        _retries = 0;
    }

    private long NextRetry() => AgentScopes.RetryAfter(node.Program.File, _retries++).Ticks;

    /// <summary>
    /// Returns the file as written. The simulator's copy also says what the devices really fence, which no node may
    /// see.
    /// </summary>
    private static ClusterConfiguration AsWritten(ClusterConfiguration file)
    {
        if (!file.Fencing.Any(device => device.Origin == ScopeOrigin.MetaData)) return file;
        return file with
        {
            Fencing = [.. file.Fencing.Select(Plain)],
            Topology = [.. file.Topology.Select(at => new FencingLevel(at.Target, [.. at.Devices.Select(Plain)]))],
        };

        static FencingDevice Plain(FencingDevice device) => device.Origin == ScopeOrigin.MetaData
            ? device with { Cuts = device.CutsByFile, Origin = ScopeOrigin.Configured }
            : device;
    }

    private FenceAbilities? Read(FencingDevice device)
    {
        if (world.Power.Find(device.Id)?.ConsumeFault(node.Id, DeviceFaultKind.NoMetaData) is not { } fault)
            return SimulatedCluster.Describe(device);
        // The first failure starts the retries.
        var isNewFailure = _failed.Add(device.Agent);
        if (isNewFailure && _failed.Count == 1)
            world.Simulation.Schedule(NextRetry(), new Occurrence(this, Code: 0, node.IncarnationCount));
        _random ??= new RandomSource(world.Choices, "meta-data", world.Configuration.NameOf(node.Id));
        _delay = Math.Max(_delay, Math.Min(MaxTime, _random.Value.Draw(fault.Takes)));
        return null;
    }
}
