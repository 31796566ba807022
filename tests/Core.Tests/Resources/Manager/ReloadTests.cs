using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>An agent applies changed parameters while its resource runs, or the resource starts anew.</summary>
public sealed class ReloadTests
{
    private readonly ResourceCluster _cluster = ResourceCluster.Up(TestResources.Cluster(3, 2));

    [Fact]
    public void Nothing_stops()
    {
        _cluster.Agents.Calls.Clear();
        _cluster.Command(2, OperatorAction.Reload, 1);
        _cluster.Run(3).AssertAllRun();
        var call = Assert.Single(_cluster.Agents.Calls, call => call.Call.Action != AgentAction.Monitor);
        Assert.Equal((AgentAction.Reload, 1, _cluster.Where(1)), (call.Call.Action, call.Call.Resource, call.Node));
        Assert.Equal(OperatorOutcome.Done, Assert.Single(_cluster[2].Raised.OfType<OperatorAnswer>()).Outcome);
    }

    [Fact]
    public void What_cannot_take_them_up_starts_anew_in_place()
    {
        var home = _cluster.Where(0);
        _cluster.Agents.Calls.Clear();
        _cluster.Agents.Fault = (_, call) =>
            call.Action == AgentAction.Reload ? new AgentReply(0, AgentOutcome.Exited, 1, "no") : null;
        _cluster.Command(2, OperatorAction.Reload, 0);
        _cluster.Run(5).AssertAllRun();
        Assert.Equal(home, _cluster.Where(0));
        Assert.Equal(
            [AgentAction.Reload, AgentAction.Stop, AgentAction.Start],
            _cluster.Agents.Calls.Where(call => call.Call.Resource == 0).Select(call => call.Call.Action)
                .Where(action => action != AgentAction.Monitor));
    }
}
