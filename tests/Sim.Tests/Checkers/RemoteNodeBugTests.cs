using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>Mistakes in the handling of remote nodes are caught by their scenarios.</summary>
public sealed class RemoteNodeBugTests
{
    private static readonly NodeSet Edge = NodeSet.Of(new NodeId(3));

    [Fact]
    public void A_lost_remote_node_that_counts_as_off_breaks_the_invariant_of_one_copy() => Assert.Contains(
        Failed(
            "a-lost-remote-node-is-fenced-before-its-resources-move",
            Planting.In("manager", site => Edge.Contains(site.Self) ? site.Sound : Planting.Deaf<FencingChanged>(
                site.Sound, changed => changed with { KnownOff = changed.KnownOff | Edge }))),
        id => id is "S1" or "S2");

    [Fact]
    public void A_remote_node_that_stays_with_its_dead_member_is_noticed() => Assert.Contains(
        "stays",
        Failed(
            "a-remote-node-keeps-its-resources-when-its-member-dies",
            Planting.Hears<Attach>("attachment", attach => attach.View.Members.Count < 3 ? null : attach)));

    private static IEnumerable<string> Failed(string name, RunOptions planted)
    {
        var scenario = ScenarioTexts.File(Path.Combine(MuseumSwarm.Root, "scenarios", "resources", $"{name}.yaml"));
        Assert.Equal(Verdict.Held, ScenarioRunner.Run(scenario, 1).Verdict);
        var run = ScenarioRunner.Run(scenario, 1, planted);
        return run.Claims.Where(each => each.Verdict == Verdict.Failed).Select(each => each.Claim.Id)
            .Concat(run.Promises.Where(each => each.Violation is not null).Select(each => each.Promise.Id));
    }
}
