using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>Steps that wait for a transition, or only for a while.</summary>
public sealed class AimedStepTests
{
    private const string Crash = "aimed-crash";

    [Theory]
    [InlineData("at_view", "crash: n3")]
    [InlineData("at_vote", "crash: n3")]
    [InlineData("at_commit", "standby: n3")]
    [InlineData("at_change", "edit: property set batch-limit=2")]
    [InlineData("at_promotion", "standby: primary(db)")]
    [InlineData("at_grant", "power-on: n4")]
    [InlineData("at_detach", "restart: {node: n3, down-for: 1s}")]
    [InlineData("at_fencing", "kill: n3")]
    public void A_transition_comes_only_after_its_cause(string transition, string cause)
    {
        // A node of the watchdog gets its first lease when it starts.
        var late = transition == "at_grant" ? "{at: 0s, power-off: n4}, " : "";
        var deeds = Run($$"""
            {{late}}{at: 50s, {{cause}}},
            {when: "{{transition}}(any)", from: 45s, id: {{Crash}}, crash: {node: $node, down-for: 1s} }
            """).Deeds;
        Assert.InRange(Assert.Single(deeds, deed => deed.Step.Id == Crash).At.TotalSeconds, 50, 70);
    }

    [Fact]
    public void The_fault_hits_the_node_that_has_just_installed_a_view()
    {
        var story = Run("""
            {at: 10s, crash: n3},
            {when: "at_view(n2)", from: 5s, after: 1ms, crash: {node: $node, down-for: 1s}}
            """).Story.Where(told => told.Time > TimeSpan.TicksPerSecond * 10 && told.Node?.Index == 1).ToList();
        var view = story.First(told => told.What is ViewChanged);
        Assert.Equal(view.Time + TimeSpan.TicksPerMillisecond, story.First(told => told.Text == "crashes").Time);
    }

    [Fact]
    public void A_step_that_gives_up_holds_up_neither_the_run_nor_the_next_step()
    {
        var run = Run("""{when: "at_view(any)", from: 10s, until: 20s, crash: $node}, {after: 1s, standby: n1}""");
        Assert.Equal(TimeSpan.FromSeconds(21), Assert.Single(run.Deeds).At);
        Assert.True(run.VirtualTime < TimeSpan.FromMinutes(2), $"{run.VirtualTime}");
    }

    [Fact]
    public void A_step_that_repeats_ends_when_it_gives_up()
    {
        var deeds = Run("""
            {when: "at_view(n1)", from: 5s, until: 30s, once: false, kill: {node: n2, down-for: 100ms}},
            {at: 10s, every: 10s, times: 4, kill: {node: n3, down-for: 100ms}}
            """).Deeds.Where(deed => deed.Step.Index == 0).ToList();
        Assert.True(deeds.Count > 1);
        Assert.All(deeds, deed => Assert.InRange(deed.At.TotalSeconds, 10, 30));
    }

    [Theory]
    [InlineData("from")]
    [InlineData("until")]
    public void A_step_without_a_condition_has_no_window(string key) => Assert.Contains(
        $"'{key}' belongs to 'when'",
        Assert.Single(ScenarioReader.Read(Text($"{{at: 1s, {key}: 2s, crash: n1}}"), "aimed").Diagnostics).Message);

    [Fact]
    public void A_step_that_can_never_run_is_refused()
    {
        var read = ScenarioReader.Read(Text("{when: up(n1), from: 40s, until: 10s, crash: n1}"), "aimed");
        Assert.Contains("'from' must be before 'until'", Assert.Single(read.Diagnostics).Message);
    }

    [Fact]
    public void A_window_is_written_as_it_is_read()
    {
        var scenario = ScenarioTexts.Read(Text("""{when: "at_view(n1)", from: 1s..2s, until: 3s, crash: $node}"""));
        var trigger = ScenarioTexts.Read(YamlWriter.Write(ScenarioWriter.BuildTree(scenario))).Steps[0].Trigger;
        Assert.Equal((scenario.Steps[0].Trigger.From, scenario.Steps[0].Trigger.Until), (trigger.From, trigger.Until));
        Assert.NotNull(trigger.Until);
    }

    private static RunResult Run(string steps)
    {
        var run = ScenarioRunner.Run(ScenarioTexts.Read(Text(steps)), 1);
        Assert.Null(Failure.FirstOf(run));
        return run;
    }

    private static string Text(string steps) => $$"""
        ocf: 1
        name: aimed
        summary: A fault waits for a transition.
        limit: 10m
        cluster:
          nodes: [n1, n2, n3, n4]
          fencing:
            - {id: pdu, agent: "sim:power-switch", targets: [n1, n2, n3]}
            - {id: dog, agent: fence_watchdog, targets: [n4], timeout: 15s}
          resources:
            - {id: db, agent: "ocf:heartbeat:Stateful", monitor: 5s, clone: {promotable: true} }
        steps: [{{steps.ReplaceLineEndings(" ")}}]
        expect:
          always: [{that: "promoted(db) <= 1"}]
        """;
}
