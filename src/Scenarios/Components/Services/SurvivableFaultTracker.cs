using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Decides whether Ocf's design promises to survive the faults injected since the cluster was last ready for a fault,
/// which means fully healthy for some time. The design promises to survive faults of nodes if the other nodes have
/// quorum, and a single network fault that leaves a quorum. Either may be combined with slow disks.
/// </summary>
internal sealed class SurvivableFaultTracker(IServiceTruth truth)
{
    /// <summary>
    /// How long a cluster must have been fully healthy to be ready for a fault, in multiples of the token timeout.
    /// </summary>
    private const int RequiredHealthyTokens = 3;

    // The faults that were injected since the cluster was last ready for a fault. Those without a failure domain (the
    // part of the system that a fault takes out: some nodes, the network and so on) are left out.
    private readonly List<InjectedFault> _currentFaults = [];

    // The partitions that could have quorum when the network was last split; empty if it was not split since the
    // cluster was last ready for a fault.
    private IReadOnlyList<NodeSet> _sidesOfLastSplit = [];

    // Since when the cluster has been fully healthy; null while it is not.
    private long? _healthySince;

    // When the cluster was last ready for a fault; negative if it never was.
    private long _lastReadyAt = -1;
    private int _processedFaultCount;

    /// <summary>When the last of the current faults was injected; zero if there is none.</summary>
    public long LastFaultAt => _currentFaults.Count == 0 ? 0 : _currentFaults[^1].At;

    /// <summary>The longest disk write time that any fault has set.</summary>
    public TimeSpan LongestSyncTime { get; private set; }

    /// <summary>
    /// Records new faults, and forgets them once the cluster is ready again. Call it about once a second.
    /// </summary>
    public void Update()
    {
        for (; _processedFaultCount < truth.InjectedFaults.Count; _processedFaultCount++)
        {
            var fault = truth.InjectedFaults[_processedFaultCount];
            if (fault.Domain.SyncTime > LongestSyncTime) LongestSyncTime = fault.Domain.SyncTime;
            if (fault.Domain.Kind == FailureDomainKind.None) continue;
            _currentFaults.Add(fault);
            _healthySince = null;
        }

        if (IsFullyHealthy()) _healthySince ??= truth.Now;
        else _healthySince = null;
        // The comparison is false while _healthySince is null.
        var isReadyForFault = truth.Now - _healthySince >= RequiredHealthyTokens * truth.Cluster.Timing.Token.Ticks;
        if (!isReadyForFault) return;
        _lastReadyAt = truth.Now;
        _currentFaults.Clear();
        _sidesOfLastSplit = [];
    }

    /// <summary>
    /// Returns the candidate sets of surviving nodes. At least one of these sets must keep the services running.
    /// Returns an empty list if survival is not promised, which is also the case after an operator's command, without
    /// fencing, and in maintenance.
    /// </summary>
    public IReadOnlyList<NodeSet> FindSurvivors()
    {
        var hasFaultsSinceReady = _lastReadyAt >= 0 && _currentFaults.Count > 0;
        if (!hasFaultsSinceReady) return [];
        var hasCommandSinceReady = truth.Exemptions.Commands.ChangedAt > _lastReadyAt;
        if (hasCommandSinceReady || !truth.Cluster.Properties.FencingEnabled || truth.IsClusterInMaintenance) return [];
        var nodes = truth.Nodes - truth.RemovedNodes;
        var isSingleNetworkFault = _currentFaults is [{ Domain.Kind: FailureDomainKind.Network }];
        if (isSingleNetworkFault) return FindSurvivorsOfNetworkFault(nodes - truth.RemoteNodes);
        var hasOnlyNodeFaults = _currentFaults.TrueForAll(each => each.Domain.Kind == FailureDomainKind.Nodes);
        if (!hasOnlyNodeFaults) return [];
        var survivors = _currentFaults.Aggregate(nodes, (remaining, each) => remaining - each.Domain.Nodes);
        return HaveQuorum(survivors) ? [survivors] : [];
    }

