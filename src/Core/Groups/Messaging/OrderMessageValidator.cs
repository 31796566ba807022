using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Checks that a message of the ordering or flush protocol comes from a member that may send it.
/// <see cref="GroupMessaging"/> rejects the message otherwise.
/// </summary>
internal static class OrderMessageValidator
{
    /// <summary>Returns the view that a protocol message belongs to; none for any other message.</summary>
    public static ViewId ViewOf(Message message) => message switch
    {
        ItemsOrdered batch => batch.View,
        OrderConfirmed confirmed => confirmed.View,
        TurnGiven given => given.View,
        OrderStable stable => stable.View,
        EndsWanted wanted => wanted.View,
        OrderEnds ends => ends.View,
        EndsPlanned planned => planned.View,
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
    public static bool MaySend(NodeId from, Message message, NodeId to, View view) =>
        view.Contains(from) && message switch
        {
            ItemsOrdered batch => AreAllItemsFrom(from, view.IncarnationOf(from), batch.Items),
            TurnGiven or OrderStable or EndsWanted or EndsPlanned or OrderBegins => from == view.Coordinator,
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
