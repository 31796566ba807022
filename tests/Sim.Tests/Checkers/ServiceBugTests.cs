using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>S14, S15, L5 and L6 each find a planted bug, and their exemptions apply where they are meant.</summary>
public sealed class ServiceBugTests
{
    private const string Application = """resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]""";

    // n2 misses writes while it is off, and n1 is gone when n2 runs the database again.
    private const string OnlyOldDataLeft = """
        {at: 10s, power-off: n2}, {at: 25s, move: {resource: db, to: n2}}, {at: 28s, standby: n1},
            {at: 30s, power-on: n2}
        """;

    [Theory]
    [InlineData("sync")]
    [InlineData("async")]
    public void A_coordinator_that_overlooks_an_outdated_copy_is_caught(string mode) => PlantedBugTests.AssertCaught(
        Pair(Database(mode), OnlyOldDataLeft), Overlooks(each => each.Value is "DISCONNECT" or "-INFINITY"), "S14");

    /// <summary>Other agents than pgsql refuse the role by their score alone, which they set at the start.</summary>
    [Fact]
    public void A_score_that_is_set_by_the_start_prevents_the_promotion()
    {
        var run = Run(Pair(Database("sync"), OnlyOldDataLeft), Overlooks(each => each.Value == "DISCONNECT"));
        Assert.Empty(PlantedBugTests.Broken(run));
    }

    [Fact]
    public void A_recovery_excuses_no_command_that_its_survivor_has() => PlantedBugTests.AssertCaught(
        Pair(
            Application,
            "{at: 5s, config: {disable: app}}, {at: 10s, power-off: n1}, {at: 20s, power-off: n2}, "
            + "{at: 21s, power-on: n2}, {at: 60s, recover: n2}"),
        AfterRestart<DecisionsLogged>(logged => logged with { Entries = [] }), "S15");

    [Fact]
    public void A_recovery_excuses_no_data_status_that_its_survivor_has()
    {
        const string steps = """
            {at: 5s, standby: n2}, {at: 20s, power-off: all}, {at: 21s, power-on: n2}, {at: 60s, recover: n2},
                {at: 80s, unstandby: n2}, {at: 90s, by-hand: {id: db, node: n2, action: promote}}
            """;
        Assert.Equal(Judgement.Failed, ResultOf("S14", Pair(Database("sync"), steps)).Judgement);
    }

    [Fact]
    public void Recovery_is_not_demanded_of_an_outdated_copy() =>
        Assert.Equal(Judgement.Held, ResultOf("L1", Pair(Database("sync"), OnlyOldDataLeft)).Judgement);

    [Fact]
    public void Recovery_is_demanded_of_a_current_copy() => PlantedBugTests.AssertCaught(
        Pair(Database("sync"), "{at: 10s, power-off: n1}"),
        Overlooks(each => each.Name == AttributeName.PromotionScore("n2", "db")), "L1");

    [Theory]
    [InlineData("sync", "power-off", Judgement.Held)]
    [InlineData("async", "standby", Judgement.Held)]
    [InlineData("async", "power-off", Judgement.NotJudged)]
    [InlineData("none", "power-off", Judgement.NotExercised)]
    public void Only_an_asynchronous_failover_loses_writes(string mode, string verb, Judgement expected) =>
        Assert.Equal(expected, ResultOf("S14", Pair(Database(mode), $"{{at: 10s, {verb}: primary(db)}}")).Judgement);

    [Theory]
    [InlineData("power-off: owner(app)")]
    [InlineData("standby: owner(app)")]
    public void A_coordinator_that_overlooks_a_revocation_is_caught(string step) => PlantedBugTests.AssertCaught(
        Pair(
            Application + ", constraints: [{ticket: app needs site}]",
            "{at: 3s, for: 5s, grant: {ticket: site, node: n1}}, {at: 15s, " + step + "}"),
        Overlooks(each => each.Value is null), "S15");

    [Theory]
    [InlineData("config: {disable: app}")]
    [InlineData("ban: {resource: app, node: all}")]
    public void A_coordinator_that_forgets_decisions_with_a_restart_is_caught(string command) =>
        PlantedBugTests.AssertCaught(
            Pair(Application, "{at: 5s, " + command + "}, {at: 10s, kill: {node: all, down-for: 1s}}"),
            AfterRestart<DecisionsLogged>(logged => logged with { Entries = [] }), "S15");

