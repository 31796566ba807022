using Ocf.Charts;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Builds the bands (labelled bars) of a run's timeline that show fencing: one for each command to a power switch, from
/// the request to its answer. A band's style and label show whether the answer was truthful.
/// </summary>
internal static class PowerBands
{
    public static IEnumerable<BandRow> Build(TimelineRun run)
    {
        var rows = new List<List<Band>>();
        foreach (var band in BuildCommandBands(run))
        {
            // Use the first row whose last band has ended, so that concurrent commands do not overlap.
            var row = rows.Find(candidate => candidate[^1].Until <= band.From);
            if (row is null) rows.Add([band]);
            else row.Add(band);
        }

        return rows.Select((row, index) => new BandRow("power", "power", Title: "", row));
    }

    private static IEnumerable<Band> BuildCommandBands(TimelineRun run)
    {
        var entries = run.Result.Fencing;
        for (var i = 0; i < entries.Count; i++)
        {
            var request = entries[i];
            if (request.Kind != FencingKind.Asked) continue;
            var reply = entries.Skip(i + 1).FirstOrDefault(
                later =>
                    later.Kind == FencingKind.Answered && later.By == request.By && later.Target == request.Target);
            var requester = run.Scenario.Cluster.NameOf(request.By);
            var target = run.Scenario.Cluster.NameOf(request.Target);
            // The number of the request's event, to which the band links; 0 if the timeline has no such event.
            var requestEvent = run.Result.Story.FirstOrDefault(
                change => change.Time == request.Time && change.Node == request.By && change.What is FenceAsked);
            var eventNumber = requestEvent?.Number ?? 0;
            var requesterPowerLoss = run.Result.Story.FirstOrDefault(
                change => change.Node == request.By && change.Time >= request.Time
                    && change.What is PowerChanged { IsOn: false });
            // If the requester lost its power before any reply came, the band ends there.
            if (requesterPowerLoss is not null && (reply is null || reply.Time > requesterPowerLoss.Time))
            {
                yield return new Band(request.Time, requesterPowerLoss.Time, "order-open",
                    $"{requester} → {target}: dies with {requester}", eventNumber);
                continue;
            }

            var (style, answer) = DescribeReply(reply, run);
            yield return new Band(
                request.Time, reply?.Time ?? run.End, style, $"{requester} → {target}: {answer}", eventNumber);
        }
    }

    private static (string Style, string Answer) DescribeReply(FencingEntry? reply, TimelineRun run)
    {
        if (reply is null) return ("order-open", "no answer");
        // A device that reports "off" while the target still has power has lied.
        if (reply.Outcome == PowerOutcome.Off)
            return HasPower(reply.Target, reply.Time, run)
                ? ("order-lie", "“off”, a LIE")
                : ("order-done", "off");
        return ("order-failed", reply.Outcome == PowerOutcome.Unknown ? "no answer in time" : "error");
    }

    private static bool HasPower(NodeId node, long time, TimelineRun run)
    {
        var last = run.Result.Story.LastOrDefault(
            change => change.Node == node && change.Time <= time && change.What is PowerChanged);
        return last?.What is PowerChanged { IsOn: true };
    }
}
