using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Reads and writes <c>tickets</c>, and rejects settings under which a resource could run at two sites at once.
/// </summary>
/// <param name="cluster">The configuration, complete except for its arbitrated tickets.</param>
internal sealed class TicketsText(ValueReader values, ClusterConfiguration cluster, bool addressesNeeded)
{
    public static YamlSequence? Write(IReadOnlyList<ArbitratedTicket> tickets) =>
        tickets.Count == 0 ? null : new YamlSequence(Place: default, [.. tickets.Select(WriteTicket)]);

    private static YamlMapping WriteTicket(ArbitratedTicket ticket)
    {
        var arbiters = ticket.Arbiters.Select(arbiter => ArbiterText.Write(arbiter).Mapping);
        return new MappingBuilder()
            .Add("id", ticket.Id)
            .Add("sites", MappingBuilder.Words(ticket.Sites))
            .Add("arbiters", new YamlSequence(Place: default, [.. arbiters]))
            .AddTime("expire", ticket.Expire, ArbitratedTicket.DefaultTime)
            .AddTime("acquire-after", ticket.AcquireAfter, ArbitratedTicket.DefaultTime)
            .AddTime("renewal-freq", ticket.RenewalFreq, ticket.Expire / 2)
            .Mapping;
    }

    public IReadOnlyList<ArbitratedTicket> Read(YamlNode? node, params IEnumerable<YamlNode> constraints)
    {
        var tickets = new List<ArbitratedTicket>();
        foreach (var item in values.List(node, "'tickets'"))
        {
            if (values.Mapping(item, "a ticket") is not { } given || ReadTicket(given) is not { } ticket) continue;
            if (tickets.Exists(each => each.Id == ticket.Id))
                Error(item, Codes.DuplicateName, $"there is already a ticket '{ticket.Id}'");
            if (tickets.Count == ArbitratedTicket.MaxCount)
                Error(item, Codes.OutOfBounds, $"a cluster has at most {ArbitratedTicket.MaxCount} arbitrated tickets");
            tickets.Add(ticket);
            CheckTimes(ticket, given.Mapping);
            if (!values.Diagnostics.HasErrors) CheckResources(ticket, given.Mapping);
        }

        var ticketConstraints = constraints.OfType<YamlMapping>().Select(each => each.Find("ticket"));
        foreach (var constraint in ticketConstraints.OfType<YamlScalar>()) CheckName(constraint, tickets);
        return tickets;
    }

    /// <summary>
    /// Warns if a constraint's ticket looks like a misspelt arbitrated ticket. An unlisted name means a manual ticket,
    /// which can be granted to two sites at once.
    /// </summary>
    private void CheckName(YamlScalar constraint, List<ArbitratedTicket> tickets)
    {
        var name = constraint.Value.TrimEnd().Split()[^1];
        if (tickets.Exists(each => each.Id == name)) return;
        var hint = Suggestion.For(name, tickets.Select(each => each.Id));
        if (hint != "")
            values.Diagnostics.Warning(constraint.Place, Codes.ManualTicket,
                $"'{name}' is not under 'tickets', so it is a manual ticket, which no arbiter guards.{hint}");
    }

    private ArbitratedTicket? ReadTicket(MappingReader given)
    {
        var id = ReadName(given.Require("id"), "ticket's name");
        var sites = ReadSites(given.Require("sites"));
        var arbiters = ReadArbiters(given.Require("arbiters"));
        var expire = ReadTime(given, "expire", ArbitratedTicket.DefaultTime);
        var acquireAfter = ReadTime(given, "acquire-after", ArbitratedTicket.DefaultTime);
        var renewal = ReadTime(given, "renewal-freq", expire / 2);
        given.Finish();
        return id is null ? null : new ArbitratedTicket(id, sites, arbiters, expire, acquireAfter, renewal);
    }

    private string? ReadName(YamlNode? node, string what)
    {
        if (values.Scalar(node, $"the {what}") is not { } name) return null;
        if (Names.Check(name.Value, what) is { } wrong) Error(name, Codes.BadName, wrong);
        return name.Value;
    }

    private TimeSpan ReadTime(MappingReader given, string key, TimeSpan otherwise)
    {
        if (given.Get(key) is not { } node) return otherwise;
        var time = values.Time(node, $"'{key}'", otherwise);
        if (time >= TimeSpan.FromSeconds(1) && time <= ArbitratedTicket.MaxTime) return time;
        Error(node, Codes.OutOfBounds, $"'{key}' must be from 1s to 24h");
        return otherwise;
    }

    private string[] ReadSites(YamlNode? node)
    {
        if (node is null) return [];
        string[] sites =
            [.. values.List(node, "'sites'").Select(each => ReadName(each, "site's name")).OfType<string>()];
        if (sites.Length is < 2 or > ArbitratedTicket.MaxSites || sites.Distinct().Count() < sites.Length)
            Error(node, Codes.OutOfBounds, $"'sites' must name 2 to {ArbitratedTicket.MaxSites} clusters, each once");
        else if (!sites.Contains(cluster.Name))
            Error(node, Codes.Contradiction, $"'sites' lacks this cluster; add its 'name', '{cluster.Name}'");
        return sites;
    }

