using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Checks the part of invariant S3 (single-dc) about <c>quorum-scope</c>: a resource is started only in its zone, and
/// only while that zone has quorum.
/// </summary>
internal sealed class ZoneStartChecker(IServiceTruth truth)
{
    private readonly Dictionary<ViewId, NodeSet> _membersByView = [];

    /// <summary>Returns a violation among the actions that have just started, or null.</summary>
    public string? Check()
    {
        for (var i = 0; i < truth.NewlyInstalled.Count; i++)
        {
            var (installer, _, view) = truth.NewlyInstalled[i];
            if (installer == view.Coordinator) _membersByView[view.Id] = view.Nodes;
        }
        for (var i = 0; i < truth.NewlyStartedActions.Count; i++)
        {
            var (node, resource, action, request, _) = truth.NewlyStartedActions[i];
            if (action is not (AgentAction.Start or AgentAction.Promote or AgentAction.MigrateTo)) continue;
            var id = truth.Cluster.Resources[resource].Id;
            // Judge by the cluster file that the coordinator had when it ordered the action.
            if (request.Configuration is not { } file) continue;
            var groupIndex = file.FindGroupWith(id);
            if (groupIndex < 0) continue;
            if (file.Groups[groupIndex] is not { IsScoped: true } group) continue;
            // Use the view in which the action was ordered. A slow disk may delay the action until the coordinator has
            // another view.
            if (!_membersByView.TryGetValue(request.View, out var members)) continue;
            var allowedNodes = ZoneVotes.FindAllowedNodes(group, members | truth.RemoteNodes, isQuorate: true, file);
            if (!allowedNodes.Contains(node))
                return $"{truth.Cluster.NameOf(node)} activates {id} outside the zone {group.QuorumScope}, or without "
                    + "its quorum";
        }

        return null;
    }
}
