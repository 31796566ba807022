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
        var groupOverride = decisions.WordOn(move.Subject);
        var isAway = move.Action == OperatorAction.Ban;
        // An earlier view has accepted this move, so it can no longer be refused, only withdrawn.
        if (groupOverride.Moving == move.Node && groupOverride.IsMovingAway == isAway) return null;
        // Refuse, because withdrawing the move would otherwise remove a ban that existed before.
        if (groupOverride.Banned.Contains(move.Node))
            return $"it is banned from {situation.Configuration.NameOf(move.Node)}; "
                + $"'ocf resource clear {move.Subject}' ends that";
        if (situation.StateFreshness != StateFreshness.Current) return null;
        var after = DryRun.SimulateCommand(situation, decisions, move.Action, move.Node, [move.Subject]).After;
        return WhyNotMoved(after, move.Subject, move.Node, isAway);
    }

    /// <summary>Returns why the group does not run as intended; null if it does.</summary>
    /// <param name="isAway">The group is to run on any node but this one.</param>
    public static string? WhyNotMoved(Situation settled, string groupId, NodeId node, bool isAway)
    {
        var cluster = settled.Configuration;
        if (cluster.FindGroup(groupId) < 0 || !cluster.AllNodes.Contains(node))
            return "it or the node has been deleted";
        var group = cluster.Groups[cluster.FindGroup(groupId)];
        var hosts = isAway ? settled.Table.RunningOn(group.Members[0].Index) : settled.HomesOf(group);
        var runsAsIntended = !hosts.IsEmpty && hosts.Contains(node) != isAway;
        if (runsAsIntended) return null;
        if (!settled.IsWanted[group.Index]) return $"it is disabled; start it with 'ocf resource enable {groupId}'";
        if (!settled.IsManaged[group.Index] || cluster.Properties.MaintenanceMode)
            return OperatorCommandForwarder.UnmanagedMessage;
        if ((hosts & settled.Maintenance) is { IsEmpty: false } inMaintenance && group.CloneOptions is null)
            return $"it runs on {cluster.NameOf(inMaintenance.Lowest)}, which is in maintenance";
        var destinations = isAway ? cluster.AllNodes - node : NodeSet.Of(node);
        var bans = ScheduleExplainer.Explain(settled).ExplainBans(group, destinations);
        var banReasons = string.Join("; ", bans);
        if (banReasons != "") return banReasons;
        if (group.Members.FirstOrDefault(member => !GetNodesWithFailedStop(member).IsEmpty) is { } stuck
            && group.CloneOptions is null)
            return $"the stop of {stuck.Id} on {cluster.NameOf(GetNodesWithFailedStop(stuck).Lowest)} has failed; see "
                + $"'ocf why {groupId}'";
        var destination = isAway ? "another node" : cluster.NameOf(node);
        return $"it cannot {(group.IsPromotable && !isAway ? "be promoted" : "start")} on {destination}; see 'ocf "
            + $"why {groupId}'";

        NodeSet GetNodesWithFailedStop(Resource member) => settled.Table.In(member.Index, ResourceState.StopFailed);
    }
}
