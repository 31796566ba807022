using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Checks that a message of the ordering or flush protocol comes from a member that may send it.
/// <see cref="GroupMessaging"/> rejects the message otherwise.
/// </summary>
/// <remarks>
/// The members of a view send their items (group messages and changes of groups) in turns, which the coordinator
/// grants. That puts all items in one total order. Before the order of a new view begins, the coordinator runs the
/// flush protocol, in which the members fetch the items that they lack of the previous view.
/// </remarks>
internal static class OrderMessageValidator
{
    /// <summary>Returns the view of a protocol message, or <c>ViewId.None</c> for any other message.</summary>
    public static ViewId ViewOf(Message message) => message switch
    {
        // Ordering: a batch of items, a member's acknowledgement, the grant of a turn, and the notice of how many items
        // all members have.
        ItemsOrdered batch => batch.View,
        OrderConfirmed confirmed => confirmed.View,
        TurnGiven given => given.View,
        OrderStable stable => stable.View,

        // Flush: the coordinator asks how far each member got, collects the answers, and plans what each must have.
        EndsWanted wanted => wanted.View,
        OrderEnds ends => ends.View,
        EndsPlanned planned => planned.View,

        // Flush: a member fetches missing items and reports completion. The coordinator then begins the new order.
        ItemsWanted wanted => wanted.View,
        ItemsAgain resent => resent.View,
        OrderEnded ended => ended.View,
        OrderBegins begins => begins.View,
        _ => ViewId.None,
    };

    /// <summary>
    /// Whether the sender is a member and has the role that the message needs. A batch may hold only the sender's own
    /// items.
    /// </summary>
    public static bool IsSenderAllowed(NodeId from, Message message, NodeId to, View view) =>
        view.Contains(from) && message switch
        {
            ItemsOrdered batch => AreAllItemsFrom(from, view.IncarnationOf(from), batch.Items),
            // Only the coordinator sends these messages.
            TurnGiven or OrderStable or EndsWanted or EndsPlanned or OrderBegins => from == view.Coordinator,
            // Only the coordinator receives these messages.
            OrderConfirmed or OrderEnded => to == view.Coordinator,
            _ => true,
        };

    private static bool AreAllItemsFrom(NodeId node, ulong incarnation, IReadOnlyList<GroupItem> items)
    {
        for (var i = 0; i < items.Count; i++)
            if (items[i].From.Node != node || items[i].From.Life != incarnation)
                return false;
        return true;
    }
}
