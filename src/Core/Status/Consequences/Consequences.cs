using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Derives from a dry run what a command would mean for quorum, services, other sites and clients. Each text completes
/// the sentence "the cluster would".
/// </summary>
/// <remarks>
/// This folder shows the effects of a command before it is given. A client sends a <c>PreviewRequest</c>,
/// <c>Consequences</c> interprets the dry run, and <c>Previewed</c> is the answer. <c>OrderDatabase</c> requests a
/// database procedure.
/// </remarks>
internal static class Consequences
{
    private const int MaxListedNames = 5;

    /// <summary>
    /// Lists the consequences of a command. <paramref name="describeClientHoldings"/> describes what the clients on the
    /// given nodes hold, such as locks and leads.
    /// </summary>
    public static IEnumerable<Consequence> DescribeCommand(
        DryRun dryRun, Func<NodeSet, IEnumerable<string>> describeClientHoldings)
    {
        var cluster = dryRun.Before.Configuration;
        var after = dryRun.After;
        var stopsAllNodes = (after.Members | dryRun.Restarted | dryRun.Fenced).IsEmpty;
        if (!dryRun.KeepsQuorum && !stopsAllNodes) yield return DescribeLostQuorum(cluster);
        if (!dryRun.Fenced.IsEmpty) yield return DescribeFencing(dryRun.Fenced, cluster);
        // A node that was told to leave, or that an operator has newly locked, but that is still a member at the end
        // of the dry run.
        var unableToLeave = (after.Leaving | (after.Locked - dryRun.Before.Locked)) & after.Members;
        if (!unableToLeave.IsEmpty) yield return DescribeUnableToLeave(unableToLeave, cluster);
        foreach (var each in DescribeDetachedDlm(dryRun)) yield return each;

        var stopped = FindResourcesLosingRole(dryRun, (table, index) => table.RunningOn(index));
        var demoted = FindResourcesLosingRole(dryRun, (table, index) => table.In(index, ResourceState.Promoted))
            .Except(stopped).ToList();
        if (stopped.Count > 0)
            yield return new(Consequence.Outage, $"run {FormatList(stopped)} on no node", IsHarmful: true);
        if (demoted.Count > 0)
            yield return new(Consequence.Outage, $"have no primary of {FormatList(demoted)}", IsHarmful: true);
        foreach (var each in DescribeWaitingCommits(dryRun).Concat(DescribeElections(dryRun))) yield return each;

        // Without quorum, this site loses all tickets that it leases. With quorum, it may still hand over a ticket
        // whose resource stops.
        var heldTickets = GetLeasedTickets(dryRun);
        var ticketsWithOutage = from each in TicketBinding.ListAll(cluster)
            where stopped.Contains(each.Resource.Id) || demoted.Contains(each.Resource.Id)
            select each.Ticket;
        var lostTicketNames = dryRun.KeepsQuorum ? "" : FormatList(heldTickets);
        var ticketsLackingResource = FormatList(heldTickets.Intersect(ticketsWithOutage));
        if (lostTicketNames != "") yield return DescribeLostTickets(lostTicketNames);
        else if (ticketsLackingResource != "")
            yield return new(
                Consequence.Site,
                $"lack a resource of the ticket {ticketsLackingResource}, and may hand that over",
                IsHarmful: true);

        // Without quorum, the clients of all members are interrupted.
        var departedNodes = dryRun.Before.Members - (dryRun.KeepsQuorum ? after.Members : NodeSet.Empty);
        if (!departedNodes.IsEmpty)
            yield return DescribeClientsInterrupted(departedNodes, cluster, describeClientHoldings(departedNodes));
    }

    /// <summary>
    /// Lists the consequences of stopping the whole cluster. The loss of quorum and services is left out, because that
    /// is the purpose of the command.
    /// </summary>
    public static IEnumerable<Consequence> DescribeClusterStop(DryRun dryRun)
    {
        var cluster = dryRun.Before.Configuration;
        // A failed stop blocks the whole command, so no other consequence applies.
        var failedStops = dryRun.FailedStops.Select(each => $"{each.Id} on {cluster.NameOf(each.Node)}").ToList();
        if (failedStops.Count > 0)
        {
            yield return new(
                Consequence.Node,
                $"wait, because a stop has failed; first run 'ocf resource cleanup' for {FormatList(failedStops)}",
                IsHarmful: true);
            yield break;
        }

        var leftRunning = FormatList(dryRun.LeftRunning.Select(each => $"{each.Resource} on {each.Node}"));
        if (leftRunning != "") yield return new(Consequence.Node, $"leave {leftRunning} running", IsHarmful: false);
        foreach (var each in DescribeDetachedDlm(dryRun)) yield return each;
        if (!dryRun.Fenced.IsEmpty) yield return DescribeFencing(dryRun.Fenced, cluster);
        // Any node that is still a member at the end of the dry run was unable to leave.
        if (!dryRun.After.Members.IsEmpty) yield return DescribeUnableToLeave(dryRun.After.Members, cluster);
        var lostTickets = FormatList(GetLeasedTickets(dryRun));
        if (lostTickets != "") yield return DescribeLostTickets(lostTickets);
        yield return DescribeAllClientsInterrupted();
    }

