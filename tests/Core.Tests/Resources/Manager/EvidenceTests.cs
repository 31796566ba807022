using Ocf.Events;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>What an administrator finds afterwards: why a node was fenced, when what failed, who did what.</summary>
public sealed class EvidenceTests
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    private readonly ResourceCluster _cluster = ResourceCluster.Up(TestResources.Cluster(3, 1));

    [Fact]
    public void A_confirmed_fencing_keeps_its_reason()
    {
        _cluster[2].PowerOff();
        _cluster.Run(10);
        Assert.Equal("n2 was lost and may still run resources", Assert.Single(FenceHistory.Of(StackOf(1))).Why);
    }

    [Fact]
    public void Every_member_knows_the_time_of_a_failure_after_a_restart_of_its_node()
    {
        var home = _cluster[_cluster.Where(0).Index];
        home.StartDate = 1000;
        home.Restart();
        _cluster.Run(5).Agents.Kill(home.Id, 0);
        _cluster.Run(15);
        home.StartDate = 2000;
        home.Restart();
        foreach (var node in _cluster.Run(5).World.Nodes)
        {
            node.Raise(new GetStatus());
            _cluster.Run(1);
            var instances = Assert.IsType<StatusTold>(node.Answers[^1].Answer).Resources[0].Instances;
            Assert.InRange(Assert.Single(instances, each => each.FailCount == 1).FailedAt, 1005, 1016);
        }
    }

    [Fact]
    public void Each_command_is_audited_with_its_user_and_outcome()
    {
        foreach (var kind in OperatorActionKind.All.Where(each => each.Action != OperatorAction.Lock))
        {
            var id = kind.Subject switch { OperatorSubject.Node => "", OperatorSubject.Resource => "r0", _ => "g0" };
            _cluster[1].Raise(new OrderGiven(kind.Action, "n2", id, Timeout, false) { Caller = "uid=7" });
            _cluster.Run(1);
            var line = $"node=n1 user=\"uid=7\" command=\"{$"{kind.Word} {id}".Trim()} n2\" outcome=\"";
            Assert.Contains(line + "requested", Trail()[^2]);
            // This 'leave' names no incarnation, and the group has no primary.
            Assert.Contains(line + (kind.TakesKey && !kind.IsSwitchover ? "done" : "refused: "), Trail()[^1]);
        }

        Assert.All(Trail(), line => Assert.Matches($"^({ClusterTopic.Find(Topics.Audit)?.Schema})$", line));
    }

    [Fact]
    public void A_command_without_quorum_is_audited_when_quorum_returns()
    {
        _cluster[1].PowerOff();
        _cluster[2].PowerOff();
        _cluster.Run(5)[0].Raise(new FenceNode("n2", "root", false, Timeout, 1) { Caller = "uid=0" });
        _cluster.Run(5)[1].Boot();
        _cluster.Run(10);
        Assert.Contains("command=\"fence n2\" outcome=\"failed: ", Trail()[^1]);
    }

    private Stack StackOf(int node) => Assert.IsType<Stack>(_cluster[node].Stack);

    private string[] Trail() => [.. StackOf(0).Of<IEvents>().EventsOf(Topics.Audit).Select(each => each.Text)];
}
