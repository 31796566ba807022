using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Reads and writes <c>tickets</c>, and rejects settings under which a resource could run at two sites at once.
/// </summary>
/// <remarks>
/// Arbiters lease an "arbitrated" ticket to one site at a time. The lease lasts for <c>expire</c>, and is renewed at
/// the age <c>renewal-freq</c>. After it has expired, the other sites wait for <c>acquire-after</c>, in which the last
/// holder must stop its resources. A <see cref="TicketBinding"/> is a resource that needs such a ticket.
/// </remarks>
/// <param name="cluster">The configuration, complete except for its arbitrated tickets.</param>
internal sealed class TicketsText(ValueReader values, ClusterConfiguration cluster, bool isRealCluster)
{
    public static YamlSequence? Write(IReadOnlyList<ArbitratedTicket> tickets) =>
        tickets.Count == 0 ? null : new YamlSequence(Place: default, [.. tickets.Select(WriteTicket)]);

    private static YamlMapping WriteTicket(ArbitratedTicket ticket)
    {
        var arbiters = ticket.Arbiters.Select(arbiter => ArbiterText.Write(arbiter).Mapping);
        return new MappingBuilder()
            .Add("id", ticket.Id)
            .Add("sites", MappingBuilder.CreateSequence(ticket.Sites))
            .Add("arbiters", new YamlSequence(Place: default, [.. arbiters]))
            .AddTime("expire", ticket.Expire, ArbitratedTicket.DefaultDuration)
            .AddTime("acquire-after", ticket.AcquireAfter, ArbitratedTicket.DefaultDuration)
            .AddTime("renewal-freq", ticket.RenewalFreq, ticket.Expire / 2)
            .Mapping;
    }

    /// <summary>
    /// Reads and checks the tickets. The items of the file's <paramref name="constraints"/> are searched for misspelt
    /// ticket names.
    /// </summary>
    public IReadOnlyList<ArbitratedTicket> Read(YamlNode? node, params IEnumerable<YamlNode> constraints)
    {
        var tickets = new List<ArbitratedTicket>();
        foreach (var item in values.List(node, "'tickets'"))
        {
            if (values.Mapping(item, "a ticket") is not { } mapping || ReadTicket(mapping) is not { } ticket) continue;
            if (tickets.Exists(each => each.Id == ticket.Id))
                ReportError(item, Codes.DuplicateName, $"there is already a ticket '{ticket.Id}'");
            if (tickets.Count == ArbitratedTicket.MaxCount)
                ReportError(
                    item, Codes.OutOfBounds, $"a cluster has at most {ArbitratedTicket.MaxCount} arbitrated tickets");
            tickets.Add(ticket);
            CheckTimes(ticket, mapping.Mapping);
            if (!values.Diagnostics.HasErrors) CheckResources(ticket, mapping.Mapping);
        }

        var ticketConstraints = constraints.OfType<YamlMapping>().Select(each => each.Find("ticket"));
        foreach (var constraint in ticketConstraints.OfType<YamlScalar>()) WarnIfMisspelt(constraint, tickets);
        return tickets;
    }

    /// <summary>
    /// Warns if a constraint's ticket looks like a misspelt arbitrated ticket. An unlisted name means a manual ticket,
    /// which can be granted to two sites at once.
    /// </summary>
    private void WarnIfMisspelt(YamlScalar constraint, List<ArbitratedTicket> tickets)
    {
        // The constraint reads "RESOURCE needs TICKET", so the name is its last word.
        var name = constraint.Value.TrimEnd().Split()[^1];
        if (tickets.Exists(each => each.Id == name)) return;
        var hint = Suggestion.For(name, tickets.Select(each => each.Id));
        if (hint != "")
            values.Diagnostics.Warning(constraint.Place, Codes.ManualTicket,
                $"'{name}' is not under 'tickets', so it is a manual ticket, which no arbiter guards.{hint}");
    }

    private ArbitratedTicket? ReadTicket(MappingReader mapping)
    {
        var id = ReadName(mapping.Require("id"), "ticket's name");
        var sites = ReadSites(mapping.Require("sites"));
        var arbiters = ReadArbiters(mapping.Require("arbiters"));
        var expire = ReadTime(mapping, "expire", ArbitratedTicket.DefaultDuration);
        var acquireAfter = ReadTime(mapping, "acquire-after", ArbitratedTicket.DefaultDuration);
        var renewal = ReadTime(mapping, "renewal-freq", expire / 2);
        mapping.Finish();
        return id is null ? null : new ArbitratedTicket(id, sites, arbiters, expire, acquireAfter, renewal);
    }

