using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>For people: node by node, why it may not run a group.</summary>
public static class Refusals
{
    public static string Describe(in Situation situation, ResourceGroup group)
    {
        var text = "no node may run it: ";
        var first = true;
        foreach (var node in situation.Configuration.AllNodes)
        {
            if (!first) text += "; ";
            first = false;
            var reason = Reason(situation, group, node)
                ?? (situation.Condemned.Contains(node) ? "is to be fenced"
                    : situation.Maintenance.Contains(node) ? "is in maintenance"
                    : "is ruled out by a resource that it depends on");
            text += $"{situation.Configuration.NameOf(node)} {reason}";
        }

        return text;
    }

    /// <summary>Why a group runs in one place although an operator moved it to another.</summary>
    public static string DescribeMove(in Situation situation, ResourceGroup group, NodeId place, NodeId wanted)
    {
        Invariant.That(place != wanted);
        var names = situation.Configuration;
        var reason = Reason(situation, group, wanted) is { } why ? $": {names.NameOf(wanted)} {why}" : "";
        return $"it runs on {names.NameOf(place)}{reason}";
    }

    /// <summary>Null if nothing that is known of the node keeps the group from it.</summary>
    public static string? Reason(in Situation situation, ResourceGroup group, NodeId node)
    {
        if (!situation.Members.Contains(node)) return "is not in the view";
        if (situation.Locked.Contains(node)) return "is locked";
        if (situation.Standby.Contains(node)) return "is in standby";
        if (situation.Leaving.Contains(node)) return "is leaving";
        if (situation.StandbyByFailure.Contains(node)) return "is in standby after a failure";
        if (group.Scores[node.Index] < 0) return "is forbidden by its score";
        if (WhatIsWritten(situation.Configuration, group, node) is { } written) return written;
        if (ScopeRules.IsLost(group, situation)) return $"lacks the quorum of the zone {group.QuorumScope}";
        if (situation.Banned[group.Index].Contains(node)) return "is banned by an operator, until 'unmove'";
        if (situation.Configuration.Properties.StopAllResources) return "is ruled out by stop-all-resources";
        if (situation.LockOn(group) is { } held && held.Forbids(situation))
            return $"is ruled out by {(held.Node is null ? "multiple-active" : "shutdown-lock")}";
        if (InstanceLimits.FullFor(group, situation).Contains(node))
            return $"has as many instances of {group.Instance?.Owner.Id} as one node may";
        if (MissingTicket(situation, group) is { } ticket) return $"may run it only with the ticket {ticket}";
        foreach (var member in group.Members)
        {
            if (!situation.Table.BannedOn(member.Index).Contains(node)) continue;
            var status = situation.Table[node, member.Index];
            Invariant.That(status.FailCount > 0 || status.Ban != ResourceBan.None);
            return status.FailCount switch
            {
                0 => $"cannot run {member.Id} ({status.Reason})",
                1 => $"is banned after a failure of {member.Id} ({status.Reason})",
                _ => $"is banned after {status.FailCount} failures of {member.Id} ({status.Reason})",
            };
        }

        return situation.Facts is { } facts ? WhatIsSaid(situation, group, node, facts[node.Index]) : null;
    }

    /// <summary>A ticket that the group needs to run at all, and that this cluster does not hold.</summary>
    internal static string? MissingTicket(in Situation situation, ResourceGroup group)
    {
        var configuration = situation.Configuration;
        Invariant.That(group.Index < configuration.Groups.Count);
        foreach (var each in configuration.Tickets)
        {
            if (each.Role == Role.Promoted || !group.Has(each.Resource)) continue;
            if (!situation.Tickets.Any(held => held.Id == each.Ticket && !held.Standby)) return each.Ticket;
        }

        return null;
    }

    /// <summary>Null if no location that names nodes keeps the group from this one.</summary>
    internal static string? WhatIsWritten(ClusterConfiguration configuration, ResourceGroup group, NodeId node)
    {
        Invariant.That(group.Scores[node.Index] >= 0);
        if (ScopeRules.Outside(group, configuration).Contains(node)) return $"is outside the zone {group.QuorumScope}";
        if (configuration.UnprobedBy(group).Contains(node)) return "is ruled out by resource-discovery";
        var fitting = configuration.Locations.Where(each => each.Role != Role.Promoted
            && (each.Node ?? configuration.NameOf(node)) == configuration.NameOf(node)
            && group.Has(each.Resources[0])).ToList();
        if (fitting.Find(each => each.Score <= Score.MinusInfinity) is { } ban) return $"is ruled out by '{ban.Id}'";
        return configuration.Properties.SymmetricCluster || group.Scores[node.Index] > 0 || fitting.Count > 0
            ? null
            : "is named by no location of it, and symmetric-cluster is false";
    }

    /// <summary>Null if nothing that is said of the node keeps the group from it.</summary>
    internal static string? WhatIsSaid(
        in Situation situation, ResourceGroup group, NodeId node, IReadOnlyList<(string Name, string Value)> facts)
    {
        var configuration = situation.Configuration;
        var said = FixedFacts.Of(configuration.Nodes[node.Index]);
        foreach (var (name, value) in facts) said = said.And([new(name, value)]);
        Invariant.That(said["#uname"] == configuration.NameOf(node)); // No attribute overrides what is fixed.
        var context = new RuleContext(situation.Date) { NodeAttributes = said };
        if (configuration.Properties.NodeHealthStrategy != NodeHealthStrategy.None)
        {
            var health = new NodeHealth(
                new ClusterOptions(context.Evaluate(SchedulerModel.Of(configuration).Input.Options)));
            // A resource that runs there has its stickiness to set against poor health.
            var stays = situation.Table[node, group.Members[0].Index].State.IsRunning();
            var own = Score.Add(group.Scores[node.Index], stays ? group.TotalStickiness : 0);
            if (Score.Add(own, health.ScoreOf(said)) < 0)
                return health.Complaints(said) is { Length: > 0 } text ? $"has {text}" : "has too little health";
        }

        foreach (var location in configuration.Locations)
            if (location is { Role: not Role.Promoted, Rules: [{ Score: <= Score.MinusInfinity } rule] }
                && location.Resources.Any(group.Has) && context.Holds(rule))
                return $"is ruled out by '{location.Id}'";
        return null;
    }
}
