using System.Globalization;
using static Ocf.Cli.TimelinePage;

namespace Ocf.Cli;

/// <summary>The part of a timeline from just before a fault until the service is back, in plain HTML.</summary>
internal sealed class OutageChart
{
    /// <summary>So much is shown of an outage that does not end.</summary>
    private static readonly TimeSpan Endless = TimeSpan.FromSeconds(30);

    private readonly TimelineRun _run;
    private readonly TextWriter _page;
    private readonly Outage _outage;
    private readonly long _from;
    private readonly long _until;

    public OutageChart(TimelineRun run, Outage outage, TextWriter page)
    {
        (_run, _page, _outage) = (run, page, outage);
        var fault = outage.FaultAt.Ticks;
        var end = outage.Spans is not [.., var last] ? fault : outage.IsLost ? last.From + Endless.Ticks : last.Until;
        var margin = Math.Max((end - fault) / 4, TimeSpan.TicksPerSecond);
        (_from, _until) = (Math.Max(0, fault - margin), Math.Min(run.End, end + margin));
    }

    public static string Percent(double share) => (100 * share).ToString("0.##", CultureInfo.InvariantCulture) + "%";

    public void Write(RehearsedService service)
    {
        _page.WriteLine("<div class=\"chart\">");
        Row("service", ServiceBands());
        var nodes = NodeBands.Of(_run);
        foreach (var node in _run.Scenario.Cluster.AllNodes)
        {
            Row($"<b>{Text(_run.Scenario.Cluster.NameOf(node))}</b>", nodes[node.Index]);
            foreach (var member in service.Members) Row(Text(member.Id), ResourceBands.Of(_run, member.Index, node));
        }

        var (second, fault) = (TimeSpan.TicksPerSecond, _outage.FaultAt.Ticks);
        var step = second * ((long[])[1, 2, 5, 10, 30, 60, 120, 300])
            .FirstOrDefault(one => 10 * one * second >= _until - _from, 600);
        Row("since the fault", Enumerable.Range(0, 10).Select(i => new Band(
            fault + i * step, fault + (i + 1) * step, "tick", $"{i * step / second} s")));
        _page.WriteLine("</div>");
    }

    private IEnumerable<Band> ServiceBands()
    {
        var up = _from;
        foreach (var (from, until) in _outage.Spans)
        {
            yield return new Band(up, from, "active", "up");
            yield return new Band(from, until, "outage", _outage.IsLost && until == _run.End
                ? "down until repaired"
                : $"down for {Rehearsal.Seconds(new TimeSpan(until - from))}");
            up = until;
        }

        yield return new Band(up, _until, "active", "up");
    }

    /// <param name="label">As HTML.</param>
    private void Row(string label, IEnumerable<Band> bands)
    {
        double width = _until - _from;
        var shown = string.Concat(
            from band in bands
            let begin = Math.Max(band.From, _from)
            let end = Math.Min(band.Until, _until)
            where end > begin
            select $"<i class=\"{band.Style}\" title=\"{Text(band.Text)}\" style=\"left:"
                + $"{Percent((begin - _from) / width)};width:{Percent((end - begin) / width)}\">{Text(band.Text)}</i>");
        if (shown != "") _page.WriteLine($"<span>{label}</span><div>{shown}</div>");
    }
}
