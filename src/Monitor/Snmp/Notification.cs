using Ocf.Monitoring;
using Ocf.Nodes;

namespace Ocf.Monitor;

/// <summary>
/// An SNMP notification (trap) of the monitor. It is also a row of the MIB table <c>ocfLogTable</c>, whose columns are
/// the notification's variables.
/// </summary>
/// <param name="Position">
/// The number of the change in the monitor's event stream. A notification about the monitor itself is not in that
/// stream, and has the number of the last change before it.
/// </param>
internal sealed record Notification(long Sequence, long Position, NotificationType Type, Change Change)
{
    /// <summary>
    /// Defines the table. Each column has a name, a value for each row, and its description in the MIB.
    /// </summary>
    public static MibTable BuildLogTable(IEnumerable<Notification> rows) => MibTable
        .CreateBuilder(
            number: 90, "Log", rows, $"The last {NotificationQueue.Capacity} notifications of this run, sent or not.")
        .Index("Index", row => row.Sequence, "The same as ocfLogSequence.")
        .Number("Sequence", row => row.Sequence, "Consecutive, so a gap shows that notifications were lost.")
        .Text("Type", row => row.Type.Name, "The name of the notification.")
        .Time("Time", row => row.Change.At, "When it happened, which may be long before it is sent.")
        .Text("Node", row => row.Change.Node, "The node that it is about; empty if it is about the monitor.")
        .Text("Subject", row => row.Change.Subject, "The resource, network, zone, device, group or transaction.")
        .Text("State", row => row.Change.State, "The new state in one word, or empty.")
        .Number("Count", row => row.Change.Count, "A number that the notification defines, or zero.")
        .Number("Epoch", row => (long)ViewId.FromPacked(row.Change.View).Epoch,
            "The epoch of the local node's view after the change; zero without a view, or if unknown.")
        .Truth("Quorate", row => row.Change.IsQuorate, "Whether that view had quorum; false if the epoch is zero.")
        // A type without a Kind is a notification about the monitor itself.
        .Number("Change", row => row.Type.Kind is null ? 0 : row.Position,
            "The number of the change in the monitor's event stream; zero if it is about the monitor.")
        .Text("Text", row => row.Change.Text, "What happened, in one line.")
        .Build();
}
