using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Links the steps of an order constraint between resource sets. The members of a set act in sequence or in parallel,
/// and the next set waits for all of them or for any one.
/// </summary>
internal sealed class OrderSetLinker(ClusterState state, ActionGraph graph, OrderLinker orders)
{
    public void LinkSets(OrderConstraint constraint)
    {
        Invariant.That(constraint.Sets.Count > 0);
        ResourceSet? previous = null;
        foreach (var set in constraint.Sets)
        {
            var members = ResolveMembers(set);
            if (set.Sequential)
                for (var index = 1; index < members.Count; index++)
                    orders.AddConstraint(constraint, members[index - 1], GetTask(set), members[index], GetTask(set));
            if (previous is not null) LinkAdjacentSets(constraint, previous, set);
            previous = set;
        }
    }

    private static string GetTask(ResourceSet set) => set.Action ?? "start";

    private List<Instance> ResolveMembers(ResourceSet set) => set.Resources.SelectMany(state.Resolve).ToList();

    private bool HasNoStep(Instance resource, string task) =>
        Array.TrueForAll(resource.Primitives, each => orders.GetSteps(each).GetStepsForTask(task).Length == 0);

    /// <summary>Orders the members of a set after those of the set before it.</summary>
    private void LinkAdjacentSets(OrderConstraint constraint, ResourceSet earlier, ResourceSet later)
    {
        Invariant.That(earlier != later);
        var earlierMembers = ResolveMembers(earlier);
        var laterMembers = ResolveMembers(later);
        if (!earlier.RequireAll)
        {
            // Any one member of the earlier set is enough. A member that has no stop or demotion step has ended
            // already, so the later set need not wait at all.
            var isStopOrDemote = GetTask(earlier) is "stop" or "demote";
            if (isStopOrDemote && earlierMembers.Exists(earlierMember => HasNoStep(earlierMember, GetTask(earlier))))
                return;
            // The gate is a pseudo-action that is possible if any step of the earlier set is.
            var gate = graph.Add("one-or-more", instance: null, node: null, isRequired: false, minPredecessors: 1);
            foreach (var earlierMember in earlierMembers.SelectMany(each => each.Primitives))
                foreach (var action in orders.GetSteps(earlierMember).GetStepsForTask(GetTask(earlier)))
                    ClusterAction.Connect(action, gate, Link.Order);
            foreach (var laterMember in laterMembers.SelectMany(each => each.Primitives))
                foreach (var action in orders.GetSteps(laterMember).GetStepsForTask(GetTask(later)))
                    ClusterAction.Connect(gate, action, Link.NeedsFirst);
            // The inverse order of the stops is only recorded in AppliedOrders. No link is added for it.
            if (constraint.Symmetrical && (GetTask(earlier), GetTask(later)) is ("start", "start"))
                orders.AppliedOrders.AddRange(from earlierMember in earlierMembers from laterMember in laterMembers
                    select (laterMember, "stop", earlierMember, "stop"));
            return;
        }

        // The later set waits for all members of the earlier one. The members of a sequential set are already linked
        // to each other, so only the last member of the earlier set, and the first of the later set, need a link.
        foreach (var earlierMember in earlier.Sequential ? earlierMembers.TakeLast(1) : earlierMembers)
            foreach (var laterMember in later.Sequential ? laterMembers.Take(1) : laterMembers)
                if (earlierMember != laterMember)
                    orders.AddConstraint(constraint, earlierMember, GetTask(earlier), laterMember, GetTask(later));
    }
}
