using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Holds the simulated arbiters and quorum disks of a world, each created on first use, and their faults.
/// </summary>
/// <remarks>
/// Scenarios can confront a witness with two kinds of impostor. A "clone" is a duplicate of one node that runs beside
/// the original; it has nothing to do with clone resources. A "copy" is a second cluster, restored from this one's
/// backup, that uses the same witness.
/// </remarks>
internal sealed class SimWitnesses(World world) : IWorldPart, IWitnessTruth
{
    private static readonly SpanDistribution Latency =
        SpanDistribution.Uniform(TimeSpan.FromMilliseconds(1), TimeSpan.FromMilliseconds(8));

    private readonly SortedDictionary<string, SimArbiter> _arbiters = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, SimQuorumDisk> _disks = new(StringComparer.Ordinal);
    private readonly List<WitnessFault> _faults = [];
    private readonly List<Action> _heldRequests = [];
    private RandomSource? _random;
    private ulong _lastIdentity;

    /// <summary>When a witness's fault last began or ended; -1 if there has been none.</summary>
    public long LastFaultChangeAt { get; private set; } = -1;

    /// <summary>When a witness's store was last lost, by a wipe or to a copy; -1 if none was.</summary>
    public long WipedAt { get; private set; } = -1;

    /// <summary>The votes that witnesses have given, each to one view.</summary>
    public List<WitnessGrant> Grants { get; } = [];

    /// <summary>The votes that a clone of a node has got while its original was active.</summary>
    public List<WitnessGrant> StolenGrants { get; } = [];

    /// <summary>The nodes that have a running clone, each with the time at which the clone started.</summary>
    public List<(NodeId Node, long Since)> Clones { get; } = [];

    /// <summary>
    /// The generations of restored copies of the cluster. Votes for them are not votes for this cluster.
    /// </summary>
    public List<ulong> CopiedGenerations { get; } = [];

    public RandomSource RandomSource => _random ??= new RandomSource(world.Choices, "witness", "all");

    public SimArbiter GetArbiter(string host)
    {
        if (!_arbiters.ContainsKey(host)) _arbiters[host] = new SimArbiter(world, host);
        return _arbiters[host];
    }

    public SimQuorumDisk GetDisk(string path)
    {
        if (!_disks.ContainsKey(path)) _disks[path] = new SimQuorumDisk(world, path);
        return _disks[path];
    }

    /// <summary>
    /// Returns a new identity for a witness, where a real one would be random. The numbers are even, because a quorum
    /// disk also uses its identity plus one as a tag, and that must not equal an arbiter's identity.
    /// </summary>
    public ulong NewIdentity()
    {
        _lastIdentity += 2;
        return _lastIdentity;
    }

    /// <summary>Whether the node can use the witness: the arbiter, or else a majority of the quorum disks.</summary>
    public bool IsReachableFrom(NodeId node)
    {
        var quorum = world.Configuration.Quorum;
        if (quorum.Device is { } device)
            return IsHealthy(device.Arbiter.Host) && !world.Network.Cables.Unplugged.Contains(node);
        return quorum.Disk is { Devices: var paths } && 2 * paths.Count(IsHealthy) > paths.Count;

        bool IsHealthy(string name) => _disks.GetValueOrDefault(name) is not { IsUsedByCopy: true }
            && !_faults.Exists(fault => fault.Kind != WitnessFaultKind.Heuristics && fault.Affects(name, node));
    }

    /// <summary>Injects a fault. Returns an action that ends it.</summary>
    public Action InjectFault(WitnessFault fault)
    {
        OnFaultChanged();
        // A wipe destroys the witness's store once, and is not kept as a lasting fault.
        var wipes = fault.Kind == WitnessFaultKind.Wipe;
        if (wipes) WipedAt = LastFaultChangeAt;
        else _faults.Add(fault);
        foreach (var (host, arbiter) in _arbiters)
            if (fault.Affects(host) && (wipes || fault.Kind == WitnessFaultKind.Down))
                arbiter.Crash(wipes);
        foreach (var (path, disk) in _disks)
            if (fault.Affects(path) && wipes)
                disk.Wipe();
        return () =>
        {
            OnFaultChanged();
            _faults.Remove(fault);
            foreach (var request in _heldRequests) Schedule(delay: 0, request);
            _heldRequests.Clear();
        };
    }

