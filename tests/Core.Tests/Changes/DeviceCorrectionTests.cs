using Ocf.Changes;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Tests;

/// <summary>A node of a pair is lost, and the fence device has another password than the cluster file.</summary>
public sealed class DeviceCorrectionTests
{
    private static readonly ClusterConfiguration Pair =
        ChangingCluster.WithVotes(1, 1) with { Quorum = QuorumOptions.Exactly(true, true) };

    private readonly ChangingCluster _nodes = new(With("old"));
    private readonly List<string> _tried = [];

    public DeviceCorrectionTests()
    {
        _nodes.Cluster.Nodes[0].Switch = call =>
        {
            _tried.Add(call.Device.Parameters[0].Value);
            return _tried[^1] == "right" ? PowerOutcome.Off : PowerOutcome.Failed;
        };
        _nodes.Cluster.Nodes[1].Crash();
        _nodes.Cluster.RunSeconds(40);
    }

    [Fact]
    public void The_corrected_device_fences_the_peer_at_once_and_is_then_committed()
    {
        Assert.Equal(ChangeOutcome.Committed, _nodes.Decide(_nodes.Request(With("right"), 0)).Outcome);
        Assert.Equal([1, 0], _nodes.Revisions);
    }

    [Fact]
    public void A_dry_run_and_a_refused_file_reach_no_device()
    {
        var request = _nodes.Request(With("right"));
        Assert.Equal(ChangeOutcome.Acceptable, _nodes.Decide(request with { IsDryRun = true }).Outcome);
        Assert.Equal(ChangeOutcome.Outdated, _nodes.Decide(request with { Expected = 4 }).Outcome);
        Assert.Equal(ChangeOutcome.Refused, _nodes.Decide(_nodes.Request(With("right") with { Name = "x" })).Outcome);
        Assert.DoesNotContain("right", _tried);
    }

    [Fact]
    public void A_correction_that_fails_too_is_reported_and_forgotten()
    {
        var decided = _nodes.Decide(_nodes.Request(With("wrong")));
        Assert.Equal(ChangeOutcome.Unavailable, decided.Outcome);
        Assert.Contains("'n1' is not fenced with these settings either", Assert.Single(decided.Objections).Why);
        _nodes.Cluster.RunSeconds(40);
        Assert.Equal("old", _tried[^1]);
    }

    [Fact]
    public void A_watchdog_and_a_device_for_other_targets_are_no_correction()
    {
        var device = With("right").Fencing[0];
        Assert.All(
            [device with { Agent = FencingDevice.WatchdogAgent }, device with { Targets = NodeSet.FirstNodes(1) }],
            each => Assert.Null(DeviceCorrection.ApplyCorrections(Pair, Pair with { Fencing = [each] })));
    }

    private static ClusterConfiguration With(string password) =>
        Pair with { Fencing = [Pair.Fencing[0] with { Parameters = [new("password", password)] }] };
}
