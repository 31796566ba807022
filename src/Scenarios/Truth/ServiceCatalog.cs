using System.Runtime.CompilerServices;
using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Derives the client-facing services from a configuration. Their dependencies follow from the mandatory colocation
/// and order constraints.
/// </summary>
/// <remarks>
/// For example, the group [fs, db] is ordered after the clone "storage", and the address "vip" is colocated with the
/// group. The group is then a service that depends on storage, and clients reach it at vip. The terms are:
/// <list type="bullet">
/// <item>A part (<see cref="GroupPrefix"/>) is the first N members of a group, in a role. A constraint that names fs
/// means the part [fs], and a constraint that names db or the group means the part [fs, db].</item>
/// <item>A dependency lists alternative parts, of which one must run. If the dependency is local, that part must run on
/// the service's own node.</item>
/// <item>An address is a group that consists only of IP addresses.</item>
/// <item>A replica is one group of a service, with its dependencies. Only a globally unique clone has several.</item>
/// </list>
/// </remarks>
internal sealed class ServiceCatalog
{
    /// <summary>
    /// Only this many of the nearest dependencies count, because a long chain of orders would cost quadratic time.
    /// </summary>
    private const int MaxDependencies = 64;

    private static readonly ConditionalWeakTable<ClusterConfiguration, ServiceCatalog> Cache = [];

    private readonly ILookup<string, GroupPrefix> _partsByName;

    // By group index: the group's dependencies, each with the role of the group to which it applies.
    private readonly ILookup<int, (Role DependentRole, ServiceDependency Need)> _dependenciesByGroup;

    // By service id: the addresses that are colocated with it, each with the role that it follows.
    private readonly ILookup<string, (Role PrimaryRole, GroupPrefix Address)> _addressesByService;
    private readonly ILookup<int, ClientService> _servicesByResource;

    private ServiceCatalog(ClusterConfiguration cluster)
    {
        _partsByName = cluster.Groups.SelectMany(GetNamedParts).ToLookup(each => each.Name, each => each.Part);
        _dependenciesByGroup =
            cluster.Colocations.SelectMany(GetDependencies).Concat(cluster.Orders.SelectMany(GetDependencies))
                .ToLookup(each => each.Group, each => (each.DependentRole, each.Need));
        _addressesByService = cluster.Colocations.SelectMany(GetColocatedAddresses)
            .ToLookup(each => each.Service, each => (each.PrimaryRole, each.Address));
        All = [.. cluster.Groups.Where(IsEnabled).GroupBy(ClientService.GetServiceId).Select(CreateService)];
        var resourceUses =
            from service in All
            from resource in service.Parts.SelectMany(part => part.Members).Select(member => member.Index).Distinct()
            select (Resource: resource, Service: service);
        _servicesByResource = resourceUses.ToLookup(each => each.Resource, each => each.Service);
    }

    /// <summary>All services, except those that the configuration disables.</summary>
    public IReadOnlyList<ClientService> All { get; }

    public static ServiceCatalog ForCluster(ClusterConfiguration cluster) =>
        Cache.GetValue(cluster, static each => new ServiceCatalog(each));

    /// <summary>The services that have the resource among their parts.</summary>
    public IEnumerable<ClientService> GetServicesUsing(int resource) => _servicesByResource[resource];

    private static bool IsEnabled(ResourceGroup group) => group is { Started: true, StartedMembers: > 0 };

    /// <summary>
    /// Returns the names by which constraints can refer to the group, each with the part that it means. Naming a member
    /// includes the members before it.
    /// </summary>
    private static IEnumerable<(string Name, GroupPrefix Part)> GetNamedParts(ResourceGroup group)
    {
        // StartedMembers is the number of members before the group's first disabled member.
        var wholeGroup = new GroupPrefix(group, Math.Max(1, group.StartedMembers), Role.Started);
        yield return (group.Id, wholeGroup);
        // The id of a globally unique clone names each of its instances.
        if (group.Instance is { Owner.Id: var owner }) yield return (owner, wholeGroup);
        foreach (var (position, member) in group.Members.Index().Where(each => each.Item.Id != group.Id))
            yield return (member.Id, wholeGroup with { MemberCount = position + 1 });
    }

    private static Role GetRoleAfter(string action) => action == "promote" ? Role.Promoted : Role.Started;

