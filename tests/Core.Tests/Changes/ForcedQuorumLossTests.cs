using Ocf.Changes;
using Ocf.Configuration;

namespace Ocf.Tests;

public sealed class ForcedQuorumLossTests
{
    [Fact]
    public void Force_waives_the_loss_of_quorum_if_that_is_the_only_objection() =>
        Assert.Equal(ChangeOutcome.Acceptable, Force(ChangingCluster.WithVotes(1, 1, 2)).Outcome);

    [Fact]
    public void Force_for_another_objection_does_not()
    {
        var next = ChangingCluster.WithVotes(1, 1, 2);
        AssertRefused(Force(next with { Properties = next.Properties with { FencingEnabled = false } }));
    }

    [Fact]
    public void No_force_adds_a_successor_that_could_never_catch_up() =>
        AssertRefused(Force(ChangingCluster.WithVotes(1, 1, 1, 1)));

    private static void AssertRefused(ChangeDecided decided)
    {
        Assert.Equal(ChangeOutcome.Refused, decided.Outcome);
        Assert.Contains("would have no quorum", decided.Objections[0].Why);
    }

    private static ChangeDecided Force(ClusterConfiguration next)
    {
        var nodes = new ChangingCluster(ChangingCluster.WithVotes(1, 1, 1));
        nodes.Cluster.Nodes[2].Crash();
        nodes.Cluster.RunSeconds(5);
        return nodes.Decide(nodes.Request(next) with { IsForced = true, IsDryRun = true });
    }
}
