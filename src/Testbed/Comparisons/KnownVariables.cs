using Ocf.Lab;

namespace Ocf.TestbedCli;

/// <summary>
/// Lists the accepted differences between the environment variables that Pacemaker and Ocf pass to a resource agent.
/// <c>docs/reference/pacemaker-differences.md</c> explains each under its name.
/// </summary>
/// <remarks>
/// A comparison runs the same steps (phases) under both cluster managers, and records the agent calls. Each entry is a
/// name and a predicate on one differing variable. <c>diff.Pacemaker</c> and <c>diff.Ocf</c> hold the variable's value
/// under that manager, and are empty if the manager does not set it.
/// </remarks>
internal static class KnownVariables
{
    /// <summary>The actions of a clone's transition, in the order in which they are carried out.</summary>
    private static readonly string[] TransitionActions = ["demote", "stop", "start", "promote"];

    /// <summary>
    /// The values of LIST in the variables <c>CRM_meta_notify_LIST_uname</c> and <c>CRM_meta_notify_LIST_resource</c>.
    /// </summary>
    private static readonly string[] NotificationLists =
        [.. TransitionActions, "active", "inactive", "promoted", "unpromoted", "master", "slave"];

    public static IReadOnlyList<KnownDifference> All { get; } =
    [
        // Variables that only Ocf sets.
        new("own-variables", (diff, _) => diff.Pacemaker == ""
            && diff.Variable is "OCF_RUNNER" or "OCF_SOCKET" or "OCF_TOKEN" or "CRM_meta_notify_inactive_uname"),
        // Ocf sets a value that Pacemaker only implies.
        new("explicit-defaults", (diff, phase) => diff.Pacemaker == "" && diff.Ocf == GetImpliedValue(diff, phase)),
        // Variables that only Pacemaker sets.
        new("scheduler-variables", (diff, _) => diff is
        {
            Ocf: "",
            Variable: "CRM_meta_on_node_uuid" or "CRM_meta_record_pending" or "CRM_meta_on_fail"
                or "CRM_meta_notify_available_uname" or "CRM_meta_notify_key_type" or "CRM_meta_notify_key_operation",
        }),
        new("installation", (diff, _) => diff is { Variable: "OCF_ROOT" or "crm_feature_set", Ocf: not "" }),
        // A reload has a timeout of 20 s on Pacemaker, and the start timeout on Ocf.
        new("reload-timeout", (diff, phase) =>
            diff is { Variable: "CRM_meta_timeout", Action: "reload", Pacemaker: "20000" }
            && diff.Ocf == $"{phase.ConfigAfter[diff.Resource]?.StartTimeout.TotalMilliseconds}"),
        new("instance-number", (diff, _) => diff is { Variable: "CRM_meta_clone", Pacemaker: not "", Ocf: "0" }),
        new("promoted-monitor", IsPromotedMonitorVariable),
        new("transition-bounds", IsEquivalentNotificationList),
    ];

    /// <summary>
    /// Matches the monitor of a primary. On Pacemaker it has a role, and its interval is one second (1000 ms) longer.
    /// <c>Calls</c> holds the two agent calls whose variable differs.
    /// </summary>
    private static bool IsPromotedMonitorVariable(Difference diff, ComparedPhase phase) =>
        diff is { Variable: "CRM_meta_interval" or "CRM_meta_role", Calls: var (pacemakerCall, ocfCall) }
        && Reaction.GetMetaAttribute(pacemakerCall, "role") == "Promoted"
        && phase.ConfigAfter[diff.Resource] is { Monitor: var interval }
        && Reaction.GetMetaAttribute(pacemakerCall, "interval") == $"{interval.TotalMilliseconds + 1000}"
        && Reaction.GetMetaAttribute(ocfCall, "interval") == $"{interval.TotalMilliseconds}";

    /// <summary>Matches notification lists that differ, but imply the same active and promoted instances.</summary>
    private static bool IsEquivalentNotificationList(Difference diff, ComparedPhase phase) =>
        diff.Calls is var (pacemakerCall, ocfCall)
        && diff.Variable.Split('_') is ["CRM", "meta", "notify", var list, "uname" or "resource"]
        && NotificationLists.Contains(list)
        && DeriveCloneState(pacemakerCall, phase) == DeriveCloneState(ocfCall, phase);

    /// <summary>
    /// Returns the value that Pacemaker implies by leaving the variable unset, or null if there is none.
    /// </summary>
    private static string? GetImpliedValue(Difference diff, ComparedPhase phase) => diff.Variable switch
    {
        "CRM_meta_globally_unique" => "false",
        "CRM_meta_interval" or "OCF_CHECK_LEVEL" => "0",
        "CRM_meta_name" => diff.Action switch { "probe" => "monitor", "reload" => "reload-agent", var same => same },
        "CRM_meta_promotable" => phase.ConfigBefore[diff.Resource] is { IsPromotable: true } ? "true" : "false",
        _ => null,
    };

    /// <summary>
    /// Returns the nodes with an active instance and the nodes with a promoted one, as an agent derives them from the
    /// notification lists of a call. A transition is one batch of changes to a clone, in the order of
    /// <see cref="TransitionActions"/>. The lists "active" and "promoted" describe the state before it, and the list of
    /// each action names the nodes on which that action runs. The result applies these up to the call's own action.
    /// </summary>
    private static (string Active, string Promoted) DeriveCloneState(RecordedCall call, ComparedPhase phase)
    {
        var action = call.Action == "notify" ? Reaction.GetMetaAttribute(call, "notify_operation") : call.Action;
        var earlierActions = TransitionActions.TakeWhile(each => each != action);
        var activeNodes = ReadNodeList("active").Except(GetChangedNodes("stop")).Union(GetChangedNodes("start"));
        var promotedNodes =
            ReadNodeList("promoted").Except(GetChangedNodes("demote")).Union(GetChangedNodes("promote"));
        return (FormatNodes(activeNodes), FormatNodes(promotedNodes));

        string[] ReadNodeList(string list) =>
            Reaction.GetMetaAttribute(call, $"notify_{list}_uname").Split(' ', StringSplitOptions.RemoveEmptyEntries);

        // An action's list counts only once the transition has reached that action.
        string[] GetChangedNodes(string listAction) =>
            listAction == action || earlierActions.Contains(listAction) ? ReadNodeList(listAction) : [];

        string FormatNodes(IEnumerable<string> nodes) =>
            string.Join(' ', nodes.Where(IsRelevant).Order(StringComparer.Ordinal));

        // Leaves out nodes in another partition, and other instances that run the same start or stop, because they
        // may do so before, with or after the instance of this call.
        bool IsRelevant(string node)
        {
            if (node == call.Node) return true;
            if (phase.AreSeparated(node, call.Node)) return false;
            var runsSameAction =
                action is "start" or "stop" && phase.Ocf.GetCalls(call.Resource, node, action).Any();
            return !runsSameAction;
        }
    }
}
