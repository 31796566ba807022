using System.Globalization;
using Ocf.Resources;
using Ocf.Scenarios;
using static Ocf.Cli.TimelinePage;

namespace Ocf.Cli;

/// <summary>The part of a timeline from just before a fault until the service is back, in plain HTML.</summary>
internal sealed class OutageChart
{
    /// <summary>So much is shown of an outage that does not end.</summary>
    private static readonly TimeSpan Endless = TimeSpan.FromSeconds(30);

    private readonly TimelineRun _run;
    private readonly TextWriter _page;
    private readonly Band _outage;
    private readonly long _from;
    private readonly long _until;

    /// <param name="fault">The virtual time of the fault.</param>
    public OutageChart(TimelineRun run, TimeSpan fault, TextWriter page)
    {
        (_run, _page) = (run, page);
        var back = RehearsalCell.ReturnIn(run.Result);
        var isBack = back.Verdict == Verdict.Held;
        var downtime = isBack ? back.At - fault : Endless;
        _outage = isBack
            ? new Band(fault.Ticks, back.At.Ticks, "outage", $"down for {Rehearsal.Seconds(downtime)}")
            : new Band(fault.Ticks, run.End, "outage", "down until repaired");
        var margin = Math.Max(downtime.Ticks / 4, TimeSpan.TicksPerSecond);
        (_from, _until) = (fault.Ticks - margin, Math.Min(run.End, (fault + downtime).Ticks + margin));
    }

    public static string Percent(double share) => (100 * share).ToString("0.##", CultureInfo.InvariantCulture) + "%";

    public void Write(ResourceGroup service)
    {
        _page.WriteLine("<div class=\"chart\">");
        Row("service", [new(_from, _outage.From, "active", "up"), _outage, new(_outage.Until, _until, "active", "up")]);
        var nodes = NodeBands.Of(_run);
        foreach (var node in _run.Scenario.Cluster.AllNodes)
        {
            Row($"<b>{Text(_run.Scenario.Cluster.NameOf(node))}</b>", nodes[node.Index]);
            foreach (var member in service.Members) Row(Text(member.Id), ResourceBands.Of(_run, member.Index, node));
        }

        var second = TimeSpan.TicksPerSecond;
        var step = ((long[])[1, 2, 5, 10, 30]).FirstOrDefault(one => 10 * one * second >= _until - _from, 60) * second;
        Row("since the fault", Enumerable.Range(0, 10).Select(i => new Band(
            _outage.From + i * step, _outage.From + (i + 1) * step, "tick", $"{i * step / second} s")));
        _page.WriteLine("</div>");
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
