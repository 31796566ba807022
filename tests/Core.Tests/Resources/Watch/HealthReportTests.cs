using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using static Ocf.Tests.Resources.WatchedCluster;

namespace Ocf.Tests.Resources;

/// <summary>Watching without the agent, and the evidence of failures.</summary>
public sealed class HealthReportTests
{
    private static readonly WatchOptions Reports = new() { TakesReports = true };

    private static readonly WatchOptions Beats =
        Reports with { HeartbeatWarning = Seconds(2), HeartbeatTimeout = Seconds(4) };

    [Theory]
    [InlineData(ResourceHealth.Failed, true)]
    [InlineData(ResourceHealth.FailedHere, false)]
    public void A_reported_failure_is_recovered_at_once_as_recommended(ResourceHealth health, bool stays)
    {
        var cluster = new WatchedCluster(Reports);
        Assert.Equal(HealthOutcome.Accepted, cluster.Report(health));
        Assert.Equal(2, cluster.Run(0.2).Calls(AgentAction.Start).Length);
        Assert.Equal((1, "reported: disk full"), (cluster.Failures, cluster.Remark));
        Assert.Equal(stays, cluster.Cluster.Where(0) == cluster.Home.Id);
    }

    [Fact]
    public void A_resource_is_degraded_until_its_program_says_otherwise()
    {
        var cluster = new WatchedCluster(Reports);
        cluster.Report(ResourceHealth.Degraded);
        Assert.Equal("degraded: reported: disk full", cluster.Run(3).Remark);
        cluster.Report(ResourceHealth.Ok);
        Assert.Equal((0, ""), (cluster.Failures, cluster.Remark));
    }

    [Fact]
    public void A_report_needs_the_consent_of_the_configuration()
    {
        var cluster = new WatchedCluster(WatchOptions.None);
        Assert.Equal(HealthOutcome.NotAllowed, cluster.Report(ResourceHealth.Failed));
        Assert.Equal(HealthOutcome.NoSuchResource, cluster.Report(ResourceHealth.Failed, resource: "r9"));
        Assert.Equal(0, cluster.Failures);
    }

    [Fact]
    public void Failures_that_are_reported_during_a_start_count_once_when_it_has_ended()
    {
        var bench = ExecutorBench.Ready(Configured(Reports));
        var token = bench.Order(0, AgentAction.Start).Token;
        for (var i = 0; i < 3; i++) bench.Deliver(new ReportHealth("r0", token, ResourceHealth.Failed, "", ""));
        bench.Exit(bench.Call(), 0);
        Assert.Equal((ResourceState.Failed, 1), (bench.State(), bench.Executor.FailCountOf(0)));
    }

    [Fact]
    public void A_late_heartbeat_is_a_warning_and_a_missing_one_a_failure()
    {
        var cluster = new WatchedCluster(Beats);
        Assert.Equal("", cluster.Run(1.8).Remark);
        Assert.Equal("degraded: its heartbeat is late", cluster.Run(0.8).Remark);
        cluster.Report(ResourceHealth.Ok);
        Assert.Equal("", cluster.Remark);
        Assert.Equal(0, cluster.Run(3.8).Failures);
        Assert.Equal((1, "its heartbeat has stopped"), (cluster.Run(0.7).Failures, cluster.Remark));
    }

    [Fact]
    public void A_resource_that_hangs_while_its_node_restarts_is_recovered()
    {
        var cluster = new WatchedCluster(Beats);
        cluster.Home.Crash();
        cluster.Home.Boot();
        Assert.Equal((1, "its heartbeat has stopped"), (cluster.Run(6).Failures, cluster.Remark));
    }

