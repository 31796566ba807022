using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>A client learns where resources run, on any member.</summary>
public sealed class StatusCallsTests
{
    private static readonly TimeSpan RoundTrips = TimeSpan.FromMilliseconds(50);

    private readonly ResourceCluster _cluster = ResourceCluster.Up(TestResources.Cluster(3, 2, 1));

    [Fact]
    public void Every_member_names_the_node_to_which_a_resource_has_moved()
    {
        var home = _cluster.Where(0);
        foreach (var node in _cluster.World.Nodes) Assert.Equal([Name(home)], Ask(node).Resources[0].RunsOn);
        _cluster.Command(0, OperatorAction.Standby, home.Index);
        _cluster.Run(2);
        foreach (var told in _cluster.World.Nodes.Select(Ask))
        {
            Assert.Equal([Name(_cluster.Where(0))], told.Resources[0].RunsOn);
            Assert.Equal(Name(home), Assert.Single(told.Nodes, node => node.IsStandby).Name);
        }
    }

    [Fact]
    public void A_member_that_does_not_report_is_named_after_a_token()
    {
        _cluster.World.Lose = (from, to, message) =>
            (from.Index, to.Index) == (2, 1) && message is not Ocf.Nodes.Heartbeat;
        _cluster[1].Raise(new GetStatus());
        _cluster.World.Run(_cluster.World.Configuration.Timing.Token - RoundTrips);
        Assert.Empty(_cluster[1].Answers);
        _cluster.World.Run(2 * RoundTrips);
        var told = (StatusTold)Assert.Single(_cluster[1].Answers).Answer;
        Assert.Equal([true, true, false], told.Nodes.Select(node => node.HasReported));
    }

    [Fact]
    public void A_request_that_waits_for_a_dead_member_is_answered_in_the_next_view()
    {
        _cluster[2].PowerOff();
        _cluster.World.Run(_cluster.World.Configuration.Timing.Token / 2);
        _cluster[1].Raise(new GetStatus());
        _cluster.Run(2);
        var told = (StatusTold)Assert.Single(_cluster[1].Answers).Answer;
        Assert.Equal([true, true, false], told.Nodes.Select(node => node.IsMember));
        Assert.Equal([true, true, false], told.Nodes.Select(node => node.HasReported));
    }

    [Fact]
    public void Many_resources_are_told_in_parts()
    {
        var cluster = ResourceCluster.Up(TestResources.Cluster(3, [.. Enumerable.Repeat(1, 45)]));
        cluster[1].Raise(new GetStatus());
        cluster.World.Run(RoundTrips);
        Assert.Equal([false, false, true], cluster[1].Answers.Select(answer => answer.IsLast));
        Assert.Equal(
            cluster.World.Configuration.Resources.Select(resource => resource.Id),
            cluster[1].Answers.SelectMany(part => ((StatusTold)part.Answer).Resources).Select(each => each.Id));
    }

    [Fact, Slow]
    public void The_status_of_5000_resources_fits_the_frames_and_the_queue_of_a_client()
    {
        // No node may run them, so each resource has an obstacle to describe and three bans.
        var cluster = new MiniCluster(TestResources.Cluster(
            3, ClusterProperties.Default, each => each, group => group with { Scores = [-1, -1, -1] },
            [.. Enumerable.Repeat(1, 5000)])).BootAll();
        cluster.RunSeconds(3);
        var node = cluster.Nodes[1];
        node.Raise(new GetStatus(IsDetailed: true, GetStatus.InteractiveTimeout));
        cluster.Run(GetStatus.InteractiveTimeout);
        Assert.InRange(node.Answers.Count, 1, ProgramCalls.MaxWaiting);
        var status = StatusTold.Join([.. node.Answers.Select(each => OverTheSocket(each.Answer))]);
        Assert.All(status.Nodes, each => Assert.True(each.HasReported));
        Assert.All(status.Resources, each => Assert.NotEmpty(each.Obstacle));
        Assert.Equal((5000, 15_000), (status.Resources.Count, status.Details?.Bans.Count));
    }

    [Fact]
    public void A_node_answers_before_its_first_write_is_durable()
    {
        var node = new MiniCluster(TestResources.Cluster(2, 1)).Nodes[0];
        node.Boot();
        node.Raise(new GetStatus());
        Assert.Equal(0, node.Durable);
        var status = OverTheSocket(Assert.Single(node.Answers).Answer);
        Assert.Equal([NodeCondition.Pending, NodeCondition.Offline], status.Nodes.Select(each => each.Condition));
    }

    [Fact]
    public void A_short_timeout_does_not_wait_behind_a_long_one()
    {
        _cluster[2].PowerOff();
        _cluster[1].Raise(new PreviewLoss(Name(_cluster[0].Id)));
        _cluster[1].Raise(new GetStatus { Timeout = RoundTrips });
        _cluster.World.Run(2 * RoundTrips);
        Assert.IsType<StatusTold>(Assert.Single(_cluster[1].Answers).Answer);
    }

    private static StatusTold OverTheSocket(ClientAnswer answer)
    {
        var frame = ClientFrames.Encode(new ClientTold(1, ClientStatus.Answered, "", default, false, answer));
        Assert.NotNull(ClientFrames.LengthOf(frame, ClientFrames.MaxTold));
        var bytes = frame.AsSpan(ClientFrames.HeaderLength);
        Assert.True(ClientFrames.TryDecode<ClientTold>(bytes, Composition.Codec, out var told));
        return Assert.IsType<StatusTold>(told.Answer);
    }

    private string Name(NodeId node) => _cluster.World.Configuration.NameOf(node);

    private StatusTold Ask(MiniNode node)
    {
        node.Answers.Clear();
        node.Raise(new GetStatus());
        _cluster.World.Run(RoundTrips);
        return (StatusTold)Assert.Single(node.Answers).Answer;
    }
}
