using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using static Ocf.Tests.TestViews;

namespace Ocf.Tests.Resources;

/// <summary>The executor applies another configuration while its agents are at work.</summary>
public sealed class ExecutorChangeTests
{
    private static readonly ClusterConfiguration Two = TestResources.Cluster(3, 1, 1);

    [Fact]
    public void A_start_under_way_ends_as_that_of_its_resource_at_another_index()
    {
        var bench = ExecutorBench.Ready(Two);
        bench.Order(1, AgentAction.Start);
        var start = bench.Call();
        Change(bench, Only(1));
        Assert.Empty(bench.Calls());
        bench.Exit(start, 0);
        Assert.Equal(ResourceState.Started, bench.State(0));
    }

    [Fact]
    public void A_monitor_comes_due_for_its_own_resource_and_for_no_deleted_one()
    {
        var bench = ExecutorBench.Running(Two);
        Change(bench, Only(1));
        Assert.Equal(AgentAction.Stop, bench.Call().Action); // At this protocol level no coordinator orders it.
        bench.Deliver(bench.Timers[0]);
        Assert.Empty(bench.Calls());
        bench.Deliver(bench.Timers[^1]);
        Assert.Equal("r1", bench.Call().Definition.Id);
    }

    /// <summary>Both may be one instance, so one of two concurrent stops could fail and get the node fenced.</summary>
    [Fact]
    public void A_new_resource_is_not_stopped_while_an_orphan_with_its_agent_is()
    {
        var bench = ExecutorBench.Running(Only(0));
        Change(bench, Only(1, resource => resource with { Parameters = [new("options", "sync")] }));
        var calls = bench.Calls();
        var orphanStop = Assert.Single(calls, call => call.Action == AgentAction.Stop);
        bench.Exit(Assert.Single(calls, call => call.Action == AgentAction.Monitor), 0);
        var stop = new RunAction(ReportInNextView(bench).View, 1, "r1", AgentAction.Stop);

        bench.Deliver(ExecutorBench.Coordinator, stop);
        Assert.Empty(bench.Calls());

        bench.Exit(orphanStop, 0);
        bench.Exit(bench.Call(), 0);
        bench.Deliver(ExecutorBench.Coordinator, stop with { ActionId = 2 });
        Assert.Equal(AgentAction.Stop, bench.Call().Action);
    }

    /// <summary>r0 is replaced by r1, and a rollback brings r0 back before r1 is stopped. Both run.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_resource_that_a_rollback_brings_back_is_not_stopped_beside_its_replacement(bool hasQuorum)
    {
        var bench = ExecutorBench.Running(Only(0));
        var view = View(2, 0, 1, 2) with { Level = LevelRange.Ours.Newest };
        bench.Deliver(new QuorumDecided(view, true));
        Change(bench, Only(1, resource => resource with { Parameters = [new("options", "sync")] }));
        bench.Exit(bench.Call(), 0);
        Change(bench, Only(0));
        foreach (var probe in bench.Calls()) bench.Exit(probe, 0);

        var next = View(3, 0, 1, 2) with { Level = view.Level };
        bench.Deliver(new QuorumDecided(next, hasQuorum));
        if (hasQuorum)
        {
            bench.Deliver(ExecutorBench.Coordinator, new StopOrphan(next.Id, "r1", AgentAction.Stop));
            bench.Deliver(ExecutorBench.Coordinator, new RunAction(next.Id, 1, "r0", AgentAction.Stop));
        }

        var stop = bench.Call();
        Assert.Equal(AgentAction.Stop, stop.Action);
        bench.Exit(stop, 0);
        Assert.NotEqual(stop.Definition.Id, bench.Call().Definition.Id);
    }

    /// <summary>A probe beside the start could find nothing, and another node would start the resource too.</summary>
    [Fact]
    public void A_resource_that_is_deleted_and_created_again_is_probed_only_after_its_start_has_ended()
    {
        var bench = ExecutorBench.Ready(Two);
        bench.Order(1, AgentAction.Start);
        var start = bench.Call();
        Change(bench, Only(0));
        Change(bench, Two);
        Assert.Empty(bench.Calls());
        Assert.Equal(ResourceState.Unknown, ReportInNextView(bench).Statuses[1].Status.State);
        bench.Exit(start, 0);
        bench.Exit(bench.Call(), 0);
        Assert.Equal(ResourceState.Started, bench.State(1));
    }

    [Fact]
    public void An_action_that_is_revoked_or_planned_by_another_configuration_does_not_begin()
    {
        var bench = ExecutorBench.Ready(Only(0));
        var start = new RunAction(ExecutorBench.First.Id, 1, "r0", AgentAction.Start);
        bench.Deliver(ExecutorBench.Coordinator, new RevokeActions(start.View, UpTo: 1));
        bench.Deliver(ExecutorBench.Coordinator, start);
        bench.Deliver(ExecutorBench.Coordinator, start with { ActionId = 2, Settings = SettingList.Of(Two).Hash });
        Assert.Empty(bench.Calls());
        bench.Deliver(ExecutorBench.Coordinator, start with { ActionId = 3, Settings = SettingList.Of(Only(0)).Hash });
        Assert.Equal(AgentAction.Start, bench.Call().Action);
    }

    [Fact]
    public void Before_level_3_no_order_is_obeyed_and_nothing_is_reported_until_the_next_view()
    {
        var bench = ExecutorBench.Ready(Only(0));
        Change(bench, Two);
        bench.Exit(bench.Call(), 7);
        bench.Order(0, AgentAction.Start);
        bench.Deliver(ExecutorBench.Coordinator, new NodeReportWanted(ExecutorBench.First.Id));
        Assert.Empty(bench.Calls());
        Assert.Empty(bench.Take<Message>());
        Assert.Equal(SettingList.Of(Two).Hash, ReportInNextView(bench).Settings);
    }

