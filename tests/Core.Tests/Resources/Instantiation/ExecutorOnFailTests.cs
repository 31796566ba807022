using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>What a node asks of the cluster after a failure, by the <c>on-fail</c> of the resource.</summary>
public sealed class ExecutorOnFailTests
{
    [Fact]
    public void A_failure_that_is_ignored_is_none()
    {
        var bench = ExecutorBench.Running(One(new FailurePolicy(Monitor: OnFail.Ignore)));
        bench.Deliver(bench.Timers[0]);
        bench.Exit(bench.Call(), 1);
        Assert.Equal((ResourceState.Started, 0), (bench.State(), bench.Executor.FailCountOf(0)));
        Assert.Single(bench.Take<MonitorDue>());
    }

    [Theory]
    [InlineData(OnFail.Restart, OnFail.Ignore)]
    [InlineData(OnFail.Block, OnFail.Block)]
    [InlineData(OnFail.Standby, OnFail.Standby)]
    [InlineData(OnFail.Fence, OnFail.Fence)]
    public void The_coordinator_is_told_what_a_failure_asks_for(OnFail onFail, OnFail demand)
    {
        var bench = ExecutorBench.Running(One(new FailurePolicy(Monitor: onFail)));
        bench.Deliver(bench.Timers[0]);
        bench.Exit(bench.Call(), 1);
        var status = bench.LastReport().Status;
        Assert.Equal((ResourceState.Failed, demand), (status.State, status.Demands));
    }

    [Fact]
    public void A_stop_in_place_of_a_fencing_settles_the_matter()
    {
        var bench = ExecutorBench.Running(One(new FailurePolicy(Monitor: OnFail.Fence)));
        bench.Deliver(bench.Timers[0]);
        bench.Exit(bench.Call(), 1);
        bench.Order(0, AgentAction.Stop);
        bench.Exit(bench.Call(), 0);
        Assert.Equal(OnFail.Ignore, bench.LastReport().Status.Demands);
    }

    [Fact]
    public void What_is_blocked_outlives_its_failure_timeout()
    {
        var bench = ExecutorBench.Running(One(new FailurePolicy(Monitor: OnFail.Block)));
        bench.Deliver(bench.Timers[0]);
        bench.Exit(bench.Call(), 1);
        bench.Deliver(Assert.Single(bench.Take<FailureExpired>()));
        Assert.Equal(1, bench.Executor.FailCountOf(0));
    }

    private static ClusterConfiguration One(FailurePolicy onFail) => TestResources.Cluster(
        3, ClusterProperties.Default,
        resource => resource with { OnFail = onFail, FailureTimeout = TimeSpan.FromMinutes(1) }, group => group, 1);
}
