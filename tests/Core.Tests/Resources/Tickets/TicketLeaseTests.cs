using Ocf.Changes;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Tests;

/// <summary>Sites and one arbiter, without a cluster. The reservation lasts 44 s.</summary>
public sealed class TicketLeaseTests
{
    private static readonly ArbitratedTicket Geo = new(
        "geo", ["north", "south"], [new ArbiterAddress("a", 1, "")], Seconds(20), Seconds(20), Seconds(10));

    private readonly Dictionary<string, TicketClient> _sites = [];
    private readonly Dictionary<ulong, TicketRecord> _store = [];
    private TicketService _arbiter = new();
    private Instant _now;
    private long _lastCall;
    private bool _isReleasedArbiter;

    [Theory]
    [InlineData(false), InlineData(true)]
    public void After_a_restart_another_site_waits_a_whole_reservation(bool isWiped)
    {
        GrantToNorth();
        Restart(isWiped);
        Change("south", isGrant: false);
        Change("south", isGrant: true);
        Run(43, "south");
        Assert.Equal(LeaseState.None, StateOf("south"));
        Run(5, "south");
        Assert.Equal(LeaseState.Held, StateOf("south"));
    }

    [Fact]
    public void A_wiped_arbiter_renews_a_lease_and_stays_in_quarantine_over_a_restart()
    {
        GrantToNorth();
        Restart(isWiped: true);
        Run(30, "north", "south");
        Assert.Equal(LeaseState.Held, StateOf("north"));
        Restart(isWiped: false);
        _sites.Remove("north");
        Run(10, "north");
        Assert.Equal(LeaseState.None, StateOf("north"));
    }

    [Fact]
    public void A_renewal_that_is_answered_after_the_expiry_does_not_count()
    {
        GrantToNorth();
        _now = Site("north").Lease.Until - Seconds(1);
        Poll("north", delay: 2);
        Assert.True(Site("north").Answers[0].IsLeased);
        Assert.Equal(LeaseState.None, StateOf("north"));
    }

    [Theory]
    [InlineData(0UL, false), InlineData(1UL, false), InlineData(1UL, true)]
    public void A_copy_of_the_holder_waits_for_the_reservation(ulong original, bool isReleasedArbiter)
    {
        (_sites["north"], _isReleasedArbiter) = (new TicketClient("north", Geo, original), isReleasedArbiter);
        GrantToNorth();
        _sites["north copy"] = new TicketClient("north", Geo, 2);
        Run(60, "north", "north copy");
        Assert.Equal((LeaseState.Held, LeaseState.None), (StateOf("north"), StateOf("north copy")));
        Assert.True(Site("north copy").IsHeldUnderSameName);
        Assert.Equal(!isReleasedArbiter, Site("north").Answers[0].HasCopy);
        while (_now < Site("north").Lease.Until + Geo.AcquireAfter) Run(1, "north copy");
        Assert.Equal(LeaseState.None, StateOf("north copy"));
        Run(10, "north copy");
        Assert.Equal(LeaseState.Held, StateOf("north copy"));
    }

    [Fact]
    public void A_site_that_runs_the_resources_inherits_the_lease_of_a_silent_lessee()
    {
        _sites["north"] = new TicketClient("north", Geo, 1);
        GrantToNorth();
        _sites["north heir"] = new TicketClient("north", Geo, 2) { IsInheriting = true };
        Run(20, "north", "north heir");
        Assert.Equal(LeaseState.None, StateOf("north heir"));
        Run(5, "north heir");
        Assert.Equal(LeaseState.Held, StateOf("north heir"));
    }

    [Fact]
    public void Only_the_first_successor_of_an_ended_lessee_gets_its_reservation()
    {
        _sites["north"] = new TicketClient("north", Geo, 1);
        GrantToNorth();
        _sites["north"] = new TicketClient("north", Geo, 2) { Lessees = { Predecessor = 1 } };
        _sites["north copy"] = new TicketClient("north", Geo, 3) { Lessees = { Predecessor = 1 } };
        Run(5, "north", "north copy");
        Assert.Equal((LeaseState.Held, LeaseState.None), (StateOf("north"), StateOf("north copy")));
    }

