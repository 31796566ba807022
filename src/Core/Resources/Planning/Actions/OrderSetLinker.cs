using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Adds the edges for an order constraint between resource sets to the planner's graph of actions. The members of a set
/// act in sequence or in parallel, and the next set waits for all of them or for any one.
/// </summary>
/// <remarks>
/// A "task" is what the constraint orders, such as start or stop. A resource's "steps" are the actions that this plan
/// has for it, so a resource that is stopped already has no step for the task stop.
/// </remarks>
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
            LinkAfterAnyMember(constraint, earlierMembers, GetTask(earlier), laterMembers, GetTask(later));
            return;
        }

        // The later set waits for all members of the earlier one. The members of a sequential set are already linked
        // to each other, so only the last member of the earlier set, and the first of the later set, need a link.
        foreach (var earlierMember in earlier.Sequential ? earlierMembers.TakeLast(1) : earlierMembers)
            foreach (var laterMember in later.Sequential ? laterMembers.Take(1) : laterMembers)
                if (earlierMember != laterMember)
                    orders.AddConstraint(constraint, earlierMember, GetTask(earlier), laterMember, GetTask(later));
    }

    /// <summary>Makes the later members wait for any one of the earlier members.</summary>
    private void LinkAfterAnyMember(
        OrderConstraint constraint, List<Instance> earlierMembers, string earlierTask, List<Instance> laterMembers,
        string laterTask)
    {
        // A member without a step for its stop or demotion is stopped or demoted already, so nobody needs to wait.
        var isStopOrDemote = earlierTask is "stop" or "demote";
        if (isStopOrDemote && earlierMembers.Exists(member => HasNoStep(member, earlierTask))) return;

        // The gate is a pseudo-action between the two sets. It can run if at least one of the earlier steps can.
        var gate = graph.Add("one-or-more", instance: null, node: null, isRequired: false, minPredecessors: 1);
        foreach (var earlierMember in earlierMembers.SelectMany(each => each.Primitives))
            foreach (var action in orders.GetSteps(earlierMember).GetStepsForTask(earlierTask))
                ClusterAction.Connect(action, gate, Link.Order);
        foreach (var laterMember in laterMembers.SelectMany(each => each.Primitives))
            foreach (var action in orders.GetSteps(laterMember).GetStepsForTask(laterTask))
                ClusterAction.Connect(gate, action, Link.NeedsFirst);

        // A symmetrical order of starts implies the inverse order of the stops. That order gets no edge here, and is
        // only recorded for ImpliedOrders to read.
        if (constraint.Symmetrical && (earlierTask, laterTask) is ("start", "start"))
            orders.AppliedOrders.AddRange(
                from earlierMember in earlierMembers
                from laterMember in laterMembers
                select (laterMember, "stop", earlierMember, "stop"));
    }
}
