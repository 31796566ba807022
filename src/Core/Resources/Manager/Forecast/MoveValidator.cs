using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Checks whether a move or ban gets a group to run where the operator wants it: by a dry run before the command is
/// accepted, and again once the cluster has settled.
/// </summary>
internal static class MoveValidator
{
    /// <summary>Returns why the move is refused; null if it is to be tried.</summary>
    public static string? WhyRefused(Situation situation, OperatorState decisions, OperatorRequest move)
    {
        // The operators' earlier decisions about the group, such as its moves and bans.
        var groupOverride = decisions.WordOn(move.Subject);
        var isBan = move.Action == OperatorAction.Ban;
        // If the coordinator of an earlier view has accepted this same command, the move is already in progress. It can
        // then no longer be refused, only withdrawn.
        if (groupOverride.Moving == move.Node && groupOverride.IsMovingAway == isBan) return null;
        // Refuse if the group is already banned from the node. Otherwise this command might be tried and fail, and its
        // withdrawal would remove the earlier ban too.
        if (groupOverride.Banned.Contains(move.Node))
            return $"it is banned from {situation.Configuration.NameOf(move.Node)}; "
                + $"'ocf resource clear {move.Subject}' ends that";
        // A dry run on an outdated replicated state could be wrong, so the move is tried without one.
        if (situation.StateFreshness != StateFreshness.Current) return null;
        var predicted = DryRun.SimulateCommand(situation, decisions, move.Action, move.Node, [move.Subject]).After;
        return WhyNotMoved(predicted, move.Subject, move.Node, isBan);
    }

    /// <summary>Returns why the group does not run as intended; null if it does.</summary>
    /// <param name="isBan">
    /// True for a ban: the group is to run anywhere but on <paramref name="node"/>. False for a move to that node.
    /// </param>
    public static string? WhyNotMoved(Situation settled, string groupId, NodeId node, bool isBan)
    {
        var cluster = settled.Configuration;
        if (cluster.FindGroup(groupId) < 0 || !cluster.AllNodes.Contains(node))
            return "it or the node has been deleted";
        var group = cluster.Groups[cluster.FindGroup(groupId)];
        // A ban has worked if the group runs somewhere, but not on the node. A move has worked if the node is one of
        // the group's "homes": the nodes where it runs or, for a promotable clone, where it is promoted.
        var hosts = isBan ? settled.Table.RunningOn(group.Members[0].Index) : settled.HomesOf(group);
        var runsAsIntended = !hosts.IsEmpty && (isBan ? !hosts.Contains(node) : hosts.Contains(node));
        if (runsAsIntended) return null;
        // The move has failed. Name the first cause that applies.
        if (!settled.IsWanted[group.Index]) return $"it is disabled; start it with 'ocf resource enable {groupId}'";
        if (!settled.IsManaged[group.Index] || cluster.Properties.MaintenanceMode)
            return OperatorCommandForwarder.UnmanagedMessage;
        // A group that runs on a node in maintenance cannot be stopped there, and so cannot move. A clone need not stop
        // in one place to start in another, so neither this check nor that for a failed stop applies to it.
        var isClone = group.CloneOptions is not null;
        if ((hosts & settled.Maintenance) is { IsEmpty: false } inMaintenance && !isClone)
            return $"it runs on {cluster.NameOf(inMaintenance.Lowest)}, which is in maintenance";
        var destinations = isBan ? cluster.AllNodes - node : NodeSet.Of(node);
        var bans = ScheduleExplainer.Explain(settled).ExplainBans(group, destinations);
        var banReasons = string.Join("; ", bans);
        if (banReasons != "") return banReasons;
        var stuckMember = group.Members.FirstOrDefault(member => !GetNodesWithFailedStop(member).IsEmpty);
        if (stuckMember is not null && !isClone)
            return $"the stop of {stuckMember.Id} on {cluster.NameOf(GetNodesWithFailedStop(stuckMember).Lowest)} "
                + $"has failed; see 'ocf why {groupId}'";
        var detachedHosts =
            settled.AbsentDetached.Where(each => settled.Detached.IsActiveOn(each, group.Members[0].Id));
        if (!detachedHosts.IsEmpty)
            return $"it runs on {cluster.NameOf(detachedHosts.Lowest)}, which has detached; start Ocf there";
        var destination = isBan ? "another node" : cluster.NameOf(node);
        return $"it cannot {(group.IsPromotable && !isBan ? "be promoted" : "start")} on {destination}; see 'ocf "
            + $"why {groupId}'";

        NodeSet GetNodesWithFailedStop(Resource member) => settled.Table.In(member.Index, ResourceState.StopFailed);
    }
}
