using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a broken constraint if the cluster is not allowed, or not able, to stop the constraint's other resource.
/// </summary>
/// <remarks>
/// The other resource is "left alone" if it is unmanaged, in maintenance mode, frozen, or has failed. It is frozen
/// while a ticket is missing on which it depends with <c>loss-policy: freeze</c>.
/// </remarks>
internal sealed class LeftAloneExemption(IServiceTruth truth)
{
    // By ticket: when a running member may last have lacked it.
    private readonly Dictionary<string, long> _ticketMissedAt = [];

    // The text's last sentence refers to the exception for failures, which Excuses explains.
    public static Exemption Definition { get; } = new(
        "left-alone",
        "The other resource of a constraint is unmanaged, under maintenance, blocked, or frozen by a ticket that is "
        + "missing, so it cannot be stopped first. A failed stop excuses only what a lease ends, or what is on "
        + "another node.");

    /// <summary>
    /// Excuses, for invariant L1 (converges), the placement of a group that may be unmanaged on some node, or that a
    /// chain of colocations and orders joins to such a group.
    /// </summary>
    public static bool ExcusesPlacement(IServiceTruth truth, ResourceGroup group) =>
        RelatedGroups.Find(group, truth.Cluster)
            .Exists(each => !truth.Nodes.Where(node => truth.MayBeUnmanagedOn(each.Index, node)).IsEmpty)
        && truth.Exempts(Definition);

    /// <summary>
    /// Excuses, for invariant S17 (constraints-hold), an action that breaks a constraint because
    /// <paramref name="otherResource"/>, the constraint's other resource, could not first be stopped or demoted on
    /// <paramref name="node"/>.
    /// </summary>
    /// <param name="possibleConfigurations">The configurations that some node may still have.</param>
    public bool Excuses(
        StartedAction startedAction, ResourceInRole otherResource, NodeId node,
        IEnumerable<ClusterConfiguration> possibleConfigurations)
    {
        var cluster = truth.Cluster;
        var group = cluster.Groups[cluster.FindGroupWith(cluster.Resources[otherResource.Resource].Id)];
        // The other resource also counts as failed if a later member of its group may have failed to stop, because the
        // members of a group stop in reverse order.
        var hasFailed = truth.Resource(otherResource.Resource).HasFailedIn(node, truth.LifeOf(node))
            || group.Members.Any(each => each.Index > otherResource.Resource && truth.MayBeStuck(each.Index, node));
        var isStopOrDemotion = startedAction.Action is AgentAction.Stop or AgentAction.Demote;

        // A failure of the other resource is usually an excuse. The exception: the other resource is unpromoted, and
        // the action stops or demotes its prerequisite on the same node. Even then the failure is an excuse if the
        // cluster has arbitrated tickets, because the end of a ticket's lease may have forced the action.
        var removesLocalPrerequisite = isStopOrDemotion && node == startedAction.Node && !otherResource.IsPromoted;
        var doesFailureExcuse = !removesLocalPrerequisite || cluster.ArbitratedTickets.Count > 0;
        var isLeftAlone =
            truth.MayBeUnmanagedOn(group.Index, node)
                || possibleConfigurations.Any(file => file.Properties.MaintenanceMode)
            || IsFrozenByTicket(group) || (hasFailed && doesFailureExcuse);
        return isLeftAlone && truth.Exempts(Definition);
    }

    /// <summary>Notes each ticket with <c>loss-policy: freeze</c> that some running member may lack now.</summary>
    public void RecordMissingTickets()
    {
        foreach (var ticket in truth.Cluster.Tickets.Where(each => each.LossPolicy == "freeze"))
        foreach (var node in truth.Cluster.MemberNodes.Where(truth.IsUp))
        {
            var rules = new PlacementRuleEvaluator(truth.Cluster, truth.AttributesOn(node), nowUnixSeconds: null);
            // The answer is null if the node's attributes are unknown.
            var mayBeMissing = rules.IsTicketMissing(ticket) != false;
            if (mayBeMissing) _ticketMissedAt[ticket.Ticket] = truth.Now;
        }
    }

    /// <summary>
    /// Whether the group depends on a ticket with <c>loss-policy: freeze</c> that may have been missing at some time
    /// since the cluster last settled.
    /// </summary>
    private bool IsFrozenByTicket(ResourceGroup group) => truth.Cluster.Tickets.Any(each =>
        each.LossPolicy == "freeze" && group.Has(each.Resource)
        && _ticketMissedAt.TryGetValue(each.Ticket, out var missedAt) && truth.Exemptions.Settling.IsRecent(missedAt));
}
