using Ocf.Charts;
using static Ocf.Monitor.Wording;

namespace Ocf.Monitor;

/// <summary>Renders the recent failovers, each on a timeline like that of a rehearsal report.</summary>
/// <remarks>
/// A failover is a set of downtimes that began together, one for each affected service. A downtime is "open" while the
/// service is still down. Its source is the node where the service ran before, and its target the node where it starts
/// again. A band is one labelled period in a row of the timeline.
/// </remarks>
internal sealed class FailoverSection(RecentHistory history, DateTimeOffset now)
{
    /// <summary>The most downtimes that the chart of one failover shows.</summary>
    private const int MaxServices = 3;

    public Html Render()
    {
        Html emptyNote =
            $"""<p class="quiet">None since this monitor started at {Time(history.Since ?? now, now)}.</p>""";
        return $"""
            <section id="failovers"><h2>Recent failovers</h2>
            {(history.Failovers.Count == 0 ? emptyNote : Html.Each(history.Failovers, RenderFailover))}</section>
            """;
    }

    private Html RenderFailover(Failover failover)
    {
        Downtime[] worstFirst = [.. failover.Downtimes.OrderByDescending(each => (each.IsOpen, each.Length))];
        var cause = failover.Downtimes.OrderBy(each => each.From).FirstOrDefault(each => each.Cause != "")?.Cause;
        Html omissionNote =
            $"""<p class="quiet">The {MaxServices} longest of {Count(worstFirst.Length, "downtime")}.</p>""";
        // DiscoveredAt is set only for a downtime that began while the monitor could not observe the cluster.
        var beganUnobserved = worstFirst.MinBy(each => each.From)?.DiscoveredAt is not null;
        var timePrefix = beganUnobserved ? "not observed, after " : "";
        // Only the newest failover is shown expanded.
        var openAttribute = failover.Number == history.Failovers[0].Number ? " open" : "";
        var services = ListFirst(failover.Downtimes.Select(each => each.Service), 3);
        var chart = CreateChart(failover, [.. worstFirst.Take(MaxServices)]);
        return $"""
            <details id="failover-{failover.Number}" data-failover="{failover.Number}"{openAttribute}><summary>
            <span>{timePrefix}{Time(failover.From, now)} <b>{services}</b>:
            {cause ?? $"cause unknown, last seen on {worstFirst[0].Source}"}</span>
            <b class="{(failover.IsOpen ? "sign critical" : "")}">{worstFirst[0].Summary}</b></summary>
            {chart}{Html.If(worstFirst.Length > MaxServices, omissionNote)}</details>
            """;
    }

    /// <summary>Charts the downtimes, then each node involved with the services that were starting on it.</summary>
    private BandChart CreateChart(Failover failover, Downtime[] shown)
    {
        var start = failover.From.UtcTicks;
        var end = failover.Until.UtcTicks;
        var margin = BandChart.GetMargin(end - start);
        // After a failover that is over, the chart goes on for the margin, but not into the future.
        var chartEnd = failover.IsOpen ? end : Math.Clamp(now.UtcTicks, end, end + margin);
        var chart = new BandChart(start - margin, chartEnd);
        foreach (var each in shown) chart.AddRow(each.Service, GetBands(each));
        foreach (var node in shown.Select(each => each.Source).Union(shown.Select(each => each.Target)))
        {
            chart.AddRow(node, history.Nodes.GetBands(node), isHeading: true);
            foreach (var each in shown.Where(each => each.Target == node))
                if (each.StartingAt is { } at)
                    chart.AddRow(each.Service, [new Band(at.UtcTicks, each.Until.UtcTicks, "starting", "starting")]);
        }

        chart.AddAxis("elapsed", start);
        return chart;
    }

    /// <summary>
    /// Returns the bands before, during and after a downtime. The outer bands end at the service's neighbouring
    /// downtimes.
    /// </summary>
    private IEnumerable<Band> GetBands(Downtime downtime)
    {
        var start = downtime.From.UtcTicks;
        var end = downtime.Until.UtcTicks;
        Downtime[] serviceDowntimes =
            [.. history.Failovers.SelectMany(each => each.Downtimes).Where(each => each.Service == downtime.Service)];
        // The list is newest first, so the previous downtime has the next index.
        var index = Array.IndexOf(serviceDowntimes, downtime);
        var previous = serviceDowntimes.ElementAtOrDefault(index + 1);
        var next = serviceDowntimes.ElementAtOrDefault(index - 1);
        // Without an earlier downtime, the service has been running since the monitor started.
        var previousEnd = previous?.Until ?? history.Since ?? downtime.From;
        var nextStart = next?.From.UtcTicks ?? long.MaxValue;
        yield return new Band(previousEnd.UtcTicks, start, "active", $"on {downtime.Source}");
        yield return new Band(start, end, "outage", downtime.Summary);
        if (downtime.IsOpen) yield break;
        yield return downtime.Target == ""
            ? new Band(end, nextStart, "off", "disabled or removed")
            : new Band(end, nextStart, "active", $"on {downtime.Target}");
    }
}
