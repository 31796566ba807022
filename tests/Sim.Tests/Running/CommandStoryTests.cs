using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>The story does not pass off a command as done that was not.</summary>
public sealed class CommandStoryTests
{
    [Theory]
    [InlineData("standby: n1", "standby: n1", "'standby n1' has no effect: it was so already")]
    [InlineData("power-off: [n2, n3]", "standby: n1", "'standby n1' has no effect: this node is in no partition")]
    [InlineData("power-off: [n2, n3]", "unmanage: vip", "'unmanage vip' has no effect yet")]
    [InlineData("power-off: [n2, n3]", "grant: {ticket: a, node: n1}", "'ticket grant a' has no effect: n1 reaches")]
    [InlineData("power-off: [n2, n3]", "fence: n2", "'fence n2' has no effect: no other healthy node has quorum")]
    [InlineData("power-off: n2", "attribute: {node: n2, name: a}", "has no effect: n2 is down")]
    [InlineData("standby: n2", "move: {resource: vip, to: n2}", "'move vip n2' has no effect: n2 is in standby")]
    [InlineData("config: {disable: vip}", "standby: owner(vip)", "'standby' has no effect: no node fits the step")]
    [InlineData("heal: all", "fence-confirm: n2", "'fence confirm n2' has no effect: the operator sees")]
    [InlineData("heal: all", "fence-confirm: {node: n2, how: lie}", "has no effect: n2 is a member")]
    [InlineData("heal: all", "report: {resource: vip, node: n1}", "has no effect: the resource takes no reports")]
    public void A_command_without_effect_is_told_as_such(string first, string second, string line) =>
        Assert.Contains(line, Assert.Single(Run(first, second).Story, IsNoEffect).Text);

    [Fact]
    public void A_command_that_takes_effect_is_not() =>
        Assert.DoesNotContain(Run("standby: n1", "move: {resource: vip, to: n3}").Story, IsNoEffect);

    [Theory]
    [InlineData("edit: resource create x Dummy", "an edit is 'property set")]
    [InlineData("edit: property set batch-limt=1", "Did you mean 'batch-limit'")]
    [InlineData("edit: resource update vip clone", "cannot change within a scenario")]
    [InlineData("config: {cleanup: vip}, for: 1s", "cannot be undone")]
    public void A_command_that_no_run_could_give_is_refused(string step, string error) => Assert.Contains(
        error, Assert.Single(ScenarioReader.Read(VerbExamples.Scenario([$"at: 1s, {step}"]), "").Diagnostics).Message);

    [Theory]
    [InlineData("5s")]
    [InlineData("15s")]
    public void A_broken_hold_is_dated_at_its_break(string within)
    {
        var text = VerbExamples.Scenario(["at: 10s, power-off: n1"]).Replace(
            "sometimes: [{that: quorate(majority)}]", $"eventually: [{{that: up(n1), within: {within}, hold: 30s}}]");
        var result = Assert.Single(ScenarioRunner.Run(ScenarioTexts.Read(text), 1).Claims);
        Assert.Equal((Verdict.Failed, TimeSpan.FromSeconds(10)), (result.Verdict, result.At));
        Assert.StartsWith("true for only", result.Explanation);
    }

    private static bool IsNoEffect(KeyEvent told) => told.What.Kind == "no-effect";

    private static RunResult Run(string first, string second) => ScenarioRunner.Run(
        ScenarioTexts.Read(VerbExamples.Scenario([$"at: 5s, {first}", $"at: 15s, {second}", "at: 80s, stop: {}"])), 1);
}
