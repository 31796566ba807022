using Ocf.Resources.Scheduling;

namespace Ocf.Cli;

/// <summary>
/// Prints the summary of a plan as <c>crm_simulate</c> does: one line for each fencing action, and for each instance
/// that changes.
/// </summary>
internal static class TransitionSummary
{
    public static void Write(Schedule schedule, TextWriter output)
    {
        output.WriteLine("Transition Summary:");
        var fencings = schedule.Actions.Where(action => action is { Resource: null, Task: "reboot" or "off" or "on" });
        foreach (var step in fencings)
            output.WriteLine($"  * Fence ({step.Task}) {step.Node} '{step.Reason}'");
        var lines = schedule.Changes
            .SelectMany(each => Describe(each).Select(line => (line.Verb, each.After.Id, line.Where))).ToList();
        var width = lines.Select(line => line.Id.Length).DefaultIfEmpty().Max();
        foreach (var (verb, id, where) in lines) output.WriteLine($"  * {verb,-10} {id.PadRight(width)}  ( {where} )");
        output.WriteLine();
    }

    /// <summary>Returns the summary lines for one instance, each as a verb and a description of the nodes.</summary>
    private static IEnumerable<(string Verb, string Where)> Describe(InstanceChange change)
    {
        var before = change.Before;
        var after = change.After;
        var from = string.Join(' ', before.Nodes);
        var to = string.Join(' ', after.Nodes);
        var role = before.Role is Role.Promoted or Role.Unpromoted ? $"{before.Role} " : "";
        if (from == "")
        {
            if (to == "") return [];
            return after.Role == Role.Promoted ? [("Promote", $"Stopped -> Promoted {to}")] : [("Start", to)];
        }

        var left = before.Nodes.Except(after.Nodes).ToList();
        if (VerbOf(change) is not { } verb) return left.Select(node => ("Stop", role + node));
        // The instance stays on a node where it was already active. Either it is in the middle of a migration, whose
        // source is the node that it leaves, or it is shown as staying in place.
        var staysOnSomeNode = left.Count < before.Nodes.Count;
        if (staysOnSomeNode) from = verb == "Migrate" && left is [var source] ? source : to;
        var where = (before.Role == after.Role, from == to) switch
        {
            (true, true) => role + to,
            (true, false) => $"{from} -> {to} {role}".TrimEnd(),
            (false, true) => $"{before.Role} -> {after.Role} {to}",
            (false, false) => $"{before.Role} {from} -> {after.Role} {to}",
        };
        return [(verb, where)];
    }

    /// <summary>
    /// Returns the verb for a change of an active instance, or null if the instance only stops or stays as it is.
    /// </summary>
    private static string? VerbOf(InstanceChange change)
    {
        var before = change.Before;
        var after = change.After;
        if (after.Nodes.Count == 0) return null;
        if (Has("migrate_to") || Has("migrate_from")) return "Migrate";
        if (Has("start") && change.HasFailed) return "Recover";
        if (after.Nodes.Except(before.Nodes).Any()) return "Move";
        return (Has("demote"), Has("promote")) switch
        {
            (true, false) => "Demote",
            (false, true) => "Promote",
            _ when Has("start") => "Restart",
            (true, true) => "Re-promote",
            _ => Has("reload-agent") || Has("reload") ? "Reload" : null,
        };

        bool Has(string task) => change.Steps.Any(step => step.Task == task);
    }
}
