using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>A service as the target of a rehearsal's faults. Each service has one table in the report.</summary>
/// <param name="index">The position in the list of the cluster's services.</param>
/// <remarks>
/// A service has one or more replicas. Each replica is a resource group, and "members" here means the resources of
/// these groups, not nodes. Only the first <c>StartedMembers</c> resources of a group are enabled.
/// </remarks>
internal sealed class RehearsedService(int index, ClientService service)
{
    public int Index => index;

    /// <summary>The resource group of each replica.</summary>
    public IReadOnlyList<ResourceGroup> Groups { get; } = [.. service.Replicas.Select(each => each.OwnMembers.Group)];

    public string Id => service.Id;

    /// <summary>The enabled resources of all replicas.</summary>
    public IEnumerable<Resource> Members => Groups.SelectMany(group => group.Members.Take(group.StartedMembers));

    /// <summary>The address resources that are placed with the service without being its members.</summary>
    public IEnumerable<Resource> Addresses => service.Addresses.SelectMany(address => address.Members);

    /// <summary>The last enabled member of each replica.</summary>
    public IEnumerable<Resource> LastMembers => Groups.Select(group => group.Members[group.StartedMembers - 1]);

    /// <summary>
    /// The member of each replica that the rehearsal kills: the one whose death takes longest to notice.
    /// </summary>
    public IEnumerable<Resource> Victims => Groups.Select(group => group.Members[VictimIndex]);

    /// <summary>The position of the victim within each replica's group. See <see cref="Victims"/>.</summary>
    public int VictimIndex { get; set; } = FindVictimIndex(service.Replicas[0].OwnMembers.Group, service.NeedsPrimary);

    public bool NeedsPrimary => service.NeedsPrimary;

    public bool IsReplicated => Groups.Count > 1 || FirstGroup.CloneOptions is { Max: > 1 };

    /// <summary>
    /// This service, and each service that it is colocated with or must start after, directly or indirectly.
    /// </summary>
    public IReadOnlyList<RehearsedService> Dependencies { get; private set; } = [];

    /// <inheritdoc cref="ClientService.UsesDlm"/>
    public bool UsesDlm => service.UsesDlm;

    /// <summary>The scenario condition that holds while the service is up.</summary>
    public string UpCondition => $"served({LastMembers.First().Id})";

    private ResourceGroup FirstGroup => Groups[0];

    /// <summary>
    /// Returns whether the resource is an SAP helper. Its vendor forbids a monitor, because a recovery would restart
    /// the SAP instance behind it.
    /// </summary>
    public static bool IsSapHelper(Resource resource) => resource.AgentType == "SAPStartSrv";

    /// <summary>Creates the cluster's services, and fills in the <see cref="Dependencies"/> of each.</summary>
    public static IReadOnlyList<RehearsedService> ListFor(ClusterConfiguration cluster)
    {
        var services =
            ServiceCatalog.ForCluster(cluster).All.Select((each, i) => new RehearsedService(i, each)).ToList();
        var byId = services.ToDictionary(service => service.Id);
        var colocated = cluster.Colocations.Where(each => each.Score > 0)
            .Select(each => (each.Dependent, each.Primary));
        var ordered =
            from order in cluster.Orders
            where order.Kind == OrderKind.Mandatory
            from first in order.Firsts
            select (Dependent: order.Then, Primary: first);
        var directDependencies =
            colocated.Concat(ordered).ToLookup(each => FindService(each.Dependent), each => FindService(each.Primary));
        foreach (var service in services)
        {
            // The list grows during the loop, until it holds the transitive closure of the dependencies.
            List<RehearsedService> closure = [service];
            for (var i = 0; i < closure.Count; i++)
                closure.AddRange([.. directDependencies[closure[i]].OfType<RehearsedService>().Except(closure)]);
            service.Dependencies = closure;
        }

        return services;

        // Returns the service that a constraint's resource id refers to, or null if it belongs to none.
        RehearsedService? FindService(string id)
        {
            var groupIndex = cluster.FindGroupWith(id);
            return byId.GetValueOrDefault(
                groupIndex >= 0 ? ClientService.GetServiceId(cluster.Groups[groupIndex]) : id);
        }
    }

    /// <summary>
    /// Returns whether clients lose this service when <paramref name="other"/> stops: either <paramref name="other"/>
    /// is a dependency, or it contains one of this service's addresses.
    /// </summary>
    public bool DependsOn(RehearsedService other) =>
        Dependencies.Contains(other) || Addresses.Any(address => other.ContainsResource(address.Id));

    /// <summary>Whether the id names this service, a resource of its groups, or one of its addresses.</summary>
    public bool ContainsResourceOrAddress(string id) =>
        ContainsResource(id) || Addresses.Any(address => address.Id == id);

    /// <summary>Whether the id names this service or a resource of its groups.</summary>
    public bool ContainsResource(string id) => id == Id || Groups.Any(group => group.Has(id));

    /// <summary>
    /// Returns the shortest interval of the monitors that run while the resource serves clients; zero if none does.
    /// </summary>
    public TimeSpan GetMonitorInterval(Resource member) => GetMonitorInterval(member, NeedsPrimary);

    private static TimeSpan GetMonitorInterval(Resource member, bool needsPrimary)
    {
        var servingRole = needsPrimary ? MonitorRole.Promoted : MonitorRole.Unpromoted;
        var intervals = member.Watch.Monitors
            .Where(each => each.Role == MonitorRole.Started || each.Role == servingRole)
            .Select(each => each.Interval)
            .Append(member.Monitor);
        return intervals.Where(each => each > TimeSpan.Zero).DefaultIfEmpty().Min();
    }

    /// <summary>
    /// Returns the index of the member whose death takes longest to notice. In a tie, it is the last such member.
    /// </summary>
    private static int FindVictimIndex(ResourceGroup group, bool needsPrimary)
    {
        return Enumerable.Range(0, group.StartedMembers).Reverse().MaxBy(index => TimeToNotice(group.Members[index]));

        TimeSpan TimeToNotice(Resource member)
        {
            // A death is noticed once the configured number of monitors has failed.
            if (member.IsWatched) return GetMonitorInterval(member, needsPrimary) * member.Watch.Failures;

            // The death of an unmonitored resource is never noticed. An SAP helper is unmonitored on purpose, so it
            // ranks last as a victim.
            return IsSapHelper(member) ? TimeSpan.Zero : TimeSpan.MaxValue;
        }
    }
}
