using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Finds resources that no location constraint allows on any node. In an opt-in cluster, which has
/// <c>symmetric-cluster=false</c>, such resources never run.
/// </summary>
internal static class OptInWithoutNode
{
    public static Check Check { get; } = new("opt-in-without-node", Find);

    private static IEnumerable<Mistake> Find(ClusterModel model)
    {
        if (model.FindOption("symmetric-cluster") is not { } symmetric || Written.IsTrue(symmetric)) return [];

        // A constraint on a member of a group or clone counts for the top-level resource that contains the member.
        var allowedResources =
            model.Locations.Where(each => each.Location.Score >= 0).Select(each => each.Resource.Outermost);
        return from resource in model.Resources.Where(each => each.Parent is null).Except(allowedResources)
               select Mistake.Error(
                       new(resource),
                       $"no constraint lets '{resource.Id}' run anywhere, and symmetric-cluster is false",
                       "add an rsc_location with a score of 0 or more for each node that may run it")
                   .WithClusterFileRemedy("name the nodes that may run it under 'prefer'");
    }
}