    [Theory]
    [InlineData("west", "north south", "is no site"), InlineData("west", "north west", "is no site")]
    [InlineData("south", "south west", "other 'sites'")]
    public void Only_the_named_sites_are_served(string site, string sites, string why)
    {
        GrantToNorth();
        _sites[site] = new TicketClient(site, Geo with { Sites = sites.Split(' ') });
        Assert.Contains(why, Change(site, isGrant: false).Why);
    }

    [Theory]
    [InlineData(false), InlineData(true)]
    public void No_handover_overtakes_a_revocation(bool isHandoverFirst)
    {
        GrantToNorth();
        Site("north").HandOver("south", 1);
        var revoked = Site("south").ProposeTerm(isGrant: false);
        Run(60, isHandoverFirst ? ["north", "south"] : ["south", "north"]);
        Assert.Equal((revoked, revoked), (Site("north").MajorityTerm, Site("south").MajorityTerm));
    }

    [Fact]
    public void A_site_that_cannot_use_a_ticket_takes_it_only_by_a_grant()
    {
        Site("north").Shortfall = Site("south").Shortfall = TicketUse.Unusable;
        GrantToNorth();
        Assert.Null(Site("north").BetterSite);
        Run(100, "south");
        Assert.Equal(LeaseState.None, StateOf("south"));
        Site("south").Shortfall = 1;
        Run(3, "south");
        Assert.Equal(LeaseState.Held, StateOf("south"));
    }

    [Theory]
    [InlineData(100, "north"), InlineData(700, "south")]
    public void A_streak_of_handovers_ends_when_the_service_has_run_for_long(int served, string next)
    {
        GrantToNorth();
        Site("north").HandOver("north", 3);
        var handover = new TicketHandover("north", Site("north"));
        for (var i = 0; i < served + 30; i++)
        {
            Run(1, "north", "south");
            handover.Advance(_now, i < served ? new("geo", 0, IsServing: true) : new("geo", 1, MayMove: true), true);
        }

        Assert.Equal(next, Site("north").MajorityTerm.Site);
    }

    [Fact]
    public void An_arbiter_that_answers_by_two_routes_counts_once()
    {
        var client = new TicketClient("north", Geo with { Arbiters = [new("a"), new("b"), new("c")] });
        var (routes, term) = (new ArbiterCallRouter(client), new TicketTerm(1, "north"));
        var answer = new TicketAnswer(term, "north", term, true, true, default, "", "", 0, false, []);
        foreach (var call in client.Poll(_now, TicketDuty.Keep, ref _lastCall))
            routes.SendCall(_now, call, default, NodeSet.Empty, new Effects());
        routes.OnRelayReply(_now, new TicketRelayed(default, 1, answer));
        routes.OnReply(_now, new ArbiterReply(1, answer), default, new Effects());
        Assert.Equal(TicketTerm.None, client.MajorityTerm);
        routes.OnRelayReply(_now, new TicketRelayed(default, 2, answer));
        Assert.Equal(term, client.MajorityTerm);
    }

    [Fact]
    public void A_grant_needs_sites_that_agree_and_no_other_holder()
    {
        Assert.Contains("'south' has not asked", Change("north", isGrant: true).Why);
        Site("south").Ticket = Geo with { Expire = Seconds(30) };
        Run(1, "south");
        Assert.Contains("'south' has another 'expire'", Change("north", isGrant: true).Why);
        Site("south").Ticket = Geo;
        GrantToNorth();
        Assert.True(Change("north", isGrant: true).WasSoAlready);
        Assert.Contains("'north' holds it", Change("south", isGrant: true).Why);
    }