    public static Consequence DescribeLostQuorum(ClusterConfiguration cluster)
    {
        var policy = cluster.Properties.NoQuorumPolicy.ToString().ToLowerInvariant();
        return new(Consequence.Quorum, $"lose its quorum, and act by no-quorum-policy: {policy}", IsHarmful: true);
    }

    /// <summary>Lists the consequences of a configuration change that disarms fencing, or arms it again.</summary>
    public static IEnumerable<Consequence> DescribeFencingArming(
        ClusterConfiguration current, ClusterConfiguration next)
    {
        var disarms = next.Properties.IsFencingDisarmed;
        if (disarms == current.Properties.IsFencingDisarmed) yield break;
        var text = disarms
            ? "disarm fencing and watchdogs, and neither monitor nor recover any resource"
            : "arm fencing and watchdogs again";
        yield return new("arming", text, IsHarmful: false);

        // If a node's daemon dies, only fencing can stop its resources when their ticket's lease expires.
        var leasedTickets =
            disarms ? FormatList(TicketBinding.ListAll(next).Select(each => each.Ticket).Distinct()) : "";
        if (leasedTickets != "")
            yield return new(
                Consequence.Site,
                $"leave the resources of the ticket {leasedTickets} running if a daemon dies, while another "
                + $"site may start "
                + "them too",
                IsHarmful: true);
    }

    public static Consequence DescribeAllClientsInterrupted() =>
        new(
            Consequence.Clients,
            "interrupt the locks, elections and groups of any clients on all nodes",
            IsHarmful: true);

    /// <summary>
    /// Warns against maintenance on a node that runs the kernel's DLM. The maintenance itself is harmless, but the
    /// restart of Ocf that usually follows is not.
    /// </summary>
    public static Consequence DescribeDlmMaintenance(string node) => new(
        Consequence.Outage,
        $"block the kernel's DLM on all nodes until {node} is fenced, if Ocf stops there during the maintenance; "
        + "to restart or upgrade Ocf, use 'systemctl restart ocf' without maintenance", IsHarmful: true);

    /// <summary>
    /// Warns if the run detaches a node that runs <c>dlm_controld</c>. That process exits when it loses its connection
    /// to the node, while the kernel keeps the locks.
    /// </summary>
    private static IEnumerable<Consequence> DescribeDetachedDlm(DryRun dryRun)
    {
        var cluster = dryRun.Before.Configuration;
        var nodes = from dlm in cluster.Resources.Where(KernelDlm.IsController)
            from step in dryRun.LeftRunning
            where step.Resource == dlm.Id && dryRun.Detached.Select(cluster.NameOf).Contains(step.Node)
            select step.Node;
        var names = FormatList(nodes);
        if (names != "")
            yield return new(
                Consequence.Outage,
                $"block the kernel's DLM until the fencing of {names}; first let the cluster manage it again",
                IsHarmful: true);
    }

    private static IEnumerable<Consequence> DescribeWaitingCommits(DryRun dryRun)
    {
        // The copy of a node that detaches keeps running.
        var ids = FormatList(
            from each in dryRun.Before.Configuration.Resources
            where DatabaseCopies.LosesLastStrictStandby(each, dryRun.Before, dryRun.After.Table)
            where !dryRun.Before.Table.RunningOn(each.Index).Overlaps(dryRun.Detached)
            select each.Id);
        if (ids != "")
            yield return new(
                Consequence.Outage, $"acknowledge no commit of {ids}, whose strict replication needs a standby",
                IsHarmful: true);
    }

    /// <summary>Says which of the predicted primaries are not known, because an election will choose them.</summary>
    private static IEnumerable<Consequence> DescribeElections(DryRun dryRun)
    {
        var resources = dryRun.Before.Configuration.Resources;
        var ids = FormatList(dryRun.UncertainPromotions.Select(each => resources[each.Resource].Id).Distinct());
        if (ids != "")
            yield return new(
                Consequence.Election,
                $"elect the primary of {ids}; the winner is not known yet, so the primary and what follows it may get "
                + "another node than these steps name",
                IsHarmful: false);
    }

