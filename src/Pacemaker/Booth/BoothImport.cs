using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;
using static Ocf.Pacemaker.ImportImpact;

namespace Ocf.Pacemaker;

/// <summary>Adds the tickets of a Booth configuration to an imported cluster, as arbitrated tickets.</summary>
/// <remarks>
/// Booth is Pacemaker's ticket manager. Its members are sites, which are clusters that can hold a ticket, and
/// arbitrators, which only vote. In Ocf only arbiters vote, so both kinds of member become arbiters. A ticket has three
/// times: its lease lasts for <c>expire</c> and is renewed every <c>renewal-freq</c>, and after it has expired, another
/// site waits for <c>acquire-after</c>. Whatever cannot be imported as it is gets a remark, whose impact (such as
/// <c>Quorum</c>, <c>Setup</c> or <c>Cosmetic</c>) says what it affects.
/// </remarks>
internal sealed class BoothImport(string path, BoothFile file, ClusterConfiguration cluster)
{
    private const int MaxArbiters = 5;

    private static readonly TimeSpan DefaultExpire = TimeSpan.FromSeconds(600);

    private readonly List<ImportRemark> _remarks = [];

    // The imported cluster with the tickets that have been added so far.
    private ClusterConfiguration _cluster = cluster;

    /// <summary>Returns the imported cluster with the tickets of the <c>booth.conf</c> whose text is given.</summary>
    public static ImportedCluster AddTicketsTo(ImportedCluster imported, string path, string text)
    {
        var import = new BoothImport(path, new BoothFile(text), imported.Cluster);
        import.AddTickets();
        return imported with { Cluster = import._cluster, Remarks = [.. imported.Remarks, .. import._remarks] };
    }

    private void AddTickets()
    {
        file.GlobalSettings.ForEach(ReportIgnored);
        var members =
            file.Members.Where(each => AddressText.IsHost(each.Value)).DistinctBy(member => member.Value).ToList();
        foreach (var each in file.Members.Except(members))
            AddRemark(each, Quorum, $"this {each.Key} is left out: it is listed twice, or is no address");
        var sites = members.FindAll(each => each.Key == "site");
        if (sites.Count is < 2 or > ArbitratedTicket.MaxSites || file.Tickets.Count == 0)
        {
            AddRemark(
                setting: null,
                Quorum,
                $"Booth is left out: it needs a ticket, and 2 to {ArbitratedTicket.MaxSites} sites");
            return;
        }

        var siteNames = NameSites(sites);
        var arbiters = ChooseArbiters(members);
        foreach (var (name, options) in file.Tickets)
        {
            // The times are filled in from the ticket's options.
            var ticket = new ArbitratedTicket(
                name.Value, siteNames, arbiters, Expire: default, AcquireAfter: default, RenewalFreq: default);
            AddTicket(ticket, name, options);
        }

        foreach (var each in _cluster.Resources.Where(each => each.Agent == "ocf:pacemaker:booth-site"))
            AddRemark(
                sites[0], Setup, $"arbiters take the place of Booth: remove the resource {each.Id} and its address");
    }

    /// <summary>
    /// Returns a name for each site. Booth identifies a site by an address, so the local site is the one whose address
    /// belongs to a resource or node of this cluster.
    /// </summary>
    private List<string> NameSites(List<BoothSetting> sites)
    {
        var resourceAddresses = _cluster.Resources.SelectMany(each => each.Parameters)
            .Where(each => each.Key == "ip").Select(each => each.Value);
        var addresses = resourceAddresses.Concat(_cluster.Nodes.Select(node => node.Address)).ToHashSet();
        var localSite = sites.Find(each => addresses.Contains(each.Value));
        if (localSite is null)
        {
            localSite = sites[0];
            AddRemark(localSite, Setup, $"this cluster is taken to be the site {localSite.Value}: check that");
        }

        foreach (var each in sites.Except([localSite]))
            AddRemark(each, Setup, $"replace {GetSiteName(each)} under 'sites' with the name of that site's cluster");
        return sites.ConvertAll(GetSiteName);

        string GetSiteName(BoothSetting site) =>
            site == localSite ? _cluster.Name : NameSanitizer.Sanitize($"site-{site.Value}");
    }

