using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>Planted bugs that break a claim of the scenario which was written against them.</summary>
public sealed class ScenarioBugsTests
{
    [Fact]
    public void A_roll_call_that_takes_one_answer_for_all_costs_quorum() => AssertBreaks(
        "a-lock-does-not-count-on-a-member-that-has-just-died", "quorum",
        Planting.Everywhere(site => site.Sound is ResourceManager ? new OneAnswerForAll(site) : site.Sound));

    [Fact]
    public void Counts_of_routers_that_are_not_held_back_move_a_resource() => AssertBreaks(
        "a-dead-router-moves-no-resource", "stays",
        Planting.In("attributes", site => new Altered(
            site.Sound, heard => heard,
            effect => effect.Event is AttributeRests ? effect with { Delay = new TimeSpan(1) } : effect)));

    private static void AssertBreaks(string name, string claim, RunOptions bug)
    {
        var scenario = MuseumSwarm.Read("membership", $"{name}.yaml");
        var failures =
            from seed in Enumerable.Range(1, 50)
            select Failure.FirstOf(ScenarioRunner.Run(scenario, (ulong)seed, bug));
        Assert.Equal(claim, failures.FirstOrDefault(failure => failure is not null)?.Id);
    }

    private sealed class OneAnswerForAll(Site site) : IComponent
    {
        public void Step(in Input input, Effects effects)
        {
            foreach (var from in input.Event is MemberStays ? site.Cluster.AllNodes : NodeSet.Of(input.From))
                site.Sound.Step(new Input(input.Now, from, input.Event), effects);
        }
    }
}
