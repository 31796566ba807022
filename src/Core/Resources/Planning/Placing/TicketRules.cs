using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Applies ticket constraints: a site may run some resources only while it holds a ticket. The <c>loss-policy</c>
/// decides what happens when the ticket is lost. A ticket in standby is about to be handed over, so its resources are
/// stopped cleanly.
/// </summary>
internal sealed class TicketRules(ClusterState state)
{
    public void Apply()
    {
        foreach (var constraint in state.Input.TicketConstraints)
        {
            foreach (var instance in state.Resolve(constraint.Resource)) Apply(constraint, instance, constraint.Role);
            foreach (var set in constraint.Sets)
                foreach (var instance in set.Resources.SelectMany(state.Resolve))
                    Apply(constraint, instance, set.Role);
        }

        // These rules only add scores, so no resource has been placed yet.
        Invariant.That(state.Resources.TrueForAll(resource => resource.Phase == PlacingPhase.Open));
    }

    private void Apply(TicketConstraint constraint, Instance instance, Role role)
    {
        var ticket = state.Input.Tickets.LastOrDefault(each => each.Id == constraint.Ticket);
        // If only the promoted role needs the ticket, a demotion is enough, unless the policy demands a stop.
        var losesOnlyPromotedRole = role == Role.Promoted && constraint.LossPolicy != "stop";
        if (ticket is { Granted: true, Standby: false }) return;
        // The ticket is granted but in standby, so the loss policy does not apply.
        if (ticket is { Granted: true })
        {
            BanEverywhere(instance, losesOnlyPromotedRole);
            return;
        }

        switch (constraint.LossPolicy)
        {
            // Fence each node that still runs the resource in the role that needs the ticket.
            case "fence" when state.Options.FencingEnabled:
                foreach (var each in instance.Primitives)
                    if (role != Role.Promoted || each.Role == Role.Promoted)
                        foreach (var node in each.RunningOn)
                            node.MarkForFencing("deadman ticket was lost");
                BanEverywhere(instance, losesOnlyPromotedRole);
                break;
            case "freeze" when instance.Primitives.Any(each => each.IsActive):
                // Freezing leaves active resources as they are, except on a node that is leaving the cluster.
                foreach (var each in instance.Primitives)
                    if (Array.Exists(each.RunningOn, node => node.IsLeaving))
                    {
                        BanEverywhere(each, bansOnlyPromotion: false);
                    }
                    else
                    {
                        each.IsManaged = false;
                        each.IsFrozen = true;
                    }
                break;
            default:
                BanEverywhere(instance, losesOnlyPromotedRole);
                break;
        }

        void BanEverywhere(Instance resource, bool bansOnlyPromotion)
        {
            var reason = new Reason(ReasonKind.Ticket, constraint.Ticket);
            foreach (var each in resource.Primitives)
                foreach (var node in state.Nodes)
                    if (bansOnlyPromotion) each.AddPromotionPreference(node, Score.MinusInfinity, reason);
                    else each.AddScore(node, Score.MinusInfinity, reason);
        }
    }
}
