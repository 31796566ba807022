using System.Globalization;
using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>
/// Generated constraints on small clusters: no action breaks an order, and a service stays down only if no permitted
/// placement runs it. <c>OCF_LAYOUTS</c> names other seeds, as <c>1..10000</c>.
/// </summary>
public sealed class GeneratedLayoutTests
{
    /// <summary>In 6269 a clone takes the only node of a service that it must avoid.</summary>
    private static readonly int[] RareSeeds = [6269];

    private static IEnumerable<int> Seeds
    {
        get
        {
            if (Environment.GetEnvironmentVariable("OCF_LAYOUTS")?.Split("..") is not [var first, var last])
                return Enumerable.Range(1, Sweep.IsRelease ? 10_000 : Sweep.IsQuick ? 20 : 200).Union(RareSeeds);
            var from = int.Parse(first, CultureInfo.InvariantCulture);
            return Enumerable.Range(from, int.Parse(last, CultureInfo.InvariantCulture) - from + 1);
        }
    }

    [Fact]
    public void The_cluster_settles_where_no_permitted_placement_runs_more() => AssertNoFault(failsStop: false);

    [Fact]
    public void A_failed_stop_breaks_no_order() => AssertNoFault(failsStop: true);

    [Fact]
    public void The_judge_finds_a_placement_if_nothing_runs()
    {
        var judge = new PlacementJudge(new SmallLayout(1), (_, _) => 0);
        Assert.EndsWith("runs more", judge.FindFault());
    }

    private static void AssertNoFault(bool failsStop)
    {
        var faults = Seeds.Select(seed => FindFault(seed, failsStop)).OfType<string>().ToList();
        Assert.True(faults.Count == 0, $"{faults.Count} layouts fail\n{string.Join('\n', faults.Take(20))}");
    }

    private static string? FindFault(int seed, bool failsStop)
    {
        var layout = new SmallLayout(seed);
        var text = layout.Write(failsStop);
        var scenario = ScenarioTexts.Read(text);
        var run = new ScenarioRun(scenario, (ulong)seed, RunOptions.Default);
        var result = run.Run((ulong)seed);
        var fault = result.Bug != "" ? result.Bug
            : result.Promises.FirstOrDefault(each => each.Verdict == Verdict.Failed) is { } broken
                ? $"{broken.Promise.Id}: {broken.Violation?.Explanation}"
            : failsStop ? null
            : result.Claims[0].Verdict != Verdict.Held ? "it does not come to rest"
            : new PlacementJudge(layout, NodesOf).FindFault();
        return fault is null ? null : $"seed {seed}: {fault}\n{text}";

        int NodesOf(string id, bool isPromoted)
        {
            var resource = scenario.Cluster.FindResource(id);
            var known = isPromoted ? run.World.Truth.Promotion(resource) : run.World.Truth.Resource(resource);
            return known.ActiveOn.Select(node => 1 << node.Index).Sum();
        }
    }
}
