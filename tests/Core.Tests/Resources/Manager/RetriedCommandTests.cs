using Ocf.Configuration;
using Ocf.Nodes;
using Ocf.Resources;
using Ocf.Tests.Groups;

namespace Ocf.Tests.Resources;

/// <summary>The cluster keeps the keys of 100 commands, and repeats none whose key it has forgotten.</summary>
public sealed class RetriedCommandTests
{
    private static readonly OrderGiven Disable =
        new(OperatorAction.Disable, "", "g0", TimeSpan.FromMinutes(10), false, "first");

    private readonly ResourceCluster _cluster =
        ResourceCluster.Up(TestResources.Cluster(3, ClusterProperties.Default with { FencingEnabled = false }, 1));

    private bool IsDisabled => ResourceCluster.Manager(_cluster[0]).IsDisabled(0);

    [Theory]
    [InlineData(99, OperatorOutcome.Done)]
    [InlineData(100, OperatorOutcome.Unknown)]
    public void A_client_retries(int others, OperatorOutcome outcome)
    {
        Give(Disable);
        Enable(others);
        Assert.Equal((outcome, false), (OutcomeOf(Give(Disable with { IsRetry = true })), IsDisabled));
    }

    [Fact]
    public void A_retried_restart_without_a_record_may_have_begun()
    {
        var restart = Disable with
        {
            Action = OperatorAction.Restart, Subject = _cluster.World.Configuration.Resources[0].Id, IsRetry = true,
        };
        Assert.Equal(OperatorOutcome.Unknown, OutcomeOf(Give(restart)));
    }

    [Fact]
    public void A_node_that_was_partitioned_does_not_undo_later_commands()
    {
        _cluster.World.Lose = (_, _, message) => message is Data { Payload: OperatorRequestDone };
        var client = Give(Disable, node: 2);
        Assert.True(IsDisabled);
        _cluster.World.Isolate(2);
        _cluster.World.Lose = (_, _, _) => false;
        _cluster.Run(5);
        Enable(100);
        _cluster.World.Heal();
        Assert.Equal((OperatorOutcome.Unknown, false), (OutcomeOf(client), IsDisabled));
    }

    [Fact]
    public void A_command_that_never_arrived_is_carried_out_in_the_next_view()
    {
        Enable(100);
        _cluster.World.Isolate(2);
        var client = Give(Disable, node: 2);
        _cluster.Run(5).World.Heal();
        Assert.Equal((OperatorOutcome.Done, true), (OutcomeOf(client), IsDisabled));
    }

    private TestClient Give(OrderGiven order, int node = 0) => new TestClient(_cluster.World, node).Ask(order);

    private void Enable(int times)
    {
        for (var i = 0; i < times; i++) Give(Disable with { Action = OperatorAction.Enable, Once = $"{i}" });
    }

    private OperatorOutcome OutcomeOf(TestClient client)
    {
        _cluster.Run(20);
        return client.Last<OrderAnswered>().Outcome;
    }
}
