using Ocf.Locks;
using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>
/// Transactions really wait for each other in the simulator: without the coordinator's word their locks stay taken.
/// </summary>
[Slow]
public sealed class DeadlockClaimTests
{
    private static readonly Scenario Scenario = ScenarioTexts.File(Path.Combine(
        MuseumSwarm.Root, "scenarios", "locks", "transactions-do-not-wait-for-each-other-for-ever.yaml"));

    [Fact]
    public void A_coordinator_that_finds_a_deadlock_and_is_silent_is_noticed()
    {
        var silent = Planting.Does<DeadlockFound>("locks", _ => null);
        Assert.NotNull(Failure.FirstOf(ScenarioRunner.Run(Scenario, 1, silent)));
        Assert.Null(Failure.FirstOf(ScenarioRunner.Run(Scenario, 1)));
    }
}
