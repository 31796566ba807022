using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Tests.Resources;

/// <summary>Of a long schedule only a window is judged after each report, and no step is lost by that.</summary>
public sealed class BacklogTests
{
    private const int Count = 800;
    private const int Limit = 4;

    private static ClusterConfiguration Cluster(int nodes) => TestResources.Cluster(
        nodes, ClusterProperties.Default with { NodeActionLimit = Limit }, [.. Enumerable.Repeat(1, Count)]);

    [Fact]
    public void Each_report_leaves_enough_steps_for_the_limit_and_few_more()
    {
        var table = new PlannerTable(Cluster(1), new string('.', Count));
        var plan = table.Plan();
        for (var done = 1; done < Count; done++)
        {
            Start(table, plan);
            Assert.InRange(plan.Actions.Count, Math.Min(Limit, Count - done), 2 * Limit);
            Assert.NotEmpty(plan.Executor?.GetDueActions(table.Situation.Configuration.Groups[^1]) ?? []);
        }
    }

    [Fact]
    public void Steps_that_wait_for_a_lost_node_do_not_fill_the_window()
    {
        var table = new PlannerTable(Cluster(2), new string('.', Count), "-").Lost(1);
        NodeSet[] mayRun = [.. Enumerable.Range(0, Count).Select(i => i < 700 ? TestViews.Set(1) : default)];
        table.Situation = table.Situation with { MayRun = mayRun };
        var plan = table.Plan();
        for (var left = Count - 701; left >= 0; left--)
        {
            Start(table, plan);
            Assert.InRange(plan.Actions.Count, Math.Min(Limit, left), left);
            Assert.All(plan.Actions, each => Assert.InRange(each.Resource, 700, Count));
        }
    }

    [Fact, Slow]
    public void Ordered_resources_start_and_move_in_their_order()
    {
        var orders = Enumerable.Range(1, Count / 2).Select(
            i => new OrderConstraint("", "r0", "start", $"r{i}", "start", OrderKind.Mandatory, true, true, []));
        var cluster = new ResourceCluster(Cluster(2) with { Orders = [.. orders] });
        cluster.Agents.Fault = (_, call) =>
        {
            if (call is { Action: AgentAction.Start or AgentAction.Stop, Resource: > 0 and <= Count / 2 })
                Assert.False(cluster.Agents.ActiveOn(0).IsEmpty);
            return null;
        };
        cluster.World.BootAll();
        cluster.Run(60).AssertAllRun();
        var home = cluster.Where(0);
        cluster.Command(0, OperatorAction.Standby, home.Index);
        cluster.Run(90).AssertAllRun();
        Assert.DoesNotContain(home, Enumerable.Range(0, Count).Select(cluster.Where));
    }

    private static void Start(PlannerTable table, Plan plan)
    {
        var (resource, node, _) = plan.Actions[0];
        table.Do(plan.Actions[0]);
        var now = table.Situation.Table[node, resource];
        Assert.True(plan.Executor?.TryAdvance(resource, node, now with { State = ResourceState.Starting }, now));
    }
}