    private IEnumerable<(int Group, Role DependentRole, ServiceDependency Need)> GetDependencies(
        ColocationConstraint colocation)
    {
        var isMandatory = colocation.Score >= Score.Infinity;
        // An address that merely prefers the node of a promoted instance still depends on that instance, because the
        // address is useless without it.
        var prefersPromotedInstance = colocation is { Score: > 0, PrimaryRole: Role.Promoted };
        // A colocation by node attribute allows any node with the same value, so its dependency is not local.
        var dependency =
            CreateDependency([colocation.Primary], colocation.PrimaryRole, isLocal: colocation.NodeAttribute is null);
        return from part in _partsByName[colocation.Dependent]
               where isMandatory || (prefersPromotedInstance && IsAddress(part))
               select (part.Group.Index, colocation.DependentRole, dependency);
    }

    /// <summary>
    /// Returns the dependencies that an order implies. An asymmetrical order implies none, because the later resource
    /// keeps running when the first one stops.
    /// </summary>
    private IEnumerable<(int Group, Role DependentRole, ServiceDependency Need)> GetDependencies(OrderConstraint order)
    {
        var isStrictStartOrder = order is
        {
            Kind: OrderKind.Mandatory, Symmetrical: true, FirstAction: "start" or "promote",
            ThenAction: "start" or "promote",
        };
        if (!isStrictStartOrder) return [];
        var dependency = CreateDependency(order.Firsts, GetRoleAfter(order.FirstAction), isLocal: false);
        return _partsByName[order.Then].Select(part => (part.Group.Index, GetRoleAfter(order.ThenAction), dependency));
    }

    private ServiceDependency CreateDependency(IEnumerable<string> names, Role role, bool isLocal) => new(
        [
            .. from name in names
               from part in _partsByName[name]
               select part with { Role = role is Role.Promoted or Role.Unpromoted ? role : Role.Started },
        ], isLocal);

    /// <summary>
    /// Returns the addresses that the colocation ties to a service, each with the role that it follows.
    /// </summary>
    private IEnumerable<(string Service, Role PrimaryRole, GroupPrefix Address)> GetColocatedAddresses(
        ColocationConstraint colocation) =>
        from address in _partsByName[colocation.Dependent]
        where IsAddress(address) && IsEnabled(address.Group) && colocation.NodeAttribute is null
        where colocation.Score >= Score.Infinity || colocation is { Score: > 0, PrimaryRole: Role.Promoted }
        from primary in _partsByName[colocation.Primary].Take(1)
        select (ClientService.GetServiceId(primary.Group), colocation.PrimaryRole, address);

    private static bool IsAddress(GroupPrefix part) => part.Group.Members.All(member => member.IsAddress);

    private ClientService CreateService(IGrouping<string, ResourceGroup> groups)
    {
        var role = groups.First() is { IsPromotable: true, StaysUnpromoted: false } ? Role.Promoted : Role.Started;
        var replicas = groups.Select(group => CreateReplica(new GroupPrefix(group, group.StartedMembers, role)));
        // A promotable service has only the addresses that follow its primary. An address that follows a standby is a
        // service of its own.
        var addresses = _addressesByService[groups.Key]
            .Where(each => role != Role.Promoted || each.PrimaryRole == Role.Promoted);
        return new ClientService(groups.Key, [.. replicas], [.. addresses.Select(each => each.Address)]);
    }

    /// <summary>
    /// Collects the transitive dependencies of a part, breadth first. Each is visited once, because constraints may
    /// form a cycle.
    /// </summary>
    private ServiceReplica CreateReplica(GroupPrefix root)
    {
        // The first entry is the part itself. It only starts the search, and is left out of the result.
        List<ServiceDependency> dependencies = [new([root], IsLocal: true)];
        var seen = new HashSet<ServiceDependency>();
        for (var i = 0; i < dependencies.Count && dependencies.Count <= MaxDependencies; i++)
        {
            // No single one of several alternatives is required, so their dependencies are not required either.
            if (dependencies[i].AnyOf is not [var part]) continue;
            foreach (var (dependentRole, dependency) in _dependenciesByGroup[part.Group.Index])
            {
                // A dependency of the promoted or unpromoted role applies only to a part in that role.
                var applies = dependentRole is not (Role.Promoted or Role.Unpromoted) || dependentRole == part.Role;
                if (!applies || dependency.AnyOf.Count == 0) continue;
                var isNew = seen.Add(dependency);
                if (!isNew) continue;
                // A dependency is local to the root only if each link of the chain is.
                dependencies.Add(dependency with { IsLocal = dependency.IsLocal && dependencies[i].IsLocal });
            }
        }

        return new ServiceReplica(root, dependencies[1..]);
    }
}
