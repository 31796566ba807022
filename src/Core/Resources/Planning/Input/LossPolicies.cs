using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>Which <c>loss-policy</c> the scheduler applies to a resource that lacks its ticket (paper 4.4.5).</summary>
internal static class LossPolicies
{
    private const string Freeze = "freeze";
    private const string Stop = "stop";

    /// <summary>Returns the constraints with the policies that apply now; the same list if none differs.</summary>
    public static IReadOnlyList<TicketConstraint> GetEffectiveConstraints(
        IReadOnlyList<TicketConstraint> constraints, in Situation situation)
    {
        TicketConstraint[]? changed = null;
        for (var i = 0; i < constraints.Count; i++)
        {
            var policy = GetEffectivePolicy(constraints[i], situation);
            if (policy == constraints[i].LossPolicy) continue;
            changed ??= [.. constraints];
            changed[i] = constraints[i] with { LossPolicy = policy };
        }
        return changed ?? constraints;
    }

    /// <summary>Whether the scheduler leaves the group as it is because a ticket is missing.</summary>
    public static bool IsFrozen(ResourceGroup group, in Situation situation)
    {
        foreach (var ticket in situation.Configuration.Tickets)
            if (group.Has(ticket.Resource) && GetEffectivePolicy(ticket, situation) == Freeze
                && !situation.Tickets.Any(held => held.Id == ticket.Ticket && held.Granted))
                return true;
        return false;
    }

    /// <summary>
    /// Returns the policy in force. A ticket whose state is unknown freezes its resources, so nothing starts or stops.
    /// </summary>
    private static string GetEffectivePolicy(TicketConstraint ticket, in Situation situation)
    {
        if (!situation.AreTicketsKnown || situation.PendingTickets.Contains(ticket.Ticket)) return Freeze;
        return ticket.LossPolicy == Freeze && HasOnlyFailedProbes(ticket, situation) ? Stop : ticket.LossPolicy;
    }

    /// <summary>
    /// Whether the group of the ticket's resource counts as active only because its probes failed. A failed probe
    /// leaves the state Failed (later Stopping) with a fail count of zero. Such a group is stopped and not frozen,
    /// because it was never seen running. If it were frozen, it would block its node for other resources until an
    /// operator acts (scenario <c>a-failed-probe-of-a-frozen-resource-blocks-no-other</c>).
    /// </summary>
    private static bool HasOnlyFailedProbes(TicketConstraint ticket, in Situation situation)
    {
        var cluster = situation.Configuration;
        var hasFailedProbe = false;
        var groupIndex = cluster.FindGroupWith(ticket.Resource);
        // The status table has no entry for a node that has detached, and that node may really run the group.
        if (groupIndex < 0 || !situation.AbsentDetached.IsEmpty) return false;
        foreach (var resource in cluster.Groups[groupIndex].Members)
        foreach (var node in situation.Members)
        {
            var status = situation.Table[node, resource.Index];
            if (status.State == ResourceState.Stopped) continue;
            if (status is not { State: ResourceState.Failed or ResourceState.Stopping, FailCount: 0 }) return false;
            hasFailedProbe = true;
        }

        return hasFailedProbe;
    }
}
