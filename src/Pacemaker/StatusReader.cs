using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>Reads the status section of a CIB: node states, operation histories and tickets.</summary>
/// <remarks>
/// <c>IgnoreAttributes</c> marks attributes as deliberately unused, so that they are not reported as unsupported.
/// An element's indexer returns an attribute or null. For a missing attribute, <c>GetText</c> returns its second
/// argument or an empty string, and <c>GetNumber</c> zero. The <c>lrm</c> element of a node holds its operation
/// histories, which have already been parsed with <see cref="ReadResource"/>, and are available as <c>Records</c>.
/// </remarks>
internal sealed class StatusReader
{
    private readonly AttributeReader _attributeReader;

    public StatusReader(AttributeReader attributeReader, CibElement? status)
    {
        _attributeReader = attributeReader;
        Nodes = [.. (status?.ReadChildren("node_state") ?? []).Select(ReadNode)];
        Tickets =
        [
            .. (status?.ReadChild("tickets")?.ReadChildren("ticket_state") ?? []).Select(ticket => new TicketState(
                ticket.IgnoreAttributes("last-granted").Id, IsTrue(ticket["granted"]), IsTrue(ticket["standby"]))),
        ];
    }

    public IReadOnlyList<NodeRecord> Nodes { get; }

    public IReadOnlyList<TicketState> Tickets { get; }

    private static bool IsTrue(string? text) => text is "true" or "1" or "yes" or "on";

    private NodeRecord ReadNode(CibElement element)
    {
        element.IgnoreAttributes("ha", "crm-debug-origin", "crm_feature_set", "node_unclean", "shutdown");

        // in_ccm says whether the node is in the cluster's membership, and crmd whether its controller is online. Since
        // Pacemaker 2.1.7 both hold the time at which they became true, or zero. So anything but a false value is true.
        bool? isInCluster = element["in_ccm"] is { } member ? CibValue.ParseBoolean(member) != false : null;
        var isProcessOnline = element["crmd"] == "online" || element.GetNumber("crmd") > 0;
        var isFenced = element["node_fenced"] is not (null or "0" or "false");
        return new NodeRecord(
            element.Id,
            element.GetText("uname", element.Id),
            isInCluster,
            isProcessOnline,
            element.GetText("join", "down"),
            element.GetText("expected"),
            IsTrue(element["remote_node"]),
            isFenced,
            IsTrue(element["node_in_maintenance"]),
            _attributeReader.ReadBlocks(
                element.ReadChild("transient_attributes")?.IgnoreAttributes("id"), "instance_attributes"),
            element.ReadChild("lrm")?.IgnoreAttributes("id").ReadChild("lrm_resources")?.IgnoreAttributes("id").Records
                ?? []);
    }

    public static ResourceRecord ReadResource(CibElement element) => new(
        element.Id,
        element.GetText("class"),
        element.GetText("provider"),
        element.GetText("type"),
        element["container"],
        ReadOperations(element.ReadChildren("lrm_rsc_op")))
    {
        ShutdownLock = element.GetNumber("shutdown-lock"),
    };

    private static OperationRecord[] ReadOperations(IReadOnlyList<CibElement> elements)
    {
        var operations = new OperationRecord[elements.Count];
        for (var index = 0; index < operations.Length; index++) operations[index] = ReadOperation(elements[index]);
        return operations;
    }

    private static OperationRecord ReadOperation(CibElement element)
    {
        var record = new OperationRecord(
            element.Id,
            element.GetText("operation"),
            element.GetNumber("interval"),
            (int)element.GetNumber("rc-code"),
            ParseExpectedExitCode(element.AttributeSpan("transition-key")),
            (OperationStatus)element.GetNumber("op-status"),
            (int)element.GetNumber("call-id"),
            // The time of the last change of the result, whose attribute has two spellings.
            element.GetNumber("last-rc-change") is not 0 and var time ? time : element.GetNumber("last_rc_change"),
            element["op-digest"],
            element["op-restart-digest"],
            element["op-force-restart"],
            element["migrate_source"],
            element["migrate_target"])
        {
            SecureDigest = element["op-secure-digest"],
            SecureParameters = element["op-secure-params"],
        };
        element.IgnoreAttributes("operation_key", "crm-debug-origin", "crm_feature_set", "transition-magic", "on_node",
            "exit-reason", "last-run", "last_run", "exec-time", "exec_time", "queue-time", "queue_time",
            "migrate_from");
        return record;
    }

    /// <summary>
    /// Returns the expected exit code, which is the third part of a transition key such as <c>4:1:7:0b5e</c>.
    /// </summary>
    private static int ParseExpectedExitCode(ReadOnlySpan<char> key)
    {
        var parts = key.Split(':');
        // A key with fewer parts expects success, which is exit code zero.
        var hasThirdPart = parts.MoveNext() && parts.MoveNext() && parts.MoveNext();
        return hasThirdPart ? (int)CibElement.ParseNumber(key[parts.Current]) : 0;
    }
}
