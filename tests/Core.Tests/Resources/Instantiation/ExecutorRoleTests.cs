using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>An instance of a promotable clone: promotion, demotion, and what its agent says of its role.</summary>
public sealed class ExecutorRoleTests
{
    private static readonly CloneOptions Replicated = new(3, 1, false, false);

    private static ClusterConfiguration One => TestResources.Cluster(
        3, ClusterProperties.Default, resource => resource with { CloneOptions = Replicated }, group => group, 1);

    [Fact]
    public void An_instance_is_promoted_and_demoted()
    {
        var bench = Promoted();
        bench.Order(0, AgentAction.Demote);
        Assert.Equal(ResourceState.Demoting, bench.State());
        bench.Exit(bench.Call(), 0);
        Assert.Equal(ResourceState.Started, bench.State());
    }

    [Fact]
    public void What_is_not_a_clone_is_not_promoted()
    {
        var bench = ExecutorBench.Running(TestResources.Cluster(3, 1));
        bench.Order(0, AgentAction.Promote);
        Assert.True(bench.LastReport().Refused);
        Assert.Empty(bench.Calls());
    }

    [Fact]
    public void Nothing_is_promoted_without_quorum()
    {
        var bench = ExecutorBench.Running(One);
        bench.Deliver(new QuorumDecided(ExecutorBench.First, false));
        bench.Forget();
        bench.Order(0, AgentAction.Promote);
        Assert.Empty(bench.Calls());
    }

    [Theory]
    [InlineData(0, ResourceState.Promoting)]
    [InlineData(3, ResourceState.Started)]
    public void A_promotion_behind_a_reload_is_dropped_if_a_restart_is_due(int code, ResourceState state)
    {
        var bench = ExecutorBench.Running(One);
        var changed = One.Resources[0] with { Parameters = [new("state", "other")] };
        bench.Deliver(new Reconfigured(One with { Groups = [One.Groups[0] with { Members = [changed] }] }, 0));
        var (reload, next) = (bench.Call(), TestViews.View(2, 0, 1, 2));
        bench.Deliver(new QuorumDecided(next, true));
        bench.Deliver(ExecutorBench.Coordinator, new RunAction(next.Id, 1, "r0", AgentAction.Promote));
        Assert.Equal((AgentAction.Reload, ResourceState.Promoting), (reload.Action, bench.State()));
        bench.Exit(reload, code);
        Assert.Equal(state, bench.State());
    }

    [Fact]
    public void A_failed_promotion_leaves_an_unknown_role_and_a_ban()
    {
        var bench = ExecutorBench.Running(One);
        bench.Order(0, AgentAction.Promote);
        bench.Exit(bench.Call(), 1);
        var status = bench.LastReport().Status;
        Assert.Equal((ResourceState.Failed, ResourceBan.Here, 1), (status.State, status.Ban, status.FailCount));
    }

    [Fact]
    public void What_is_promoted_is_demoted_before_it_stops()
    {
        var bench = Promoted();
        bench.Order(0, AgentAction.Stop);
        Assert.True(bench.LastReport().Refused);
        bench.Deliver(new QuorumDecided(ExecutorBench.First, false));
        Assert.Equal(AgentAction.Demote, Next(bench));
        Assert.Equal(AgentAction.Stop, Next(bench));
        Assert.Equal(ResourceState.Stopped, bench.State());
    }

    [Theory]
    [InlineData(0, ResourceState.Started)]
    [InlineData(8, ResourceState.Failed)]
    [InlineData(191, ResourceState.Failed)]
    public void A_replica_that_is_found_promoted_has_failed(int code, ResourceState state)
    {
        var bench = ExecutorBench.Running(One);
        bench.Deliver(Assert.Single(bench.Timers));
        bench.Exit(bench.Call(), code);
        Assert.Equal(state, bench.State());
    }

    private static ExecutorBench Promoted()
    {
        var bench = ExecutorBench.Running(One);
        bench.Order(0, AgentAction.Promote);
        Assert.Equal(ResourceState.Promoting, bench.State());
        bench.Exit(bench.Call(), 0);
        Assert.Equal(ResourceState.Promoted, bench.State());
        bench.Forget();
        return bench;
    }

    /// <summary>Ends the call that is under way, and tells which one it was.</summary>
    private static AgentAction Next(ExecutorBench bench)
    {
        var call = bench.Call();
        bench.Exit(call, 0);
        return call.Action;
    }
}
