using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>
/// What one peer sends may get that peer excluded, and never ends the healthy nodes. <c>OCF_FAULTY_SEEDS=1..1000</c>
/// makes a longer search.
/// </summary>
[Slow]
public sealed class FaultyPeerTests(ITestOutputHelper output)
{
    private const string Three = """
        ocf: 1
        name: faulty-peer
        summary: One node sends wrong messages.
        seeds: 1
        cluster:
          nodes: [n1, n2, n3]
          fencing: [{id: pdu, agent: "sim:power-switch", targets: all, off-takes: 200ms}]

        """;

    private const string Faults = """
        limit: 12s
        expect: {sometimes: [{id: fenced, that: "fenced(any)"}]}
        network: {default: {latency: 200us..3ms, loss: 1%}}
        steps:
          - {at: 3s..4s, kill: {node: random, down-for: 500ms}}
          - {at: 6s..7s, partition: isolate-one, for: 2s}

        """;

    private const string Writes = """
        limit: 40s
        steps: [{at: 39s, heal: all}]
        workload: [{id: registers, kind: state-register, clients: 3, keys: 1, rate: 5/s, until: 40s}]

        """;

    private static readonly Dictionary<string, string> Scenarios = new()
    {
        ["groups"] = Three + Faults + """
            workload:
              - {id: members, kind: group-member, clients: 6, keys: 2, think: exp(200ms), until: 12s}
              - {id: quorums, kind: quorum-members, clients: 4, keys: 2, think: exp(300ms), until: 12s}
              - {id: leavers, kind: leave-watchers, clients: 3, think: exp(1s), until: 12s}
            """,
        ["locks"] = Three + Faults + """
            workload:
              - {id: lockers, kind: dlm-locks, clients: 9, keys: 3, think: exp(100ms), until: 12s}
              - {id: transactions, kind: transactions, clients: 4, keys: 2, think: exp(300ms), until: 12s}
              - {id: stores, kind: store-transactions, clients: 3, keys: 2, think: exp(400ms), until: 12s}
            """,
        ["state"] = Three + Faults + """
            workload:
              - {id: registers, kind: state-register, clients: 3, keys: 2, rate: 4/s, until: 12s}
              - {id: changes, kind: retried-changes, clients: 3, think: exp(600ms), until: 12s}
              - {id: leaders, kind: state-holder, clients: 3, keys: 1, think: exp(400ms), until: 12s}
              - {id: events, kind: events, clients: 3, keys: 1, think: exp(400ms), until: 12s}
              - {id: voters, kind: voters, clients: 4, keys: 1, think: exp(400ms), until: 12s}
              - {id: parties, kind: barrier-parties, clients: 4, keys: 1, think: exp(400ms), until: 12s}
              - {id: workers, kind: queues, clients: 3, keys: 1, think: exp(400ms), until: 12s}
            """,
        ["resources"] = Three + """
              resources:
                - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 2s}
                - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 2s}
            limit: 30s
            expect: {sometimes: [{id: fenced, that: "fenced(any)"}]}
            workload: [{id: operators, kind: repeated-orders, via: web, clients: 3, think: exp(1s), until: 30s}]
            steps: [{at: 3s, for: 20s, chaos: {mean-gap: 3s}}]
            """,
        // Clones, watchdogs, witnesses, tickets, remote nodes, operators and changes of the configuration.
        ["everything"] = """
            ocf: 1
            name: faulty-peer
            summary: One node sends wrong messages.
            seeds: 1
            limit: 30s
            expect: {sometimes: [{id: fenced, that: "fenced(any)"}]}
            cluster: {drawn: {nodes: 3..4, everything: true}}
            steps: [{at: 3s, for: 20s, chaos: {mean-gap: 3s}}]
            """,
    };

