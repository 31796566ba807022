using Ocf.Charts;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Cli;

/// <summary>
/// Builds a timeline band for each command to a power switch, from the request to its answer. The band shows whether
/// the answer was truthful.
/// </summary>
internal static class PowerBands
{
    public static IEnumerable<BandRow> Of(TimelineRun run)
    {
        var rows = new List<List<Band>>();
        foreach (var band in Sessions(run))
        {
            var row = rows.Find(one => one[^1].Until <= band.From);
            if (row is null) rows.Add([band]);
            else row.Add(band);
        }

        return rows.Select((row, index) => new BandRow("power", "power", Title: "", row));
    }

    private static IEnumerable<Band> Sessions(TimelineRun run)
    {
        var entries = run.Result.Fencing;
        for (var i = 0; i < entries.Count; i++)
        {
            var asked = entries[i];
            if (asked.Kind != FencingKind.Asked) continue;
            var end = entries.Skip(i + 1).FirstOrDefault(
                later => later.Kind == FencingKind.Answered && later.By == asked.By && later.Target == asked.Target);
            var by = run.Scenario.Cluster.NameOf(asked.By);
            var target = run.Scenario.Cluster.NameOf(asked.Target);
            var keyEvent = run.Result.Story.FirstOrDefault(
                change => change.Time == asked.Time && change.Node == asked.By && change.What is FenceAsked);
            var number = keyEvent?.Number ?? 0;
            var died = run.Result.Story.FirstOrDefault(
                change => change.Node == asked.By && change.Time >= asked.Time
                    && change.What is PowerChanged { IsOn: false });
            if (died is not null && (end is null || end.Time > died.Time))
            {
                yield return new Band(asked.Time, died.Time, "order-open", $"{by} → {target}: dies with {by}", number);
                continue;
            }

            var (style, answer) = Judge(end, run);
            yield return new Band(asked.Time, end?.Time ?? run.End, style, $"{by} → {target}: {answer}", number);
        }
    }

    private static (string Style, string Answer) Judge(FencingEntry? answered, TimelineRun run)
    {
        if (answered is null) return ("order-open", "no answer");
        if (answered.Outcome == PowerOutcome.Off)
            return HasPower(answered.Target, answered.Time, run)
                ? ("order-lie", "“off”, a LIE")
                : ("order-done", "off");
        return ("order-failed", answered.Outcome == PowerOutcome.Unknown ? "no answer in time" : "error");
    }

    private static bool HasPower(NodeId node, long time, TimelineRun run)
    {
        var last = run.Result.Story.LastOrDefault(
            change => change.Node == node && change.Time <= time && change.What is PowerChanged);
        return last?.What is PowerChanged { IsOn: true };
    }
}
