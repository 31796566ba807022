using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Declares the invariants and swarm features for tickets, which arbiters lease to one of several clusters.
/// </summary>
/// <remarks>
/// Each feature edits the draft of a generated scenario. The first one adds the ticket <c>geo</c> and the resource
/// <c>leased</c>, which needs that ticket, and names the scenario's own site <c>north</c>. The others are "late": they
/// are applied afterwards, and add faults. A step such as <c>at: 2s..20s, for: 5s..60s, …</c> begins at a random time
/// in the first range, and lasts for a random time in the second.
/// </remarks>
internal static class TicketsTestbed
{
    public static Promise OneSite { get; } = new(
        "S16",
        "one-site",
        FailureKind.Safety,
        "no two sites hold an arbitrated ticket, or run its resources, at once",
        "A site used a ticket that another one had. Look at its last renewal, and at what delayed its stops.",
        static truth => new SiteExclusionChecker(truth))
    {
        Exemptions =
        [
            FrozenNodeExemption.Definition, FailedStopExemption.Definition, SlowLeaseClockExemption.Definition,
            DepartedHolderExemption.Definition,
        ],
    };

    public static Promise SiteFailsOver { get; } = new(
        "L7",
        "site-fails-over",
        FailureKind.Liveness,
        "a granted ticket is held by a site that can run its resources, if one reaches a majority of its arbiters",
        "The service runs at no site. Look for a site that keeps a revoked lease, a part of the arbiters, or a ticket "
        + "that it cannot use.",
        static truth => new VacantTicketChecker(truth))
    {
        Exemptions = RecoveryExemptions.SiteExemptions,
    };

    public static TestbedSlice Slice { get; } = new("tickets")
    {
        Promises = [OneSite, SiteFailsOver],
        Observes = [typeof(TicketLeasesChanged)],
        Facts =
        [
            Fact.Of(
                "elsewhere",
                "elsewhere: another site has an arbitrated ticket, or has yet to stop its resources",
                static facts => (facts as IServiceTruth)?.Tickets?.OtherSites.Any(each => each.IsActive) == true),
        ],
        Features =
        [
            new("an arbitrated ticket", OneIn: 12, AddTicket) { Fits = draft => draft.MayChooseFaults },
            new(
                "a whole cluster at the other site",
                OneIn: 2,
                OtherClusterFeature.Add) { IsLate = true, Fits = HasTicket },
            new("a change of tickets", OneIn: 2, AddTicketChange) { IsLate = true, Fits = HasTicket },
            new("a site that cannot serve", OneIn: 2, AddResourceFailures) { IsLate = true, Fits = HasTicket },
            new("a member without arbiters", OneIn: 3, AddCutFromArbiters) { IsLate = true, Fits = HasTicket },

            // Not with a witness, because a cloned site can take the vote from a node that cannot reach the witness.
            new("a cloned site", OneIn: 2, draft => AddClusterCopy(draft, "cloned"))
            {
                IsLate = true,
                Fits = HasTicket,
                Excludes =
                [
                    "an arbiter with ffsplit", "an arbiter with lms", "a quorum disk", "an added quorum rule",
                    "a change of quorum rules",
                ],
            },
            new("a restore drill", OneIn: 3, draft => AddClusterCopy(draft, "restored"))
            {
                IsLate = true,
                Fits = draft => HasTicket(draft) || (draft.MayChooseFaults && HasWitness(draft)),
            },
        ],
    };

    private static bool HasTicket(ScenarioDraft draft) =>
        draft.MayChooseFaults && draft.Cluster.Find("tickets") is not null;

    private static bool HasWitness(ScenarioDraft draft) => draft.Cluster.Find("quorum") is YamlMapping quorum
        && (quorum.Find("device") ?? quorum.Find("disk")) is not null;

    private static void AddClusterCopy(ScenarioDraft draft, string how) =>
        draft.AddStep($"at: 2s..20s, for: 5s..60s, copy-cluster: {how}");

    /// <summary>Kills the ticket's resource while its starts fail, at this site, the other site or both.</summary>
    private static void AddResourceFailures(ScenarioDraft draft)
    {
        // The failing starts always begin before the resource dies.
        var (startFailsAt, diesAt) =
            draft.ChooseOneOf("early", "late") == "early" ? ("4s", "5s..9s") : ("20s", "21s..30s");
        var affectedSites =
            draft.File.Find("other-cluster") is null ? "here" : draft.ChooseOneOf("here", "there", "both");
        (string, string)[] faults =
            [($"at: {startFailsAt}, for: 20s..70s", "action: start"), ($"at: {diesAt}", "how: die")];
        foreach (var (time, fault) in faults)
        {
            var faultStep = $"fail-resource: {{id: leased, {fault}}}";
            if (affectedSites != "there") draft.AddStep($"{time}, {faultStep}");
            if (affectedSites != "here") draft.AddStep($"{time}, other-site: {{{faultStep}}}");
        }
    }

