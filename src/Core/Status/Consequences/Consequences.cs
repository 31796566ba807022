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
    private const int MaxNamed = 5;

    /// <summary>
    /// Lists the consequences of a command. <paramref name="heldOn"/> describes what the clients on the given nodes
    /// hold, such as locks and leads.
    /// </summary>
    public static IEnumerable<Consequence> Of(DryRun run, Func<NodeSet, IEnumerable<string>> heldOn)
    {
        var cluster = run.Before.Configuration;
        var after = run.After;
        var stopsAllNodes = (after.Members | run.Restarted | run.Fenced).IsEmpty;
        if (!run.KeepsQuorum && !stopsAllNodes) yield return OfLostQuorum(cluster);
        if (!run.Fenced.IsEmpty) yield return OfFencing(run.Fenced, cluster);
        var unableToLeave = (after.Leaving | (after.Locked - run.Before.Locked)) & after.Members;
        if (!unableToLeave.IsEmpty) yield return OfKept(unableToLeave, cluster);
        foreach (var each in OfDetachedDlm(run)) yield return each;

        var down = Lost(run, (table, index) => table.RunningOn(index));
        var demoted = Lost(run, (table, index) => table.In(index, ResourceState.Promoted)).Except(down).ToList();
        if (down.Count > 0) yield return new(Consequence.Outage, $"run {List(down)} on no node", IsHarmful: true);
        if (demoted.Count > 0)
            yield return new(Consequence.Outage, $"have no primary of {List(demoted)}", IsHarmful: true);

        var held = LeasedTickets(run);
        var unused = from each in TicketBinding.Of(cluster)
            where down.Contains(each.Resource.Id) || demoted.Contains(each.Resource.Id)
            select each.Ticket;
        var lostTickets = run.KeepsQuorum ? "" : List(held);
        var idleTickets = List(held.Intersect(unused));
        if (lostTickets != "") yield return OfLostTickets(lostTickets);
        else if (idleTickets != "")
            yield return new(
                Consequence.Site,
                $"lack a resource of the ticket {idleTickets}, and may hand that over",
                IsHarmful: true);

        var gone = run.Before.Members - (run.KeepsQuorum ? after.Members : NodeSet.Empty);
        if (!gone.IsEmpty) yield return OfClients(gone, cluster, heldOn(gone));
    }

    /// <summary>
    /// Lists the consequences of stopping the whole cluster. The loss of quorum and services is left out, because that
    /// is the purpose of the command.
    /// </summary>
    public static IEnumerable<Consequence> OfClusterStop(DryRun run)
    {
        var cluster = run.Before.Configuration;
        var stuck = run.Stuck.Select(each => $"{each.Id} on {cluster.NameOf(each.Node)}").ToList();
        if (stuck.Count > 0)
        {
            yield return new(
                Consequence.Node,
                $"wait, because a stop has failed; first run 'ocf resource cleanup' for {List(stuck)}",
                IsHarmful: true);
            yield break;
        }

        var left = List(run.LeftRunning.Select(each => $"{each.Resource} on {each.Node}"));
        if (left != "") yield return new(Consequence.Node, $"leave {left} running", IsHarmful: false);
        foreach (var each in OfDetachedDlm(run)) yield return each;
        if (!run.Fenced.IsEmpty) yield return OfFencing(run.Fenced, cluster);
        if (!run.After.Members.IsEmpty) yield return OfKept(run.After.Members, cluster);
        var lost = List(LeasedTickets(run));
        if (lost != "") yield return OfLostTickets(lost);
        yield return OfAllClients();
    }

    public static Consequence OfLostQuorum(ClusterConfiguration cluster)
    {
        var policy = cluster.Properties.NoQuorumPolicy.ToString().ToLowerInvariant();
        return new(Consequence.Quorum, $"lose its quorum, and act by no-quorum-policy: {policy}", IsHarmful: true);
    }

    /// <summary>Lists the consequences of a configuration change that disarms fencing, or arms it again.</summary>
    public static IEnumerable<Consequence> OfArming(ClusterConfiguration now, ClusterConfiguration next)
    {
        var disarms = next.Properties.IsFencingDisarmed;
        if (disarms == now.Properties.IsFencingDisarmed) yield break;
        var text = disarms
            ? "disarm fencing and watchdogs, and neither monitor nor recover any resource"
            : "arm fencing and watchdogs again";
        yield return new("arming", text, IsHarmful: false);

        // Only fencing ends a resource whose lease has expired on a node without a daemon.
        var leased = disarms ? List(TicketBinding.Of(next).Select(each => each.Ticket).Distinct()) : "";
        if (leased != "")
            yield return new(
                Consequence.Site,
                $"leave the resources of the ticket {leased} running if a daemon dies, while another site may start "
                + "them too",
                IsHarmful: true);
    }

    public static Consequence OfAllClients() =>
        new(
            Consequence.Clients,
            "interrupt the locks, elections and groups of any clients on all nodes",
            IsHarmful: true);

    /// <summary>
    /// Warns against maintenance on a node that runs the kernel's DLM. The maintenance itself is harmless, but the
    /// restart of Ocf that usually follows is not.
    /// </summary>
    public static Consequence OfMaintainedDlm(string node) => new(
        Consequence.Outage,
        $"block the kernel's DLM on all nodes until {node} is fenced, if Ocf stops there during the maintenance; "
        + "to restart or upgrade Ocf, use 'systemctl restart ocf' without maintenance", IsHarmful: true);

    /// <summary>
    /// Warns if the run detaches a node that runs <c>dlm_controld</c>. That process exits when it loses its connection
    /// to the node, while the kernel keeps the locks.
    /// </summary>
    private static IEnumerable<Consequence> OfDetachedDlm(DryRun run)
    {
        var cluster = run.Before.Configuration;
        var nodes = from dlm in cluster.Resources.Where(KernelDlm.IsController)
            from step in run.LeftRunning
            where step.Resource == dlm.Id && run.Detached.Select(cluster.NameOf).Contains(step.Node)
            select step.Node;
        var names = List(nodes);
        if (names != "")
            yield return new(
                Consequence.Outage,
                $"block the kernel's DLM until the fencing of {names}; first let the cluster manage it again",
                IsHarmful: true);
    }

    private static Consequence OfLostTickets(string ids) =>
        new(Consequence.Site, $"lose the ticket {ids}, so that another site may start its resources", IsHarmful: true);

    /// <summary>
    /// Adds to a preview what granting or revoking a ticket means for other sites. The arbiters apply the command to
    /// whichever site holds the ticket, even if this cluster has no quorum. <paramref name="site"/> is the name of this
    /// cluster.
    /// </summary>
    public static Previewed AtOtherSites(Previewed here, TicketStatus known, bool isGrant, string site)
    {
        var (ticket, state, holder, _) = known;
        var isSoAlready = state == (isGrant ? TicketStatus.Granted : TicketStatus.Revoked);
        var text = (isGrant, state) switch
        {
            _ when isSoAlready => null,
            (true, TicketStatus.Releasing) =>
                $"first wait until the site {holder} has stopped the resources of {ticket}",
            (true, _) => null,
            (_, TicketStatus.Elsewhere) =>
                $"stop the resources of {ticket} at the site {holder}, and run them at no site",
            (_, TicketStatus.Unknown) =>
                $"stop the resources of {ticket} at whichever site holds it, and run them at no site",
            _ => $"run the resources of {ticket} at no site until it is granted again",
        };
        return here with
        {
            Consequences = text is null
                ? here.Consequences
                : [.. here.Consequences, new Consequence(Consequence.Site, text, IsHarmful: !isGrant)],
            IsSoAlready = isSoAlready,
            Objection = isGrant && state == TicketStatus.Elsewhere && holder != site
                ? $"the site '{holder}' holds it; first run: ocf ticket revoke {ticket}"
                : "",
        };
    }

    /// <summary>
    /// Returns the resources that should run, but lose their last instance in the role that <c>nodesOf</c> selects.
    /// </summary>
    private static List<string> Lost(DryRun run, Func<ResourceTable, int, NodeSet> nodesOf) =>
    [
        .. from @group in run.Before.Configuration.Groups
           where run.After.IsWanted[@group.Index]
           from member in @group.Members.Take(run.After.EnabledMembersOf(@group))
           let before = nodesOf(run.Before.Table, member.Index)
           where !before.IsEmpty && nodesOf(run.After.Table, member.Index).IsEmpty
           // A resource on a node that detaches keeps running, unless the dry run has an action for it.
           where !before.Overlaps(run.Detached) || run.Actions.Exists(each => each.Resource == member.Index)
           select member.Id,
    ];

    private static IEnumerable<string> LeasedTickets(DryRun run) =>
        run.Before.Tickets.Select(each => each.Id).Where(id => run.Before.Configuration.FindArbitrated(id) is not null);

    private static Consequence OfFencing(NodeSet nodes, ClusterConfiguration cluster) =>
        new("fencing", $"lose {Names(nodes, cluster)} to fencing", IsHarmful: true);

    private static Consequence OfKept(NodeSet nodes, ClusterConfiguration cluster) =>
        new(Consequence.Node, $"keep {Names(nodes, cluster)} as a member, for quorum or a resource that cannot stop",
            IsHarmful: false);

    private static Consequence OfClients(NodeSet nodes, ClusterConfiguration cluster, IEnumerable<string> held)
    {
        var known = List(held);
        return new(
            Consequence.Clients,
            $"interrupt the locks, elections and groups of any clients on {Names(nodes, cluster)}"
            + (known == "" ? "" : $", among them {known}"),
            IsHarmful: known != "");
    }

    private static string Names(NodeSet nodes, ClusterConfiguration cluster) => List(nodes.Select(cluster.NameOf));

    /// <summary>Joins the first few names with commas, and counts the rest. Empty if there are none.</summary>
    private static string List(IEnumerable<string> names)
    {
        var all = names.ToList();
        var rest = all.Count > MaxNamed ? $" and {all.Count - MaxNamed} more" : "";
        return string.Join(", ", all.Take(MaxNamed)) + rest;
    }
}
