using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>What a run did, written down as a scenario, is the same run: same seed, same trace hash.</summary>
[Slow]
public sealed class ScenarioExpanderTests
{
    private const string TwoClusters = "scenarios/tickets/two-clusters-hand-a-ticket-to-and-fro.yaml";

    private const string EveryVerb = """
        ocf: 1
        name: every-verb
        seeds: 1..5
        limit: 10m
        cluster:
          networks: [lan, backup]
          nodes: [n1, n2, n3, n4, n5]
          fencing:
            - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s..3s}
          resources:
            - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 5s}
            - {id: db, agent: "ocf:pacemaker:Stateful", clone: {promotable: true}}
        steps:
          - {at: 5s, switchover: {resource: db, to: random}}
          - {at: 10s..12s, partition: ring, for: 3s..5s}
          - {at: 20s, partition: random, for: 3s..5s}
          - {at: 30s, drop: {from: random, to: minority}, for: 1s..2s}
          - {at: 40s, link: {from: random, to: all, latency: 1ms..5ms, loss: 5%}, for: 1s..2s}
          - {at: 45s, heal: all}
          - {at: 50s, kill: {node: minority, down-for: 1s..9s}}
          - {at: 70s, crash: {node: [dc, random], down-for: 1s..9s}}
          - {at: 100s, restart: {node: any, down-for: 1s..9s}}
          - {at: 130s, pause: random, for: 100ms..3s}
          - {at: 140s, power-off: random}
          - {at: 150s, power-on: all}
          - {at: 170s, clock-jump: {node: random, by: 3s}}
          - {at: 171s, clock-drift: {node: random, rate: 90ppm}}
          - {at: 180s, disk: {node: any, how: slow, takes: 1ms..90ms}, for: 1s..9s}
          - {at: 190s, fail-device: {device: pdu, how: error, count: 1}}
          - {at: 191s, fail-resource: {id: vip, node: owner(vip), how: die}}
          - {at: 192s, flap: {from: random, up: 1s..2s, down: 100ms..300ms}, for: 3s..4s}
          - {at: 193s, suspend: {node: random, for: 100ms..900ms}}
          - {at: 195s, slow: {node: any, takes: 1ms..5ms}, for: 1s..2s}
          - {at: 196s, unplug: random, for: 100ms..200ms}
          - {at: 196s, fail-network: {network: lan, node: random}, for: 1s..2s}
          - {at: 197s, clock-freeze: {node: random, for: 100ms..400ms}}
          - {at: 198s, kill: {node: any, process: agent}}
          - {at: 198s, move: {resource: vip, to: random}, for: 1s}
          - {at: 199s, config: {cleanup: vip}}
          - {at: 200s, unmove: vip}
          - {at: 200s, standby: any}
          - {at: 210s, unstandby: all}
          - {at: 211s, attribute: {node: any, name: warm}}
          - {at: 212s, maintenance: any, for: 1s..2s}
          - {at: 212s, lose-route: any, for: 1s..2s}
          - {at: 212s, reject: any, for: 1s..2s}
          - {at: 212s, lock-node: any, for: 1s..2s}
          - {at: 212s, unmanage: vip, for: 1s..2s}
          - {at: 213s, grant: {ticket: site-a, node: any}, for: 1s..2s}
          - {at: 214s, fail-witness: {how: cut, from: any}, for: 1s..2s}
          - {at: 215s, upgrade: any}
          - {at: 216s, reconfigure: {prefer: {resource: vip, node: n2}, token: 2s}, for: 1s..2s}
          - {at: 220s, rolling: {nodes: [n2, n1], each: [{restart: {node: $node, down-for: 1s..2s}}]}}
          - {after: 1s..2s, wait: {until: "members == all", for: 1s}}
          - {at: 270s, ban: {resource: vip, node: any}, for: 1s..2s}
          - {at: 271s, manage: vip}
          - {at: 272s, unmaintenance: any}
          - {at: 273s, unlock-node: any}
          - {at: 274s, revoke: {ticket: site-a, standby: true}, for: 1s..2s}
          - {at: 274s, other-site: cut, for: 1s..2s}
          - {at: 275s, report: {resource: vip, node: any}}
          - {at: 276s, edit: property set batch-limit=1, for: 1s..2s}
          - {at: 277s, maintenance-mode: true, for: 1s..2s}
          - {at: 277s, kill-client: config}
          - {at: 278s, leave: any, for: 1s..2s}
          - {at: 279s, fence: any, for: 1s..2s}
          - {at: 280s, fence-confirm: {node: any, how: power-off}, for: 1s..2s}
          - {at: 290s, terminate: any, for: 1s..2s}
          - {at: 300s, chaos: {mean-gap: 5s}, for: 10s}
          - {at: 390s, cluster-stop: any, for: 1s..2s}
          - {at: 394s, for: 1s, copy-cluster: restored}
          - {at: 395s, for: 1s, fail-database: {id: vip, node: any, how: cannot-flush}}
          - {at: 396s, database: {id: vip, do: restart}}
          - {at: 396s, by-hand: {id: vip, node: any, action: move}}
          - {at: 396s, rotate-key: any}
          - {at: 396s, cancel-procedure: any}
          - {at: 396s, wipe-node: any}
          - {at: 396s, backup: any}
          - {at: 397s, recover: any, for: 1s..2s}
          - {at: 399s, restore: all}
          - {at: 400s, stop: {}}
        expect:
          invariants: [no-split-brain]
        """;

    private static Failure AnyFailure { get; } =
        new("S1", FailureKind.Safety, ResourcesTestbed.Exclusive, null, TimeSpan.Zero, "");

