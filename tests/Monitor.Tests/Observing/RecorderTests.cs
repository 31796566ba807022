using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Monitoring;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>What a node that has restarted records for its monitor.</summary>
public sealed class RecorderTests
{
    private static readonly NodeId Self = new(0), Peer = new(1);

    private static readonly ClusterConfiguration Two = new(
        "c", [new NodeConfiguration("node1"), new NodeConfiguration("node2")], new QuorumOptions(),
        TimingOptions.Default, ClusterProperties.Default, [], []);

    private readonly ChangeHistory _history = new(new ComponentContext(Self, Two), () => 0) { PreviousIncarnation = 1 };

    private IEnumerable<string> Texts => _history.Read(0, false).Changes.Select(each => each.Text);

    [Fact]
    public void The_first_check_by_each_node_clears_the_alarm_of_a_device()
    {
        var recorder = new FencingRecorder(_history);
        foreach (var by in new[] { Self, Peer, Self })
            recorder.OnRaised(default, new DeviceCheckEnded("pdu", by, Works: true));
        Assert.Equal(
            ["fence device pdu has passed its check on node1", "fence device pdu has passed its check on node2"],
            Texts);
    }

    [Fact]
    public void The_first_contact_clears_the_alarm_of_a_network()
    {
        var (recorder, evidence) = (new LinkRecorder(_history), Samples.Snapshot().HavingNetworkDown().Peers[0]);
        recorder.OnPeerJudged(Peer, evidence);
        recorder.OnPeerJudged(Peer, evidence);
        Assert.Single(Texts, text => text.EndsWith("is up on front"));
        Assert.Single(Texts, text => text.EndsWith("is down on back"));
    }

    [Fact]
    public void A_demotion_is_not_called_a_start()
    {
        var recorder = new InstanceRecorder(_history, null!, null!);
        foreach (var state in new[] { ResourceState.Started, ResourceState.Demoting, ResourceState.Started })
            recorder.OnInstanceChanged(new("db", state, 0, ""));
        Assert.Equal(["db is started on node1", "db is demoting on node1", "db is demoted on node1"], Texts);
    }
}
