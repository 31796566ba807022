using Ocf.Charts;
using Ocf.Kernel;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Cli;

/// <summary>
/// Builds the timeline bands that show where a resource was really active, whatever the nodes believed. A band is red
/// while the resource was active on too many nodes.
/// </summary>
internal static class ResourceBands
{
    public static IReadOnlyList<Band> Of(TimelineRun run, int resource, NodeId node)
    {
        var intervals = run.Recording.Active[resource];
        var bands = new List<Band>();
        foreach (var mine in intervals.Where(one => one.Node == node))
        {
            // Split the interval wherever the resource starts or stops on another node.
            var at = mine.From;
            var until = End(mine, run);
            var edges = Edges(intervals, node, run).Where(edge => edge > mine.From && edge < until).Append(until);
            foreach (var edge in edges)
            {
                var others = intervals.Count(other => other.Node != node && Covers(other, at, run));
                var isOverLimit = others >= run.Scenario.Cluster.Resources[resource].MaxActive;
                Add(bands, at, edge, isOverLimit, run);
                at = edge;
            }
        }

        return bands;
    }

    private static void Add(List<Band> bands, long from, long until, bool isDouble, TimelineRun run)
    {
        var style = isDouble ? "both" : "active";
        var text = isDouble ? "ON TWO NODES" : "active";
        if (bands is [.., { } last] && last.Until == from && last.Style == style)
            bands[^1] = last with { Until = until };
        else
            bands.Add(new Band(from, until, style, text, ClaimBands.EventAt(from, run)));
    }

    private static IEnumerable<long> Edges(IReadOnlyList<ActiveInterval> intervals, NodeId node, TimelineRun run) =>
        intervals.Where(one => one.Node != node).SelectMany(one => new[] { one.From, End(one, run) }).Order();

    private static bool Covers(ActiveInterval interval, long time, TimelineRun run) =>
        interval.From <= time && End(interval, run) > time;

    private static long End(ActiveInterval interval, TimelineRun run) => interval.Until < 0 ? run.End : interval.Until;
}
