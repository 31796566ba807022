using System.Runtime.CompilerServices;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>What each start and promotion follows, by the mandatory orders of a configuration (paper 4.4.5).</summary>
/// <remarks>
/// The scheduler takes a failed resource for running if it may not recover it: under maintenance, unmanaged, or frozen
/// for a ticket. That keeps its running dependents up, but would also start the stopped ones without it
/// (nothing-starts-after-what-has-failed-under-maintenance, nothing-starts-after-a-frozen-primary-that-has-failed).
/// </remarks>
internal sealed class Prerequisites
{
    private static readonly ConditionalWeakTable<ClusterConfiguration, Prerequisites> Known = [];

    // By role, which a StopStep names: one of each array must be present.
    private readonly ILookup<int, StopStep[]> _needs;

    private Prerequisites(ClusterConfiguration cluster) => _needs = cluster.Orders
        .Where(order => order.Kind == OrderKind.Mandatory).SelectMany(order => NeedsOf(order, cluster))
        .ToLookup(need => need.Then.Index, need => need.AnyOf);

    /// <returns>What the action follows, if that has failed and has its role on no member; else null.</returns>
    public static int? FailedBefore(int resource, AgentAction action, in Situation situation)
    {
        var table = situation.Table;
        if (action is not (AgentAction.Start or AgentAction.Promote) || !table.HasAny(ResourceState.Failed))
            return null;
        var needs = Known.GetValue(situation.Configuration, static each => new(each))._needs;
        foreach (var anyOf in needs[new StopStep(resource, action == AgentAction.Promote).Index])
        {
            var (failed, isMet) = ((int?)null, false);
            foreach (var (needed, isPromoted) in anyOf)
            {
                var present = isPromoted ? table.In(needed, ResourceState.Promoted) : table.RunningOn(needed);
                isMet |= !present.IsEmpty;
                if (table.In(needed, ResourceState.Failed).Overlaps(situation.Members)) failed ??= needed;
            }

            if (!isMet && failed is not null) return failed;
        }

        return null;
    }

    /// <summary>A symmetrical order of two stops is also one of the two starts, in reverse.</summary>
    private static IEnumerable<(StopStep Then, StopStep[] AnyOf)> NeedsOf(
        OrderConstraint order, ClusterConfiguration cluster)
    {
        var (earlier, later) = (order.FirstAction, order.ThenAction);
        if (!StopOrder.Ends(earlier) && !StopOrder.Ends(later))
            return [(RoleOf(order.Then, 0, later), [.. order.Firsts.Select(first => RoleOf(first, ^1, earlier))])];
        return StopOrder.Ends(earlier) && StopOrder.Ends(later) && order.Symmetrical
            ? order.Firsts.Select(first => (RoleOf(first, 0, earlier), new[] { RoleOf(order.Then, ^1, later) }))
            : [];

        StopStep RoleOf(string id, Index member, string action) => StopOrder.StepOf(cluster, id, member, action);
    }
}
