using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Scenarios;
using Ocf.ViewCount;

namespace Ocf.Sim.Tests;

/// <summary>
/// The component of <c>tests/Fixtures/ViewCount</c> joins from outside the product, with all that belongs to one; its
/// invariant is proved by a planted bug.
/// </summary>
public sealed class ViewCountTests
{
    private const string Text = """
        ocf: 1
        name: counted
        summary: A node is away for a while.
        limit: 2m
        cluster:
          nodes: [n1, n2, n3]
          fencing:
            - {id: pdu, agent: "sim:power-switch", targets: all}
        workload:
          - {id: clients, kind: count-anew, clients: 2, think: 1s, from: 30s, until: 40s}
        steps:
          - {at: 10s, id: crash, crash: {node: n3, down-for: 5s}}
          - {at: 25s, id: anew, count-anew: n1}
        expect:
          always:
            - {id: few, that: "views_of(n1) <= 9"}
          eventually:
            - {id: grows, that: "views_of(n1) >= 2", after: crash, within: 10s}
            - {id: tells, that: "views_heard_by(n3) >= 2", after: crash, within: 15s}
            - {id: remembers, that: "lives_of(n3) == 2 and lives_of(n1) == 1", after: crash, within: 15s}
            - {id: begins-anew, that: "views_of(n1) == 0", after: anew, within: 1s}
            - {id: all-begin-anew, that: "views_of(n1) == 0 and views_of(n2) == 0", within: 40s}
          limits:
            - {metric: views_at_end, max: "<= 9"}
        """;

    private static readonly Testbed Testbed = StandardTestbed.Testbed.With(new ViewCountPlugin().Slice);

    [Fact]
    public void Scenarios_can_speak_of_it_and_runs_are_judged_by_it()
    {
        var run = Run(view => view);
        Assert.Equal("", run.Bug);
        Assert.Equal(Verdict.Held, run.Verdict);
        Assert.All(run.Claims, claim => Assert.Equal(Verdict.Held, claim.Verdict));
        Assert.Contains(run.Promises, result => result is { Promise.Id: "S99", Violation: null, IsUnknown: false });
        Assert.Equal(3, run.Metrics["views_at_end"].Count);
        Assert.True(run.Coverage[ViewCountPlugin.SecondView] > 0);
        Assert.Contains(run.Coverage.Rows, row => row is { Name: "view-count: count told", Count: > 0 });
        Assert.Contains(run.Story, told => told is { What.Kind: "count-anew", Node.Index: 0 });
        Assert.Contains(run.Story, told => told is { What.Kind: "view-count", Text: "has counted 2 views" });
    }

    [Fact]
    public void Its_checker_catches_a_planted_bug()
    {
        var run = Run(component => component is ViewTally ? new CountsWrong() : component);
        Assert.Equal(Verdict.Failed, run.Verdict);
        Assert.Contains(run.Promises, result => result is { Promise.Id: "S99", Violation: not null });
    }

    [Fact]
    public void A_name_that_is_taken_is_refused() =>
        Assert.Throws<ArgumentException>(() => Testbed.With(new ViewCountPlugin().Slice));

    private static RunResult Run(Func<IComponent, IComponent> replace)
    {
        var read = ScenarioReader.Read(Text, "counted.yaml", Testbed);
        Assert.Equal("", string.Join("\n", read.Diagnostics));
        Assert.NotNull(read.Value);
        var scenario = read.Value with { Cluster = read.Value.Cluster with { Components = [ViewTally.Kind] } };
        return ScenarioRunner.Run(scenario, 1, RunOptions.Default with
        {
            BuildStack = (configuration, self) =>
                Composition.Build(configuration, self, (_, component) => replace(component)),
        });
    }

    private sealed class CountsWrong : IComponent, IReported
    {
        private int _count;

        public IEnumerable<StatusValue> Status => [new("views", _count)];

        public void Step(in Input input, Effects effects)
        {
            if (input.Event is Nodes.ViewInstalled) effects.Raise(new ViewCounted(_count += 100));
        }
    }
}
