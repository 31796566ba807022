using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>A coordinator that takes any report for the answer to a reload is caught by the scenario.</summary>
public sealed class LostReloadTests
{
    [Fact]
    public void A_reload_that_was_confirmed_and_never_done_is_noticed()
    {
        const string Name = "a-reload-that-a-link-has-lost-is-not-confirmed.yaml";
        var scenario = ScenarioTexts.File(Path.Combine(MuseumSwarm.Root, "scenarios", "resources", Name));
        var trusting = Planting.Hears<ResourceReport>("manager", report => report with { Heard = ulong.MaxValue });
        Assert.Contains(scenario.Seeds.All(), seed => ScenarioRunner.Run(scenario, seed, trusting).Claims
            .Any(claim => claim is { Verdict: Verdict.Failed, Claim.Id: "has-the-new-one" }));
    }
}
