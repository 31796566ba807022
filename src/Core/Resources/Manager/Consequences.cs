using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>What a dry run means for quorum, services, other sites and clients.</summary>
internal static class Consequences
{
    private const int MaxNamed = 5;

    public static IEnumerable<Consequence> Of(DryRun run, Stack stack)
    {
        var (cluster, after) = (run.Before.Configuration, run.After);
        if (!run.KeepsQuorum && !(after.Members | run.Restarted | run.Fenced).IsEmpty)
            yield return OfLostQuorum(cluster);
        if (!run.Fenced.IsEmpty) yield return new("fencing", $"lose {Names(run.Fenced, cluster)} to fencing", true);
        if (((after.Leaving | (after.Locked - run.Before.Locked)) & after.Members) is { IsEmpty: false } kept)
            yield return new(
                "node", $"keep {Names(kept, cluster)} as a member, for quorum or a resource that cannot stop", false);
        var down = Lost(run, (table, index) => table.RunningOn(index));
        var demoted = Lost(run, (table, index) => table.In(index, ResourceState.Promoted)).Except(down).ToList();
        if (down.Count > 0) yield return new(Consequence.Outage, $"run {List(down)} on no node", true);
        if (demoted.Count > 0) yield return new(Consequence.Outage, $"have no primary of {List(demoted)}", true);
        var held = run.Before.Tickets.Select(each => each.Id).Where(id => cluster.FindArbitrated(id) is not null);
        var unused = from each in TicketBinding.Of(cluster)
            where down.Contains(each.Resource.Id) || demoted.Contains(each.Resource.Id)
            select each.Ticket;
        if (!run.KeepsQuorum && List(held) is not "" and var lost) yield return OfLostTickets(lost);
        else if (List(held.Intersect(unused)) is not "" and var idle)
            yield return new(Consequence.Site, $"lack a resource of the ticket {idle}, and may hand that over", true);
        var gone = run.Before.Members - (run.KeepsQuorum ? after.Members : NodeSet.Empty);
        if (!gone.IsEmpty) yield return OfClients(gone, cluster, stack);
    }

    public static Consequence OfLostQuorum(ClusterConfiguration cluster)
    {
        var policy = cluster.Properties.NoQuorumPolicy.ToString().ToLowerInvariant();
        return new(Consequence.Quorum, $"lose its quorum, and act by no-quorum-policy: {policy}", true);
    }

    public static IEnumerable<Consequence> OfArming(ClusterProperties now, ClusterProperties next)
    {
        if (next.IsFencingDisarmed == now.IsFencingDisarmed) yield break;
        var text = next.IsFencingDisarmed
            ? "disarm fencing and watchdogs, and neither monitor nor recover any resource"
            : "arm fencing and watchdogs again";
        yield return new("arming", text, IsHarmful: false);
    }

    public static Consequence OfAllClients() =>
        new(Consequence.Clients, "interrupt the locks, elections and groups of any clients on all nodes", true);

    public static Consequence OfLostTickets(string ids) =>
        new(Consequence.Site, $"lose the ticket {ids}, so that another site may start its resources", true);

    /// <summary>The arbiters apply a command to whichever site holds the ticket, also without quorum here.</summary>
    public static Previewed AtOtherSites(Previewed here, string ticket, bool isGrant, Stack stack)
    {
        var values = stack.StatusOf("tickets")?.Values ?? [];
        var (state, holder) = (TextOf(ticket), TextOf($"{ticket} holder"));
        var isSoAlready = state == (isGrant ? TicketStatus.Granted : TicketStatus.Revoked);
        var text = (isGrant, state) switch
        {
            _ when isSoAlready => null,
            (true, "releasing") => $"first wait until the site {holder} has stopped the resources of {ticket}",
            (true, _) => null,
            (_, "elsewhere") => $"stop the resources of {ticket} at the site {holder}, and run them at no site",
            (_, "unknown") => $"stop the resources of {ticket} at whichever site holds it, and run them at no site",
            _ => $"run the resources of {ticket} at no site until it is granted again",
        };
        return here with
        {
            Consequences = text is null
                ? here.Consequences
                : [.. here.Consequences, new Consequence(Consequence.Site, text, IsHarmful: !isGrant)],
            IsSoAlready = isSoAlready,
            Objection = isGrant && state == "elsewhere" && holder != stack.Context.Configuration.Name
                ? $"the site '{holder}' holds it; first run: ocf ticket revoke {ticket}"
                : "",
        };

        string? TextOf(string name) => values.FirstOrDefault(each => each.Name == name)?.Text;
    }

    /// <summary>The resources that lose their last such instance although they are wanted.</summary>
    private static List<string> Lost(DryRun run, Func<ResourceTable, int, NodeSet> nodesOf) =>
    [
        .. from @group in run.Before.Configuration.Groups
           where run.After.IsWanted[@group.Index]
           from member in @group.Members.Take(run.After.EnabledMembersOf(@group))
           let before = nodesOf(run.Before.Table, member.Index)
           where !before.IsEmpty && nodesOf(run.After.Table, member.Index).IsEmpty
           where !before.Overlaps(run.Detached) || run.Actions.Exists(each => each.Resource == member.Index)
           select member.Id,
    ];

    /// <summary>Every node knows all holders and process groups, but only its own locks.</summary>
    private static Consequence OfClients(NodeSet nodes, ClusterConfiguration cluster, Stack stack)
    {
        var held = stack.Components.OfType<ReplicatedState>().SelectMany(state => state.HeldOn(nodes)).Concat(
            from messaging in stack.Components.OfType<GroupMessaging>()
            from name in messaging.Table.Names
            where messaging.Table.MembersOf(name).Keys.Any(each => nodes.Contains(each.Node))
            select $"group {name}");
        if (nodes.Contains(stack.Context.Self)
            && stack.StatusOf("locks")?.NumberOf("locks of programs here") is > 0 and var locks)
            held = held.Prepend(locks == 1 ? "1 lock" : $"{locks} locks");
        var known = List(held);
        return new(
            Consequence.Clients,
            $"interrupt the locks, elections and groups of any clients on {Names(nodes, cluster)}"
            + (known == "" ? "" : $", among them {known}"),
            IsHarmful: known != "");
    }

    private static string Names(NodeSet nodes, ClusterConfiguration cluster) => List(nodes.Select(cluster.NameOf));

    private static string List(IEnumerable<string> names)
    {
        var all = names.ToList();
        var rest = all.Count > MaxNamed ? $" and {all.Count - MaxNamed} more" : "";
        return string.Join(", ", all.Take(MaxNamed)) + rest;
    }
}
