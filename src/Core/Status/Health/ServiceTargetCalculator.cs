using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Computes what should run at this site, so that a resource which is meant to be idle is not reported as a fault.
/// </summary>
internal sealed class ServiceTargetCalculator(ClusterConfiguration cluster)
{
    // By group: whether a missing ticket keeps it from starting, and from being promoted. The values ascend: None,
    // Elsewhere (another site has the ticket), NotGranted. If several apply to a group, the highest one counts.
    private readonly TicketLack[] _startLackByGroup = new TicketLack[cluster.Groups.Count];
    private readonly TicketLack[] _promotionLackByGroup = new TicketLack[cluster.Groups.Count];

    /// <summary>
    /// Returns the ids that must be passed to <c>ocf resource enable</c> before the whole group may run.
    /// </summary>
    public static IEnumerable<string> ListDisabledIds(ResourceGroup group, OperatorState decisions)
    {
        var members = group.Members.Where(each => !decisions.IsWanted(each)).Select(each => each.Id);
        // An operator's decision, if there is one, overrides the configuration.
        var isGroupEnabled = decisions.WordOn(group.Id).IsWanted ?? group.Started;
        return isGroupEnabled ? members : members.Prepend(group.Id).Distinct();
    }

    /// <summary>
    /// Records which groups cannot start or be promoted because this site lacks a ticket. That includes the groups that
    /// depend on such a group through mandatory colocation or order constraints.
    /// </summary>
    /// <param name="arbitratedTickets">The ticket states that this node has received from the arbiters.</param>
    public void FindGroupsLackingTicket(
        IReadOnlyList<TicketState> heldTickets, IReadOnlyList<TicketStatus> arbitratedTickets)
    {
        var hasChanged = false;
        foreach (var constraint in cluster.Tickets)
        {
            if (heldTickets.Any(ticket => ticket.Id == constraint.Ticket && !ticket.Standby)) continue;

            // A constraint on the promoted role still lets the resource start, unless its loss policy is to stop it.
            var blocksOnlyPromotion = constraint is { Role: Role.Promoted, LossPolicy: not "stop" };
            hasChanged |= RaiseTicketLack(
                constraint.Resource, blocksOnlyPromotion, ClassifyMissingTicket(constraint.Ticket, arbitratedTickets));
        }

        // Propagate the lack of a ticket along the constraints until nothing changes any more.
        while (hasChanged)
        {
            hasChanged = false;
            foreach (var constraint in cluster.Colocations.Where(constraint => constraint.Score >= Score.Infinity))
                hasChanged |= RaiseTicketLack(
                    constraint.Dependent, constraint.DependentRole == Role.Promoted,
                    GetTicketLack(constraint.Primary, constraint.PrimaryRole == Role.Promoted));
            foreach (var constraint in cluster.Orders)
                if (constraint is { Kind: OrderKind.Mandatory, FirstAction: "start" or "promote" }
                    and { ThenAction: "start" or "promote" })
                    hasChanged |= RaiseTicketLack(
                        constraint.Then, constraint.ThenAction == "promote",
                        // Any one of several first resources is enough, so the lowest of their values counts.
                        constraint.Firsts.Min(first => GetTicketLack(first, constraint.FirstAction == "promote")));
        }
    }

    /// <summary>
    /// Lists the targets of clones, and of groups that lack a ticket. A clone is not expected on nodes that its
    /// configuration forbids.
    /// </summary>
    /// <param name="schedule">
    /// Null while there is no schedule; all instances of a clone are then expected to run.
    /// </param>
    public IEnumerable<ServiceTarget> ListTargets(ClusterSchedule? schedule) =>
        from each in cluster.Groups
        where each.CloneOptions is not null || each.IsPromotable || _startLackByGroup[each.Index] != TicketLack.None
        select CreateTarget(each, schedule);

    private ServiceTarget CreateTarget(ResourceGroup group, ClusterSchedule? schedule)
    {
        // Count the nodes that neither the configuration, nor a colocation or a rule forbids.
        var allowedNodes = cluster.AllNodes.Where(node => schedule?.GetBanReasonIfAvailable(group, node)
            is not ({ IsConfigured: true } or { Kind: ReasonKind.Colocation or ReasonKind.Rule }));
        var instances = Math.Min(group.CloneOptions?.Max ?? 1, Math.Max(1, allowedNodes.Count));
        var needsPrimary = group is { IsPromotable: true, StaysUnpromoted: false };
        var promoted = needsPrimary ? group.CloneOptions?.PromotedMax ?? 1 : 0;
        return new ServiceTarget(
            group.Id, instances, promoted, _startLackByGroup[group.Index], _promotionLackByGroup[group.Index]);
    }

    /// <summary>Classifies a ticket that this site does not hold, by what the arbiters have reported.</summary>
    private static TicketLack ClassifyMissingTicket(string ticket, IReadOnlyList<TicketStatus> arbitratedTickets) =>
        arbitratedTickets.FirstOrDefault(each => each.Ticket == ticket)?.State switch
        {
            TicketStatus.Elsewhere => TicketLack.Elsewhere,
            // Null means that the ticket is not arbitrated, so only an operator can grant it.
            null or TicketStatus.Revoked or TicketStatus.Releasing => TicketLack.NotGranted,
            _ => TicketLack.None,
        };

    /// <summary>Returns the ticket lack of the resource's group, for a role; <c>None</c> for an unknown id.</summary>
    private TicketLack GetTicketLack(string id, bool isPromoted) =>
        (isPromoted ? _promotionLackByGroup : _startLackByGroup).ElementAtOrDefault(cluster.FindGroupWith(id));

    /// <summary>
    /// Records that a missing ticket blocks the group that contains the resource, unless it has a higher value already.
    /// A group that cannot start cannot be promoted either.
    /// </summary>
    /// <returns>Whether the recorded value has changed.</returns>
    private bool RaiseTicketLack(string id, bool isPromotedOnly, TicketLack lack)
    {
        if (lack <= GetTicketLack(id, isPromotedOnly)) return false;
        var groupIndex = cluster.FindGroupWith(id);
        if (groupIndex < 0) return false;
        if (!isPromotedOnly) _startLackByGroup[groupIndex] = lack;
        if (lack > _promotionLackByGroup[groupIndex]) _promotionLackByGroup[groupIndex] = lack;
        return true;
    }
}
