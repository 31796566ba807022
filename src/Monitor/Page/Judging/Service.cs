using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>What fails over as a whole: the enabled part of a group, a clone or a single resource.</summary>
/// <param name="Nodes">The nodes where all its members run or, for a promotable service, where it is promoted.</param>
internal sealed record Service(string Id, ResourceSummary[] Members, bool NeedsPrimary, string[] Nodes)
{
    public IEnumerable<InstanceSummary> Instances => Members.SelectMany(member => member.Instances);

    public bool IsMigrating => Instances.Any(each => each.State is ResourceState.Departing or ResourceState.Departed);

    /// <summary>
    /// Returns the id of a resource's service. The instances of a unique promotable clone are separate groups, but form
    /// one service because they share a primary.
    /// </summary>
    public static string IdOf(ResourceSummary resource) =>
        resource.InClone is { IsUnique: true, IsPromotable: true } clone ? clone.Id : resource.Group;

    /// <summary>Returns the services that the enabled resources form, by id.</summary>
    public static Dictionary<string, Service> FindAll(Snapshot snapshot)
    {
        // A clone that is configured with no promoted instance is not expected to have a primary.
        var groupsWithoutPrimary =
            snapshot.Inventory?.Clones.Where(each => each.Promoted == 0).Select(each => each.Group)
                .ToHashSet() ?? [];
        return snapshot.Status.Resources.Where(each => !each.IsDisabled).GroupBy(IdOf)
            .ToDictionary(members => members.Key, members =>
                Create(members.Key, [.. members], !groupsWithoutPrimary.Contains(members.Key)));
    }

    private static Service Create(string id, ResourceSummary[] members, bool mayPromote)
    {
        var needsPrimary = mayPromote && members[0].InClone is { IsPromotable: true };
        var nodes = needsPrimary
            ? members.SelectMany(member => member.Instances).Where(each => each.State == ResourceState.Promoted)
                .Select(each => each.Node).Distinct()
            : members.Select(GetActiveNodes).Aggregate((common, next) => common.Intersect(next));
        return new Service(id, members, needsPrimary, [.. nodes]);
    }

    /// <summary>
    /// Returns the nodes where a resource is serving, which includes a replica that is changing its role.
    /// </summary>
    private static IEnumerable<string> GetActiveNodes(ResourceSummary member) =>
        from each in member.Instances
        where each.State.IsRunning() || each.State is ResourceState.Promoting or ResourceState.Demoting
        select each.Node;
}