    private List<ArbiterAddress> ReadArbiters(YamlNode? node)
    {
        var arbiters = new List<ArbiterAddress>();
        var items = values.List(node, "'arbiters'");
        if (node is not null && items.Count is not (1 or 3 or 5))
            Error(node, Codes.OutOfBounds, "a ticket needs a majority of its 'arbiters'; list 1, 3 or 5");
        foreach (var item in items)
        {
            if (values.Mapping(item, "an arbiter") is not { } given) continue;
            var arbiter = ArbiterText.Read(values, given, addressesNeeded);
            given.Finish();
            if (arbiters.Exists(each => IsSameArbiter(each, arbiter)))
                Error(item, Codes.DuplicateName, "this arbiter is listed already, and would count twice");
            arbiters.Add(arbiter);
        }

        return arbiters;
    }

    /// <summary>Compares two arbiters by fingerprint, or by host if one of them has no fingerprint.</summary>
    private static bool IsSameArbiter(ArbiterAddress first, ArbiterAddress second) =>
        first.Fingerprint != "" && second.Fingerprint != ""
            ? first.Fingerprint == second.Fingerprint
            : first.Host == second.Host;

    private void CheckTimes(ArbitratedTicket ticket, YamlMapping given)
    {
        var least = 2 * (cluster.Timing.Token + cluster.Timing.Consensus);
        if (ticket.Expire - ticket.RenewalFreq < least)
            Error(given.Find("expire") ?? given, Codes.Contradiction,
                "the lease could expire during a change of the coordinator; make 'expire' at least "
                + $"{TimeText.Write(least)} longer than 'renewal-freq'");
    }

    private void CheckResources(ArbitratedTicket ticket, YamlMapping given)
    {
        foreach (var each in cluster.Tickets.Where(each => each.Ticket == ticket.Id))
        {
            if (each.LossPolicy is not ("freeze" or TicketConstraint.Fences)) continue;
            var danger = each.LossPolicy == "freeze"
                ? "keeps it running while another site starts it"
                : "needs a quorum that a site may lose together with its ticket";
            Error(given, Codes.Contradiction, $"'{each.Id}' has 'loss-policy: {each.LossPolicy}', which "
                + danger + "; with arbiters use 'stop' or 'demote'");
        }

        var bindings = TicketBinding.Of(cluster with { ArbitratedTickets = [ticket] }).ToList();
        if (bindings.Find(each => each.Resource.AllowsMigration) is { Resource.Id: var migrating })
            Error(given, Codes.Contradiction,
                $"'{migrating}' could arrive on a node after the ticket has expired; remove its 'allow-migrate'");
        var (least, slowest) = LeastAcquireAfter(ticket, cluster);
        if (ticket.AcquireAfter < least)
            Error(given.Find("acquire-after") ?? given, Codes.Contradiction,
                $"another site could start before {(slowest is null ? "this one" : $"'{slowest.Resource.Id}'")} has "
                + $"stopped; set 'acquire-after' to at least {TimeText.Write(least)} at all sites, or shorten the "
                + "timeouts of the resources");
    }

    /// <summary>
    /// Returns the time that a site needs to stop the resources of a ticket, and the resource that takes longest.
    /// </summary>
    public static (TimeSpan Time, TicketBinding? Slowest) LeastAcquireAfter(
        ArbitratedTicket ticket, ClusterConfiguration cluster)
    {
        var bindings = TicketBinding.Of(cluster with { ArbitratedTickets = [ticket] });
        // A resource stops only after its dependents, so only the head of each dependency chain is measured. Filtering
        // in both directions drops the dependents, whether they are listed after their head or before it.
        var filteredForward = Unreached(bindings, cluster);
        var chainHeads = Unreached(filteredForward.Reverse(), cluster).Reverse();
        var slowest = chainHeads.MaxBy(each => StopTime(each, cluster));
        var stop = slowest is null ? TimeSpan.Zero : StopTime(slowest, cluster);
        return (ticket.RestartGrace(cluster.Timing) + stop, slowest);
    }

    /// <summary>Returns the bindings whose resources do not depend on the resource of an earlier binding.</summary>
    private static IEnumerable<TicketBinding> Unreached(
        IEnumerable<TicketBinding> bindings, ClusterConfiguration cluster)
    {
        var reached = new HashSet<string>();
        var open = new Stack<Resource>();
        foreach (var binding in bindings)
        {
            if (!reached.Add(binding.Resource.Id)) continue;
            yield return binding;
            // Mark all direct and indirect dependents of this resource as reached.
            open.Push(binding.Resource);
            while (open.TryPop(out var next))
            {
                foreach (var id in Dependencies.Of(next, cluster).Dependents)
                    if (reached.Add(id))
                        open.Push(cluster.Resources[cluster.FindResource(id)]);
            }
        }
    }

    private void Error(YamlNode node, string code, string text) => values.Diagnostics.Error(node.Place, code, text);

    /// <summary>
    /// Returns the longest time that a node needs to stop the resource and its dependents, if no stop fails. Each stop
    /// may first have to wait for one running action. A promotable resource counts its stop timeout twice, because it
    /// is demoted first.
    /// </summary>
    private static TimeSpan StopTime(TicketBinding binding, ClusterConfiguration cluster) =>
        new(TicketBinding.WithDependents(binding.Resource, cluster)
            .Sum(each => LongestAction(each).Ticks + each.StopTimeout.Ticks * (each.IsPromotable ? 2 : 1)));

    private static TimeSpan LongestAction(Resource resource) => resource.Watch.Monitors.Select(each => each.Timeout)
        .Append(resource.StartTimeout).Append(resource.MonitorTimeout)
        .Append(resource.AllowsMigration ? resource.MigrateTimeout : TimeSpan.Zero).Max();
}
