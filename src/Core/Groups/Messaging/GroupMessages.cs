using Ocf.Kernel;
using Ocf.Nodes;

// Message 0 of family 11 is no longer in use, and its number must not be used again.
[assembly: Retired(11, 0)]

namespace Ocf.Groups;

// The messages with which the members of a view put the items of process groups into one total order.
//
// Within a view, a member asks the sequencer for a turn (OrderConfirmed), gets one (TurnGiven), and sends its items
// (ItemsOrdered). OrderStable announces how far all members have received them.
//
// After a view change, the previous view's order must end at the same item on all members that come from that view:
// 1. The coordinator asks how far each member has got (EndsWanted), and each member answers (OrderEnds).
// 2. The coordinator announces the position at which the previous order ends (EndsPlanned).
// 3. A member that lacks items requests them (ItemsWanted), and receives them (ItemsAgain).
// 4. Each member reports that it has all items (OrderEnded), and the new view's order starts (OrderBegins).

/// <summary>
/// A member tells the sequencer how many items of the view's total order it has received, and whether it has items to
/// send. An item is a message or a change in a process group. Members send their items in turns, and the sequencer is
/// the node that grants the turns.
/// </summary>
[Wire(11, 9), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record OrderConfirmed(ViewId View, ulong Received, bool WantsTurn) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// Grants a member a turn: it may send its items as soon as it has received all earlier turns. Turns count from one in
/// each view.
/// </summary>
/// <param name="Stable">Every member has received the items up to this position.</param>
[Wire(11, 10), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record TurnGiven(ViewId View, ulong Turn, ulong Stable) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// Reports that every member has received the items up to a position. Items that were sent as "safe" wait for this
/// before they are delivered.
/// </summary>
[Wire(11, 11), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record OrderStable(ViewId View, ulong Stable) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>A batch of items that a member puts in order in its turn.</summary>
/// <param name="First">The position of the first item. Positions count from one in each view.</param>
/// <param name="Stable">Every member has received the items up to this position.</param>
[Wire(11, 1), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ItemsOrdered(
    ViewId View, ulong First, ulong Stable, [Max(ItemsOrdered.MaxItems)] IReadOnlyList<GroupItem> Items,
    bool EndsTurn) : Message
{
    public const int MaxItems = 512;

    /// <summary>
    /// The maximum size of a batch's items, in bytes. It is large, because each message costs a system call and wakes
    /// several threads.
    /// </summary>
    public const int Length = 52_000;

    public override Channel Channel => Channel.Reliable;

    /// <summary>The position of the batch's last item.</summary>
    internal ulong LastPosition => First + (ulong)Items.Count - 1;

    internal bool HasSafeItem() => Items.Any(item => item.IsSafe);

    /// <summary>Adds an item to a batch if it fits, and returns whether it did.</summary>
    /// <param name="bytes">The size of the batch's items, which is increased by that of the new one.</param>
    internal static bool TryAdd(List<GroupItem> items, ref int bytes, GroupItem item)
    {
        var itemBytes = item.CountBytes();
        Invariant.That(itemBytes <= Length);
        if (items.Count == MaxItems || bytes + itemBytes > Length) return false;
        items.Add(item);
        bytes += itemBytes;
        return true;
    }

    internal override bool IsPlausible => Stable < First && ItemsAgain.ArePlausible(Items);
}

/// <summary>
/// A member's report to the coordinator of a new view: how much of the previous view's order it has received. The
/// flush protocol between two views (<see cref="FlushProtocol"/>) plans from these reports.
/// </summary>
/// <param name="Last">
/// The id of the last total order that the member took part in; default in a new incarnation.
/// </param>
[Wire(11, 2), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record OrderEnds(ViewId View, OrderId Last, ulong Received) : Message
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>
/// The coordinator asks each member how its previous order ended, because some client wants to send in the new view. If
/// no client uses groups, a new view costs no such messages.
/// </summary>
[Wire(11, 8), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record EndsWanted(ViewId View) : Message
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>
/// The coordinator's plan: which items each member must have before the order of the new view begins.
/// </summary>
[Wire(11, 3), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record EndsPlanned(
    ViewId View, [Max(NodeSet.Capacity)] IReadOnlyList<PlannedEnd> Ends) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// The plan for the members that come from the same view, which all end its order at the same position.
/// </summary>
/// <param name="Received">The position at which that order ends.</param>
/// <param name="Source">A member that has everything up to there.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct PlannedEnd(OrderId Last, NodeSet Members, ulong Received, NodeId Source);

/// <summary>
/// Identifies the total order of one view. A node with an empty disk numbers its views anew, so two unrelated views may
/// have the same id. The incarnation of the node that founded the view (<c>FounderLife</c>) tells them apart.
/// </summary>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct OrderId(ViewId View, ulong FounderLife) : IComparable<OrderId>
{
    public static OrderId Of(View view) => new(view.Id, view.IncarnationOf(view.Id.Founder));

    public int CompareTo(OrderId other) =>
        View != other.View ? View.CompareTo(other.View) : FounderLife.CompareTo(other.FounderLife);

    public override string ToString() => View.ToString();
}

/// <summary>
/// Requests the items that the sender lacks of the previous order (<c>Last</c>), from the position <c>From</c> on.
/// </summary>
[Wire(11, 4), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ItemsWanted(ViewId View, OrderId Last, ulong From) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>Answers <see cref="ItemsWanted"/> with items of the previous view that the member lacks.</summary>
[Wire(11, 5), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ItemsAgain(
    ViewId View, ulong First, [Max(ItemsOrdered.MaxItems)] IReadOnlyList<GroupItem> Items) : Message
{
    public override Channel Channel => Channel.Reliable;

    internal override bool IsPlausible => ArePlausible(Items);

    internal static bool ArePlausible(IReadOnlyList<GroupItem> items) =>
        items.Count > 0 && items.All(item => item.IsPlausible);
}

/// <summary>Reports that the sender has all the items that the plan requires.</summary>
[Wire(11, 6), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record OrderEnded(ViewId View) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// Reports that all members have the items that the plan requires, so the order of the new view begins.
/// </summary>
[Wire(11, 7), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record OrderBegins(ViewId View) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>The timer for resending how the previous order ended, if no plan has arrived.</summary>
internal sealed record EndsDue(ViewId View, int Attempt) : Alarm;

/// <summary>A zero-delay timer that sends the accumulated items as one batch.</summary>
internal sealed record ItemsDue : Alarm
{
    public static ItemsDue Instance { get; } = new();
}
