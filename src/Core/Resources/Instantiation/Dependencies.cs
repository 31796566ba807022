using System.Runtime.CompilerServices;
using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The position of a resource in the stop order, derived from groups and order constraints. It is stored with the
/// resource, because the configuration no longer describes an orphan (a deleted resource that may still run).
/// </summary>
/// <param name="Prerequisites">The ids of the resources that stop after this one, nearest first.</param>
/// <param name="Dependents">The ids of the resources that stop before this one, nearest first.</param>
/// <param name="Users">
/// A bit mask in which bit i stands for <c>Dependents[i]</c>. It marks the "users": the dependents that cannot run
/// without this resource, because a chain of groups and mandatory orders makes them need it.
/// </param>
/// <param name="PromotedUsers">
/// The same kind of mask, for the dependents that need this resource only in their promoted role.
/// </param>
[Wire, Since(FeatureLevel.Definitions)]
internal sealed partial record Dependencies(
    [Max(Dependencies.MaxListLength, WireBounds.Id)] IReadOnlyList<string> Prerequisites,
    [Max(Dependencies.MaxListLength, WireBounds.Id)] IReadOnlyList<string> Dependents,
    [Since(FeatureLevel.OrphanUsers)] ulong Users = 0,
    [Since(FeatureLevel.OrphanUsers)] ulong PromotedUsers = 0)
{
    /// <summary>
    /// The maximum length of each list. A longer chain is still stopped in order, because each of its resources names
    /// its neighbours.
    /// </summary>
    public const int MaxListLength = 32;

    private static readonly ConditionalWeakTable<ClusterConfiguration, Dependencies[]> Cache = [];

    public static Dependencies ForResource(Resource resource, ClusterConfiguration configuration) =>
        Cache.GetValue(configuration, ComputeAll)[resource.Index];

    /// <summary>
    /// Returns a copy with the new ids of renamed resources. The old ids are appended, because an instance may still
    /// run under its old id.
    /// </summary>
    /// <param name="renamed">Maps old ids to new ones.</param>
    public Dependencies WithNewIds(IReadOnlyDictionary<string, string> renamed)
    {
        return this with { Prerequisites = Translate(Prerequisites), Dependents = Translate(Dependents) };

        string[] Translate(IReadOnlyList<string> ids) =>
            [.. ids.Select(id => renamed.GetValueOrDefault(id, id)).Concat(ids.Where(renamed.ContainsKey))
                .Take(MaxListLength)];
    }

    /// <summary>
    /// Returns the roles that must end before this resource stops, omitting resources that the configuration lacks.
    /// </summary>
    public IEnumerable<ResourceRole> FindUsers(ClusterConfiguration configuration)
    {
        foreach (var (position, id) in Dependents.Index())
        {
            if (configuration.FindResource(id) is not (>= 0 and var resource)) continue;
            var bit = 1UL << position;
            if ((Users & bit) != 0) yield return new ResourceRole(resource);
            if ((PromotedUsers & bit) != 0) yield return new ResourceRole(resource, IsPromoted: true);
        }
    }

    /// <summary>Computes the dependencies of every resource, by resource index.</summary>
    /// <remarks>
    /// For example, take a mandatory order "start disk, then db". The two stop in reverse, so the stop order has an
    /// edge whose <c>First</c> is the stop of db, and whose <c>Then</c> is the stop of disk. That makes disk a
    /// prerequisite of db, and db a dependent and a user of disk.
    /// </remarks>
    private static Dependencies[] ComputeAll(ClusterConfiguration configuration)
    {
        // Each edge says that its First step (a stop or a demotion) must finish before its Then step begins.
        var edges = StopOrder.ForConfiguration(configuration).Edges;
        // By resource: the resources that stop directly after it, and those that stop directly before it.
        var directPrerequisites = edges.ToLookup(edge => edge.First.Resource, edge => edge.Then.Resource);
        var directDependents = edges.ToLookup(edge => edge.Then.Resource, edge => edge.First.Resource);
        // The resources that an order constraint lists as alternatives, as in "start C after A or B". A group is
        // represented by its last member (^1).
        var alternatives = new SortedSet<int>(
            from order in configuration.Orders
            where order.Sets.Count > 0
            from id in order.Firsts
            select StopOrder.GetStep(configuration, id, member: ^1, "stop").Resource);
        // The mandatory edges, by the resource that is needed. Alternatives are left out: C can run without A.
        var userEdges = edges.Where(edge => edge.IsMandatory && !alternatives.Contains(edge.Then.Resource))
            .ToLookup(edge => edge.Then.Resource);
        return [.. configuration.Resources.Select(ComputeDependencies)];

        Dependencies ComputeDependencies(Resource resource)
        {
            var dependents = FindReachable(configuration, resource, directDependents);
            var userSteps = FindTransitiveUsers(resource);
            return new Dependencies(
                FindReachable(configuration, resource, directPrerequisites), dependents,
                BuildUserMask(isPromoted: false), BuildUserMask(isPromoted: true));

            // Sets the bit of each user's position in dependents. A user that the truncated list lacks gets no bit.
            ulong BuildUserMask(bool isPromoted) => userSteps.Where(user => user.IsDemotion == isPromoted)
                .Select(user => Array.IndexOf(dependents, configuration.Resources[user.Resource].Id))
                .Where(position => position >= 0)
                .Aggregate(0UL, (bits, position) => bits | (1UL << position));
        }

        // Returns the resource's own stop, followed by the stops and demotions of its direct and indirect users.
        // Indirect users are included, because the change that deletes the resource may also remove the constraints
        // that lead to them. The limit is twice MaxListLength, because a user may have both a stop and a demotion.
        List<StopStep> FindTransitiveUsers(Resource resource)
        {
            var userSteps = new List<StopStep> { new(resource.Index) };
            for (var i = 0; i < userSteps.Count; i++)
            {
                // The list is also the queue of a breadth-first search: add the steps that must precede step i.
                foreach (var edge in userEdges[userSteps[i].Resource]
                    .TakeWhile(_ => userSteps.Count <= 2 * MaxListLength))
                {
                    // Skip an edge that must precede only the resource's stop if step i merely demotes the resource.
                    // A stop includes a demotion, so all edges apply to a stop.
                    var isAffected = edge.Then.IsDemotion || !userSteps[i].IsDemotion;
                    if (isAffected && !userSteps.Contains(edge.First)) userSteps.Add(edge.First);
                }
            }

            return userSteps;
        }
    }

    /// <summary>A breadth-first search that returns at most <c>MaxListLength</c> ids, nearest first.</summary>
    private static string[] FindReachable(
        ClusterConfiguration configuration, Resource from, ILookup<int, int> neighbours)
    {
        var found = new List<int> { from.Index };
        for (var i = 0; i < found.Count; i++)
            foreach (var each in neighbours[found[i]].TakeWhile(_ => found.Count <= MaxListLength))
                if (!found.Contains(each))
                    found.Add(each);
        return [.. found.Skip(1).Select(index => configuration.Resources[index].Id)];
    }
}
