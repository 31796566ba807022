using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Decides whether the architecture claims to survive the faults injected since the cluster was last fully healthy. It
/// claims to survive faults of nodes if the other nodes have quorum, and a single network fault that leaves a quorum.
/// Either may be combined with slow disks.
/// </summary>
internal sealed class ClaimedFaults(IServiceTruth truth)
{
    /// <summary>
    /// The number of tokens for which a cluster must have been fully healthy to count as ready for a fault.
    /// </summary>
    private const int WholeTokens = 3;

    // The faults with a failure domain that were injected since the cluster was last ready for a fault.
    private readonly List<InjectedFault> _losses = [];
    private long? _wholeSince;

    // When the cluster was last ready for a fault; negative if it never was.
    private long _lastWhole = -1;
    private int _seen;

    /// <summary>When the last of the current faults was injected; zero if there is none.</summary>
    public long LastAt => _losses.Count == 0 ? 0 : _losses[^1].At;

    /// <summary>The longest disk write time that any fault has set.</summary>
    public TimeSpan SyncTime { get; private set; }

    /// <summary>
    /// Records new faults, and forgets them once the cluster is ready again. Call it about once a second.
    /// </summary>
    public void Update()
    {
        for (; _seen < truth.InjectedFaults.Count; _seen++)
        {
            var fault = truth.InjectedFaults[_seen];
            if (fault.Domain.SyncTime > SyncTime) SyncTime = fault.Domain.SyncTime;
            if (fault.Domain.Kind == FailureDomainKind.None) continue;
            _losses.Add(fault);
            _wholeSince = null;
        }

        _wholeSince = IsWhole() ? _wholeSince ?? truth.Now : null;
        var isReadyForFault = truth.Now - _wholeSince >= WholeTokens * truth.Cluster.Timing.Token.Ticks;
        if (!isReadyForFault) return;
        _lastWhole = truth.Now;
        _losses.Clear();
    }

    /// <summary>
    /// Returns the sets of nodes of which one must keep the services running. Returns none if the architecture does not
    /// claim to survive the current faults.
    /// </summary>
    public IReadOnlyList<NodeSet> FindSurvivors()
    {
        var hasFaultsSinceReady = _lastWhole >= 0 && _losses.Count > 0;
        if (!hasFaultsSinceReady) return [];
        var hasCommandSinceReady = truth.Exemptions.Commands.ChangedAt > _lastWhole;
        if (hasCommandSinceReady || !truth.Cluster.Properties.FencingEnabled || truth.IsClusterInMaintenance) return [];
        var nodes = truth.Nodes - truth.RemovedNodes;
        if (_losses is [{ Domain.Kind: FailureDomainKind.Network }])
            return [.. FindSides(nodes - truth.RemoteNodes).Where(HaveQuorum)];
        if (_losses.Exists(each => each.Domain.Kind != FailureDomainKind.Nodes)) return [];
        var survivors = _losses.Aggregate(nodes, (left, each) => left - each.Domain.Nodes);
        return HaveQuorum(survivors) ? [survivors] : [];
    }

    /// <summary>Returns, for each member, a group of nodes around it whose links to each other have no fault.</summary>
    private IEnumerable<NodeSet> FindSides(NodeSet members) => members.Select(first =>
    {
        var side = NodeSet.Of(first);
        foreach (var node in members - first)
            if (side.Where(other => truth.AreInContact(node, other)) == side)
                side += node;
        return side;
    }).Distinct();

    private bool HaveQuorum(NodeSet nodes) => nodes - truth.RemoteNodes is { IsEmpty: false } members
        && default(QuorumForecast).WouldWin(truth.Cluster, members);

    private bool IsWhole()
    {
        var nodes = truth.Nodes - truth.RemovedNodes;
        if (!truth.Availability.Responsive.Contains(nodes)) return false;
        foreach (var node in nodes)
            if (!IsReady(node, nodes))
                return false;
        return !truth.IsAnyAgentBroken() && !truth.Exemptions.Commands.IsAnyUnmanaged && !truth.IsClusterInMaintenance
            && truth.HaveOneView(nodes - truth.RemoteNodes, truth.RemoteNodes)
            && truth.Availability.Services.All(IsRedundant);
    }

    private bool IsReady(NodeId node, NodeSet nodes)
    {
        if (truth.FaultlessSince(node) is null || !truth.Quorate(node) || !truth.HasStorage(node)) return false;
        if (truth.IsInMaintenance(node) || truth.FencingDecidedAt(node) is not null) return false;
        if (truth.Cluster.Quorum.Witness is not null && !truth.Witness.Serves(node)) return false;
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
        if (truth.Availability.HistoryOf(service.Id).DownSince is not null) return false;
        var resource = service.Replicas[0].Own.Group.Members[0].Index;
        return truth.Database(resource) is not { } database
            || database.Streaming.Contains(truth.ActiveOn(resource) - truth.PromotedOn(resource));
    }
}
