using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using OrderKind = Ocf.Resources.Scheduling.OrderKind;

namespace Ocf.Tests.Resources;

/// <summary>The guard alone, with steps that no correct schedule would have. The order is <c>r0 then r1</c>.</summary>
public sealed class OrderGuardTests
{
    private static readonly NodeId First = new(0), Second = new(1);

    [Theory]
    [InlineData("R.", true)]
    [InlineData("..", false), InlineData("s.", false), InlineData("t.", false), InlineData("F.", false)]
    [InlineData("?.", false)]
    public void A_start_needs_a_prerequisite_that_certainly_runs(string first, bool isAllowed) =>
        Assert.Equal(isAllowed, Allows(Ordered(), new PlannedAction(1, Second, AgentAction.Start), first, ".."));

    [Theory]
    [InlineData("..", true)]
    [InlineData(".R", false), InlineData(".s", false), InlineData(".t", false), InlineData(".X", false)]
    [InlineData(".?", false), InlineData(".e", false)]
    public void A_stop_needs_users_that_are_certainly_gone(string second, bool isAllowed) =>
        Assert.Equal(isAllowed, Allows(Ordered(), new PlannedAction(0, First, AgentAction.Stop), "R.", second));

    [Theory]
    [InlineData("RR", true), InlineData(".R", false)]
    public void The_last_instance_of_a_clone_waits_for_a_clone_without_interleave(string second, bool isAllowed) =>
        Assert.Equal(isAllowed, Allows(Clones(), new PlannedAction(0, First, AgentAction.Stop), "R.", second));

    [Fact]
    public void Two_stops_in_one_batch_do_not_count_on_each_other()
    {
        var situation = new PlannerTable(Clones(), "R.", "RR").Situation;
        var guard = new OrderGuard(SchedulerModel.GetOrCreate(situation.Configuration));
        guard.RecordAdmittedStep(new PlannedAction(0, Second, AgentAction.Stop));
        Assert.Equal(
            new OrderWait(new ResourceRole(1), NodeSet.Of(Second)),
            guard.FindWait(new PlannedAction(0, First, AgentAction.Stop), situation));
    }

    private static ClusterConfiguration Ordered() => WithOrder(TestResources.Cluster(2, 1, 1));

    private static ClusterConfiguration Clones() => WithOrder(TestResources.Cluster(
        2, ClusterProperties.Default, each => each with { CloneOptions = new CloneOptions(2, 0, false, false) },
        group => group, [1, 1]));

    private static ClusterConfiguration WithOrder(ClusterConfiguration cluster) => cluster with
    {
        Orders = [new("g0 then g1", "g0", "start", "g1", "start", OrderKind.Mandatory, true, true, [])],
    };

    private static bool Allows(ClusterConfiguration cluster, PlannedAction step, params string[] rows) =>
        new OrderGuard(SchedulerModel.GetOrCreate(cluster))
            .FindWait(step, new PlannerTable(cluster, rows).Situation) is null;
}
