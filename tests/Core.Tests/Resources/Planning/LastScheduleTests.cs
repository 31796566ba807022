using CsCheck;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>
/// The coordinator makes each plan in place of the last one, whose schedule may still hold. The plan must be the
/// one that a coordinator without a past would make.
/// </summary>
public sealed class LastScheduleTests
{
    private const int Nodes = 3;
    private static readonly int[] Sizes = [1, 2, 1];
    private const int Resources = 4;

    private static readonly Gen<string[]> AnyRows = Gen.Int[0, 11]
        .Select(pick => ".....RRstFX?"[pick]).Array[Resources].Select(row => new string(row)).Array[Nodes];

    /// <summary>One thing that changes in a cluster, for each that there is.</summary>
    private static readonly Action<PlannerTable, int>[] Changes =
    [
        (_, _) => { },
        (table, any) => table.Failed(any % Nodes, any % Resources, count: any),
        (table, any) => table.Failed(any % Nodes, any % Resources, ban: ResourceBan.Here),
        (table, any) => table.Failed(any % Nodes, any % Resources, ban: ResourceBan.Everywhere),
        (table, any) => table.Do(new PlannedAction(any % Resources, Node(any), (AgentAction)(any % 2))),
        (table, any) => table.LastOn(any % Nodes, (any + 1) % Nodes, any % Nodes),
        (table, any) => table.Situation = table.Situation with { Standby = Member(table, any) },
        (table, any) => table.Demands(any % Nodes, any % Resources, (OnFail)(any % 7)),
        (table, any) => table.Situation = table.Situation with { Maintenance = Member(table, any) },
        (table, any) => table.Situation = table.Situation with { IsManaged = [any % 2 == 0, true, any % 3 == 0] },
        (table, any) => table.Situation = table.Situation with { Leaving = Member(table, any) },
        (table, any) => table.Situation = table.Situation with { Condemned = Member(table, any) },
        (table, any) => table.Situation = table.Situation with { Preferred = [Node(any), null, Node(any + 1)] },
        (table, any) => table.Situation = table.Situation with { IsWanted = [any % 2 == 0, true, any % 3 == 0] },
        (table, any) => table.Situation = table.Situation with { Flapping = NodeSet.Of(Node(any)) },
        (table, any) => table.Situation = table.Situation with { Unsteady = NodeSet.Of(Node(any)) },
        (table, any) => table.Situation = table.Situation with { IsRegrouping = any % 2 == 0 },
        (table, any) => table.Situation = table.Situation with { AreTicketsKnown = any % 2 == 0 },
        (table, any) => Lose(table, Node(any), isOff: true),
        (table, any) => Lose(table, Node(any), isOff: false),
    ];

    [Fact]
    public void A_plan_in_place_of_another_one_is_the_one_that_would_be_made_anew() =>
        Gen.Select(AnyRows, Gen.Int[0, Changes.Length - 1].Select(Gen.Int[0, 11]).Array[1, 6]).Sample((rows, changes) =>
        {
            var table = new PlannerTable(TestResources.Cluster(Nodes, Sizes), rows);
            var plan = table.Plan();
            foreach (var (change, any) in changes)
            {
                Changes[change](table, any);
                AssertAsIfNew(table, plan);
            }
        });

    [Fact]
    public void A_start_that_waited_for_a_lost_node_is_ordered_when_that_is_off() => AssertStartsAfter(
        new PlannerTable(TestResources.Cluster(Nodes, 1), ".", ".", "-").Lost(2),
        table => Lose(table, Node(2), isOff: true));

    [Fact]
    public void A_start_that_waited_for_an_action_outside_the_schedule_is_ordered_when_that_has_ended()
    {
        var starting = new PlannerTable(TestResources.Cluster(Nodes, 1), ".", ".", "s");
        AssertStartsAfter(starting, table => table.Do(new PlannedAction(0, Node(2), AgentAction.Stop)));
    }

    [Fact]
    public void A_start_that_waited_for_the_nodes_to_regroup_is_ordered_when_they_have()
    {
        var regrouping = new PlannerTable(TestResources.Cluster(Nodes, 1, 1), "..", "..", ".?");
        regrouping.Situation = regrouping.Situation with { IsRegrouping = true };
        AssertStartsAfter(regrouping, table => table.Situation = table.Situation with { IsRegrouping = false });
    }

    /// <summary>A standby that lacks data says so by a negative score.</summary>
    [Fact]
    public void An_instance_that_must_not_be_promoted_is_not()
    {
        var replicated = new CloneOptions(Nodes, 1, false, false);
        var table = new PlannerTable(
            TestResources.Cluster(
                Nodes, Ocf.Configuration.ClusterProperties.Default,
                resource => resource with { CloneOptions = replicated }, group => group, 1),
            "R", "R", "R");
        table.Situation = table.Situation with
        {
            PromotionScores = new int?[,] { { Score.MinusInfinity, Score.MinusInfinity, 100 } },
        };
        Assert.Equal(["promote r0 n2"], table.Actions());
    }

    private static void AssertStartsAfter(PlannerTable table, Action<PlannerTable> change)
    {
        var plan = table.Plan();
        Assert.Empty(plan.Actions);
        change(table);
        AssertAsIfNew(table, plan);
        Assert.Equal([new PlannedAction(0, Node(0), AgentAction.Start)], plan.Actions);
    }

    private static void AssertAsIfNew(PlannerTable table, Plan plan)
    {
        Planner.Make(table.Situation, plan);
        var anew = table.Plan();
        Assert.Equal(anew.Actions, plan.Actions);
        Assert.Equal(anew.Fence, plan.Fence);
        Assert.Equal(anew.Targets, plan.Targets);
        Assert.Equal(anew.Obstacles, plan.Obstacles);
    }

    private static void Lose(PlannerTable table, NodeId node, bool isOff)
    {
        var members = table.Situation.Members - node;
        table.Situation = table.Situation with
        {
            Members = members,
            Reported = members,
            KnownOff = isOff ? table.Situation.KnownOff + node : table.Situation.KnownOff - node,
            Missed = table.Situation.Missed + node,
            Standby = table.Situation.Standby & members,
            Leaving = table.Situation.Leaving & members,
            Condemned = table.Situation.Condemned & members,
        };
    }

    private static NodeSet Member(PlannerTable table, int any) => NodeSet.Of(Node(any)) & table.Situation.Members;

    private static NodeId Node(int any) => new((byte)(any % Nodes));
}