    private static Consequence DescribeLostTickets(string ids) =>
        new(Consequence.Site, $"lose the ticket {ids}, so that another site may start its resources", IsHarmful: true);

    /// <summary>
    /// Adds to a preview what granting or revoking a ticket means for other sites. The arbiters apply the command to
    /// whichever site holds the ticket, even if this cluster has no quorum. <paramref name="site"/> is the name of this
    /// cluster.
    /// </summary>
    public static Previewed AddTicketConsequences(Previewed preview, TicketStatus status, bool isGrant, string site)
    {
        var (ticket, state, holder, _) = status;
        var isAlreadyInState = state == (isGrant ? TicketStatus.Granted : TicketStatus.Revoked);
        // The text is null if the command needs no remark.
        var text = (isGrant, state) switch
        {
            _ when isAlreadyInState => null,
            (true, TicketStatus.Releasing) =>
                $"first wait until the site {holder} has stopped the resources of {ticket}",
            (true, _) => null,

            // The remaining arms are for a revocation.
            (_, TicketStatus.Elsewhere) =>
                $"stop the resources of {ticket} at the site {holder}, and run them at no site",
            (_, TicketStatus.Unknown) =>
                $"stop the resources of {ticket} at whichever site holds it, and run them at no site",
            _ => $"run the resources of {ticket} at no site until it is granted again",
        };
        return preview with
        {
            Consequences = text is null
                ? preview.Consequences
                : [.. preview.Consequences, new Consequence(Consequence.Site, text, IsHarmful: !isGrant)],
            // Whether the command would change nothing.
            IsSoAlready = isAlreadyInState,
            Objection = isGrant && state == TicketStatus.Elsewhere && holder != site
                ? $"the site '{holder}' holds it; first run: ocf ticket revoke {ticket}"
                : "",
        };
    }

    /// <summary>
    /// Returns the resources that should run, but lose their last instance in a role. <paramref name="getRoleNodes"/>
    /// returns the nodes on which a resource has that role.
    /// </summary>
    private static List<string> FindResourcesLosingRole(
        DryRun dryRun, Func<ResourceTable, int, NodeSet> getRoleNodes) =>
    [
        .. from @group in dryRun.Before.Configuration.Groups
           where dryRun.After.IsWanted[@group.Index]
           from member in @group.Members.Take(dryRun.After.GetEnabledMemberCount(@group))
           let before = getRoleNodes(dryRun.Before.Table, member.Index)
           where !before.IsEmpty && getRoleNodes(dryRun.After.Table, member.Index).IsEmpty
           // A resource on a node that detaches keeps running, unless the dry run has an action for it.
           where !before.Overlaps(dryRun.Detached) || dryRun.Actions.Exists(each => each.Resource == member.Index)
           select member.Id,
    ];

    private static IEnumerable<string> GetLeasedTickets(DryRun dryRun) =>
        dryRun.Before.Tickets.Select(each => each.Id)
            .Where(id => dryRun.Before.Configuration.FindArbitratedTicket(id) is not null);

    private static Consequence DescribeFencing(NodeSet nodes, ClusterConfiguration cluster) =>
        new("fencing", $"lose {FormatNodes(nodes, cluster)} to fencing", IsHarmful: true);

    private static Consequence DescribeUnableToLeave(NodeSet nodes, ClusterConfiguration cluster) =>
        new(Consequence.Node,
            $"keep {FormatNodes(nodes, cluster)} as a member, for quorum or a resource that cannot stop",
            IsHarmful: false);

    private static Consequence DescribeClientsInterrupted(
        NodeSet nodes, ClusterConfiguration cluster, IEnumerable<string> holdings)
    {
        var holdingsText = FormatList(holdings);
        return new(
            Consequence.Clients,
            $"interrupt the locks, elections and groups of any clients on {FormatNodes(nodes, cluster)}"
            + (holdingsText == "" ? "" : $", among them {holdingsText}"),
            IsHarmful: holdingsText != "");
    }

    private static string FormatNodes(NodeSet nodes, ClusterConfiguration cluster) =>
        FormatList(nodes.Select(cluster.NameOf));

    /// <summary>Joins the first few names with commas, and counts the rest. Empty if there are none.</summary>
    private static string FormatList(IEnumerable<string> names)
    {
        var all = names.ToList();
        var suffix = all.Count > MaxListedNames ? $" and {all.Count - MaxListedNames} more" : "";
        return string.Join(", ", all.Take(MaxListedNames)) + suffix;
    }
}
