using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Pacemaker;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary><c>ocf simulate --op-inject</c> gives a result the meaning that the executor gives it.</summary>
public sealed class SupposedResultTests
{
    [Theory]
    [InlineData(AgentAction.Start)]
    [InlineData(AgentAction.Start, AgentAction.Monitor)]
    [InlineData(AgentAction.Start, AgentAction.Stop)]
    [InlineData(AgentAction.Start, AgentAction.Promote)]
    [InlineData(AgentAction.Start, AgentAction.Promote, AgentAction.Monitor)]
    [InlineData(AgentAction.Start, AgentAction.Promote, AgentAction.Demote)]
    public void Every_exit_code_under_every_policy(params AgentAction[] actions)
    {
        foreach (var onFail in Enum.GetValues<OnFail>())
        foreach (var isFatal in (bool[])[true, false])
        foreach (var code in (int[])[0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 190, 191])
        {
            var cluster = Cluster(onFail, isFatal);
            var bench = ExecutorBench.Ready(cluster);
            var reported = ResourceStatus.Unknown with { State = ResourceState.Stopped };
            foreach (var action in actions)
            {
                if (action == AgentAction.Monitor) bench.Deliver(bench.Take<MonitorDue>()[^1]);
                else bench.Order(0, action);
                var reply = new AgentReply(bench.Call().Id, AgentOutcome.Exited, action == actions[^1] ? code : 0, "");
                var supposed = ForecastSimulation.ComputeStatusAfter(cluster, 0, reported, action, reply);
                bench.Deliver(reply);
                if (bench.Take<ResourceReport>() is [.., var last]) reported = last.Status;
                Assert.Equal((onFail, code, Essence(reported)), (onFail, code, Essence(supposed)));
            }
        }
    }

    private static string Essence(ResourceStatus status) =>
        $"{status.State} {status.FailCount} {status.Ban} {status.Demands} {status.IsFailedPrimary}";

    private static ClusterConfiguration Cluster(OnFail onFail, bool isFatal) => TestResources.Cluster(
        3, ClusterProperties.Default with { StartFailureIsFatal = isFatal },
        resource => resource with
        {
            OnFail = new FailurePolicy(onFail, onFail, onFail, onFail, onFail == OnFail.Block ? onFail : OnFail.Fence),
            CloneOptions = new CloneOptions(3, 1, false, false),
        },
        group => group, 1);
}
