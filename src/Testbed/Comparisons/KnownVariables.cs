using Ocf.Lab;

namespace Ocf.Cli;

/// <summary>
/// The <see cref="KnownDifference"/>s in the environment of an agent. <c>docs/reference/pacemaker-differences.md</c>
/// explains each under its name. In a difference, <c>Pacemaker</c> and <c>Ocf</c> hold the variable's value under that
/// stack, and are empty if the stack does not set it.
/// </summary>
internal static class KnownVariables
{
    /// <summary>The actions of a clone's transition, in the order in which they are carried out.</summary>
    private static readonly string[] Phases = ["demote", "stop", "start", "promote"];

    /// <summary>
    /// The values of LIST in the variables <c>CRM_meta_notify_LIST_uname</c> and <c>CRM_meta_notify_LIST_resource</c>.
    /// </summary>
    private static readonly string[] Lists =
        [.. Phases, "active", "inactive", "promoted", "unpromoted", "master", "slave"];

    public static IReadOnlyList<KnownDifference> All { get; } =
    [
        new("own-variables", (it, _) => it.Pacemaker == ""
            && it.Variable is "OCF_RUNNER" or "OCF_SOCKET" or "OCF_TOKEN" or "CRM_meta_notify_inactive_uname"),
        new("explicit-defaults", (it, phase) => it.Pacemaker == "" && it.Ocf == DefaultOf(it, phase)),
        new("scheduler-variables", (it, _) => it is
        {
            Ocf: "",
            Variable: "CRM_meta_on_node_uuid" or "CRM_meta_record_pending" or "CRM_meta_on_fail"
                or "CRM_meta_notify_available_uname" or "CRM_meta_notify_key_type" or "CRM_meta_notify_key_operation",
        }),
        new("installation", (it, _) => it is { Variable: "OCF_ROOT" or "crm_feature_set", Ocf: not "" }),
        new("reload-timeout", (it, phase) =>
            it is { Variable: "CRM_meta_timeout", Action: "reload", Pacemaker: "20000" }
            && it.Ocf == $"{phase.After[it.Resource]?.StartTimeout.TotalMilliseconds}"),
        new("instance-number", (it, _) => it is { Variable: "CRM_meta_clone", Pacemaker: not "", Ocf: "0" }),
        new("promoted-monitor", IsPromotedMonitorVariable),
        new("transition-bounds", IsEquivalentNotificationList),
    ];

    /// <summary>
    /// Matches the monitor of a primary. On Pacemaker it has a role, and its interval is one second longer.
    /// </summary>
    private static bool IsPromotedMonitorVariable(Difference it, ComparedPhase phase) =>
        it is { Variable: "CRM_meta_interval" or "CRM_meta_role", Calls: var (pacemakerCall, ocfCall) }
        && Reaction.Meta(pacemakerCall, "role") == "Promoted"
        && phase.After[it.Resource] is { Monitor: var interval }
        && Reaction.Meta(pacemakerCall, "interval") == $"{interval.TotalMilliseconds + 1000}"
        && Reaction.Meta(ocfCall, "interval") == $"{interval.TotalMilliseconds}";

    /// <summary>Matches notification lists that differ, but imply the same active and promoted instances.</summary>
    private static bool IsEquivalentNotificationList(Difference it, ComparedPhase phase) =>
        it.Calls is var (pacemakerCall, ocfCall)
        && it.Variable.Split('_') is ["CRM", "meta", "notify", var list, "uname" or "resource"]
        && Lists.Contains(list)
        && StateAt(pacemakerCall, phase) == StateAt(ocfCall, phase);

    /// <summary>
    /// Returns the value that Pacemaker implies by leaving the variable unset, or null if there is none.
    /// </summary>
    private static string? DefaultOf(Difference it, ComparedPhase phase) => it.Variable switch
    {
        "CRM_meta_globally_unique" => "false",
        "CRM_meta_interval" or "OCF_CHECK_LEVEL" => "0",
        "CRM_meta_name" => it.Action switch { "probe" => "monitor", "reload" => "reload-agent", var same => same },
        "CRM_meta_promotable" => phase.Before[it.Resource] is { IsPromotable: true } ? "true" : "false",
        _ => null,
    };

    /// <summary>
    /// Returns the reachable active and promoted instances, as an agent derives them from the notification lists: the
    /// instances before the transition, updated by the transition's phases up to that of the call.
    /// </summary>
    private static (string Active, string Promoted) StateAt(RecordedCall call, ComparedPhase phase)
    {
        var action = call.Action == "notify" ? Reaction.Meta(call, "notify_operation") : call.Action;
        var done = Phases.TakeWhile(each => each != action);
        var activeNodes = Nodes("active").Except(Changed("stop")).Union(Changed("start"));
        var promotedNodes = Nodes("promoted").Except(Changed("demote")).Union(Changed("promote"));
        return (Text(activeNodes), Text(promotedNodes));

        string[] Nodes(string list) =>
            Reaction.Meta(call, $"notify_{list}_uname").Split(' ', StringSplitOptions.RemoveEmptyEntries);

        // An action's list counts only once the transition has reached that action.
        string[] Changed(string list) => list == action || done.Contains(list) ? Nodes(list) : [];

        string Text(IEnumerable<string> nodes) => string.Join(' ', nodes.Where(Counts).Order(StringComparer.Ordinal));

        // Leaves out nodes in another partition, and other instances that start or stop in the same phase, because they
        // may do so before, with or after the instance of this call.
        bool Counts(string node)
        {
            if (node == call.Node) return true;
            if (phase.AreApart(node, call.Node)) return false;
            var changesInSamePhase =
                action is "start" or "stop" && phase.Ocf.CallsOf(call.Resource, node, action).Any();
            return !changesInSamePhase;
        }
    }
}
