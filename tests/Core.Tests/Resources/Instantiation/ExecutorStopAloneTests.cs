using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>What a node does by itself when there is no coordinator to decide for it.</summary>
public sealed class ExecutorStopAloneTests
{
    private static readonly QuorumDecided Lost = new(ExecutorBench.First, false);
    private static readonly QuorumDecided Regained = new(ExecutorBench.First, true);

    [Fact]
    public void Groups_stop_side_by_side_their_members_one_after_the_other_in_reverse()
    {
        var bench = ExecutorBench.Running(TestResources.Cluster(3, 3, 1));
        bench.Deliver(Lost);
        var calls = bench.Calls();
        Assert.Equal(
            [(2, AgentAction.Stop), (3, AgentAction.Stop)],
            calls.Select(call => (call.Resource, call.Action)));
        bench.Exit(calls[0], 0);
        var next = bench.Call();
        Assert.Equal(1, next.Resource);
        bench.Exit(next, 0);
        next = bench.Call();
        Assert.Equal(0, next.Resource);
        bench.Exit(next, 0);
        Assert.Equal(ResourceState.Stopped, bench.State(0));
    }

    [Fact]
    public void A_stop_that_keeps_the_node_fenced_is_reported_once_it_has_failed()
    {
        var bench = ExecutorBench.Running(TestResources.Cluster(3, 1));
        bench.Deliver(new StorageChanged(StorageAccess.Cut, []));
        var stop = bench.Call();
        bench.Deliver(new LeftoversDue());
        Assert.Empty(bench.Take<StorageStillUsed>());

        bench.Exit(stop, 1);
        Assert.Equal("r0", Assert.Single(bench.Take<StorageStillUsed>()).Resource);

        bench.Deliver(Assert.Single(bench.Take<StopAgainDue>()));
        var retry = bench.Call();
        bench.Deliver(new LeftoversDue());
        Assert.Empty(bench.Take<StorageStillUsed>());

        bench.Exit(retry, 0);
        Assert.Null(Assert.Single(bench.Take<StorageStillUsed>()).Resource);
    }

    [Fact]
    public void A_start_under_way_is_stopped_when_it_has_ended()
    {
        var bench = ExecutorBench.Ready(TestResources.Cluster(3, 1));
        bench.Order(0, AgentAction.Start);
        var start = bench.Call();
        bench.Deliver(Lost);
        Assert.Empty(bench.Calls());
        bench.Exit(start, 0);
        Assert.Equal(AgentAction.Stop, bench.Call().Action);
    }

    [Fact]
    public void The_policy_demote_leaves_databases_running_unpromoted()
    {
        var replicated = new CloneOptions(3, 1, false, false);
        var bench = ExecutorBench.Running(TestResources.Cluster(
            3, ClusterProperties.Default with { NoQuorumPolicy = NoQuorumPolicy.Demote },
            resource => resource.Index == 0 ? resource with { CloneOptions = replicated } : resource,
            group => group, 1, 1));
        bench.Order(0, AgentAction.Promote);
        bench.Exit(bench.Call(), 0);
        bench.Deliver(Lost);
        var calls = bench.Calls();
        Assert.Equal(
            [(0, AgentAction.Demote), (1, AgentAction.Stop)], calls.Select(call => (call.Resource, call.Action)));
        foreach (var call in calls) bench.Exit(call, 0);
        Assert.Empty(bench.Calls());
        Assert.Equal((ResourceState.Started, ResourceState.Stopped), (bench.State(0), bench.State(1)));
    }

    [Fact]
    public void Quorum_that_returns_ends_it()
    {
        var bench = ExecutorBench.Running(TestResources.Cluster(3, 2));
        bench.Deliver(Lost);
        var stop = bench.Call();
        bench.Deliver(Regained);
        bench.Exit(stop, 0);
        Assert.Empty(bench.Calls());
        Assert.Equal((ResourceState.Started, ResourceState.Stopped), (bench.State(0), bench.State(1)));
    }

    [Fact]
    public void A_process_that_starts_beside_running_resources_has_a_moment_to_find_the_others()
    {
        var bench = new ExecutorBench(TestResources.Cluster(3, 1));
        bench.Deliver(new Started(2, []));
        var alone = Assert.Single(bench.Take<AloneTooLong>());
        bench.Exit(bench.Call(), 0);
        bench.Deliver(Lost);
        Assert.Empty(bench.Calls());
        bench.Deliver(alone);
        Assert.Equal(AgentAction.Stop, bench.Call().Action);
    }

