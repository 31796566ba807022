using Ocf.Changes;
using Ocf.Hosting;
using Ocf.Kernel;
using static Ocf.Tests.ChangingCluster;

namespace Ocf.Tests;

public sealed class KeyRelayTests
{
    [Theory]
    [InlineData("n0", 0, "machine 0")]
    [InlineData("n2", 0, "machine 2")]
    [InlineData("n2", 1, "it does not run change 1 yet")]
    [InlineData("n7", 0, "it is away")]
    public void A_step_reaches_a_machine_that_runs_its_revision(string node, ulong revision, string answer) =>
        Assert.Equal(answer, Run(Trio(), node, revision).Error);

    [Fact]
    public void A_lost_step_is_answered_and_can_be_repeated()
    {
        var nodes = Trio();
        nodes.Cluster.Lose = (_, _, message) => message is KeyStepDone;
        Assert.True(Run(nodes, "n1").IsTransient);
        nodes.Cluster.Lose = (_, _, _) => false;
        Assert.Equal("machine 1", Run(nodes, "n1").Error);
    }

    [Fact]
    public void A_node_deletes_nothing_while_it_has_a_revision_to_apply()
    {
        var nodes = Trio();
        nodes.Fault = (node, call) => node == 0 && call is PrepareRevision ? new RevisionPrepared(call.Id, "no") : null;
        nodes.Decide(nodes.Request(WithVotes(1, 1, 1)), node: 1);
        Assert.Contains("cannot run change 1", Run(nodes, "n0").Error);
    }

    [Fact]
    public void An_earlier_release_gets_no_step() =>
        Assert.Contains("first upgrade all nodes", Run(Trio(FeatureLevel.KeyRotation - 1), "n1").Error);

    private static ChangingCluster Trio(int level = ProtocolLevel.Newest) => new(WithVotes(1, 1, 1), level)
    {
        Fault = (node, call) => call is KeyCall ? new KeyReply(call.Id, new($"machine {node}", [])) : null,
    };

    private static KeyResult Run(ChangingCluster nodes, string node, ulong revision = 0)
    {
        var client = nodes.Begin(new RunKeyStep(node, new KeyStep(KeyAction.Delete, revision, "key")));
        nodes.Cluster.RunSeconds(6);
        return Assert.IsType<KeyStepEnded>(Assert.Single(client.Told)).Result;
    }
}
