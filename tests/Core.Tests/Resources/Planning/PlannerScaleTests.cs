using System.Runtime.InteropServices;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Tests.Resources;

/// <summary>A plan is made after every report, so its cost must not grow with the square of anything.</summary>
public sealed class PlannerScaleTests
{
    /// <summary>Counts allocated bytes, which no load changes.</summary>
    [Fact, Slow]
    public void Four_times_the_groups_cost_nowhere_near_sixteen_times_as_much() =>
        AssertScales(GC.GetAllocatedBytesForCurrentThread);

    /// <summary>Counts the processor time of its thread, to which waiting on a busy machine adds nothing.</summary>
    [Fact, ReleaseOnly]
    public void Four_times_the_groups_take_nowhere_near_sixteen_times_as_long() => AssertScales(ThreadNanoseconds);

    /// <summary>Each third resource would stay down, because its two partners get different nodes.</summary>
    [Fact, Slow]
    public void The_search_for_a_better_placement_is_linear_too() =>
        Assert.InRange(CostOfSearch(12_000), 1, 6 * CostOfSearch(3000));

    [Fact]
    public void A_thousand_resources_come_up_on_sixty_four_nodes_spread_evenly()
    {
        var configuration = TestResources.Cluster(64, [.. Enumerable.Repeat(1, 1000)]);
        var plan = new PlannerTable(configuration, Rows(1000)).Plan();
        Assert.Equal(1000, plan.Actions.Count);
        var perNode = plan.Actions.GroupBy(action => action.Node).Select(group => group.Count()).ToArray();
        Assert.Equal(64, perNode.Length);
        Assert.InRange(perNode.Max() - perNode.Min(), 0, 1);
    }

    private static void AssertScales(Func<long> meter) => Assert.InRange(Cost(4000, meter), 1, 9 * Cost(1000, meter));

    private static long Cost(int groups, Func<long> meter)
    {
        var table = new PlannerTable(TestResources.Cluster(64, [.. Enumerable.Repeat(1, groups)]), Rows(groups));
        var best = long.MaxValue;
        for (var i = 0; i < 5; i++)
        {
            var begin = meter();
            table.Plan();
            best = Math.Min(best, meter() - begin);
        }

        return Math.Max(best, 1);
    }

    private static long CostOfSearch(int groups)
    {
        var cluster = TestResources.Cluster(4, [.. Enumerable.Repeat(1, groups)]) with
        {
            Colocations =
            [
                .. from partner in Enumerable.Range(0, groups)
                   where partner % 3 != 2
                   select new ColocationConstraint(
                       $"c{partner}", $"g{partner / 3 * 3 + 2}", default, $"g{partner}", default, Score.Infinity, null,
                       null, []),
            ],
        };
        var table = new PlannerTable(cluster, Rows(groups)[..4]);
        var before = GC.GetAllocatedBytesForCurrentThread();
        var schedule = table.Plan().Explanations.Schedule;
        var cost = GC.GetAllocatedBytesForCurrentThread() - before;
        Assert.All(cluster.Resources, resource => Assert.False(schedule.GetFinalActiveNodes(resource.Index).IsEmpty));
        return cost;
    }

    private static long ThreadNanoseconds()
    {
        const int threadClock = 3;
        var time = new long[2];
        Assert.Equal(0, ReadClock(threadClock, time));
        return time[0] * 1_000_000_000 + time[1];
    }

    [DllImport("libc", EntryPoint = "clock_gettime")]
    private static extern int ReadClock(int clock, [Out] long[] time);

    private static string[] Rows(int groups) => [.. Enumerable.Repeat(new string('.', groups), 64)];
}
