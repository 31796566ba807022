using System.Text.Unicode;
using Ocf.Alerts;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Monitoring;
using Variables = System.Collections.Generic.Dictionary<string, object>;

namespace Ocf.Monitor;

/// <summary>Translates a change into the variables of a Pacemaker alert, without their prefix.</summary>
internal static class AlertVariables
{
    /// <summary>The SNMP agent sends no trap if the summary is longer than this.</summary>
    private const int MaxSummaryBytes = 256;

    // Pacemaker's execution statuses of a resource action.
    private const int StatusDone = 0, StatusTimedOut = 2, StatusError = 4;

    // Exit codes of a resource agent.
    private const int ExitGenericError = 1, ExitDegraded = 190, ExitDegradedPromoted = 191;

    /// <summary>Pacemaker's result texts, indexed by the exit code of a resource agent.</summary>
    private static readonly string[] ResultTexts =
    [
        "ok", "error", "invalid parameter", "unimplemented feature", "insufficient privileges", "not installed",
        "not configured", "not running", "promoted", "promoted (failed)",
    ];

    /// <summary>Returns the variables for a change, or null if this node sends the recipient no alert for it.</summary>
    public static Variables? ForChange(Change change, AlertsAssigned assignment, AlertTarget target)
    {
        // The arms that yield 'default' leave the variables null, so that no alert is sent.
        var (kind, variables) = change switch
        {
            { Kind: ChangeKind.OperationEnded, Operation: { } ended } =>
                (AlertKind.Resources, ForAction(change, ended)),
            { Kind: ChangeKind.HealthChanged } => (AlertKind.Nodes, ForVerdict(assignment, "health", change)),
            { Kind: ChangeKind.ForecastChanged } => (AlertKind.Nodes, ForVerdict(assignment, "forecast", change)),
            _ when GetLocalNodeState(change) is { } state => (AlertKind.Nodes, ForLocalNode(assignment, state)),
            // A remote node reports only the changes above, which concern itself.
            _ when assignment.IsRemote => default,
            { Kind: ChangeKind.NodeJoined } => (AlertKind.Nodes, ForNode(change.Node, change.NodeNumber, "member")),
            { Kind: ChangeKind.NodeLeft } => (AlertKind.Nodes, ForNode(change.Node, change.NodeNumber, "lost")),
            { Kind: ChangeKind.FenceConfirmed or ChangeKind.FenceFailed } => (AlertKind.Fencing, ForFencing(change)),
            { Kind: ChangeKind.AttributeChanged } when WantsAttribute(target, change.Subject) =>
                (AlertKind.Attributes, ForAttribute(change)),
            _ => default((AlertKind, Variables?)),
        };
        return target.Kinds.Contains(kind) ? variables : null;
    }

    public static Variables ForLocalNode(AlertsAssigned assignment, string state) =>
        ForNode(assignment.Node, assignment.NodeNumber, state);

    /// <summary>Whether a recipient gets alerts for an attribute. One that lists no attributes gets all.</summary>
    private static bool WantsAttribute(AlertTarget target, string name) =>
        target.Attributes.Count == 0 || target.Attributes.Contains(name);

    /// <summary>
    /// Maps events for which Pacemaker has no alert to states of the local node, because agents discard an unknown
    /// alert kind but print any node state.
    /// </summary>
    private static string? GetLocalNodeState(Change change) => (change.Kind, change.Subject) switch
    {
        (ChangeKind.QuorumLost, "") => "quorum-lost",
        (ChangeKind.QuorumGained, "") => "quorate",
        (ChangeKind.QuorumLost, var zone) => $"quorum-lost:{zone}",
        (ChangeKind.QuorumGained, var zone) => $"quorate:{zone}",
        (ChangeKind.DaemonStopped, _) => "stopped",
        (ChangeKind.NodeUnresponsive, _) => "unresponsive",
        (ChangeKind.NodeResponsive, _) => "responsive",
        (ChangeKind.Gap, _) => "alerts-missed",
        _ => null,
    };

    /// <summary>Returns the variables of a node alert.</summary>
    private static Variables ForNode(string name, int? number, string state) =>
        new() { ["kind"] = "node", ["node"] = name, ["nodeid"] = ToNodeId(number), ["desc"] = state };

    /// <summary>
    /// Returns the node id that <c>crm_node</c> shows, which is Ocf's node number plus one. Zero stands for a node
    /// without a number.
    /// </summary>
    private static int ToNodeId(int? number) => number is { } knownNumber ? knownNumber + 1 : 0;

    /// <summary>
    /// Presents a new health verdict or forecast as a state of the local node, such as <c>health:warning</c>.
    /// </summary>
    private static Variables ForVerdict(AlertsAssigned assignment, string topic, Change change) =>
        new(ForLocalNode(assignment, $"{topic}:{change.State}")) { ["reason"] = change.Text.Replace('\0', ' ') };

    private static Variables ForAttribute(Change change) => new()
    {
        ["kind"] = "attribute", ["node"] = change.Node, ["nodeid"] = ToNodeId(change.NodeNumber),
        ["attribute_name"] = change.Subject, ["attribute_value"] = change.Value ?? "",
    };

    private static Variables ForFencing(Change change)
    {
        var fencing = change.Fencing;
        var isConfirmed = change.Kind == ChangeKind.FenceConfirmed;
        // For a fencing, the subject of the change is the fence device.
        var origin = PrefixIfPresent(" by ", fencing?.Executor) + PrefixIfPresent(" for ", fencing?.Coordinator)
            + PrefixIfPresent(" with ", change.Subject);
        // The summary becomes the subject of a mail, so it is one line.
        var result = isConfirmed ? "OK" : "Error" + PrefixIfPresent(": ", fencing?.Text.ReplaceLineEndings(" "));
        var summary = $"Operation off of {change.Node}{origin}: {result}";
        // Only the number of characters that fit into the limit is needed, so the encoded bytes are discarded.
        Utf8.FromUtf16(summary, stackalloc byte[MaxSummaryBytes], out var fittingLength, out _);
        return new()
        {
            ["kind"] = "fencing", ["node"] = change.Node, ["task"] = "off", ["rc"] = isConfirmed ? 0 : 1,
            ["desc"] = summary[..fittingLength],
        };

        static string PrefixIfPresent(string prefix, string? text) => string.IsNullOrEmpty(text) ? "" : prefix + text;
    }

    private static Variables ForAction(Change change, OperationResult action)
    {
        var (status, code, result) = (action.Outcome, action.ExitCode) switch
        {
            (AgentOutcome.TimedOut, _) => (StatusTimedOut, ExitGenericError, "Timed Out"),
            (not AgentOutcome.Exited, _) => (StatusError, ExitGenericError, "Error"),
            (_, ExitDegraded or ExitDegradedPromoted) => (StatusDone, action.ExitCode, "degraded"),
            (_, var exit) => (StatusDone, exit, ResultTexts.ElementAtOrDefault(exit) ?? "unknown"),
        };
        return new()
        {
            ["kind"] = "resource", ["node"] = change.Node, ["rsc"] = change.Subject, ["task"] = action.Action.Word(),
            ["interval"] = (long)action.Interval.TotalMilliseconds, ["target_rc"] = action.ExpectedExitCode,
            ["status"] = status, ["rc"] = code, ["desc"] = result,
            ["exec_time"] = (long)action.Duration.TotalMilliseconds,
        };
    }
}
