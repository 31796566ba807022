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
/// <remarks>
/// A device's scope is what it cuts: power or storage. A device counts as a power switch until its agent's meta-data
/// asks for unfencing. If the meta-data cannot be read, the node keeps retrying, and restarts its daemon if the answer
/// then shows that the device fences storage.
/// </remarks>
internal sealed class SimFenceAgents(World world, SimNode node) : IWorldPart
{
    private static readonly long MaxHangTicks = TimeSpan.FromSeconds(10).Ticks;

    // The meta-data by agent; null if reading it has failed.
    private readonly Dictionary<string, FenceAbilities?> _metaData = [];

    // The agents whose meta-data could not be read at some time in this process.
    private readonly HashSet<string> _failedAgents = [];

    // The agents that a peer has reported as fencing storage.
    private readonly HashSet<string> _reportedByPeers = [];

    // The agents that the node has stored on its disk as fencing storage. Disk is the disk's ReplacementCount at the
    // time of writing, so a different count later means that the disk, and with it this list, is gone.
    private (int Disk, string[] Agents) _storedUnfencingAgents = (0, []);
    private RandomSource? _random;

    // How long agents have hung since the last ConsumeDelay. Hangs overlap, so this is the longest one.
    private long _hangTicks;

    // How many retries have been scheduled in this process, which determines the delay of the next.
    private long _retryCount;

    public NodeId? Owner => node.Id;

    /// <summary>
    /// Returns the file with the scope of each device as this node determines it. <paramref name="running"/> is the
    /// configuration that the daemon runs, or null at its start.
    /// </summary>
    public ClusterConfiguration ApplyAgentScopes(ClusterConfiguration file, ClusterConfiguration? running)
    {
        var scoped = AgentScopes.ApplyScopes(
            RemoveScopeAnnotations(file),
            running,
            device => AgentScopes.ApplyRememberedUnfencing(
                GetAbilities(device, acceptsCachedFailure: true),
                IsRememberedAsUnfencing(device),
                _reportedByPeers.Contains(device.Agent)));

        // ScopeSource says how a device's scope was determined, such as from the meta-data or from the configuration.
        // If that is unchanged for every device, return the given instance.
        var isUnchanged = scoped.Fencing.Select(OriginOf).SequenceEqual(file.Fencing.Select(OriginOf));
        return isUnchanged ? file : scoped;

        static ScopeOrigin OriginOf(FencingDevice device) => device.ScopeSource;
    }

    /// <summary>Persists what is known about the agents of the cluster file that the node runs from now on.</summary>
    public void PersistAgentScopes()
    {
        _reportedByPeers.Clear();
        // A disk with an error stores nothing.
        if (node.Disk.Error == "")
            _storedUnfencingAgents =
                (node.Disk.ReplacementCount, [.. AgentScopes.GetUnfencingAgents(node.Installation.File)]);
    }

    /// <summary>
    /// Records a peer's report that the agent fences storage. The report outlasts the restart that it causes, because
    /// the node restarts within the same process.
    /// </summary>
    public void RecordPeerReport(string agent) => _reportedByPeers.Add(agent);

    /// <summary>Retries the agents whose meta-data could not be read.</summary>
    public void HandleEvent(in ScheduledEvent scheduledEvent)
    {
        // Ignore a retry that an earlier incarnation of the node has scheduled.
        if (scheduledEvent.Incarnation != node.SimulatedIncarnation) return;
        var assumedPowerSwitches = node.Installation.File.Fencing
            .Where(device => AgentScopes.IsAssumedPowerSwitch(device) && _failedAgents.Contains(device.Agent));
        if (node.IsRunning && !node.IsFrozen
            && assumedPowerSwitches.Any(device => GetAbilities(device, acceptsCachedFailure: false).Unfences))
        {
            node.StopDaemon("starts again, because a fence agent now asks for unfencing");
            node.StartDaemon();
            return;
        }

        // No call waits for these retries, so their hangs delay nothing.
        _hangTicks = 0;
        world.Simulation.Schedule(NextRetryDelay(), scheduledEvent);
    }

    /// <summary>
    /// Returns what the device's agent can do, from the cache or else from its meta-data. If an earlier read has
    /// failed, the meta-data is read again, unless <paramref name="acceptsCachedFailure"/> is set.
    /// </summary>
    public FenceAbilities GetAbilities(FencingDevice device, bool acceptsCachedFailure)
    {
        if (!_metaData.TryGetValue(device.Agent, out var abilities) || (abilities is null && !acceptsCachedFailure))
        {
            abilities = ReadMetaData(device);
            _metaData[device.Agent] = abilities;
        }
        return abilities ?? FenceAbilities.Unknown;
    }

    /// <summary>Returns for how many ticks agents have hung since the last call, and resets that time.</summary>
    public long ConsumeDelay()
    {
        var delay = _hangTicks;
        _hangTicks = 0;
        return delay;
    }

    /// <summary>Clears the cache when the daemon's process ends.</summary>
    public void ClearCache()
    {
        _metaData.Clear();
        _failedAgents.Clear();
        _retryCount = 0;
    }

    /// <summary>Whether the stored list names the device's agent. The list is lost when the disk is replaced.</summary>
    private bool IsRememberedAsUnfencing(FencingDevice device) =>
        _storedUnfencingAgents.Disk == node.Disk.ReplacementCount
            && _storedUnfencingAgents.Agents.Contains(device.Agent);

    private long NextRetryDelay() => AgentScopes.GetRetryDelay(node.Installation.File, _retryCount++).Ticks;

    /// <summary>
    /// Returns the file as an operator wrote it. The simulator's version is annotated with what the devices really
    /// fence, which the node must find out by itself.
    /// </summary>
    private static ClusterConfiguration RemoveScopeAnnotations(ClusterConfiguration file)
    {
        if (!file.Fencing.Any(device => device.ScopeSource == ScopeOrigin.MetaData)) return file;
        return file with
        {
            Fencing = [.. file.Fencing.Select(WithoutMetaData)],
            Topology = [.. file.Topology
                .Select(level => new FencingLevel(level.Target, [.. level.Devices.Select(WithoutMetaData)]))],
        };

        static FencingDevice WithoutMetaData(FencingDevice device) => device.ScopeSource == ScopeOrigin.MetaData
            ? device with { Cuts = device.ConfiguredScope, ScopeSource = ScopeOrigin.Configured }
            : device;
    }

    /// <summary>Returns the agent's abilities, or null if an injected fault keeps it from answering.</summary>
    private FenceAbilities? ReadMetaData(FencingDevice device)
    {
        if (world.FenceDevices.Find(device.Id)?.ConsumeFault(node.Id, DeviceFaultKind.NoMetaData) is not { } fault)
            return SimulatedCluster.GetFenceAbilities(device);
        // The first failure starts the retries.
        var isNewFailure = _failedAgents.Add(device.Agent);
        if (isNewFailure && _failedAgents.Count == 1)
            world.Simulation.Schedule(NextRetryDelay(), new ScheduledEvent(this, Code: 0, node.SimulatedIncarnation));
        _random ??= new RandomSource(world.Choices, "meta-data", world.Configuration.NameOf(node.Id));
        var faultTicks = _random.Value.Draw(fault.Duration);
        _hangTicks = Math.Max(_hangTicks, Math.Min(MaxHangTicks, faultTicks));
        return null;
    }
}
