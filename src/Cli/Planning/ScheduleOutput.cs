using System.Text.Json;
using Ocf.Resources.Scheduling;

namespace Ocf.Cli;

/// <summary>
/// Prints a plan as text, JSON or a Graphviz graph. It uses the wording of <c>crm_simulate</c>, so that the two outputs
/// can be compared.
/// </summary>
internal static class ScheduleOutput
{
    public static void WriteText(Schedule schedule, TextWriter output)
    {
        TransitionSummary.Write(schedule, output);
        output.WriteLine("Executing Cluster Transition:");
        foreach (var action in schedule.Actions) output.WriteLine($"  * {DescribeAction(action)}");
        output.WriteLine();
        output.WriteLine("Revised Cluster Status:");
        output.WriteLine("  * Full List of Resources:");
        foreach (var resource in schedule.Resources)
            output.WriteLine($"    * {resource.Id}: {resource.Role} {string.Join(' ', resource.Nodes)}".TrimEnd());
    }

    public static void WriteScores(Schedule schedule, TextWriter output)
    {
        output.WriteLine("Assignment Scores:");
        foreach (var score in schedule.Scores)
            output.WriteLine($"  * {score.Resource} on {score.Node}: {FormatScore(score.Score)}");
        output.WriteLine();
    }

    public static void WriteJson(Schedule schedule, ISimulationReport? simulationReport, Stream stream)
    {
        using var json = new Utf8JsonWriter(stream, JsonText.Options);
        json.WriteStartObject();
        json.WriteStartArray("resources");
        foreach (var resource in schedule.Resources)
        {
            json.WriteStartObject();
            json.WriteString("id", resource.Id);
            json.WriteString("role", resource.Role.ToString());
            json.WriteStartArray("nodes");
            foreach (var node in resource.Nodes) json.WriteStringValue(node);
            json.WriteEndArray();
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteStartArray("actions");
        foreach (var action in schedule.Actions.Where(action => !action.IsPseudo))
        {
            json.WriteStartObject();
            json.WriteString("task", FormatTask(action));
            json.WriteString("resource", action.Resource);
            json.WriteString("node", action.Node);
            if (action.Reason != "") json.WriteString("reason", action.Reason);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        simulationReport?.WriteJson(json);
        json.WriteEndObject();
    }

    public static void WriteDot(Schedule schedule, TextWriter output)
    {
        output.WriteLine("digraph \"g\" {");
        foreach (var action in schedule.Actions)
        {
            output.WriteLine($"{DotId(action)} [ style=bold color=\"green\" fontcolor=\"{FontColour(action)}\"]");
            foreach (var predecessor in action.After)
                output.WriteLine($"{DotId(schedule.Actions[predecessor])} -> {DotId(action)} [ style = bold]");
        }

        output.WriteLine("}");
    }

    private static string FormatScore(int score) => score switch
    {
        >= Resources.Score.Infinity => "INFINITY",
        <= Resources.Score.MinusInfinity => "-INFINITY",
        var number => number.ToString(System.Globalization.CultureInfo.InvariantCulture),
    };

    private static string FormatTask(PlannedAction action) =>
        action.IntervalMs > 0 ? $"{action.Task}={action.IntervalMs}" : action.Task;

    private static string FontColour(PlannedAction action) => action.IsPseudo ? "orange" : "black";

    /// <summary>
    /// Returns the action's name as a quoted Graphviz id. The id is also the label, in which Graphviz interprets
    /// backslashes and entities, so those are escaped.
    /// </summary>
    private static string DotId(PlannedAction action) =>
        '"' + string.Concat(FormatActionName(action).Select(EscapeForDot)) + '"';

    private static string EscapeForDot(char character) => character switch
    {
        '"' or '\\' => $"\\{character}",
        '&' => "&amp;",
        _ => char.IsControl(character) ? $"&#{(int)character};" : $"{character}",
    };

    private static string FormatActionName(PlannedAction action) =>
        $"{action.Resource ?? "node"}_{action.Task}_{action.IntervalMs} {action.Node}".TrimEnd();

    private static string DescribeAction(PlannedAction action)
    {
        if (action.IsPseudo) return $"Pseudo action:   {action.Resource ?? action.Node}_{action.Task}_0";
        if (action.Task is "do_shutdown") return $"Cluster action:  do_shutdown on {action.Node}";
        if (action.Task is "clear_failcount" or "lrm_delete")
            return $"Cluster action:  {action.Task} for {action.Resource} on {action.Node}";
        return action.Resource is null
            ? $"Fencing {action.Node} ({action.Task})"
            : $"Resource action: {action.Resource,-15} {FormatTask(action)} on {action.Node}";
    }
}