    [Theory]
    [InlineData("power-off: n1")]
    [InlineData("crash: {node: all, down-for: 1s}}, {at: 30s, standby: n1")]
    [InlineData("reconfigure: {prefer: {resource: db, node: n2}}")]
    public void A_coordinator_that_overlooks_a_promotion_ban_is_caught(string step) => PlantedBugTests.AssertCaught(
        Pair(Database("none"), "{at: 5s, attribute: {node: n1, name: promotion-ban/db}}, {at: 15s, " + step + "}"),
        Overlooks(each => each.Name.Scope == "promotion-ban"), "S15");

    [Fact]
    public void A_promotion_ban_is_no_cause_on_the_node_that_it_spares() => PlantedBugTests.AssertCaught(
        Pair(Database("none"), "{at: 10s, attribute: {node: primary(db), name: promotion-ban/db}}"),
        Planting.Hears<AttributesChanged>("manager", changed =>
            changed.Changes is [{ Name.Scope: "promotion-ban" } ban]
                ? changed with { Changes = [ban with { Value = "\n" }] }
                : changed),
        "L5");

    [Fact]
    public void Recovery_is_demanded_once_a_promotion_ban_is_lifted() => PlantedBugTests.AssertCaught(
        Pair(Database("none"), "{at: 10s, for: 5s, attribute: {node: all, name: promotion-ban/db}}"),
        Overlooks(each => each is { Name.Scope: "promotion-ban", Value: null }), "L1");

    [Fact]
    public void A_survivor_that_starts_what_was_disabled_in_its_absence_is_caught()
    {
        const string steps = """
            {at: 5s, id: away, restart: {node: n2, down-for: 10s}}, {at: 10s, config: {disable: app}},
                {when: "done(away) and members == all", power-off: n1}
            """;
        PlantedBugTests.AssertCaught(
            Pair(Application, steps), Planting.Hears<StateBehind>("manager", _ => null), "S15");
    }

    [Fact]
    public void A_coordinator_that_forgets_the_scores_with_a_restart_is_caught() => PlantedBugTests.AssertCaught(
        Pair(Database("sync"), "{at: 10s, kill: {node: all, down-for: 1s}}"),
        AfterRestart<AttributesChanged>(changed => changed.IsWhole ? changed with { Changes = [] } : null), "L5");

    [Fact]
    public void A_node_that_does_not_announce_its_restart_after_unfencing_is_caught() => PlantedBugTests.AssertCaught(
        """
        ocf: 1
        name: unfenced
        seeds: 1..5
        cluster:
          nodes: [n1, n2, n3]
          fencing: [{id: san, agent: "sim:storage", off-takes: 1s..2s, status-takes: 1500ms..2s}]
          resources: [{id: db, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}]
        steps: [{at: 10s, kill: {node: n3, down-for: 10s}}, {at: 3m, heal: all}]
        expect: {invariants: [no-fence-loop]}
        """,
        Planting.Does<StorageRestart>("unfencing", _ => null), "L6");

    private static string Database(string mode) => $$"""
        resources: [{id: db, agent: "ocf:heartbeat:pgsql", params: {rep_mode: {{mode}}}, clone: {promotable: true},
            monitor: 2s}]
        """;

    private static string Pair(string resources, string steps) => $$"""
        ocf: 1
        name: pair
        seeds: 1..5
        limit: 10m
        cluster: {nodes: [n1, n2], quorum: {two-node: true}, fencing: [{id: pdu, agent: "sim:power-switch"}],
            {{resources}} }
        steps: [{{steps}}]
        expect: {invariants: [no-lost-write, no-forbidden-start, no-needless-demotion, converges]}
        """;

    private static RunResult Run(string text, RunOptions options)
    {
        var run = ScenarioRunner.Run(ScenarioTexts.Read(text), 1, options);
        Assert.Equal("", run.Bug);
        return run;
    }

    private static PromiseResult ResultOf(string id, string text) =>
        Run(text, new RunOptions()).Promises.Single(each => each.Promise.Id == id);

    private static RunOptions Overlooks(Func<AttributeValue, bool> isOverlooked) =>
        Planting.Hears<AttributesChanged>("manager", changed =>
            changed.Changes.Where(each => !isOverlooked(each)).ToList() is var rest
            && (rest.Count > 0 || changed.IsWhole)
                ? changed with { Changes = rest }
                : null);

    private static RunOptions AfterRestart<T>(Func<T, Event?> change)
        where T : Event => Planting.In("manager", site =>
    {
        var hasRestarted = false;
        return Planting.Deaf<Event>(site.Sound, heard =>
        {
            hasRestarted |= heard is Started { History: not null };
            return hasRestarted && heard is T known ? change(known) : heard;
        });
    });
}