    /// <summary>
    /// Records that a copy of the cluster has taken over a quorum disk. For the cluster, the disk is lost for as long
    /// as the copy runs.
    /// </summary>
    public void OnDiskUsedByCopy()
    {
        OnFaultChanged();
        WipedAt = LastFaultChangeAt;
    }

    /// <summary>Releases the disks that a copy of the cluster has used. They count as lost until this moment.</summary>
    public void OnCopyEnded()
    {
        foreach (var disk in _disks.Values.Where(each => each.IsUsedByCopy))
        {
            disk.IsUsedByCopy = false;
            // Record the loss of the disk once more, so that it is dated to the end of the copy's use.
            OnDiskUsedByCopy();
        }
    }

    public bool HasFault(WitnessFaultKind kind, string name, NodeId? node = null) =>
        FindFault(kind, name, node) is not null;

    /// <summary>Whether a fault makes the node's heuristics fail, whichever witness that fault names.</summary>
    public bool FailsHeuristics(NodeId node) =>
        _faults.Exists(fault => fault.Kind == WitnessFaultKind.Heuristics && fault.Affects(fault.Name, node));

    /// <summary>Returns the travel time of one request or reply.</summary>
    public long DrawDelay(string name, NodeId? node = null) =>
        RandomSource.Draw(FindFault(WitnessFaultKind.Slow, name, node)?.Delay ?? Latency);

    /// <summary>Holds a request back, and retries it the next time that a fault ends.</summary>
    public void HoldRequest(Action retry) => _heldRequests.Add(retry);

    /// <summary>
    /// Records the newest vote in a ledger that a witness has stored. The vote is stolen if a clone has got it while
    /// its original is active.
    /// </summary>
    public void OnLedgerStored(string name, GrantLedger ledger)
    {
        if (ledger.Grants is not [.., var grant] || Grants.Contains(grant)) return;
        if (CopiedGenerations.Contains(ledger.Generation)) return;
        Grants.Add(grant);
        var isStolen = Clones.Exists(
            clone => grant.Members == NodeSet.Of(clone.Node) && IsOriginalActive(clone.Node, clone.Since));
        if (isStolen) StolenGrants.Add(grant);
        var members = world.Configuration.NamesOf(grant.Members & world.Configuration.AllNodes);
        world.Report(node: null, new Told("witness", $"the witness {name} votes for {members} in view {grant.View}"));
    }

    public void Schedule(long delay, Action action) =>
        world.Simulation.Schedule(delay, new ScheduledEvent(this, Code: 0, Content: action));

    public void HandleEvent(in ScheduledEvent scheduledEvent) => (scheduledEvent.Content as Action)?.Invoke();

    /// <summary>
    /// Whether the original node has been active ever since its clone started: without any fault, with quorum, and not
    /// alone. It then has polled the witness all along, and cannot have requested a vote for itself alone. So such a
    /// vote was given to the clone.
    /// </summary>
    private bool IsOriginalActive(NodeId node, long clonedAt) =>
        world.Truth.LastFaultAt <= clonedAt && IsReachableFrom(node)
        && world.Nodes[node.Index].IsHealthy && world.Truth.Beliefs.IsQuorate(node)
        && world.Truth.Beliefs.ViewOf(node) is { Members.Count: > 1 };

    private void OnFaultChanged()
    {
        LastFaultChangeAt = world.Simulation.Now;
        world.Truth.OnFaultChanged();
        world.Truth.ChangedAspects |= Aspect.Machines;
    }

    private WitnessFault? FindFault(WitnessFaultKind kind, string name, NodeId? node)
    {
        foreach (var fault in _faults)
            if (fault.Kind == kind && fault.Affects(name, node))
                return fault;
        return null;
    }
}
