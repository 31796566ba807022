using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>For people: why the coordinator gives an order, as a clause.</summary>
internal static class OrderReasons
{
    public static string Of(in PlannedAction order, in Situation situation, Plan plan)
    {
        Invariant.That(situation.Reported == situation.Members);
        var group = SchedulerModel.Of(situation.Configuration).GroupOf(order.Resource);
        return order.Action is AgentAction.Start or AgentAction.Promote or AgentAction.MigrateFrom
            ? ForArrival(order.Node, group, situation)
            : Failure(order.Node, group, situation) ?? ForDeparture(order, group, situation, plan);
    }

    private static string ForArrival(NodeId node, ResourceGroup group, in Situation situation)
    {
        Invariant.That(situation.Members.Contains(node));
        if (situation.Preferred[group.Index] == node) return "an operator moved it there";
        var text = "no free node has a better score";
        foreach (var other in situation.Configuration.AllNodes - node)
            if (Refusals.Reason(situation, group, other) is { } reason)
                text += $"; {situation.Configuration.NameOf(other)} {reason}";
        return text;
    }

    private static string? Failure(NodeId node, ResourceGroup group, in Situation situation)
    {
        Invariant.That(situation.Members.Contains(node));
        foreach (var member in group.Members)
        {
            var status = situation.Table[node, member.Index];
            if (status.State == ResourceState.Failed || status.Demands > OnFail.Restart)
                return $"{member.Id} failed there ({status.Reason})";
            if (status is { Demands: OnFail.Restart, IsOutdated: true }) return $"{member.Id} has a new definition";
            if (status.Demands == OnFail.Restart) return $"{member.Id} is to be restarted";
        }

        return null;
    }

    private static string ForDeparture(in PlannedAction order, ResourceGroup group, in Situation situation, Plan plan)
    {
        Invariant.That(order.Action is AgentAction.Stop or AgentAction.Demote or AgentAction.MigrateTo);
        var names = situation.Configuration;
        if (!situation.IsWanted[group.Index]) return "it is disabled";
        if (group.Members.ElementAtOrDefault(situation.EnabledMembersOf(group)) is { } disabled
            && disabled.Index <= order.Resource) return $"{disabled.Id} is disabled";
        if (!situation.RunsTwiceOn(group).IsEmpty) return "it runs on several nodes";
        if (Refusals.Reason(situation, group, order.Node) is { } reason) return $"{names.NameOf(order.Node)} {reason}";
        var target = plan.Targets[group.Index];
        if (situation.Preferred[group.Index] is { } wanted && wanted != order.Node
            && (wanted == target || order.Action == AgentAction.Demote))
            return $"an operator moved it to {names.NameOf(wanted)}";
        if (situation.Unsteady.Contains(order.Node) && target is { } steady && !situation.Unsteady.Contains(steady))
            return $"{names.NameOf(order.Node)} is degraded, has a full disk, or was fenced repeatedly";
        if (target is { } better && better != order.Node) return $"{names.NameOf(better)} has the better score";
        return group.CloneOptions is null
            ? "a resource that it depends on, or competes with, stops or starts"
            : "the scores of the instances, or a resource that it depends on, have changed";
    }
}