    private string? ReadName(YamlNode? node, string label)
    {
        if (values.Scalar(node, $"the {label}") is not { } name) return null;
        if (Names.Check(name.Value, label) is { } nameError) ReportError(name, Codes.BadName, nameError);
        return name.Value;
    }

    private TimeSpan ReadTime(MappingReader mapping, string key, TimeSpan otherwise)
    {
        if (mapping.Get(key) is not { } node) return otherwise;
        var time = values.Time(node, $"'{key}'", otherwise);
        if (time >= TimeSpan.FromSeconds(1) && time <= ArbitratedTicket.MaxDuration) return time;
        ReportError(node, Codes.OutOfBounds, $"'{key}' must be from 1s to 24h");
        return otherwise;
    }

    private string[] ReadSites(YamlNode? node)
    {
        if (node is null) return [];
        string[] sites =
            [.. values.List(node, "'sites'").Select(each => ReadName(each, "site's name")).OfType<string>()];
        if (sites.Length is < 2 or > ArbitratedTicket.MaxSites || sites.Distinct().Count() < sites.Length)
            ReportError(
                node, Codes.OutOfBounds, $"'sites' must name 2 to {ArbitratedTicket.MaxSites} clusters, each once");
        else if (!sites.Contains(cluster.Name))
            ReportError(node, Codes.Contradiction, $"'sites' lacks this cluster; add its 'name', '{cluster.Name}'");
        return sites;
    }

    private List<ArbiterAddress> ReadArbiters(YamlNode? node)
    {
        var arbiters = new List<ArbiterAddress>();
        var items = values.List(node, "'arbiters'");
        if (node is not null && items.Count is not (1 or 3 or 5))
            ReportError(node, Codes.OutOfBounds, "a ticket needs a majority of its 'arbiters'; list 1, 3 or 5");
        foreach (var item in items)
        {
            if (values.Mapping(item, "an arbiter") is not { } mapping) continue;
            var arbiter = ArbiterText.Read(values, mapping, isRealCluster);
            mapping.Finish();
            if (arbiters.Exists(each => IsSameArbiter(each, arbiter)))
                ReportError(item, Codes.DuplicateName, "this arbiter is listed already, and would count twice");
            arbiters.Add(arbiter);
        }

        return arbiters;
    }

    /// <summary>Compares two arbiters by fingerprint, or by host if one of them has no fingerprint.</summary>
    private static bool IsSameArbiter(ArbiterAddress first, ArbiterAddress second) =>
        first.Fingerprint != "" && second.Fingerprint != ""
            ? first.Fingerprint == second.Fingerprint
            : first.Host == second.Host;

    /// <summary>
    /// Checks that the time between a lease's renewal and its expiry covers two view changes, each of which can take a
    /// token plus the consensus time.
    /// </summary>
    private void CheckTimes(ArbitratedTicket ticket, YamlMapping mapping)
    {
        var minimum = 2 * (cluster.Timing.Token + cluster.Timing.Consensus);
        if (ticket.Expire - ticket.RenewalFreq < minimum)
            ReportError(mapping.Find("expire") ?? mapping, Codes.Contradiction,
                "the lease could expire during a change of the coordinator; make 'expire' at least "
                + $"{TimeText.Write(minimum)} longer than 'renewal-freq'");
    }

