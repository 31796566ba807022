using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using static Ocf.Tests.TestViews;

namespace Ocf.Tests.Resources;

/// <summary>
/// The next steps where resources depend on each other: a database r0 with replicas, and its address
/// r1.
/// </summary>
public sealed class ScheduledPlanTests
{
    private static readonly CloneOptions Replicated = new(3, 1, false, false);

    private static ClusterConfiguration Database => TestResources.Cluster(
        3, ClusterProperties.Default, Replicate, group => group, 1, 1) with
    {
        Colocations =
        [
            new ColocationConstraint(
                "vip with promoted db", "g1", Role.Unknown, "g0", Role.Promoted, Score.Infinity, null, null, []),
        ],
        Orders =
        [
            new OrderConstraint(
                "promote db then vip", "g0", "promote", "g1", "start", OrderKind.Mandatory, true, true, []),
        ],
    };

    [Fact]
    public void All_instances_start_at_once() =>
        Assert.Equal(["start r0 n0", "start r0 n1", "start r0 n2"], Sorted(".. .. .."));

    [Fact]
    public void One_instance_is_promoted_once_all_run() => Assert.Equal(["promote r0 n0"], Sorted("R. R. R."));

    [Fact]
    public void The_address_waits_for_the_promotion()
    {
        Assert.Empty(Sorted("p. R. R."));
        Assert.Equal(["start r1 n0"], Sorted("P. R. R."));
        Assert.Equal(["start r1 n2"], Sorted("R. R. P."));
    }

    [Fact]
    public void What_is_as_it_should_be_is_left_alone()
    {
        var table = Table("R. PR R.");
        Assert.Empty(table.Actions());
        Assert.True(table.Plan().IsSettled);
        Assert.Equal(("", ""), (table.Why(0), table.Why(1)));
    }

    [Fact]
    public void The_address_stops_before_its_database_is_demoted()
    {
        var table = Table("PR R. R.");
        table.Situation = table.Situation with { Standby = Set(0) };
        Assert.Equal(["stop r1 n0"], table.Actions());
        table = Table("P. R. R.");
        table.Situation = table.Situation with { Standby = Set(0) };
        Assert.Equal(["demote r0 n0"], table.Actions());
        table = Table("d. R. R.");
        table.Situation = table.Situation with { Standby = Set(0) };
        Assert.Empty(table.Actions());
    }

    [Fact]
    public void Nothing_is_promoted_while_a_lost_node_may_be()
    {
        var table = Table("- R. R.").Lost(0);
        Assert.Empty(table.Actions());
        Assert.Equal("waiting for n0 to be confirmed off: it may still run there", table.Why(0));
        Assert.Equal(["promote r0 n1"], Sorted("- R. R."));
    }

    /// <summary>Three instances may run, and the lost node can hold only one of them.</summary>
    [Fact]
    public void A_replica_starts_although_a_lost_node_may_run_another() =>
        Assert.Equal(["start r0 n2"], Table("- R. ..").Lost(0).Actions());

    [Fact]
    public void A_failed_primary_is_stopped_before_another_is_promoted()
    {
        var steps = Sorted("F. R. R.");
        Assert.Equal(["stop r0 n0"], steps);
        Assert.DoesNotContain(Sorted("t. R. R."), step => step.StartsWith("promote", StringComparison.Ordinal));
    }

    [Fact]
    public void An_operator_moves_the_promoted_role()
    {
        var table = Table("P. R. R.");
        table.Situation = table.Situation with { Preferred = [new NodeId(2), null] };
        Assert.Equal(["demote r0 n0"], table.Actions());
        table = Table("R. R. R.");
        table.Situation = table.Situation with { Preferred = [new NodeId(2), null] };
        Assert.Equal(["promote r0 n2"], table.Actions());
    }

    /// <summary>r0 is the file system under the database r1, on every node.</summary>
    [Fact]
    public void A_file_system_is_not_stopped_under_a_database_that_would_not_stop()
    {
        var everywhere = new CloneOptions(2, 0, true, false);
        var unfenced = ClusterProperties.Default with { FencingEnabled = false };
        var cluster = TestResources.Cluster(
            2, unfenced, resource => resource with { CloneOptions = everywhere }, group => group, 1, 1) with
        {
            Orders = [new OrderConstraint("", "g0", "start", "g1", "start", OrderKind.Mandatory, true, true, [])],
        };
        Assert.Equal(["stop r1 n0"], Resting("RR"));
        Assert.Equal(["stop r0 n0"], Resting("R."));
        Assert.Empty(Resting("RX"));

        string[] Resting(string first)
        {
            var table = new PlannerTable(cluster, first, "RR");
            table.Situation = table.Situation with { Standby = Set(0) };
            return table.Actions();
        }
    }

    [Fact]
    public void A_node_that_returns_gets_its_instances()
    {
        var cluster = TestResources.Cluster(
            5, ClusterProperties.Default,
            resource => resource.Index switch
            {
                2 => resource with { CloneOptions = new CloneOptions(5, 0, false, false) },
                3 => resource with { CloneOptions = new CloneOptions(5, 1, false, false) },
                _ => resource,
            },
            group => group, 2, 1, 1) with
        {
            Orders = [new OrderConstraint("", "g0", "start", "g2", "start", OrderKind.Mandatory, true, true, [])],
        };
        Assert.Equal(
            ["start r2 n4", "start r3 n4"],
            new PlannerTable(cluster, "RRRP", "-", "-", "..RR", "....").Actions().Order(StringComparer.Ordinal));
    }

    private static Resource Replicate(Resource resource) =>
        resource.Index == 0 ? resource with { CloneOptions = Replicated } : resource;

    [Fact]
    public void Each_place_has_its_verdict()
    {
        var table = Table("P. R. -");
        table.Situation = table.Situation with { Standby = Set(1) };
        Assert.Equal(
            ["runs it, promoted", "runs it", "is offline"],
            ScheduleExplainer.Explain(table.Situation).GetNodeVerdicts(Database.Groups[0]).Select(each => each.Text));
        Assert.Equal(
            ["could run it", "is in standby", "is offline"],
            ScheduleExplainer.Explain(table.Situation).GetNodeVerdicts(Database.Groups[1]).Select(each => each.Text));
        var locked = table.Situation with { Locked = Set(1) };
        Assert.Contains(
            "is locked",
            ScheduleExplainer.Explain(locked).GetNodeVerdicts(Database.Groups[1]).Select(each => each.Text));
        table.Situation = table.Situation with { Standby = NodeSet.Empty };
        Assert.Equal(
            ["could run it", "is ruled out by 'vip with promoted db'", "is offline"],
            ScheduleExplainer.Explain(table.Situation).GetNodeVerdicts(Database.Groups[1]).Select(each => each.Text));
        table.Situation = table.Situation with { Banned = [NodeSet.Empty, Set(1)] };
        Assert.Equal(
            "is banned by an operator (until 'ocf resource unmove')",
            ScheduleExplainer.Explain(table.Situation).GetNodeVerdicts(Database.Groups[1])[1].Text);
    }

    private static PlannerTable Table(string rows) => new(Database, rows.Split(' '));

    private static string[] Sorted(string rows) => [.. Table(rows).Actions().Order(StringComparer.Ordinal)];
}
