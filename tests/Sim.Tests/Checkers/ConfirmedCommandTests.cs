using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>
/// An operator that was told that a command is done does not give it again: a coordinator that says so too early is
/// caught by the scenario that cuts it off just before.
/// </summary>
public sealed class ConfirmedCommandTests
{
    private static readonly RunOptions Hasty = Planting.In("manager", site => new SaysDoneAlone(site.Sound));

    [Fact]
    public void A_coordinator_that_confirms_what_only_it_holds_is_caught()
    {
        var root = AppContext.BaseDirectory;
        while (!File.Exists(Path.Combine(root, "Ocf.sln"))) root = Path.GetDirectoryName(root) ?? "";
        var scenario = ScenarioTexts.File(Path.Combine(
            root, "scenarios", "resources", "a-confirmed-command-survives-the-coordinator.yaml"));
        var caught = 0;
        foreach (var seed in scenario.Seeds.All().Take(10))
        {
            var sound = ScenarioRunner.Run(scenario, seed);
            Assert.DoesNotContain(sound.Claims, claim => claim.Verdict == Verdict.Failed);
            Assert.Empty(PlantedBugTests.Broken(sound));
            var hasty = ScenarioRunner.Run(scenario, seed, Hasty);
            if (PlantedBugTests.Broken(hasty).Contains("L3")) caught++;
        }

        Assert.InRange(caught, 5, 10);
    }

    private sealed class SaysDoneAlone(IComponent sound) : IComponent
    {
        public void Step(in Input input, Effects effects)
        {
            sound.Step(input, effects);
            if (input.Event is not OperatorRequest request) return;
            for (var i = 0; i < effects.Count; i++)
            {
                if (effects[i].Event is not (DecisionsWanted or ComponentCommand)) continue;
                effects.Send(input.From, new OperatorRequestDone(request.View, request.Id));
                return;
            }
        }
    }
}
