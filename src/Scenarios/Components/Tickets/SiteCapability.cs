using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Decides whether a site could run the resources of a ticket if it held the ticket. It uses the placement rules and
/// the exemptions of invariant L1 (converges).
/// </summary>
/// <remarks>
/// A site is a cluster of its own. The ticket's groups are the resource groups that a constraint ties to the ticket.
/// </remarks>
internal sealed class SiteCapability
{
    private readonly IServiceTruth _site;
    private readonly NodeSet _quorateNodes;
    private readonly List<ResourceGroup> _ticketGroups;
    private readonly RunnableNodes _runnable;
    private readonly RecoveryExemptions _exemptions;

    public SiteCapability(ArbitratedTicket ticket, IServiceTruth site)
    {
        var cluster = site.Cluster;
        _site = site;
        _quorateNodes = site.Nodes.Where(site.Quorate);
        // The node whose attributes and clock are used to evaluate the rules.
        var referenceNode = HasQuorum ? (_quorateNodes & cluster.MemberNodes).Lowest : cluster.MemberNodes.Lowest;
        // Evaluate the site's rules as if the ticket were granted to it.
        var grantedAttribute = new AttributeValue(AttributeName.Ticket(ticket.Id), AttributeName.Granted);
        var rules = new PlacementRuleEvaluator(
            cluster, [.. (site.AttributesOn(referenceNode) ?? []).Union([grantedAttribute])],
            site.DateOn(referenceNode));
        _ticketGroups =
        [
            .. from each in cluster.Tickets
               where each.Ticket == ticket.Id
               select cluster.Groups[cluster.FindGroupWith(each.Resource)],
        ];
        _runnable = new RunnableNodes(site, _quorateNodes, rules);
        _exemptions = new RecoveryExemptions(new RecoveryContext(site, _quorateNodes, rules, _runnable, NodeSet.Empty));
    }

    /// <summary>
    /// Whether the site has quorum, is not in maintenance, and has a node for at least one of the ticket's groups, if
    /// the ticket has any.
    /// </summary>
    public bool CanStart => HasQuorum && !_site.Cluster.Properties.MaintenanceMode
        && (_ticketGroups.Count == 0 || _ticketGroups.Exists(each => !_runnable.FindForGroup(each).IsEmpty));

    /// <summary>
    /// Whether an operator has put the site or one of its quorate nodes into maintenance. The site may then keep the
    /// ticket even if it cannot run the resources.
    /// </summary>
    public bool IsUnderMaintenance =>
        _site.Cluster.Properties.MaintenanceMode || !_quorateNodes.Where(_site.IsInMaintenance).IsEmpty;

    /// <summary>
    /// The id of a resource of the ticket's groups that should run, but runs nowhere because failures, bans or standby
    /// exclude every quorate node; null if there is none.
    /// </summary>
    public string? StrandedResourceId => (
        from resourceGroup in _ticketGroups
        // StartedMembers counts the members before the first one whose target role is Stopped.
        from resource in resourceGroup.Members.Take(resourceGroup.StartedMembers)
        where _site.IsWanted(resourceGroup.Index) && _site.ActiveOn(resource.Index).IsEmpty
        where _quorateNodes.Where(node => !IsExcluded(resource.Index, node)).IsEmpty
        select resource.Id).FirstOrDefault();

    /// <summary>
    /// Returns whether the site has quorum, and an exemption excuses it from starting the ticket's groups or from
    /// releasing the ticket.
    /// </summary>
    /// <param name="home">The site whose run is being judged. It counts the use of the exemption.</param>
    public bool IsExcused(ITruth home) => HasQuorum && _exemptions.ExcusesSite(home, _ticketGroups);

    private bool HasQuorum => _quorateNodes.Overlaps(_site.Cluster.MemberNodes);

    /// <summary>
    /// Returns whether the resource is kept from the node by its failures ("barred"), an operator's ban, or standby.
    /// </summary>
    private bool IsExcluded(int resource, NodeId node) =>
        _site.IsBarred(resource, node) || _site.IsBanned(resource, node) || _site.IsStandby(node);
}
