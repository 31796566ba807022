using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Measures the downtime of services, in the same way for scenarios, rehearsals and the lab. A node serves a service if
/// clients can reach the node, the node does not hang, and the service runs there with all its dependencies. A
/// promotable service must also be the primary there, and each address of the service must be on that node and on no
/// other connected node.
/// </summary>
/// <remarks>
/// A service is what clients use. It has one or more replicas, and any of them can serve it. A replica is a resource
/// group together with the other groups that it depends on. <see cref="Observe"/> is called after each event of a run,
/// and records in each service's history which nodes serve it.
/// </remarks>
internal sealed class ServiceAvailability
{
    // The kinds of change that a scenario's step or an operator's command causes.
    private const Aspect CommandAspects = Aspect.Scenario | Aspect.Operators;

    private readonly Dictionary<string, ServiceHistory> _histories = [];
    private ITruth? _truth;
    private ClusterConfiguration? _cluster;
    private ServiceCatalog? _catalog;

    // The services that need the distributed lock manager (DLM), and the model of the nodes on which it grants locks.
    private ClientService[] _dlmServices = [];
    private KernelDlmModel? _dlmModel;

    // The nodes that clients reach, including those that hang.
    private NodeSet _connected;

    public IReadOnlyList<ClientService> Services => _catalog?.All ?? [];

    /// <summary>The nodes that clients reach, and that do not hang.</summary>
    public NodeSet Responsive { get; private set; }

    private ITruth Truth => _truth ?? throw new InvariantViolation("the run has not begun");

    public ServiceHistory GetHistory(string service)
    {
        if (_histories.TryGetValue(service, out var history)) return history;
        history = new ServiceHistory();
        _histories[service] = history;
        return history;
    }

    public bool IsServed(string service) => !GetHistory(service).Nodes.IsEmpty;

    /// <summary>Updates the histories of the services that the last event may have affected.</summary>
    public void Observe(ITruth truth, Aspect changed)
    {
        _truth = truth;
        var isNewConfiguration = !ReferenceEquals(_cluster, truth.Cluster);
        if (isNewConfiguration) LoadServices(truth.Cluster);
        var mustRefreshNodes = isNewConfiguration || (changed & (Aspect.Machines | Aspect.Scenario)) != 0;
        var haveNodesChanged = false;
        if (mustRefreshNodes) haveNodesChanged = RefreshNodes();
        _dlmModel?.UpdateJoinedNodes();
        if (isNewConfiguration || haveNodesChanged)
        {
            foreach (var service in Services) UpdateHistory(service);
            return;
        }

        // The nodes are unchanged, so update only the services that use a changed resource or the lock manager.
        if ((changed & Aspect.Resources) != 0) UpdateHistoriesOfServicesUsing(truth.ChangedResources);
        foreach (var service in _dlmServices) UpdateHistory(service);
        if ((changed & CommandAspects) == 0) return;

        // A command can end an outage, because a service that is no longer wanted does not count as down.
        foreach (var service in Services)
            if (GetHistory(service.Id).DownSince is not null)
                UpdateHistory(service);
    }

    /// <summary>The outages of a service that began at this time or later, in ticks.</summary>
    public (long From, long Until)[] GetOutagesSince(string service, long time)
    {
        var outages = GetHistory(service).GetOutages(Truth.Now).Where(each => each.From >= time).ToArray();
        for (var i = 0; i < outages.Length; i++)
        {
            // The estimate may move an outage's start earlier, but never into the previous outage.
            var previousOutageEnd = i == 0 ? 0 : outages[i - 1].Until;
            outages[i].From = Math.Max(EstimateRealOutageStart(outages[i].From), previousOutageEnd);
        }

        return outages;
    }

    /// <summary>
    /// Returns the responsive nodes on which the first few resources of a group all run in the required role. The
    /// group's dependencies are ignored.
    /// </summary>
    public NodeSet GetServingNodes(GroupPrefix groupPrefix)
    {
        var nodes = Responsive;
        for (var i = 0; i < groupPrefix.MemberCount && !nodes.IsEmpty; i++)
            nodes &= GetServingNodes(groupPrefix.Group.Members[i], groupPrefix.Role);
        return nodes;
    }