    [Fact]
    public void Nothing_fails_under_maintenance()
    {
        var cluster = new WatchedCluster(Beats);
        cluster.Cluster.Command(0, OperatorAction.Maintenance, cluster.Home.Id.Index);
        Assert.Equal(HealthOutcome.NotWatched, cluster.Run(10).Report(ResourceHealth.Failed));
        Assert.Equal((0, ""), (cluster.Failures, cluster.Remark));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_resource_under_maintenance_is_probed_and_then_left_alone(bool isUnderMaintenance)
    {
        var cluster = new ResourceCluster(TestResources.Cluster(
            1, Configuration.ClusterProperties.Default, resource => resource with { Monitor = TimeSpan.FromSeconds(1) },
            group => group with { IsUnderMaintenance = isUnderMaintenance }, 1));
        // The probe finds it running, and each monitor finds it dead.
        cluster.Agents.Fault = (_, call) => call.Action != AgentAction.Monitor ? null
            : new AgentReply(0, AgentOutcome.Exited, call.Interval == TimeSpan.Zero ? 0 : 7, "");
        cluster.World.BootAll();
        cluster.World.Run(TimeSpan.FromSeconds(10));
        Assert.Equal(isUnderMaintenance, cluster.Agents.Calls.Count == 1);
    }

    [Fact]
    public void The_end_of_a_process_counts_only_against_its_own_instance()
    {
        var cluster = new WatchedCluster(new() { PidFile = "/run/r0.pid" });
        var ended = new ResourceProcessEnded("r0", cluster.Calls(AgentAction.Start)[0].Id);
        cluster.Run(3).Home.Raise(ended);
        cluster.Run(0.3).Home.Raise(ended);
        Assert.Equal((1, 2), (cluster.Run(0.3).Failures, cluster.Calls(AgentAction.Start).Length));
    }

    [Fact]
    public void A_report_of_a_replaced_instance_is_ignored()
    {
        var cluster = new WatchedCluster(Reports);
        var token = cluster.Calls(AgentAction.Start)[0].Token;
        Assert.Equal(HealthOutcome.Accepted, cluster.Report(ResourceHealth.Failed, token));
        Assert.Equal(HealthOutcome.NotRunning, cluster.Run(1).Report(ResourceHealth.Failed, token));
        Assert.Equal(1, cluster.Failures);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_repeated_failure_spares_the_next_instance(bool isNodeRestarted)
    {
        var cluster = new WatchedCluster(Reports);
        var report = new ReportHealth("r0", 0, ResourceHealth.Failed, "", "", Instance: 0);
        report = report with { Instance = cluster.Ask<HealthNoted>(report).Instance };
        Assert.Equal(0, cluster.Failures);
        Assert.Equal(HealthOutcome.Accepted, cluster.Ask<HealthNoted>(report).Outcome);
        cluster.Run(1);
        if (isNodeRestarted)
        {
            cluster.Home.Crash();
            cluster.Home.Boot();
        }

        var noted = cluster.Run(6).Ask<HealthNoted>(report);
        Assert.Equal((HealthOutcome.NotRunning, true), (noted.Outcome, noted.Instance > report.Instance));
        Assert.Equal(2, cluster.Run(1).Calls(AgentAction.Start).Length);
    }

    [Fact]
    public void The_evidence_of_the_first_failure_outlasts_later_ones_until_a_cleanup()
    {
        var cluster = new WatchedCluster(Reports).Monitors([.. Enumerable.Repeat(1, 20)]);
        cluster.Report(ResourceHealth.Failed);
        var entries = cluster.Ask<ResourceTraced>(new TraceResource("r0", false)).Entries;
        Assert.Equal(
            ["output 1", .. Enumerable.Range(15, 6).Select(number => $"output {number}"), "the stack"],
            entries.Select(entry => entry.Evidence));
        cluster.Cluster.Command(0, OperatorAction.Cleanup, 0);
        Assert.Empty(cluster.Run(1).Ask<ResourceTraced>(new TraceResource("r0", false)).Entries);
    }

    [Fact]
    public void A_follower_hears_every_action_until_it_ends_its_call()
    {
        var (cluster, call) = (new WatchedCluster(WatchOptions.None), new ClientCall(1, 1));
        cluster.Ask<ResourceTraced>(new TraceResource("r0", true) { Call = call });
        cluster.Monitors(0, -1).Home.Raise(new CallEnded(call));
        Assert.Equal(
            ["monitor succeeded", "monitor timed out", "stop succeeded", "start succeeded"],
            cluster.Run(3).Home.Answers.SelectMany(each => ((ResourceTraced)each.Answer).Entries).Select(e => e.Text));
    }
}