    /// <summary>Checks that the resources that need the ticket stop in time when a site loses it.</summary>
    private void CheckResources(ArbitratedTicket ticket, YamlMapping mapping)
    {
        foreach (var constraint in cluster.Tickets.Where(constraint => constraint.Ticket == ticket.Id))
        {
            if (constraint.LossPolicy is not ("freeze" or TicketConstraint.Fences)) continue;
            var danger = constraint.LossPolicy == "freeze"
                ? "keeps it running while another site starts it"
                : "needs a quorum that a site may lose together with its ticket";
            ReportError(
                mapping, Codes.Contradiction, $"'{constraint.Id}' has 'loss-policy: {constraint.LossPolicy}', which "
                + danger + "; with arbiters use 'stop' or 'demote'");
        }

        var bindings = TicketBinding.ListAll(cluster with { ArbitratedTickets = [ticket] }).ToList();
        if (bindings.Find(constraint => constraint.Resource.AllowsMigration) is { Resource.Id: var migrating })
            ReportError(mapping, Codes.Contradiction,
                $"'{migrating}' could arrive on a node after the ticket has expired; remove its 'allow-migrate'");
        var (minimum, slowest) = GetMinAcquireAfter(ticket, cluster);
        if (ticket.AcquireAfter < minimum)
            ReportError(mapping.Find("acquire-after") ?? mapping, Codes.Contradiction,
                $"another site could start before {(slowest is null ? "this one" : $"'{slowest.Resource.Id}'")} has "
                + $"stopped; set 'acquire-after' to at least {TimeText.Write(minimum)} at all sites, or shorten the "
                + "timeouts of the resources");
    }

    /// <summary>
    /// Returns the lowest safe <c>acquire-after</c>, and the resource that takes longest to stop. The time is that
    /// resource's stop time, plus the grace period for which a restarted node may look for a lease before it stops.
    /// </summary>
    public static (TimeSpan Time, TicketBinding? Slowest) GetMinAcquireAfter(
        ArbitratedTicket ticket, ClusterConfiguration cluster)
    {
        var bindings = TicketBinding.ListAll(cluster with { ArbitratedTickets = [ticket] });
        // The stop time of a resource includes that of its dependents. So measure only the resources that depend on no
        // other resource of this ticket. SkipDependents drops a dependent only if it comes later in the list than the
        // resource that it depends on, so it is run in both directions.
        var filteredForward = SkipDependents(bindings, cluster);
        var independentBindings = SkipDependents(filteredForward.Reverse(), cluster).Reverse();
        var slowest = independentBindings.MaxBy(each => GetMaxStopTime(each, cluster));
        var stopTime = slowest is null ? TimeSpan.Zero : GetMaxStopTime(slowest, cluster);
        return (ticket.GetRestartGrace(cluster.Timing) + stopTime, slowest);
    }

    /// <summary>
    /// Returns the bindings in order, but skips each binding whose resource has already appeared, or depends on the
    /// resource of an earlier binding.
    /// </summary>
    private static IEnumerable<TicketBinding> SkipDependents(
        IEnumerable<TicketBinding> bindings, ClusterConfiguration cluster)
    {
        var reached = new HashSet<string>();
        var pending = new Stack<Resource>();
        foreach (var binding in bindings)
        {
            if (!reached.Add(binding.Resource.Id)) continue;
            yield return binding;
            // Mark all direct and indirect dependents of this resource as reached.
            pending.Push(binding.Resource);
            while (pending.TryPop(out var next))
            {
                foreach (var id in Dependencies.ForResource(next, cluster).Dependents)
                    if (reached.Add(id))
                        pending.Push(cluster.Resources[cluster.FindResource(id)]);
            }
        }
    }

    private void ReportError(YamlNode node, string code, string message) =>
        values.Diagnostics.Error(node.Place, code, message);

    /// <summary>
    /// Returns the longest time that a node needs to stop the resource and its dependents, if no stop fails. Each stop
    /// may first have to wait for one running action. A promotable resource counts its stop timeout twice, because it
    /// is demoted first.
    /// </summary>
    private static TimeSpan GetMaxStopTime(TicketBinding binding, ClusterConfiguration cluster) =>
        new(TicketBinding.ListWithDependents(binding.Resource, cluster).Sum(each => GetMaxStopTicks(each)));

    private static long GetMaxStopTicks(Resource resource)
    {
        var stopCount = resource.IsPromotable ? 2 : 1;
        return GetLongestActionTimeout(resource).Ticks + resource.StopTimeout.Ticks * stopCount;
    }

    private static TimeSpan GetLongestActionTimeout(Resource resource) =>
        resource.Watch.Monitors.Select(each => each.Timeout)
            .Append(resource.StartTimeout).Append(resource.MonitorTimeout)
            .Append(resource.AllowsMigration ? resource.MigrateTimeout : TimeSpan.Zero).Max();
}
