using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Computes the service targets of this site: how many instances of each group should run and be promoted. The health
/// report uses them, so that a resource which is meant to be idle is not reported as a fault.
/// </summary>
/// <remarks>
/// A group is meant to be idle if this site lacks a ticket that the group needs. A <c>TicketLack</c> gives the reason.
/// In ascending order, its values are <c>None</c>, <c>Elsewhere</c> (another site has the ticket) and
/// <c>NotGranted</c>. If several apply to a group, the highest counts. Call <see cref="RecordMissingTickets"/>
/// before <see cref="ListTargets"/>.
/// </remarks>
internal sealed class ServiceTargetCalculator(ClusterConfiguration cluster)
{
    // By group index: why a missing ticket keeps the group from starting, and from being promoted.
    private readonly TicketLack[] _startLackByGroup = new TicketLack[cluster.Groups.Count];
    private readonly TicketLack[] _promotionLackByGroup = new TicketLack[cluster.Groups.Count];

    /// <summary>
    /// Returns the ids that must be passed to <c>ocf resource enable</c> before the whole group may run.
    /// </summary>
    public static IEnumerable<string> ListDisabledIds(ResourceGroup group, OperatorState decisions)
    {
        var disabledMemberIds = group.Members.Where(each => !decisions.IsWanted(each)).Select(each => each.Id);
        // WordOn returns the operator's decision about the group. If there is one, it overrides the configuration.
        var isGroupEnabled = decisions.WordOn(group.Id).IsWanted ?? group.Started;
        return isGroupEnabled ? disabledMemberIds : disabledMemberIds.Prepend(group.Id).Distinct();
    }

    /// <summary>
    /// Records which groups cannot start or be promoted because this site lacks a ticket. That includes the groups that
    /// depend on such a group through mandatory colocation or order constraints.
    /// </summary>
    /// <param name="arbitratedTickets">The ticket states that this node has received from the arbiters.</param>
    public void RecordMissingTickets(
        IReadOnlyList<TicketState> heldTickets, IReadOnlyList<TicketStatus> arbitratedTickets)
    {
        var hasChanged = false;
        foreach (var constraint in cluster.Tickets)
        {
            var isTicketActive = heldTickets.Any(ticket => ticket.Id == constraint.Ticket && !ticket.Standby);
            if (isTicketActive) continue;

            // A constraint on the promoted role still lets the resource start, unless its loss policy is to stop it.
            var blocksOnlyPromotion = constraint is { Role: Role.Promoted, LossPolicy: not "stop" };
            hasChanged |= RaiseTicketLack(
                constraint.Resource, blocksOnlyPromotion, ClassifyMissingTicket(constraint.Ticket, arbitratedTickets));
        }

        // Propagate the lack of a ticket along the constraints until nothing changes any more.
        while (hasChanged)
        {
            hasChanged = PropagateAlongColocations();
            hasChanged |= PropagateAlongOrders();
        }
    }

    /// <summary>Passes each ticket lack on to the resources that must run beside the blocked resource.</summary>
    /// <returns>Whether any recorded value has changed.</returns>
    private bool PropagateAlongColocations()
    {
        var hasChanged = false;
        foreach (var colocation in cluster.Colocations.Where(each => each.Score >= Score.Infinity))
        {
            var lack = GetTicketLack(colocation.Primary, colocation.PrimaryRole == Role.Promoted);
            hasChanged |= RaiseTicketLack(colocation.Dependent, colocation.DependentRole == Role.Promoted, lack);
        }

        return hasChanged;
    }

    /// <summary>Passes each ticket lack on to the resources that must wait for the blocked resource.</summary>
    /// <returns>Whether any recorded value has changed.</returns>
    private bool PropagateAlongOrders()
    {
        var hasChanged = false;
        foreach (var order in cluster.Orders)
        {
            if (order is not { Kind: OrderKind.Mandatory, FirstAction: "start" or "promote" }) continue;
            if (order.ThenAction is not ("start" or "promote")) continue;

            // Any one of several first resources is enough, so the lowest of their values counts.
            var lack = order.Firsts.Min(first => GetTicketLack(first, order.FirstAction == "promote"));
            hasChanged |= RaiseTicketLack(order.Then, order.ThenAction == "promote", lack);
        }

        return hasChanged;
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
        // Expect one instance for each allowed node: at least one, and at most the clone's maximum.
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
