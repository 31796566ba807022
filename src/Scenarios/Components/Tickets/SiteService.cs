using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Decides whether a site can run the resources of a ticket, by what L1 would demand of the site if it held the ticket.
/// </summary>
internal sealed class SiteService
{
    private readonly IServiceTruth _site;
    private readonly NodeSet _core;
    private readonly List<ResourceGroup> _groups;
    private readonly RunnableNodes _runnable;
    private readonly RecoveryDoubts _doubts;

    public SiteService(ArbitratedTicket ticket, IServiceTruth site)
    {
        var cluster = site.Cluster;
        _site = site;
        _core = site.Nodes.Where(site.Quorate);
        var member = HasQuorum ? (_core & cluster.MemberNodes).Lowest : cluster.MemberNodes.Lowest;
        // Evaluate the site's rules as if the ticket were granted to it.
        var granted = new AttributeValue(AttributeName.Ticket(ticket.Id), AttributeName.Granted);
        var rules = new AttributeRules(
            cluster, [.. (site.AttributesOn(member) ?? []).Union([granted])], site.DateOn(member));
        _groups =
        [
            .. from each in cluster.Tickets
               where each.Ticket == ticket.Id
               select cluster.Groups[cluster.FindGroupWith(each.Resource)],
        ];
        _runnable = new RunnableNodes(site, _core, rules);
        _doubts = new RecoveryDoubts(new RecoveryCase(site, _core, rules, _runnable, NodeSet.Empty));
    }

    public bool CanStart => HasQuorum && !_site.Cluster.Properties.MaintenanceMode
        && (_groups.Count == 0 || _groups.Exists(each => !_runnable.For(each).IsEmpty));

    /// <summary>
    /// Whether an operator has put the site or one of its quorate nodes into maintenance, in which case it keeps the
    /// ticket too.
    /// </summary>
    public bool IsUnderMaintenance =>
        _site.Cluster.Properties.MaintenanceMode || !_core.Where(_site.IsInMaintenance).IsEmpty;

    /// <summary>
    /// The id of a wanted resource that runs nowhere because failures, bans or standby exclude every node; null if
    /// there is none.
    /// </summary>
    public string? Stranded => (
        from owner in _groups
        from member in owner.Members.Take(owner.StartedMembers)
        where _site.IsWanted(owner.Index) && _site.ActiveOn(member.Index).IsEmpty
        where _core == _core.Where(node =>
            _site.IsBarred(member.Index, node) || _site.IsBanned(member.Index, node) || _site.IsStandby(node))
        select member.Id).FirstOrDefault();

    /// <inheritdoc cref="RecoveryDoubts.ExcusesSite"/>
    public bool IsExcused(ITruth home) => HasQuorum && _doubts.ExcusesSite(home, _groups);

    private bool HasQuorum => _core.Overlaps(_site.Cluster.MemberNodes);
}
