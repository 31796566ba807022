using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using static Ocf.Tests.Resources.WatchedCluster;

namespace Ocf.Tests.Resources;

/// <summary>Watching by the monitors of an agent.</summary>
public sealed class MonitorTests
{
    private static readonly WatchOptions OfStopped =
        new() { Monitors = [new(Seconds(2), Seconds(5), Role: MonitorRole.Stopped)] };

    [Fact]
    public void Each_monitor_has_its_interval_timeout_and_depth()
    {
        var cluster = new WatchedCluster(new() { Monitors = [new(Seconds(5), Seconds(60), 10)] }).Run(20.5);
        var counts = cluster.Calls(AgentAction.Monitor).Where(call => call.Interval > TimeSpan.Zero)
            .CountBy(call => (call.Depth, call.Timeout)).Select(each => (each.Key, each.Value));
        Assert.Equal([((0, Seconds(20)), 20), ((10, Seconds(60)), 4)], counts);
    }

    [Fact]
    public void A_monitor_runs_in_its_role_only()
    {
        RecurringMonitor[] monitors =
        [
            new(Seconds(5), Seconds(5), Role: MonitorRole.Unpromoted),
            new(Seconds(5), Seconds(5), Role: MonitorRole.Promoted),
        ];
        var bench = ExecutorBench.Running(Configured(new() { Monitors = monitors }, new(3, 1, false, false)));
        Assert.Equal([0, 1], bench.Timers.Select(due => due.Monitor));
        bench.Order(0, AgentAction.Promote);
        bench.Exit(bench.Call(), 0);
        Assert.Equal([0, 2], bench.Take<MonitorDue>().Select(due => due.Monitor));
        bench.Deliver(bench.Timers[1]);
        Assert.Empty(bench.Calls());
    }

    [Fact]
    public void Monitors_that_are_always_due_take_turns_and_never_overlap()
    {
        RecurringMonitor[] monitors = [new(Seconds(1), Seconds(5), 10), new(Seconds(1), Seconds(5), 20)];
        var bench = ExecutorBench.Running(Configured(new() { Monitors = monitors }));
        foreach (var due in bench.Timers) bench.Deliver(due);
        foreach (var depth in (int[])[0, 10, 20, 0, 10, 20])
        {
            var call = bench.Call();
            Assert.Equal(depth, call.Depth);
            bench.Exit(call, 0);
            bench.Deliver(Assert.Single(bench.Take<MonitorDue>()));
        }
    }

    [Fact]
    public void A_degraded_resource_runs_on_and_the_coordinator_is_told_once()
    {
        var bench = ExecutorBench.Running(Configured(WatchOptions.None));
        foreach (var code in (int[])[190, 190, 0, 0])
        {
            bench.Deliver(bench.Timers[0]);
            bench.Exit(bench.Call(), code);
        }

        Assert.Equal(
            [(ResourceState.Started, "degraded: monitor exited with 190"), (ResourceState.Started, "")],
            bench.Take<ResourceReport>().Select(report => (report.Status.State, report.Status.Reason)));
    }

    [Theory]
    [InlineData(0, 1, 0, 0, 1, 0, 0, -1)]
    [InlineData(1, 1, 0, 1)]
    [InlineData(1, -1, -1)]
    [InlineData(1, 1, 1, 1)] // The next instance counts anew.
    [InlineData(1, 7)]
    [InlineData(1, 5)]
    public void Two_bad_results_out_of_three_are_a_failure_and_so_is_one_that_is_certain(
        int failures, params int[] codes)
    {
        var cluster = new WatchedCluster(new() { Failures = 2, Window = 3 }).Monitors(codes);
        Assert.Equal((failures, failures), (cluster.Failures, cluster.Calls(AgentAction.Stop).Length));
    }

    [Fact]
    public void Failures_count_only_after_the_start_grace()
    {
        var cluster = new WatchedCluster(new() { StartGrace = Seconds(3.5) });
        Assert.Equal(0, cluster.Monitors(1, 7, -1).Failures);
        Assert.Equal(1, cluster.Monitors(1).Failures);
    }

    [Fact]
    public void Jitter_makes_a_monitor_early_and_never_late()
    {
        var cluster = new WatchedCluster(new() { Jitter = Seconds(0.5) });
        var ends = new List<Instant>();
        cluster.Cluster.Agents.Fault = (_, _) =>
        {
            ends.Add(cluster.Cluster.World.Now);
            return null;
        };
        cluster.Run(20);
        TimeSpan[] pauses = [.. ends.Zip(ends.Skip(1), (one, next) => next - one - AgentWorld.Span)];
        Assert.InRange(pauses.Min(), Seconds(0.5), Seconds(0.6));
        Assert.InRange(pauses.Max(), Seconds(0.9), Seconds(1));
    }

    [Fact]
    public void A_resource_that_was_started_by_hand_on_another_node_is_found_and_stopped()
    {
        var watched = new WatchedCluster(OfStopped).Run(5);
        var (cluster, other) = (watched.Cluster, new NodeId((byte)((watched.Home.Id.Index + 1) % 3)));
        cluster.Agents.Begin(other, watched.Calls(AgentAction.Start)[0]);
        cluster.Agents.Doubled.Clear();
        cluster.Run(3).AssertAllRun();
    }

    [Theory]
    [InlineData(7, false, ResourceState.Starting)]
    [InlineData(7, true, ResourceState.Stopped)]
    [InlineData(1, false, ResourceState.Unknown)]
    public void A_start_waits_for_the_monitor_of_the_stopped_resource_and_is_judged_anew(
        int code, bool isViewOver, ResourceState expected)
    {
        var bench = ExecutorBench.Running(Configured(OfStopped));
        bench.Order(0, AgentAction.Stop);
        bench.Exit(bench.Call(), 0);
        bench.Deliver(Assert.Single(bench.Take<MonitorDue>()));
        bench.Order(0, AgentAction.Start);
        bench.Deliver(ExecutorBench.Coordinator, new ForgetFailures(ExecutorBench.First.Id, "r0"));
        if (isViewOver) bench.Deliver(new QuorumDecided(TestViews.View(2, 0, 1), true));
        bench.Exit(bench.Call(), code);
        Assert.Equal(expected, bench.State());
    }

    [Fact]
    public void A_node_that_finds_many_resources_running_spreads_their_monitors()
    {
        var executor = new Executor(Configured(WatchOptions.None, resources: 100), ExecutorBench.Self);
        var bench = new ComponentBench(executor, ExecutorBench.Self).Deliver(new Started(1, []));
        while (bench.Take<AgentCall>() is { Length: > 0 } probes)
            foreach (var probe in probes)
                bench.Deliver(new AgentReply(probe.Id, AgentOutcome.Exited, 0, ""));
        var tenths = bench.All.Where(effect => effect.Event is MonitorDue)
            .ToLookup(effect => (int)(effect.Delay.TotalSeconds * 10));
        Assert.All(Enumerable.Range(0, 10), tenth => Assert.InRange(tenths[tenth].Count(), 8, 12));
    }
}