    [Fact]
    public void That_moment_ends_with_the_first_quorum()
    {
        var bench = ExecutorBench.Running(TestResources.Cluster(3, 1));
        bench.Deliver(Lost);
        Assert.Equal(AgentAction.Stop, bench.Call().Action);
        bench.Deliver(new AloneTooLong());
        Assert.Empty(bench.Calls());
    }

    /// <summary>With nine nodes on a busy machine the last one lost quorum before it had started again.</summary>
    [Fact]
    public void A_node_that_is_to_start_again_with_another_configuration_waits_for_that()
    {
        var bench = ExecutorBench.Running(TestResources.Cluster(3, 1));
        bench.Deliver(new RestartAnnounced());
        bench.Deliver(Lost);
        Assert.Empty(bench.Calls());
        bench.Deliver(Assert.Single(bench.Take<NotStartedAgain>()));
        Assert.Equal(AgentAction.Stop, bench.Call().Action);
    }

    [Fact]
    public void A_stop_that_failed_is_tried_again_at_a_pace_and_holds_the_members_before_it()
    {
        var bench = ExecutorBench.Running(TestResources.Cluster(3, 2));
        bench.Deliver(Lost);
        bench.Exit(bench.Call(), 1);
        Assert.Empty(bench.Calls());
        var again = Assert.Single(bench.Take<StopAgainDue>());
        bench.Deliver(again);
        var stop = bench.Call();
        Assert.Equal(1, stop.Resource);
        bench.Deliver(again);
        Assert.Empty(bench.Calls());
        bench.Exit(stop, 0);
        Assert.Equal(0, bench.Call().Resource);
    }

    [Fact]
    public void With_quorum_a_failed_stop_is_left_to_the_coordinator()
    {
        var bench = ExecutorBench.Running(TestResources.Cluster(3, 1));
        bench.Order(0, AgentAction.Stop);
        bench.Exit(bench.Call(), 1);
        bench.Deliver(Assert.Single(bench.Take<StopAgainDue>()));
        Assert.Empty(bench.Calls());
    }

    [Theory]
    [InlineData(NoQuorumPolicy.Freeze)]
    [InlineData(NoQuorumPolicy.Ignore)]
    public void The_other_policies_leave_everything_running(NoQuorumPolicy policy)
    {
        var properties = ClusterProperties.Default with { NoQuorumPolicy = policy };
        var bench = ExecutorBench.Running(TestResources.Cluster(3, properties, 2));
        bench.Deliver(Lost);
        Assert.Empty(bench.Calls());
    }

    [Fact]
    public void A_node_that_leaves_alone_says_when_everything_is_stopped()
    {
        var bench = ExecutorBench.Running(TestResources.Cluster(3, 2));
        bench.Deliver(new NodeLeaving(StopNow: true));
        bench.Exit(bench.Call(), 0);
        Assert.Empty(bench.Take<EverythingStopped>());
        bench.Exit(bench.Call(), 0);
        Assert.Single(bench.Take<EverythingStopped>());
    }

    [Fact]
    public void A_node_that_runs_nothing_may_leave_at_once()
    {
        var bench = ExecutorBench.Ready(TestResources.Cluster(3, 2));
        bench.Deliver(new NodeLeaving(StopNow: true));
        Assert.Single(bench.Take<EverythingStopped>());
    }

    [Fact]
    public void A_node_that_has_just_started_gives_the_others_a_moment_before_it_leaves()
    {
        var bench = new ExecutorBench(TestResources.Cluster(3, 1));
        bench.Deliver(new Started(2, []));
        var alone = Assert.Single(bench.Take<AloneTooLong>());
        bench.Exit(bench.Call(), AgentVerdict.NotRunning);
        bench.Deliver(new NodeLeaving(StopNow: true));
        Assert.Empty(bench.Take<EverythingStopped>());
        bench.Deliver(alone);
        Assert.Single(bench.Take<EverythingStopped>());
    }

    [Fact]
    public void A_thousand_groups_are_stopped_a_few_at_a_time()
    {
        var bench = ExecutorBench.Running(TestResources.Cluster(3, [.. Enumerable.Repeat(1, 200)]));
        bench.Deliver(Lost);
        var underWay = new Queue<AgentCall>(bench.Calls());
        while (underWay.TryDequeue(out var stop))
        {
            Assert.InRange(underWay.Count, 0, AutonomousStopRunner.MaxConcurrentStops - 1);
            bench.Exit(stop, 0);
            foreach (var next in bench.Calls()) underWay.Enqueue(next);
        }

        Assert.All(Enumerable.Range(0, 200), index => Assert.Equal(ResourceState.Stopped, bench.State(index)));
    }
}