    /// <summary>Cuts one member off from all arbiters of the ticket.</summary>
    private static void AddCutFromArbiters(ScenarioDraft draft)
    {
        // "dc" selects the coordinator. It is listed twice, so that it is drawn in two of three runs.
        var member = draft.ChooseOneOf("dc", "dc", draft.ChooseOneOf(draft.Members));
        var ticket = draft.Cluster.ItemsOf("tickets").OfType<YamlMapping>().First();
        foreach (var host in ticket.ItemsOf("arbiters").OfType<YamlMapping>().Select(each => each.TextOf("host")))
            draft.AddStep($"at: 4s..9s, for: 30s..70s, fail-witness: {{how: cut, name: {host}, from: {member}}}");
    }

    /// <summary>Changes the ticket's lease times while it is in use, and may add and remove a second ticket.</summary>
    private static void AddTicketChange(ScenarioDraft draft)
    {
        var ticket = draft.Cluster.ItemsOf("tickets").OfType<YamlMapping>().First();
        var sites = ticket.ItemsOf("sites").OfType<YamlScalar>().Select(each => each.Value);
        var arbiters = ticket.ItemsOf("arbiters").OfType<YamlMapping>()
            .Select(each => $"{{host: {each.TextOf("host")}}}");
        var (expire, acquireAfter) = GetLeaseSeconds(draft);
        var sharedKeys = $"sites: [{string.Join(", ", sites)}], arbiters: [{string.Join(", ", arbiters)}], "
            + $"expire: {expire + 2}s, acquire-after: {acquireAfter + 2}s, renewal-freq: "
            + $"{draft.ChooseOneOf("1s", "4s")}";
        var tickets = $"{{id: geo, {sharedKeys}}}" + draft.ChooseOneOf("", $", {{id: spare, {sharedKeys}}}");
        draft.AddStep($"at: 3s..25s, {draft.ChooseOneOf("for: 1s..15s, ", "")}reconfigure: {{tickets: [{tickets}]}}");
    }

    /// <summary>
    /// Returns the ticket's <c>expire</c> and <c>acquire-after</c> in seconds. A longer token needs longer times.
    /// </summary>
    private static (int Expire, int AcquireAfter) GetLeaseSeconds(ScenarioDraft draft) =>
        draft.GetSetting("timing", "token") switch
        {
            "5s" => (42, 39),
            "2s" => (18, 24),
            _ => (11, 21),
        };

    /// <summary>Adds the ticket, its arbiters and its service, then a first grant and some random faults.</summary>
    private static void AddTicket(ScenarioDraft draft)
    {
        var (expire, acquireAfter) = GetLeaseSeconds(draft);
        // A choice that is listed twice is drawn twice as often.
        var arbiters = draft.ChooseOneOf("a1", "a1 a2 a3", "a1 a2 a3", "a1 a2 a3 a4 a5").Split(' ');
        draft.Set("name", "north");
        draft.Add(
            "tickets",
            $"id: geo, sites: [{draft.ChooseOneOf("north, south", "south, north", "west, north, south")}], "
            + $"arbiters: [{string.Join(", ", arbiters.Select(each => $"{{host: {each}}}"))}], "
            + $"expire: {expire}s, acquire-after: {acquireAfter}s, renewal-freq: 2s");
        var (resources, constraints) = OtherClusterFeature.DrawService(draft);
        foreach (var resource in resources) draft.Add("resources", resource);
        foreach (var constraint in constraints) draft.Add("constraints", constraint);

        // Either this site is granted the ticket, or the other site acquires it.
        draft.AddStep(
            $"at: 1s..3s, {draft.ChooseOneOf("grant: {ticket: geo}", "grant: {ticket: geo}", "other-site: take")}");

        // Add longer faults, because the swarm's own are too short for a lease to pass to another site.
        for (var i = 0; i < 4; i++)
        {
            var arbiter = draft.ChooseOneOf(arbiters);
            var from = draft.ChooseOneOf(draft.Members);
            draft.AddStep("at: 4s..40s, " + draft.ChooseOneOf(
                "other-site: take",
                "for: 1s..10s, revoke: {ticket: geo}",
                $"for: 5s..60s, other-site: {draft.ChooseOneOf("cut", "crash")}",
                $"fail-witness: {{how: wipe, name: {arbiter}}}",
                $"for: 1s..40s, fail-witness: {{how: {draft.ChooseOneOf("down", "hang", "crash-on-write")}, "
                + $"name: {arbiter}}}",
                $"for: 5s..60s, fail-witness: {{how: cut, name: {arbiter}, from: {from}}}"));
        }

        // In half of the runs, also cut the whole site off from all arbiters.
        if (draft.ChooseOneOf("connected", "isolated") == "connected") return;
        var members = string.Join(", ", draft.Members);
        foreach (var arbiter in arbiters)
            draft.AddStep($"at: 4s..9s, for: 30s..70s, fail-witness: {{how: cut, name: {arbiter}, from: [{members}]}}");
    }
}
