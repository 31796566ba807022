using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Cli;

/// <summary>What has one table in a report: a resource, a group, a clone, or all replicas of a bundle.</summary>
/// <param name="index">Its place among the services.</param>
internal sealed class RehearsedService(int index, IReadOnlyList<ResourceGroup> groups)
{
    public int Index => index;

    public IReadOnlyList<ResourceGroup> Groups => groups;

    public string Id => IdOf(groups[0]);

    public IEnumerable<Resource> Members => groups.SelectMany(group => group.Members.Take(group.StartedMembers));

    /// <summary>The last enabled member of each replica.</summary>
    public IEnumerable<Resource> Lasts => groups.Select(group => group.Members[group.StartedMembers - 1]);

    /// <summary>The member of each replica that dies: one without a monitor, or else the last.</summary>
    public IEnumerable<Resource> Victims => groups.Select(group => group.Members[VictimIndex]);

    public int VictimIndex { get; set; } = Enumerable.Range(0, groups[0].StartedMembers).LastOrDefault(
        i => !groups[0].Members[i].IsWatched && !IsHelper(groups[0].Members[i]), groups[0].StartedMembers - 1);

    public bool NeedsPrimary { get; } = groups[0] is { IsPromotable: true, StaysUnpromoted: false };

    public bool IsReplicated => groups.Count > 1 || groups[0].CloneOptions is { Max: > 1 };

    /// <summary>The service itself, and all that it is placed with or ordered after.</summary>
    public IReadOnlyList<RehearsedService> Needs { get; private set; } = [];

    /// <summary>The kernel's lock manager grants nothing between the loss of a node and its fencing.</summary>
    public bool UsesDlm { get; set; }

    /// <summary>As a condition of a scenario.</summary>
    public string IsUp => NeedsPrimary ? $"promoted({Id}) >= 1"
        : !IsReplicated && groups[0].Members.All(each => each.Started && !IsHelper(each)) ? $"running({Id})"
        : $"({string.Join(" or ", Lasts.Select(last => $"active({last.Id}) >= 1"))})";

    public static string IdOf(ResourceGroup group) => group.Instance?.Owner.Id ?? group.Id;

    /// <summary>Its vendor forbids a monitor, because a recovery would restart the SAP instance behind it.</summary>
    public static bool IsHelper(Resource resource) => RehearsalModels.TypeOf(resource) == "SAPStartSrv";

    public static IReadOnlyList<RehearsedService> In(ClusterConfiguration cluster)
    {
        var services = cluster.Groups.Where(group => group is { Started: true, StartedMembers: > 0 }).GroupBy(IdOf)
            .Select((same, i) => new RehearsedService(i, [.. same])).ToList();
        var byId = services.ToDictionary(service => service.Id);
        var needs = cluster.Colocations.Where(each => each.Score > 0).Select(each => (each.Dependent, each.Primary))
            .Concat(from order in cluster.Orders
                    where order.Kind == OrderKind.Mandatory
                    from first in order.Firsts
                    select (Dependent: order.Then, Primary: first))
            .ToLookup(each => Find(each.Dependent), each => Find(each.Primary));
        foreach (var service in services)
        {
            List<RehearsedService> all = [service];
            for (var i = 0; i < all.Count; i++) all.AddRange([.. needs[all[i]].OfType<RehearsedService>().Except(all)]);
            service.Needs = all;
        }

        return services;

        RehearsedService? Find(string id) =>
            byId.GetValueOrDefault(cluster.FindGroupWith(id) is >= 0 and var group ? IdOf(cluster.Groups[group]) : id);
    }

    /// <summary>Whether the id is its own, or that of a part.</summary>
    public bool Has(string id) => id == Id || groups.Any(group => group.Has(id));

    /// <summary>The shortest interval that watches the resource in its serving role; zero for none.</summary>
    public TimeSpan MonitorOf(Resource member) => member.Watch.Monitors
        .Where(each => each.Role == MonitorRole.Started
            || each.Role == (NeedsPrimary ? MonitorRole.Promoted : MonitorRole.Unpromoted))
        .Select(each => each.Interval).Append(member.Monitor).Where(each => each > TimeSpan.Zero)
        .DefaultIfEmpty().Min();
}
