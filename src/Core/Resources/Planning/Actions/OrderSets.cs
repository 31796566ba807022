using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Links the steps of an order constraint between resource sets. The members of a set act in sequence or in parallel,
/// and the next set waits for all of them or for any one.
/// </summary>
internal sealed class OrderSets(ClusterState state, ActionGraph graph, OrderReader orders)
{
    public void Read(OrderConstraint constraint)
    {
        Invariant.That(constraint.Sets.Count > 0);
        ResourceSet? previous = null;
        foreach (var set in constraint.Sets)
        {
            var members = Members(set);
            for (var index = 1; index < members.Count && set.Sequential; index++)
                orders.Add(constraint, members[index - 1], TaskOf(set), members[index], TaskOf(set));
            if (previous is not null) Connect(constraint, previous, set);
            previous = set;
        }
    }

    private static string TaskOf(ResourceSet set) => set.Action ?? "start";

    private List<Instance> Members(ResourceSet set) => set.Resources.SelectMany(state.Resolve).ToList();

    private bool HasNoStep(Instance resource, string task) =>
        Array.TrueForAll(resource.Primitives, each => orders.StepsOf(each).Of(task).Length == 0);

    /// <summary>Orders the members of a set after those of the set before it.</summary>
    private void Connect(OrderConstraint constraint, ResourceSet earlier, ResourceSet later)
    {
        Invariant.That(earlier != later);
        var first = Members(earlier);
        var then = Members(later);
        if (!earlier.RequireAll)
        {
            // A stop or a demotion that has no step is done already.
            var isEnding = TaskOf(earlier) is "stop" or "demote";
            if (isEnding && first.Exists(one => HasNoStep(one, TaskOf(earlier)))) return;
            // The gate is a pseudo-action that is possible if any step of the earlier set is.
            var gate = graph.Add("one-or-more", instance: null, node: null, isRequired: false, least: 1);
            foreach (var one in first.SelectMany(each => each.Primitives))
                foreach (var action in orders.StepsOf(one).Of(TaskOf(earlier)))
                    ClusterAction.Connect(action, gate, Link.Order);
            foreach (var other in then.SelectMany(each => each.Primitives))
                foreach (var action in orders.StepsOf(other).Of(TaskOf(later)))
                    ClusterAction.Connect(gate, action, Link.NeedsFirst);
            // The inverse order of the stops is only recorded. No link is added for it.
            if (constraint.Symmetrical && (TaskOf(earlier), TaskOf(later)) is ("start", "start"))
                orders.Applied.AddRange(from one in first from other in then select (other, "stop", one, "stop"));
            return;
        }

        // In a sequential set the last member stands for all before it.
        foreach (var one in earlier.Sequential ? first.TakeLast(1) : first)
            foreach (var other in later.Sequential ? then.Take(1) : then)
                if (one != other)
                    orders.Add(constraint, one, TaskOf(earlier), other, TaskOf(later));
    }
}
