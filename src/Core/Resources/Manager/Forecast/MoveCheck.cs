using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Checks whether a move or ban gets a group to run where the operator wants it: by a dry run before the command is
/// accepted, and again once the cluster has settled.
/// </summary>
internal static class MoveCheck
{
    /// <summary>Returns why the move is refused; null if it is to be tried.</summary>
    public static string? WhyRefused(Situation now, OperatorState decisions, OperatorRequest move)
    {
        var word = decisions.WordOn(move.Subject);
        var isAway = move.Action == OperatorAction.Ban;
        // An earlier view has accepted this move, so it can no longer be refused, only withdrawn.
        if (word.Moving == move.Node && word.IsMovingAway == isAway) return null;
        // Refuse, because withdrawing the move would otherwise remove a ban that existed before.
        if (word.Banned.Contains(move.Node))
            return $"it is banned from {now.Configuration.NameOf(move.Node)}; "
                + $"'ocf resource clear {move.Subject}' ends that";
        if (now.Currency != StateCurrency.Current) return null;
        var after = DryRun.OfCommand(now, decisions, move.Action, move.Node, [move.Subject]).After;
        return WhyNotMoved(after, move.Subject, move.Node, isAway);
    }

    /// <summary>Returns why the group does not run as intended; null if it does.</summary>
    /// <param name="isAway">The group is to run on any node but this one.</param>
    public static string? WhyNotMoved(Situation atRest, string id, NodeId node, bool isAway)
    {
        var cluster = atRest.Configuration;
        if (cluster.FindGroup(id) < 0 || !cluster.AllNodes.Contains(node)) return "it or the node has been deleted";
        var group = cluster.Groups[cluster.FindGroup(id)];
        var homes = isAway ? atRest.Table.RunningOn(group.Members[0].Index) : atRest.HomesOf(group);
        var runsAsIntended = !homes.IsEmpty && homes.Contains(node) != isAway;
        if (runsAsIntended) return null;
        if (!atRest.IsWanted[group.Index]) return $"it is disabled; start it with 'ocf resource enable {id}'";
        if (!atRest.IsManaged[group.Index] || cluster.Properties.MaintenanceMode) return OperatorCommands.Unmanaged;
        if ((homes & atRest.Maintenance) is { IsEmpty: false } held && group.CloneOptions is null)
            return $"it runs on {cluster.NameOf(held.Lowest)}, which is in maintenance";
        var destinations = isAway ? cluster.AllNodes - node : NodeSet.Of(node);
        var bans = Explanations.Of(atRest).BansOn(group, destinations);
        var banReasons = string.Join("; ", bans);
        if (banReasons != "") return banReasons;
        if (group.Members.FirstOrDefault(member => !StuckOn(member).IsEmpty) is { } stuck && group.CloneOptions is null)
            return $"the stop of {stuck.Id} on {cluster.NameOf(StuckOn(stuck).Lowest)} has failed; see 'ocf why {id}'";
        var place = isAway ? "another node" : cluster.NameOf(node);
        return $"it cannot {(group.IsPromotable && !isAway ? "be promoted" : "start")} on {place}; see 'ocf why {id}'";

        NodeSet StuckOn(Resource member) => atRest.Table.In(member.Index, ResourceState.StopFailed);
    }
}
