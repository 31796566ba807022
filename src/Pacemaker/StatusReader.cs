using System.Globalization;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>Reads what the nodes have recorded.</summary>
internal sealed class StatusReader
{
    private readonly AttributeReader _sets;

    public StatusReader(AttributeReader sets, CibElement? status)
    {
        _sets = sets;
        Nodes = [.. (status?.Children("node_state") ?? []).Select(Node)];
        Tickets =
        [
            .. (status?.Child("tickets")?.Children("ticket_state") ?? []).Select(ticket => new TicketState(
                ticket.Without("last-granted").Id, IsTrue(ticket["granted"]), IsTrue(ticket["standby"]))),
        ];
    }

    public IReadOnlyList<NodeRecord> Nodes { get; }

    public IReadOnlyList<TicketState> Tickets { get; }

    private static bool IsTrue(string? text) => text is "true" or "1" or "yes" or "on";

    private NodeRecord Node(CibElement element)
    {
        element.Without("ha", "crm-debug-origin", "crm_feature_set", "node_unclean", "shutdown");
        return new NodeRecord(
            element.Id,
            element.Text("uname", element.Id),
            element["in_ccm"] is { } member ? IsTrue(member) || member is not ("false" or "0") : null,
            element["crmd"] == "online",
            element.Text("join", "down"),
            element.Text("expected"),
            IsTrue(element["remote_node"]),
            element["node_fenced"] is { } fenced && fenced != "0" && fenced != "false",
            IsTrue(element["node_in_maintenance"]),
            _sets.Blocks(element.Child("transient_attributes")?.Without("id"), "instance_attributes"),
            [
                .. (element.Child("lrm")?.Without("id").Child("lrm_resources")?.Without("id")
                    .Children("lrm_resource") ?? []).Select(Resource),
            ]);
    }

    private static ResourceRecord Resource(CibElement element) => new(
        element.Id,
        element.Text("class"),
        element.Text("provider"),
        element.Text("type"),
        element["container"],
        [.. element.Children("lrm_rsc_op").Select(Operation)])
    {
        ShutdownLock = Number(element["shutdown-lock"]),
    };

    private static OperationRecord Operation(CibElement element)
    {
        element.Without("operation_key", "crm-debug-origin", "crm_feature_set", "transition-magic", "on_node",
            "exit-reason", "last-run", "last_run", "exec-time", "exec_time", "queue-time", "queue_time",
            "migrate_from");
        var key = element.Text("transition-key").Split(':');
        return new OperationRecord(
            element.Id,
            element.Text("operation"),
            Number(element["interval"]),
            (int)Number(element["rc-code"]),
            key.Length > 2 ? (int)Number(key[2]) : 0,
            (OperationStatus)Number(element["op-status"]),
            (int)Number(element["call-id"]),
            Number(element["last-rc-change"] ?? element["last_rc_change"]),
            element["op-digest"],
            element["op-restart-digest"],
            element["op-force-restart"],
            element["migrate_source"],
            element["migrate_target"])
        {
            SecureDigest = element["op-secure-digest"],
            SecureParameters = element["op-secure-params"],
        };
    }

    private static long Number(string? text) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) ? number : 0;
}