    /// <summary>
    /// Chooses an odd number of arbiters from Booth's arbitrators and sites. Sites are included because they vote in
    /// Booth; with the arbitrator alone, its loss would stop all sites.
    /// </summary>
    private List<ArbiterAddress> ChooseArbiters(List<BoothSetting> members)
    {
        var largestOddCount = members.Count % 2 == 1 ? members.Count : members.Count - 1;
        // False sorts first, so arbitrators are preferred to sites.
        var voters = members.OrderBy(each => each.Key == "site").Take(Math.Min(MaxArbiters, largestOddCount)).ToList();
        foreach (var each in members.Except(voters))
            AddRemark(each, Quorum, $"{each.Value} has no vote here: a ticket has 1, 3 or 5 arbiters");
        foreach (var each in voters)
            AddRemark(each, Setup, each.Key == "site"
                ? $"a site votes through an arbiter here: run 'ocf arbiter run' on a machine at {each.Value}'s site, "
                    + "and enter its fixed address and its 'fingerprint'"
                : $"run 'ocf arbiter run' on {each.Value}, let it admit each site, and replace its 'fingerprint'");
        // Booth has no fingerprints, so each arbiter gets a distinct placeholder of 64 digits.
        return [.. voters.Select((each, i) => new ArbiterAddress(each.Value, Fingerprint: $"{i:D64}"))];
    }

    /// <summary>
    /// Adds a ticket with the times from its options, each raised to the minimum that Ocf needs. Whatever is changed or
    /// left out gets a remark.
    /// </summary>
    private void AddTicket(ArbitratedTicket ticket, BoothSetting nameSetting, List<BoothSetting> options)
    {
        if (options.FindLast(each => each.Key == "mode")?.Value is "manual" or "MANUAL")
        {
            AddRemark(
                nameSetting, Cosmetic, $"the manual ticket {ticket.Id} needs no arbiters, so its options are left out");
            return;
        }

        options.FindAll(each => each.Key is not ("expire" or "acquire-after" or "renewal-freq")).ForEach(ReportIgnored);
        // The cluster as it will be if the ticket is accepted: arbiters support neither 'freeze' nor 'fence' as the
        // loss policy, so those become 'stop'.
        var updatedCluster = _cluster with
        {
            Tickets = [.. _cluster.Tickets
                .Select(each => HasUnsupportedLossPolicy(each) ? each with { LossPolicy = "stop" } : each)],
        };
        var oneSecond = TimeSpan.FromSeconds(1);
        // Allow twice the time that it takes to notice a lost coordinator (token) and to agree on a view (consensus).
        var coordinatorChangeTime = 2 * (updatedCluster.Timing.Token + updatedCluster.Timing.Consensus);
        // 'expire' is read twice. The default of 'renewal-freq' is half of 'expire' as written, so the first reading
        // applies no minimum. The second applies the minimum, which depends on 'renewal-freq'.
        var writtenExpire = ReadTime("expire", DefaultExpire, minimum: default, reason: "");
        var renewal = ReadTime("renewal-freq", writtenExpire / 2, oneSecond, "that is the least");
        var expire =
            ReadTime("expire", DefaultExpire, renewal + coordinatorChangeTime,
                "a lease must outlast a change of coordinator");
        ticket = ticket with { Expire = expire, RenewalFreq = renewal };
        if (ExplainWhyNotArbitrable(ticket) is { } obstacle)
        {
            AddRemark(nameSetting, Quorum, $"the arbitration of {ticket.Id} is left out: {obstacle}");
            return;
        }

        foreach (var each in _cluster.Tickets.Where(HasUnsupportedLossPolicy))
            AddRemark(
                nameSetting, Fencing,
                $"loss-policy={each.LossPolicy} of '{each.Id}' became 'stop': arbiters rely on that");
        var acquireAfter = ReadTime(
            "acquire-after", defaultValue: default, TicketsText.GetMinAcquireAfter(ticket, updatedCluster).Time,
            "a site may need that long to stop the resources; use the longest value at all sites");
        _cluster =
            updatedCluster with { ArbitratedTickets =
                [.. updatedCluster.ArbitratedTickets, ticket with { AcquireAfter = acquireAfter }] };

        bool HasUnsupportedLossPolicy(TicketConstraint each) =>
            each.Ticket == nameSetting.Value && each.LossPolicy is "freeze" or TicketConstraint.Fences;

        TimeSpan ReadTime(string key, TimeSpan defaultValue, TimeSpan minimum, string reason) =>
            ReadTimeOption(nameSetting, options, key, defaultValue, minimum, reason);
    }

