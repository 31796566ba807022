using Ocf.Charts;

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
        var margin = BandChart.MarginOf(end - fault);
        (_from, _until) = (Math.Max(0, fault - margin), Math.Min(run.End, end + margin));
    }

    public void Write(RehearsedService service)
    {
        var chart = new BandChart(_from, _until);
        chart.AddRow("service", ServiceBands());
        var nodes = NodeBands.Of(_run);
        foreach (var node in _run.Scenario.Cluster.AllNodes)
        {
            chart.AddRow(_run.Scenario.Cluster.NameOf(node), nodes[node.Index], isHeading: true);
            foreach (var member in service.Members) chart.AddRow(member.Id, ResourceBands.Of(_run, member.Index, node));
        }

        chart.AddAxis("since the fault", _outage.FaultAt.Ticks);
        _page.WriteLine(chart.ToHtml());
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
}