    /// <summary>
    /// Without what begins when something is so: that is done within the event that made it so, and not before it.
    /// </summary>
    public static TheoryData<string> Texts =>
        [string.Join('\n', EveryVerb.Split('\n').Where(line => !Left.Any(line.Contains))), ScenarioTexts.Busy];

    private static readonly string[] Left = ["wait", "rolling", "chaos"];

    [Theory]
    [MemberData(nameof(Texts))]
    public void What_a_run_did_can_be_done_again(string text)
    {
        var scenario = ScenarioTexts.Read(text);
        foreach (var seed in scenario.Seeds.All().Take(3))
        {
            var run = ScenarioRunner.Run(scenario, seed);
            var expanded = ScenarioExpander.Expand(scenario, run, AnyFailure);
            Assert.NotNull(expanded);
            var written = YamlWriter.Write(ScenarioWriter.BuildTree(expanded));
            Assert.DoesNotMatch("random|minority|owner|dc|any|ring|rolling", StepsOf(written));
            var again = ScenarioRunner.Run(ScenarioTexts.Read(written), seed);
            Assert.Equal($"{run.TraceHash:x16}", $"{again.TraceHash:x16}");
        }
    }

    [Theory]
    [InlineData("{drawn: {nodes: 2..3, dependencies: true, all-objects: true}}")]
    [InlineData("""
        {nodes: [n1, n2], quorum: {two-node: true}, fencing: [{id: pdu, agent: "sim:power-switch"}],
          resources: [{id: db, agent: "ocf:heartbeat:pgsql", clone: {promotable: true}}]}
        """)]
    public void A_swarm_with_configuration_changes_has_the_same_story_as_its_steps(string cluster)
    {
        var swarm = ScenarioTexts.Read($$$"""
            ocf: 1
            name: swarm
            limit: 50s
            cluster: {{{cluster}}}
            steps:
              - {at: 6s, for: 20s, chaos: {mean-gap: 2s, then: heal-core}}
              - {at: 6s, for: 20s, chaos: {mean-gap: 2s, mix: [reconfigure], then: nothing}}
            expect:
              invariants: [no-split-brain]
            """);
        Assert.All(Enumerable.Range(1, 10), seed =>
        {
            var scenario = swarm.For((ulong)seed);
            var run = ScenarioRunner.Run(scenario, (ulong)seed);
            var expanded = ScenarioExpander.Expand(scenario, run, AnyFailure, TimeSpan.FromTicks(1));
            Assert.NotNull(expanded);
            var written = YamlWriter.Write(ScenarioWriter.BuildTree(expanded));
            var again = ScenarioRunner.Run(ScenarioTexts.Read(written), run.Seed);
            Assert.Equal(StoryOfNodes(run), StoryOfNodes(again));
        });

        static string StoryOfNodes(RunResult run) => string.Join(
            '\n',
            from each in run.Story
            where each.Node is not null && each.Time < TimeSpan.FromSeconds(30).Ticks
            orderby each.Node?.Index
            select each.Text);
    }

    [Theory]
    [InlineData("heal-core")]
    [InlineData("sick-node")]
    public void The_steps_of_a_swarm_with_lasting_faults_end_so_that_recovery_is_judged(string then)
    {
        var swarm = ScenarioTexts.Read($$$"""
            ocf: 1
            name: swarm
            limit: 10m
            cluster: {nodes: {count: 5}, fencing: [{id: pdu, agent: "sim:power-switch"}]}
            steps: [{at: 2s, for: 2s, chaos: {mix: [standby], then: {{{then}}}}}]
            expect: {invariants: [converges]}
            """);
        var run = Enumerable.Range(1, 100).Select(seed => ScenarioRunner.Run(swarm, (ulong)seed))
            .First(each => each.Deeds.Any(deed => deed.For > swarm.Limit));
        var expanded = ScenarioExpander.Expand(swarm, run, AnyFailure with { Promise = ResourcesTestbed.Converges });
        Assert.NotNull(expanded);
        Assert.Equal(run.Deeds.Count, expanded.Steps.Count);
        var again = ScenarioRunner.Run(expanded, run.Seed);
        Assert.True(again.Promises.Single(each => each.Promise == ResourcesTestbed.Converges).IsExercised);
    }

    [Fact]
    public void Every_verb_is_kept_in_the_list_of_deeds()
    {
        var run = ScenarioRunner.Run(ScenarioTexts.Read(EveryVerb), 1);
        var verbs = typeof(Verb).Assembly.GetTypes().Where(
            type => type.IsSubclassOf(typeof(Verb)) && !type.IsAbstract);
        // No standard component has a command for scenarios; the sample component of the tests has one.
        Type[] done =
        [
            .. run.Deeds.Select(deed => deed.Verb.GetType()), typeof(Rolling), typeof(Chaos), typeof(FaultBudget),
            typeof(GiveCommand), .. RivalDeeds(),
        ];
        Assert.Empty(verbs.Except(done).Select(type => type.Name));
        Assert.Equal(run.Deeds.OrderBy(deed => deed.At), run.Deeds);
        Assert.False(run.DeedsAreCut);

        static IEnumerable<Type> RivalDeeds() => ScenarioRunner
            .Run(ScenarioTexts.File(Path.Combine(ScenarioFilesTests.RootOf(AppContext.BaseDirectory), TwoClusters)), 1)
            .Deeds.Select(deed => deed.Verb.GetType());
    }

    private static string StepsOf(string text) => text.Split("steps:")[1].Split("expect:")[0];
}