    /// <summary>Returns the nodes on which one resource serves clients in the given role.</summary>
    private NodeSet GetServingNodes(Resource resource, Role role)
    {
        var state = Truth.Resource(resource.Index);
        var holders = state.ActiveOn & _connected;
        // An address that is active on too many connected nodes is usable on none.
        if (holders.Count > resource.MaxActive && resource.IsAddress) return NodeSet.Empty;
        if (role == Role.Started || !resource.IsPromotable) return state.ServingOn;
        var primaries = Truth.Promotion(resource.Index);
        if (role == Role.Unpromoted) return state.ServingOn - primaries.ActiveOn;
        // The primary of a database serves only while it acknowledges commits.
        var committing = (Truth as IServiceTruth)?.FindDatabase(resource.Index)?.Acknowledging ?? primaries.ActiveOn;
        return state.ServingOn & primaries.ServingOn & committing;
    }

    /// <summary>Returns the nodes on which a replica's own resources serve, and its dependencies are met.</summary>
    private NodeSet GetServingNodes(ServiceReplica replica)
    {
        var nodes = GetServingNodes(replica.OwnMembers);
        for (var i = 0; i < replica.Dependencies.Count && !nodes.IsEmpty; i++)
        {
            var dependency = replica.Dependencies[i];
            var providers = NodeSet.Empty;
            for (var j = 0; j < dependency.AnyOf.Count; j++) providers |= GetServingNodes(dependency.AnyOf[j]);
            // A local dependency must run on the serving node. Any other dependency must only run somewhere.
            if (dependency.IsLocal) nodes &= providers;
            else if (providers.IsEmpty) nodes = NodeSet.Empty;
        }

        return nodes;
    }

    /// <summary>Returns the nodes on which some replica serves, and clients can reach it by its addresses.</summary>
    private NodeSet GetServingNodes(ClientService service)
    {
        var nodes = NodeSet.Empty;
        for (var i = 0; i < service.Replicas.Count; i++) nodes |= GetServingNodes(service.Replicas[i]);
        if (service.UsesDlm && _dlmModel is not null) nodes = nodes.Where(_dlmModel.GrantsLocksOn);
        if (service.Addresses.Count == 0) return nodes;

        // Each address must be on some serving node. The addresses of a clone may be on different nodes.
        var addressHolders = NodeSet.Empty;
        foreach (var address in service.Addresses)
        {
            var holder = GetServingNodes(address) & nodes;
            if (holder.IsEmpty) return NodeSet.Empty;
            addressHolders |= holder;
        }

        return addressHolders;
    }

    private void LoadServices(ClusterConfiguration cluster)
    {
        _cluster = cluster;
        _catalog = ServiceCatalog.ForCluster(cluster);
        _dlmServices = [.. _catalog.All.Where(service => service.UsesDlm)];
        if (_dlmServices.Length > 0) _dlmModel ??= new KernelDlmModel(Truth);
    }

    /// <returns>Whether the nodes that clients can use have changed.</returns>
    private bool RefreshNodes()
    {
        var before = (_connected, Responsive);
        _connected = Truth.ReachableNodes;
        Responsive = _connected - Truth.FrozenNodes;
        return before != (_connected, Responsive);
    }

    private void UpdateHistoriesOfServicesUsing(IReadOnlyList<int> resources)
    {
        for (var i = 0; i < resources.Count; i++)
            foreach (var service in _catalog?.GetServicesUsing(resources[i]) ?? [])
                UpdateHistory(service);
    }

    private void UpdateHistory(ClientService service)
    {
        var nodes = GetServingNodes(service);
        var history = GetHistory(service.Id);
        // During an outage, record even unchanged nodes: the outage ends if the service is no longer meant to run.
        if (nodes == history.Nodes && history.DownSince is null) return;
        history.Record(Truth.Now, nodes, shouldRun: !nodes.IsEmpty || service.ShouldRun(Truth));
    }

    /// <summary>
    /// Returns when an outage would have begun on real hardware. A simulated switch cuts the power at the end of its
    /// action, but a real one cuts it first and then verifies. An outage caused by simulated fencing therefore counts
    /// from the request.
    /// </summary>
    private long EstimateRealOutageStart(long outageStart)
    {
        // Only the simulator's times need this correction.
        if (Truth is not IExactTruth) return outageStart;
        var entries = Truth.Fencing.Entries;
        if (entries.FirstOrDefault(each => each.Kind == FencingKind.Cut && each.Time == outageStart)
            is not { } powerCut)
            return outageStart;
        var request = entries.LastOrDefault(each =>
            each.Kind == FencingKind.Asked && each.By == powerCut.By && each.Target == powerCut.Target
                && each.Time <= outageStart);

        // The fence agent sleeps for its configured delay before it switches the node off.
        var delay = Truth.Cluster.Fencing.Where(each => each.Targets.Contains(powerCut.Target))
            .Max(each => each.AgentDelay);
        return request is null ? outageStart : Math.Min(request.Time + delay.Ticks, outageStart);
    }
}
