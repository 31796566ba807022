using Ocf.Charts;
using static Ocf.Monitor.Wording;

namespace Ocf.Monitor;

/// <summary>Renders the recent failovers, each on a timeline like that of a rehearsal report.</summary>
internal sealed class FailoverSection(RecentHistory history, DateTimeOffset now)
{
    private const int MaxServices = 3;

    public Html Render()
    {
        Html none = $"""<p class="quiet">None since this monitor started at {Time(history.Since ?? now, now)}.</p>""";
        return $"""
            <section id="failovers"><h2>Recent failovers</h2>
            {(history.Failovers.Count == 0 ? none : Html.Each(history.Failovers, Row))}</section>
            """;
    }

    private Html Row(Failover failover)
    {
        Downtime[] worst = [.. failover.Downtimes.OrderByDescending(each => (each.IsOpen, each.Length))];
        var cause = failover.Downtimes.OrderBy(each => each.From).FirstOrDefault(each => each.Cause != "")?.Cause;
        Html more = $"""<p class="quiet">The {MaxServices} longest of {Count(worst.Length, "downtime")}.</p>""";
        var when = worst.MinBy(each => each.From)?.DiscoveredAt is null ? "" : "not observed, after ";
        var open = failover.Number == history.Failovers[0].Number ? " open" : "";
        return $"""
            <details id="failover-{failover.Number}" data-failover="{failover.Number}"{open}><summary>
            <span>{when}{Time(failover.From, now)} <b>{Some(failover.Downtimes.Select(each => each.Service), 3)}</b>:
            {cause ?? $"cause unknown, last seen on {worst[0].Source}"}</span>
            <b class="{(failover.IsOpen ? "sign critical" : "")}">{worst[0].Summary}</b></summary>
            {Chart(failover, [.. worst.Take(MaxServices)])}{Html.If(worst.Length > MaxServices, more)}</details>
            """;
    }

    /// <summary>Charts the downtimes, then each node involved with the services that were starting on it.</summary>
    private BandChart Chart(Failover failover, Downtime[] shown)
    {
        var start = failover.From.UtcTicks;
        var end = failover.Until.UtcTicks;
        var margin = BandChart.MarginOf(end - start);
        var chart = new BandChart(start - margin, failover.IsOpen ? end : Math.Clamp(now.UtcTicks, end, end + margin));
        foreach (var each in shown) chart.AddRow(each.Service, Bands(each));
        foreach (var node in shown.Select(each => each.Source).Union(shown.Select(each => each.Target)))
        {
            chart.AddRow(node, history.Nodes.Of(node), isHeading: true);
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
    private IEnumerable<Band> Bands(Downtime downtime)
    {
        var start = downtime.From.UtcTicks;
        var end = downtime.Until.UtcTicks;
        Downtime[] all =
            [.. history.Failovers.SelectMany(each => each.Downtimes).Where(each => each.Service == downtime.Service)];
        // The list is newest first, so the previous downtime has the next index.
        var place = Array.IndexOf(all, downtime);
        var previous = all.ElementAtOrDefault(place + 1)?.Until ?? history.Since ?? downtime.From;
        var next = all.ElementAtOrDefault(place - 1)?.From.UtcTicks ?? long.MaxValue;
        yield return new Band(previous.UtcTicks, start, "active", $"on {downtime.Source}");
        yield return new Band(start, end, "outage", downtime.Summary);
        if (downtime.IsOpen) yield break;
        yield return downtime.Target == ""
            ? new Band(end, next, "off", "disabled or removed")
            : new Band(end, next, "active", $"on {downtime.Target}");
    }
}
