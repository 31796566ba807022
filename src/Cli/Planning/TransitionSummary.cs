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
        var rolePrefix = before.Role is Role.Promoted or Role.Unpromoted ? $"{before.Role} " : "";

        // The instance is stopped now, so it can only start.
        if (from == "")
        {
            if (to == "") return [];
            return after.Role == Role.Promoted ? [("Promote", $"Stopped -> Promoted {to}")] : [("Start", to)];
        }

        var vacatedNodes = before.Nodes.Except(after.Nodes).ToList();
        if (ChooseVerb(change) is not { } verb) return vacatedNodes.Select(node => ("Stop", rolePrefix + node));
        // If the instance remains on a node where it is already active, show no move: let 'from' equal 'to'. The
        // exception is a migration in progress, which is active on both nodes. Show its source as 'from'.
        var staysOnSomeNode = vacatedNodes.Count < before.Nodes.Count;
        if (staysOnSomeNode) from = verb == "Migrate" && vacatedNodes is [var source] ? source : to;

        var keepsRole = before.Role == after.Role;
        var keepsNodes = from == to;
        var where = (keepsRole, keepsNodes) switch
        {
            (true, true) => rolePrefix + to,
            (true, false) => $"{from} -> {to} {rolePrefix}".TrimEnd(),
            (false, true) => $"{before.Role} -> {after.Role} {to}",
            (false, false) => $"{before.Role} {from} -> {after.Role} {to}",
        };
        return [(verb, where)];
    }

    /// <summary>
    /// Returns the verb for a change of an active instance, or null if the instance only stops or stays as it is.
    /// </summary>
    private static string? ChooseVerb(InstanceChange change)
    {
        var before = change.Before;
        var after = change.After;
        if (after.Nodes.Count == 0) return null;
        if (HasStep("migrate_to") || HasStep("migrate_from")) return "Migrate";
        if (HasStep("start") && change.HasFailed) return "Recover";
        if (after.Nodes.Except(before.Nodes).Any()) return "Move";
        return (HasStep("demote"), HasStep("promote")) switch
        {
            (true, false) => "Demote",
            (false, true) => "Promote",
            _ when HasStep("start") => "Restart",
            (true, true) => "Re-promote",
            _ => HasStep("reload-agent") || HasStep("reload") ? "Reload" : null,
        };

        bool HasStep(string task) => change.Steps.Any(step => step.Task == task);
    }
}