    [Theory]
    [InlineData("groups")]
    [InlineData("locks")]
    [InlineData("state")]
    [InlineData("resources")]
    [InlineData("everything")]
    public void No_wrong_message_ends_another_node(string name)
    {
        var usual = Sweep.IsRelease ? "1..300" : "1..24";
        var range = (Environment.GetEnvironmentVariable("OCF_FAULTY_SEEDS") ?? usual).Split("..");
        var (scenario, failures) = (ScenarioTexts.Read(Scenarios[name]), new SortedDictionary<string, string>());
        var (dropped, faults) = (new SortedSet<string>(), 0);
        for (var seed = int.Parse(range[0]); seed <= int.Parse(range[^1]); seed++)
        {
            var peer = new FaultyPeer(seed);
            if (FailureOf(scenario, seed, peer) is { } failure)
                failures.TryAdd(failure, $"seed {seed}: {failure}\n{string.Join(", ", peer.Faults.TakeLast(6))}");
            dropped.UnionWith(peer.Dropped);
            faults += peer.Faults.Count;
        }

        output.WriteLine($"{name}: {faults} faults; dropped: {string.Join(' ', dropped)}");
        Assert.True(failures.Count == 0, string.Join('\n', failures.Values));
        Assert.NotEmpty(dropped);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void A_node_that_keeps_sending_wrong_messages_is_fenced_alone(byte faulty)
    {
        var (one, other) = ((faulty + 1) % 3 + 1, (faulty + 2) % 3 + 1);
        var scenario = ScenarioTexts.Read(Three + Writes + $$"""
            expect:
              always: [{id: others-stay, that: "not fenced(n{{one}}) and not fenced(n{{other}})"}]
              eventually: [{id: fenced, that: "fenced(n{{faulty + 1}})", within: 35s}]
            """);
        var options = Planting.In("state", site => site.Self.Index != faulty ? site.Sound : Planting.Lame<Message>(
            site.Sound,
            message => message switch
            {
                CommandGiven given => given with { Previous = given.Number },
                EntriesGiven given => given with { Previous = new LogPoint(0, ulong.MaxValue) },
                _ => message,
            }));

        AssertClaimsHold(ScenarioRunner.Run(scenario, 1, options with { HasFaultyPeer = true, StopAtFailure = false }));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public void A_node_that_finds_fault_with_all_others_gets_none_fenced_and_warns(byte faulty)
    {
        var scenario = ScenarioTexts.Read(Three + Writes + """
            expect:
              always: [{id: all-stay, that: "not fenced(any)"}]
            """);
        var options = Planting.In(
            "state", site => site.Self.Index == faulty ? new Accuser(site.Sound, site.Self) : site.Sound);
        var run = new ScenarioRun(scenario, 1, options with { HasFaultyPeer = true, StopAtFailure = false });

        AssertClaimsHold(run.Run(1));
        var membership = run.World.Nodes[faulty].Stack!.Of<Membership>();
        Assert.Contains(membership.Warnings, warning => warning.StartsWith("has dropped an invalid "));
        Assert.InRange(membership.View!.Id.Epoch, 3UL, 15UL);
    }

    [Fact]
    public void A_dropped_message_among_correct_nodes_is_a_bug()
    {
        var options = Planting.Does<CommandGiven>("state", given => given with { Previous = given.Number });

        var result = ScenarioRunner.Run(ScenarioTexts.Read(Scenarios["state"]), 1, options);

        Assert.StartsWith("state drops a CommandGiven of a correct peer", result.Bug);
    }

    private static void AssertClaimsHold(RunResult result)
    {
        Assert.Equal("", result.Bug);
        Assert.All(result.Claims, claim => Assert.Equal(Verdict.Held, claim.Verdict));
    }

    /// <summary>Clients and checkers are misled by a faulty node too, so only what a node throws counts.</summary>
    private static string? FailureOf(Scenario scenario, int seed, FaultyPeer peer)
    {
        string bug;
        try
        {
            bug = ScenarioRunner.Run(scenario, (ulong)seed, peer.Options).Bug;
        }
        catch (SystemException failure)
        {
            bug = $"{failure.Message}\n{failure.StackTrace}";
        }

        string[] frames =
        [
            .. from line in bug.Split('\n')
               where line.StartsWith("   at Ocf.") && !line.Contains("Kernel.Invariant")
               select line[10..line.IndexOf('(')],
        ];
        var isOfWorld = frames
            .TakeWhile(frame => !frame.StartsWith("Hosting.NodeHost") && !frame.StartsWith("Arbitration."))
            .Any(frame => frame.Split('.') is ["Sim" or "Scenarios", not ("SimNetwork" or "Tests"), ..]);
        return bug != "" && !isOfWorld ? $"{bug.Split('\n')[0]} @ {string.Join(" < ", frames.Take(4))}"
            : peer.Framed.IsEmpty ? null
            : $"a healthy node is found at fault {peer.Faults.Find(each => each.StartsWith('('))}";
    }

    /// <summary>A node to which the messages of its healthy peers look wrong.</summary>
    private sealed class Accuser(IComponent sound, NodeId self) : IComponent
    {
        public void Step(in Input input, Effects effects)
        {
            if (input.From != self && input.Event is Message message) effects.ReportInvalid(input.From, message);
            else sound.Step(input, effects);
        }
    }
}
