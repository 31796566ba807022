using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>A manager that ends a move too early, or never, is caught by the scenario.</summary>
public sealed class LifetimeBugTests
{
    [Theory]
    [InlineData(30, "stays")]
    [InlineData(3600, "returns")]
    public void A_lifetime_that_is_counted_wrongly_is_noticed(int seconds, string claim)
    {
        var scenario = ScenarioTexts.File(
            Path.Combine(MuseumSwarm.Root, "scenarios", "resources", "a-move-ends-with-its-lifetime.yaml"));
        var wrong = Planting.Hears<OperatorRequest>("manager", move => move with { Lifetime = seconds });
        Assert.Equal(Verdict.Held, ScenarioRunner.Run(scenario, 1).Verdict);
        var failed = ScenarioRunner.Run(scenario, 1, wrong with { StopAtFailure = false }).Claims
            .Where(each => each.Verdict == Verdict.Failed);
        Assert.Equal(claim, Assert.Single(failed).Claim.Id);
    }
}