    /// <summary>Returns an option's time, or the default if there is no valid one, but at least the minimum.</summary>
    private TimeSpan ReadTimeOption(
        BoothSetting nameSetting, List<BoothSetting> options, string key, TimeSpan defaultValue, TimeSpan minimum,
        string reason)
    {
        var setting = options.FindLast(each => each.Key == key);
        // An invalid time becomes the largest possible one, so that the check below rejects it too.
        var time = setting is null ? defaultValue : (CibValue.ParseDuration(setting.Value) ?? TimeSpan.MaxValue);
        if (time > ArbitratedTicket.MaxDuration)
        {
            AddRemark(setting, Quorum, $"{key} is left out: it must be a time of at most a day");
            time = defaultValue;
        }

        if (time >= minimum) return time;
        AddRemark(setting ?? nameSetting, Operation,
            $"{key} of {nameSetting.Value} became {TimeText.Write(minimum)}: {reason}");
        return minimum;
    }

    /// <summary>Returns why the ticket cannot be arbitrated, or null if it can.</summary>
    private string? ExplainWhyNotArbitrable(ArbitratedTicket ticket)
    {
        if (_cluster.FindArbitratedTicket(ticket.Id) is not null) return "an earlier line defines that ticket";
        if (_cluster.ArbitratedTickets.Count == ArbitratedTicket.MaxCount)
            return $"a cluster has at most {ArbitratedTicket.MaxCount} arbitrated tickets";
        // The bindings are the resources that depend on this ticket.
        var bindings = TicketBinding.ListAll(_cluster with { ArbitratedTickets = [ticket] });
        if (bindings.Any(each => each.Resource.AllowsMigration)) return "first remove allow-migrate from its resources";
        // This returns what is wrong with the name, or null if it is valid.
        return Names.Check(ticket.Id, "ticket's name");
    }

    private void ReportIgnored(BoothSetting setting)
    {
        var (impact, reason) = setting.Key switch
        {
            // A line that could not be parsed has an empty key.
            "" => (Quorum, "it is no setting"),
            "authfile" or "enable-authfile" or "maxtimeskew" => (Cosmetic, "arbiters use TLS"),
            "transport" or "port" or "timeout" or "retries" => (Cosmetic, "it tunes Booth's own protocol"),
            "debug" or "name" or "site-user" or "site-group" or "arbitrator-user" or "arbitrator-group" =>
                (Cosmetic, "it configures Booth's process"),
            "mode" => (Cosmetic, "a ticket is automatic unless its mode is 'manual'"),
            "weights" => (ImportImpact.Placement, "the order of 'sites' decides"),
            "before-acquire-handler" => (ImportImpact.Placement, "no program is asked; a site that cannot run the "
                + "resources of a ticket hands it over"),
            _ => (ImportImpact.Placement, "Ocf has none like it"),
        };
        AddRemark(setting, impact, $"{(setting.Key == "" ? "this line" : setting.Key)} is left out: {reason}");
    }

    private void AddRemark(BoothSetting? setting, ImportImpact impact, string message) =>
        _remarks.Add(new ImportRemark(path, setting?.Line ?? 1, message) { Impact = impact });
}