    /// <summary>
    /// Returns the partitions that may have quorum. While a member is off after a split has healed, those of the split
    /// still apply (scenario <c>the-loser-of-a-healed-split-cannot-serve-while-it-is-off</c>).
    /// </summary>
    private IReadOnlyList<NodeSet> FindSurvivorsOfNetworkFault(NodeSet members)
    {
        var partitions = FindPartitions(members).Where(HaveQuorum).ToList();
        var isSplit = !partitions.Contains(members);
        if (isSplit) _sidesOfLastSplit = partitions;
        var isAnyMemberOff = members.Where(truth.HasPower) != members;
        return isAnyMemberOff && _sidesOfLastSplit.Count > 0 ? _sidesOfLastSplit : partitions;
    }

    /// <summary>
    /// Returns the distinct partitions that the network fault leaves. Each partition starts from one member, and grows
    /// by every node that is in contact with all nodes already in it. Partitions may overlap.
    /// </summary>
    private IEnumerable<NodeSet> FindPartitions(NodeSet members) => members.Select(startNode =>
    {
        var partition = NodeSet.Of(startNode);
        foreach (var node in members - startNode)
        {
            var reachedNodes = partition.Where(other => truth.AreInContact(node, other));
            if (reachedNodes == partition) partition += node;
        }

        return partition;
    }).Distinct();

    /// <summary>Returns whether these nodes, without the remote ones, would have quorum on their own.</summary>
    private bool HaveQuorum(NodeSet nodes)
    {
        var members = nodes - truth.RemoteNodes;
        return !members.IsEmpty && default(QuorumForecast).WouldHaveQuorum(truth.Cluster, members);
    }

    private bool IsFullyHealthy()
    {
        var nodes = truth.Nodes - truth.RemovedNodes;
        if (!truth.Availability.Responsive.Contains(nodes)) return false;
        foreach (var node in nodes)
            if (!IsNodeHealthy(node, nodes))
                return false;
        return !truth.IsAnyAgentBroken() && !truth.Exemptions.Commands.IsAnyUnmanaged && !truth.IsClusterInMaintenance
            && truth.HaveOneView(nodes - truth.RemoteNodes, truth.RemoteNodes)
            && truth.Availability.Services.All(IsRedundant);
    }

    private bool IsNodeHealthy(NodeId node, NodeSet nodes)
    {
        if (truth.FaultlessSince(node) is null || !truth.Quorate(node) || !truth.HasStorage(node)) return false;
        if (truth.IsInMaintenance(node) || truth.FencingDecidedAt(node) is not null) return false;
        // A daemon can rejoin while its pill is still to reset the machine, so the fault that caused the pill is not
        // over (scenario a-fault-lasts-until-its-poison-pill-has-reset-the-node).
        if (truth.HasPendingPill(node)) return false;
        if (truth.Cluster.Quorum.Witness is not null && !truth.Witness.IsReachableFrom(node)) return false;
        // The node must be able to use every fence device. The lowest node serves as a sample target.
        foreach (var device in truth.Cluster.Fencing)
            if (truth.FailsRequest(device.Index, node, nodes.Lowest))
                return false;
        return true;
    }

    /// <summary>
    /// Returns whether the service is up and able to fail over. A database is able only once its standbys have caught
    /// up.
    /// </summary>
    private bool IsRedundant(ClientService service)
    {
        if (truth.Availability.GetHistory(service.Id).DownSince is not null) return false;
        // A database is the first resource of the group that makes up the service's first replica.
        var resourceIndex = service.Replicas[0].OwnMembers.Group.Members[0].Index;
        if (truth.FindDatabase(resourceIndex) is not { } database) return true;
        var standbys = truth.ActiveOn(resourceIndex) - truth.PromotedOn(resourceIndex);
        return database.Streaming.Contains(standbys);
    }
}