    [Fact]
    public void Another_interval_counts_once_the_monitor_under_way_has_ended()
    {
        var bench = ExecutorBench.Running(Only(0));
        bench.Deliver(bench.Timers[0]);
        var monitor = bench.Call();
        Change(bench, Only(0, resource => resource with { Monitor = TimeSpan.FromSeconds(1) }));
        bench.Exit(monitor, 0);
        foreach (var due in bench.Take<MonitorDue>()) bench.Deliver(due);
        var next = bench.Call();
        Assert.Equal(TimeSpan.FromSeconds(1), next.Interval);
        bench.Exit(next, 0);
        Assert.Empty(bench.Calls());
    }

    [Theory]
    [InlineData(false, AgentAction.Monitor)]
    [InlineData(true, AgentAction.Reload)]
    public void Other_parameters_are_probed_unless_the_resource_runs(bool runs, AgentAction action)
    {
        var bench = runs ? ExecutorBench.Running(Only(0)) : ExecutorBench.Ready(Only(0));
        Change(bench, Only(0, resource => resource with { Parameters = [new("state", "other")] }));
        Assert.Equal(action, bench.Call().Action);
    }

    [Fact]
    public void The_end_of_the_maintenance_of_a_group_begins_with_a_probe()
    {
        var bench = ExecutorBench.Running(Two);
        Change(bench, Two with { Groups = [Two.Groups[0] with { IsUnderMaintenance = true }, Two.Groups[1]] });
        Assert.Empty(bench.Calls());
        Change(bench, Two);
        bench.Exit(bench.Call(), 7);
        Assert.Equal((ResourceState.Stopped, ResourceState.Started), (bench.State(0), bench.State(1)));
    }

    [Fact]
    public void A_failure_that_was_to_count_for_ever_expires_by_a_new_timeout()
    {
        var bench = ExecutorBench.Running(Only(0));
        bench.Deliver(bench.Timers[0]);
        bench.Exit(bench.Call(), 7);
        Assert.Equal(1, bench.Executor.FailCountOf(0));
        Change(bench, Only(0, resource => resource with { FailureTimeout = TimeSpan.FromMinutes(1) }));
        bench.Deliver(Assert.Single(bench.Take<FailureExpired>()));
        Assert.Equal(0, bench.Executor.FailCountOf(0));
    }

    [Fact]
    public void What_an_operator_left_alone_is_not_stopped_at_its_new_index()
    {
        var bench = ExecutorBench.Running(Two);
        bench.Deliver(new CareChanged([true, false], false));
        Change(bench, Only(1));
        bench.Deliver(new QuorumDecided(View(2, 1), false));
        Assert.Equal("r0", bench.Call().Definition.Id);
    }

    /// <summary>The machine begins to watch a process when an agent has said that the resource runs.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void A_process_is_watched_by_other_options_after_one_monitor_at_once(int seconds)
    {
        var bench = ExecutorBench.Running(Only(0));
        var watch = new WatchOptions { PidFile = "/run/r0.pid" };
        Change(bench, Only(0, resource => resource with { Monitor = TimeSpan.FromSeconds(seconds), Watch = watch }));
        var monitor = bench.Call();
        bench.Exit(monitor, 0);
        Assert.Equal(seconds, bench.Take<MonitorDue>().Length);
        bench.Deliver(new ResourceProcessEnded("r0", monitor.Id));
        Assert.Equal(ResourceState.Failed, bench.State());
    }

    [Fact]
    public void What_began_with_the_old_parameters_is_reloaded()
    {
        var bench = ExecutorBench.Ready(Only(0));
        bench.Order(0, AgentAction.Start);
        var call = bench.Call();
        Change(bench, Only(0, resource => resource with { Parameters = [new("state", "other")] }));
        bench.Exit(call, 0);
        Assert.Equal(AgentAction.Reload, bench.Call().Action);
    }

    /// <summary>The coordinator orders a monitor for as long as the node expects the resource.</summary>
    [Fact]
    public void What_may_have_come_alive_is_probed_once_more_where_discovery_ends()
    {
        var moving = Only(0, resource => resource with { AllowsMigration = true });
        var bench = ExecutorBench.Ready(moving);
        bench.Order(0, AgentAction.Expect);
        Change(bench, moving with
        {
            Locations = [new("l", ["g0"], "n1", Score.MinusInfinity, Role.Unknown, LocationConstraint.Never, [])],
        });
        var view = ReportInNextView(bench).View;
        Assert.Equal(ResourceState.Expected, bench.State());
        bench.Deliver(ExecutorBench.Coordinator, new RunAction(view, 1, "r0", AgentAction.Monitor));
        bench.Exit(bench.Call(), 7);
        Assert.Equal(ResourceState.Stopped, bench.State());
    }

    private static ClusterConfiguration Only(int group, Func<Resource, Resource>? change = null)
    {
        var resource = Two.Resources[group] with { Index = 0 };
        return Two with
        {
            Groups = [Two.Groups[group] with { Index = 0, Members = [change?.Invoke(resource) ?? resource] }],
        };
    }

    private static void Change(ExecutorBench bench, ClusterConfiguration next) =>
        bench.Deliver(new Reconfigured(next, 0));

    private static NodeReport ReportInNextView(ExecutorBench bench)
    {
        bench.Deliver(new QuorumDecided(View(2, 0, 1, 2), true));
        return Assert.Single(bench.Take<NodeReport>());
    }
}
