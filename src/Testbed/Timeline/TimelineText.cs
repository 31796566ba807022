using System.Text;
using Ocf.Cli;
using Ocf.Kernel;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Renders the parts of the timeline page that need no script: the verdict, the explanation and the table of key
/// events.
/// </summary>
internal static class TimelineText
{
    /// <summary>
    /// The limit on table rows. A turbulent run has more key events, but only those near the failure matter.
    /// </summary>
    private const int MaxRows = 2000;

    /// <summary>Returns the HTML for the template placeholder with the given name.</summary>
    public static string RenderPart(string name, TimelineRun run, EventColumns columns) => name switch
    {
        "name" => Encode(run.Scenario.Name),
        "summary" => Encode(run.Scenario.Summary),
        "seed" => run.Result.Seed.ToString(),
        // The command line that repeats the run.
        "repeat" => Encode(run.Repeat),
        "verdict" => Encode(FormatVerdict(run)),
        "verdict-class" => GetVerdictClass(run),
        "facts" => RenderFacts(run, columns),
        "explanation" => RenderExplanation(run),
        "table" => RenderKeyEvents(run),
        _ => throw new InvalidOperationException($"the page has no part {name}"),
    };

    public static string FormatVerdict(TimelineRun run)
    {
        if (run.Broken is { } broken)
            return $"FAILED: {broken.Id} at {HumanFormat.RunTime(broken.At)}";
        if (!HaveAllClaimsHeld(run)) return "undecided";
        return run.Scenario.Expect.Limits.Count == 0
            ? "every claim held"
            : "every claim held; only 'sim run' and 'sim explore' judge the limits";
    }

    private static string GetVerdictClass(TimelineRun run)
    {
        if (run.Broken is not null) return "failed";
        return HaveAllClaimsHeld(run) ? "held" : "open";
    }

    private static bool HaveAllClaimsHeld(TimelineRun run) => run.Result.Verdict == Scenarios.Verdict.Held;

    /// <summary>Returns the run's duration and number of events, and says which events the page leaves out.</summary>
    private static string RenderFacts(TimelineRun run, EventColumns columns)
    {
        var text =
            $"virtual {HumanFormat.Duration(run.Result.VirtualTime)}, {HumanFormat.Count(run.Result.Events, "event")}";
        if (columns.KeepEvery > 1)
            text += $"; of the heartbeats, one in {columns.KeepEvery} is on this page";
        // Before that time, the page has only the bands (the labelled intervals of the chart) and the key events.
        if (columns.OmittedBefore > 0)
            text +=
                $"; of what came before {HumanFormat.RunTime(new TimeSpan(columns.OmittedBefore))} only bands and "
                + $"key events are";
        if (run.Recording.IsCutShort) text += "; the run was too long to be recorded to its end";
        return Encode(text);
    }

    /// <summary>
    /// Returns the list items that explain a failure: what broke, the chain of its causes, and the injected faults that
    /// the failure needs.
    /// </summary>
    private static string RenderExplanation(TimelineRun run)
    {
        if (run.Broken is not { } broken) return "<li>Nothing was broken in this run.</li>";
        var explanation =
            Explanation.Of(run.Scenario, run.Result, broken.Id, broken.Kind, broken.At, broken.Explanation);
        var list = new StringBuilder();
        foreach (var (index, cause) in explanation.Chain.Index())
            AppendItem(index == 0 ? "broken" : "because", cause.At, cause.Node, cause.Text, cause.Event);
        foreach (var fault in explanation.Faults) AppendItem("needs", fault.Since, node: null, fault.Text, fault.Event);
        return list.ToString();

        // The page's script reads the event's number from data-e, to select that event when the item is clicked.
        void AppendItem(string label, TimeSpan at, NodeId? node, string text, long eventNumber) => list
            .Append(
                $"<li class=\"{label}\" data-e=\"{eventNumber}\"><b>{label}</b> "
                + $"<time>{HumanFormat.RunTime(at)}</time> ")
            .Append($"<i>{Encode(node is { } known ? run.Scenario.Cluster.NameOf(known) : "")}</i> ")
            .Append($"<span>{Encode(text)}</span></li>\n");
    }

    /// <summary>Returns a table row for each of the last <see cref="MaxRows"/> key events.</summary>
    private static string RenderKeyEvents(TimelineRun run)
    {
        var keyEvents = run.Result.Story;
        var rows = new StringBuilder();
        var skipped = Math.Max(0, keyEvents.Count - MaxRows);
        if (skipped > 0)
            rows.Append($"<tr><td colspan=\"4\">{HumanFormat.Count(skipped, "earlier event")} not shown</td></tr>\n");
        foreach (var keyEvent in keyEvents.Skip(skipped))
        {
            var node = keyEvent.Node is { } id ? run.Scenario.Cluster.NameOf(id) : "";
            rows.Append($"<tr data-e=\"{keyEvent.Number}\"><td>{HumanFormat.RunTime(new TimeSpan(keyEvent.Time))}</td>")
                .Append($"<td>{Encode(node)}</td><td>{Encode(keyEvent.What.Kind)}</td>")
                .Append($"<td>{Encode(keyEvent.Text)}</td></tr>\n");
        }

        return rows.ToString();
    }

    private static string Encode(string text) => TimelinePage.HtmlEncode(text);
}
