using Ocf.Charts;
using Ocf.Kernel;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Builds the timeline bands that show where a resource was really active, whatever the nodes believed. A band is red
/// while the resource was active on too many nodes.
/// </summary>
internal static class ResourceBands
{
    public static IReadOnlyList<Band> Build(TimelineRun run, int resource, NodeId node)
    {
        var intervals = run.Recording.Active[resource];
        var bands = new List<Band>();
        foreach (var interval in intervals.Where(each => each.Node == node))
        {
            // Split the interval wherever the resource starts or stops on another node.
            var segmentStart = interval.From;
            var until = EndOf(interval, run);
            var edges =
                GetStartAndStopTimesOnOtherNodes(intervals, node, run)
                    .Where(segmentEnd => segmentEnd > interval.From && segmentEnd < until).Append(until);
            foreach (var segmentEnd in edges)
            {
                var activeElsewhere = intervals.Count(other => other.Node != node && Covers(other, segmentStart, run));
                var isOverLimit = activeElsewhere >= run.Scenario.Cluster.Resources[resource].MaxActive;
                AddOrExtend(bands, segmentStart, segmentEnd, isOverLimit, run);
                segmentStart = segmentEnd;
            }
        }

        return bands;
    }

    private static void AddOrExtend(List<Band> bands, long from, long until, bool isOverLimit, TimelineRun run)
    {
        var style = isOverLimit ? "both" : "active";
        var text = isOverLimit ? "ON TWO NODES" : "active";
        if (bands is [.., { } last] && last.Until == from && last.Style == style)
            bands[^1] = last with { Until = until };
        else
            bands.Add(new Band(from, until, style, text, ClaimBands.EventAt(from, run)));
    }

    private static IEnumerable<long> GetStartAndStopTimesOnOtherNodes(
        IReadOnlyList<ActiveInterval> intervals, NodeId node, TimelineRun run) =>
        intervals.Where(interval => interval.Node != node)
            .SelectMany(interval => new[] { interval.From, EndOf(interval, run) }).Order();

    private static bool Covers(ActiveInterval interval, long time, TimelineRun run) =>
        interval.From <= time && EndOf(interval, run) > time;

    /// <summary>Returns when the interval ends. A negative end means that it lasted until the run ended.</summary>
    private static long EndOf(ActiveInterval interval, TimelineRun run) =>
        interval.Until < 0 ? run.End : interval.Until;
}
