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
internal sealed class ServiceAvailability
{
    private const Aspect OfCommands = Aspect.Scenario | Aspect.Operators;

    private readonly Dictionary<string, ServiceHistory> _histories = [];
    private ITruth? _truth;
    private ClusterConfiguration? _cluster;
    private ServiceCatalog? _catalog;
    private ClientService[] _usersOfDlm = [];
    private KernelLocks? _locks;
    private NodeSet _connected;

    public IReadOnlyList<ClientService> Services => _catalog?.All ?? [];

    /// <summary>The nodes that clients reach, and that do not hang.</summary>
    public NodeSet Responsive { get; private set; }

    private ITruth Truth => _truth ?? throw new InvariantViolation("the run has not begun");

    public ServiceHistory HistoryOf(string service)
    {
        if (_histories.TryGetValue(service, out var history)) return history;
        history = new ServiceHistory();
        _histories[service] = history;
        return history;
    }

    public bool IsServed(string service) => !HistoryOf(service).Nodes.IsEmpty;

    /// <summary>Updates the histories of the services that the last event may have affected.</summary>
    public void Observe(ITruth truth, Aspect changed)
    {
        _truth = truth;
        var isNew = !ReferenceEquals(_cluster, truth.Cluster);
        if (isNew) Load(truth.Cluster);
        var mustRefreshNodes = isNew || (changed & (Aspect.Machines | Aspect.Scenario)) != 0;
        var haveNodesChanged = false;
        if (mustRefreshNodes) haveNodesChanged = RefreshNodes();
        _locks?.Observe();
        if (isNew || haveNodesChanged)
        {
            foreach (var service in Services) Record(service);
            return;
        }

        if ((changed & Aspect.Resources) != 0) RecordUsersOf(truth.ChangedResources);
        foreach (var service in _usersOfDlm) Record(service);
        if ((changed & OfCommands) == 0) return;

        // A command can end an outage, because a service that is no longer wanted does not count as down.
        foreach (var service in Services)
            if (HistoryOf(service.Id).DownSince is not null)
                Record(service);
    }

    /// <summary>The outages of a service that began at this time or later, in ticks.</summary>
    public (long From, long Until)[] OutagesSince(string service, long time)
    {
        var outages = HistoryOf(service).Outages(Truth.Now).Where(each => each.From >= time).ToArray();
        for (var i = 0; i < outages.Length; i++)
            outages[i].From = Math.Max(RealBeginning(outages[i].From), i == 0 ? 0 : outages[i - 1].Until);
        return outages;
    }

    /// <summary>Returns the nodes on which clients could use the part now, ignoring its dependencies.</summary>
    public NodeSet NodesOf(RunningPart part)
    {
        var nodes = Responsive;
        for (var i = 0; i < part.MemberCount && !nodes.IsEmpty; i++) nodes &= NodesOf(part.Group.Members[i], part.Role);
        return nodes;
    }

    private NodeSet NodesOf(Resource resource, Role role)
    {
        var known = Truth.Resource(resource.Index);
        var holders = known.ActiveOn & _connected;
        // An address that is active on too many connected nodes is usable on none.
        if (holders.Count > resource.MaxActive && resource.IsAddress) return NodeSet.Empty;
        if (role == Role.Started || !resource.IsPromotable) return known.ServingOn;
        var primaries = Truth.Promotion(resource.Index);
        if (role == Role.Unpromoted) return known.ServingOn - primaries.ActiveOn;
        // The primary of a database serves only while it acknowledges commits.
        var committing = (Truth as IServiceTruth)?.Database(resource.Index)?.Acknowledging ?? primaries.ActiveOn;
        return known.ServingOn & primaries.ServingOn & committing;
    }

    private NodeSet NodesOf(ServiceReplica replica)
    {
        var nodes = NodesOf(replica.Own);
        for (var i = 0; i < replica.Needs.Count && !nodes.IsEmpty; i++)
        {
            var need = replica.Needs[i];
            var providers = NodeSet.Empty;
            for (var j = 0; j < need.AnyOf.Count; j++) providers |= NodesOf(need.AnyOf[j]);
            // A local dependency must run on the serving node. Any other must only run somewhere.
            if (need.IsLocal || providers.IsEmpty) nodes &= providers;
        }

        return nodes;
    }

    private NodeSet NodesOf(ClientService service)
    {
        var nodes = NodeSet.Empty;
        for (var i = 0; i < service.Replicas.Count; i++) nodes |= NodesOf(service.Replicas[i]);
        if (service.UsesDlm && _locks is not null) nodes = nodes.Where(_locks.AreGrantedOn);
        if (service.Addresses.Count == 0) return nodes;

        // The addresses of a clone may be on different nodes.
        var addressed = NodeSet.Empty;
        foreach (var address in service.Addresses)
        {
            var holder = NodesOf(address) & nodes;
            if (holder.IsEmpty) return NodeSet.Empty;
            addressed |= holder;
        }

        return addressed;
    }

    private void Load(ClusterConfiguration cluster)
    {
        _cluster = cluster;
        _catalog = ServiceCatalog.Of(cluster);
        _usersOfDlm = [.. _catalog.All.Where(service => service.UsesDlm)];
        if (_usersOfDlm.Length > 0) _locks ??= new KernelLocks(Truth);
    }

    /// <returns>Whether the nodes that clients can use have changed.</returns>
    private bool RefreshNodes()
    {
        var before = (_connected, Responsive);
        _connected = Truth.Connected;
        Responsive = _connected - Truth.Hanging;
        return before != (_connected, Responsive);
    }

    private void RecordUsersOf(IReadOnlyList<int> resources)
    {
        for (var i = 0; i < resources.Count; i++)
            foreach (var service in _catalog?.UsersOf(resources[i]) ?? [])
                Record(service);
    }

    private void Record(ClientService service)
    {
        var nodes = NodesOf(service);
        var history = HistoryOf(service.Id);
        if (nodes == history.Nodes && history.DownSince is null) return;
        history.Record(Truth.Now, nodes, isWanted: !nodes.IsEmpty || service.IsWanted(Truth));
    }

    /// <summary>
    /// Returns when an outage would have begun on real hardware. A simulated switch cuts the power at the end of its
    /// action, but a real one cuts it first and then verifies. An outage caused by simulated fencing therefore counts
    /// from the request.
    /// </summary>
    private long RealBeginning(long from)
    {
        if (Truth is not IExactTruth) return from;
        var entries = Truth.Fencing.Entries;
        if (entries.FirstOrDefault(each => each.Kind == FencingKind.Cut && each.Time == from) is not { } cut)
            return from;
        var asked = entries.LastOrDefault(each =>
            each.Kind == FencingKind.Asked && each.By == cut.By && each.Target == cut.Target && each.Time <= from);
        var delay = Truth.Cluster.Fencing.Where(each => each.Targets.Contains(cut.Target))
            .Max(each => each.AgentDelay);
        return asked is null ? from : Math.Min(asked.Time + delay.Ticks, from);
    }
}