    [Fact]
    public void No_change_of_the_file_bypasses_the_arbiters()
    {
        var plain = TestConfiguration.Of(1, new());
        var manual = plain with { Tickets = [new TicketConstraint("c", "geo", "vip", Role.Unknown, "stop", [])] };
        var (unused, used) = (plain with { ArbitratedTickets = [Geo] }, manual with { ArbitratedTickets = [Geo] });
        Assert.Empty(CanBeForced(plain, used));
        Assert.Empty(CanBeForced(unused, plain));
        Assert.Equal([false], CanBeForced(plain, used, level: 2));
        Assert.Equal([false], CanBeForced(used, manual));
        Assert.Equal([true], CanBeForced(manual, used));
        Assert.Equal([false], CanBeForced(used, With(Geo with { Sites = ["north", "west"] })));
        Assert.Equal([true], CanBeForced(used, With(Geo with { Arbiters = [new ArbiterAddress("b", 1, "")] })));

        ClusterConfiguration With(ArbitratedTicket ticket) => used with { ArbitratedTickets = [ticket] };

        static List<bool> CanBeForced(ClusterConfiguration now, ClusterConfiguration next, int level = 3) =>
            [.. TicketChangeRules.FindObjections(now, next, level).Select(each => each.CanBeForced)];
    }

    [Fact]
    public void Disarming_is_harmful_where_a_resource_has_a_lease()
    {
        var manual = TestResources.Cluster(3, 1) with
        {
            Tickets = [new TicketConstraint("c", "geo", "r0", Role.Unknown, "stop", [])],
        };
        Assert.Empty(HarmOfDisarming(manual));
        Assert.Contains("ticket geo", Assert.Single(HarmOfDisarming(manual with { ArbitratedTickets = [Geo] })));

        static IEnumerable<string> HarmOfDisarming(ClusterConfiguration cluster) =>
            from each in Consequences.DescribeFencingArming(
                cluster, cluster with { Properties = cluster.Properties with { IsFencingDisarmed = true } })
            where each.IsHarmful
            select each.Text;
    }

    private static TimeSpan Seconds(int count) => TimeSpan.FromSeconds(count);

    private TicketClient Site(string name) => _sites[name] = _sites.GetValueOrDefault(name) ?? new(name, Geo);

    private LeaseState StateOf(string site) => Site(site).GetLeaseStateAt(_now);

    private void GrantToNorth()
    {
        Run(50, "north", "south");
        Assert.Equal(OperatorOutcome.Done, Change("north", isGrant: true).Outcome);
        Run(4, "south", "north");
        Assert.Equal((LeaseState.Held, LeaseState.None), (StateOf("north"), StateOf("south")));
    }

    private void Restart(bool isWiped)
    {
        if (isWiped) _store.Clear();
        (_arbiter = new TicketService()).Start(_now, [.. _store.Values]);
    }

    private OrderAnswered Change(string site, bool isGrant)
    {
        for (var change = new TicketChange(site, Site(site), new ChangeTicket("geo", isGrant, false)); ; Poll(site))
            if (change.Advance() is { } answer)
                return answer;
    }

    private void Run(int seconds, params string[] sites)
    {
        for (var i = 0; i < seconds; i++, _now += Seconds(1))
            foreach (var site in sites)
                Poll(site);
    }

    private void Poll(string site, int delay = 0)
    {
        foreach (var call in Site(site).Poll(_now, TicketDuty.Keep, ref _lastCall))
        {
            var effects = new Effects();
            var request = (TicketRequest)call.Request;
            if (_isReleasedArbiter) request = request with { Lessee = 0, Stance = default, Silence = default };
            var answer = _arbiter.HandleRequest(_now, new ArbiterCaller(site.Split(' ')[0], default), request, effects);
            if (effects.Count > 0 && effects[0].Event is TicketRecord record) _store[record.Key] = record;
            Site(site).OnReply(_now += Seconds(delay), new ArbiterReply(call.Id, answer));
        }
    }
}
