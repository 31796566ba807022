using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>The node validates a client's command, and resolves its names.</summary>
public sealed class CommandCallsTests
{
    private const int Instances = OperatorCommand.MaxWaiting + 6;

    private static readonly OrderGiven Disable = new(OperatorAction.Disable, "", "g0", TimeSpan.FromSeconds(5), true);

    private ResourceCluster _cluster = ResourceCluster.Up(TestResources.Cluster(3, 1));

    [Fact, Slow]
    public void A_command_reaches_more_instances_than_can_wait_and_is_answered_once()
    {
        StartClone();
        Assert.Equal(new OrderAnswered(OperatorOutcome.Done, ""), Ask(Disable with { Subject = "all" }));
        Assert.All(Enumerable.Range(0, Instances), group => Assert.True(_cluster.Coordinator().IsDisabled(group)));
        Assert.True(Ask(Disable with { Subject = "all" }).WasSoAlready);
        Assert.Contains("several instances", Ask(Disable with { Subject = "all", Once = "key" }).Why);
    }

    [Fact]
    public void Without_quorum_a_batch_and_a_wait_end_within_their_timeout()
    {
        StartClone();
        Assert.Equal(OperatorOutcome.Done, Ask(new AwaitSettled(Disable.Patience)).Outcome);
        _cluster[0].PowerOff();
        _cluster[2].PowerOff();
        _cluster.Run(5);
        Assert.Equal(OperatorOutcome.Refused, Ask(Disable with { Subject = "all" }).Outcome);
        Assert.Contains("no quorum", Ask(new AwaitSettled(Disable.Patience)).Why);
        Assert.True(_cluster[1].Stack?.Of<ResourceManager>() is { Standby.IsEmpty: true, WaitingCommands: 0 });
    }

    [Fact]
    public void An_option_is_obeyed_or_refused()
    {
        var ban = Disable with { Action = OperatorAction.Ban, Lifetime = TimeSpan.FromHours(1) };
        OrderGiven[] wrong =
        [
            Disable with { IsForced = true }, Disable with { Lifetime = ban.Lifetime },
            ban with { Lifetime = TimeSpan.MaxValue }, ban with { Lifetime = -ban.Lifetime },
        ];
        Assert.All(wrong, order => Assert.True(Ask(order) is { Outcome: OperatorOutcome.Refused, IsNotFound: false }));
        Assert.True(Ask(ban with { Node = "nobody" }).IsNotFound);
        Assert.Equal(OperatorOutcome.Done, Ask(ban).Outcome);
        Assert.Single(_cluster.Coordinator().Decisions.Lifetimes);
    }

    private void StartClone()
    {
        var clone = new UniqueClone(TestResources.Cluster(3, 1).Groups[0] with { Id = "all" }, Instances, Instances);
        _cluster = ResourceCluster.Up(TestResources.Cluster(
            3, ClusterProperties.Default, each => each with { Instance = new CloneInstance(clone, each.Index) },
            group => group, [.. Enumerable.Repeat(1, Instances)]));
    }

    private OrderAnswered Ask(ClientRequest request)
    {
        _cluster[1].Answers.Clear();
        _cluster[1].Raise(request);
        _cluster.Run(6);
        return (OrderAnswered)Assert.Single(_cluster[1].Answers).Answer;
    }
}
