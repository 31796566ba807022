using Ocf.Hosting;

namespace Ocf.Scenarios;

/// <summary>The part of S3 about <c>quorum-scope</c>: a resource begins only in its zone, with its quorum.</summary>
internal static class ScopedStarts
{
    public static string? FindOffence(IServiceTruth truth)
    {
        for (var i = 0; i < truth.NewlyBegun.Count; i++)
        {
            var (node, resource, action, order, _) = truth.NewlyBegun[i];
            if (action is not (AgentAction.Start or AgentAction.Promote or AgentAction.MigrateTo)) continue;
            var id = truth.Cluster.Resources[resource].Id;
            if (order.Configuration is not { } file || file.FindGroupWith(id) is not (>= 0 and var index)) continue;
            // A disk may hold an order until its sender has another view, so the members of the order's own count.
            if (file.Groups[index] is { IsScoped: true } group && truth.ViewOf(node) is { } view
                && view.Id == order.View && !ZoneVotes.Admitted(group, view.Nodes, true, file).Contains(node))
                return $"{truth.Cluster.NameOf(node)} activates {id} outside the zone {group.QuorumScope}, or without "
                    + "its quorum";
        }

        return null;
    }
}
