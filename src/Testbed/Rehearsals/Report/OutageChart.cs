using Ocf.Charts;
using Ocf.Kernel;

namespace Ocf.TestbedCli;

/// <summary>
/// Draws one outage for the report of a rehearsal, as an HTML chart that spans the time from just before the fault
/// until the service is back. The chart has a line for the service, for each node, and for each resource on each node.
/// A line consists of bands: time spans with a style, such as "active".
/// </summary>
internal sealed class OutageChart
{
    /// <summary>
    /// The maximum number of runs to chart. For a chart, the run must be simulated again and recorded, so only the
    /// worst rows of the report get one.
    /// </summary>
    private const int MaxRuns = 60;

    /// <summary>The limit on the number of recorded runs multiplied by the number of resources.</summary>
    private const int RecordingBudget = 5000;

    private const int MaxCharts = 300;

    /// <summary>How much is shown of an outage that never ends.</summary>
    private static readonly TimeSpan EndlessOutageLength = TimeSpan.FromSeconds(30);

    private readonly TimelineRun _run;
    private readonly Outage _outage;
    private readonly long _startTicks;
    private readonly long _endTicks;

    private OutageChart(TimelineRun run, Outage outage)
    {
        _run = run;
        _outage = outage;
        var faultTicks = outage.FaultAt.Ticks;
        var end = faultTicks;
        // Spans are the periods in which the service was down. IsLost means that it never came back.
        if (outage.DownSpans is [.., var last])
            end = outage.IsLost ? last.From + EndlessOutageLength.Ticks : last.Until;
        var margin = BandChart.GetMargin(end - faultTicks);
        _startTicks = Math.Max(0, faultTicks - margin);
        _endTicks = Math.Min(run.End, end + margin);
    }

    /// <summary>Returns the charts of the worst rows. Rows with the same worst run share one recording.</summary>
    public static Dictionary<RehearsalRow, string> RenderWorstRows(RehearsalReport report, RehearsalRunner runner)
    {
        var maxRuns = Math.Clamp(RecordingBudget / report.Rehearsal.Source.Cluster.Resources.Count, 1, MaxRuns);
        // A run is identified by its cell, which is the scenario for one fault, and its seed.
        var runs =
            report.RankedOutages.Take(MaxCharts).GroupBy(each => (each.Worst.Cell, each.Worst.Seed)).Take(maxRuns);
        var chartsByRun = runner.Map("drawing the worst runs", runs.ToArray(), rowsOfRun =>
        {
            var run = rowsOfRun.Key.Cell.RecordTimeline(rowsOfRun.Key.Seed);
            var bandsByNode = NodeBands.Build(run);
            return rowsOfRun.Select(each => (each.Row, new OutageChart(run, each.Worst).ToHtml(bandsByNode))).ToList();
        });
        return chartsByRun.SelectMany(charts => charts).ToDictionary();
    }

    /// <summary>
    /// Renders the chart with a legend for its colours, because the style sheet hides a label that does not fit its
    /// band.
    /// </summary>
    private string ToHtml(IReadOnlyList<IReadOnlyList<Band>> bandsByNode)
    {
        var chart = new BandChart(_startTicks, _endTicks);
        var shownBands = new List<Band>();
        AddChartRow("service", BuildServiceBands());
        foreach (var node in _run.Scenario.Cluster.AllNodes)
        {
            AddChartRow(_run.Scenario.Cluster.NameOf(node), Simplify(bandsByNode[node.Index]), isHeading: true);
            foreach (var member in _outage.Service.Members)
                AddChartRow(member.Id, Simplify(ResourceBands.Build(_run, member.Index, node)));
        }

        chart.AddAxis("since the fault", _outage.FaultAt.Ticks);
        var styles = shownBands.Select(band => band.Style).Distinct();
        var legend = styles.Select(style => $"<i class=\"{style}\">{GetLegendLabel(style)}</i>");
        return $"{chart.ToHtml()}<div class=\"chart legend\">{string.Concat(legend)}</div>";

        void AddChartRow(string label, IEnumerable<Band> bands, bool isHeading = false)
        {
            var visible =
                bands.Where(band => Math.Max(band.From, _startTicks) < Math.Min(band.Until, _endTicks)).ToList();
            chart.AddRow(label, visible, isHeading);
            shownBands.AddRange(visible);
        }
    }

    /// <summary>
    /// Labels the bands, and merges adjacent ones of the same style. All styles of a node with quorum become "member",
    /// so that the chart does not show the node's view or whether it coordinates.
    /// </summary>
    private static List<Band> Simplify(IEnumerable<Band> bands)
    {
        var joined = new List<Band>();
        foreach (var band in bands)
        {
            var style = band.Style is "coordinator" or "alone" ? "member" : band.Style;
            if (joined is [.., var last] && (last.Style, last.Until) == (style, band.From))
                joined[^1] = last with { Until = band.Until };
            else
                joined.Add(band with { Style = style, Text = GetLegendLabel(style) });
        }

        return joined;
    }

    private static string GetLegendLabel(string style) => style switch
    {
        "active" => "up",
        "outage" => "down",
        "both" => "runs twice",
        "member" => "has quorum",
        "powerless" => "no quorum",
        "split" => "rival quorum",
        "down" => "no cluster process",
        "frozen" => "hangs",
        "joining" or "fenced" or "off" => style,
        _ => throw new InvariantViolation($"no words for the band '{style}'"),
    };

    private IEnumerable<Band> BuildServiceBands()
    {
        var upSince = _startTicks;
        foreach (var (from, until) in _outage.DownSpans)
        {
            yield return new Band(upSince, from, "active", "up");
            yield return new Band(from, until, "outage", _outage.IsLost && until == _run.End
                ? "down until repaired"
                : $"down for {Rehearsal.FormatTime(new TimeSpan(until - from))}");
            upSince = until;
        }

        yield return new Band(upSince, _endTicks, "active", "up");
    }
}
