using Ocf.Kernel;
using Ocf.Nodes;

[assembly: Retired(11, 0)]

namespace Ocf.Groups;

/// <summary>A member tells the sequencer how much of the order it has, and whether it has items to send.</summary>
[Wire(11, 9), Since(2)]
public sealed partial record OrderConfirmed(ViewId View, ulong Received, bool WantsTurn) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>A member may send its items as soon as it has all earlier turns. Turns count from one in a view.</summary>
/// <param name="Stable">Every member has the items up to that place.</param>
[Wire(11, 10), Since(2)]
public sealed partial record TurnGiven(ViewId View, ulong Turn, ulong Stable) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>Every member has the items up to that place, so safe ones can be received.</summary>
[Wire(11, 11), Since(2)]
public sealed partial record OrderStable(ViewId View, ulong Stable) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>A batch of items that a member puts in order in its turn.</summary>
/// <param name="First">The place of the first of them. Places count from one in each view.</param>
/// <param name="Stable">Every member has the items up to that place.</param>
[Wire(11, 1), Since(2)]
public sealed partial record ItemsOrdered(
    ViewId View, ulong First, ulong Stable, [Max(ItemsOrdered.MaxItems)] IReadOnlyList<GroupItem> Items,
    bool EndsTurn) : Message
{
    public const int MaxItems = 512;

    /// <summary>The most bytes of all items. Each message costs a system call and wakes several threads.</summary>
    public const int Length = 52_000;

    public override Channel Channel => Channel.Reliable;

    /// <summary>The place at which the order ends with this batch.</summary>
    internal ulong Last => First + (ulong)Items.Count - 1;

    internal bool HasSafeItem() => Items.Any(item => item.IsSafe);

    /// <summary>Whether a message of items takes another one.</summary>
    /// <param name="bytes">Those of its items. The new one is counted.</param>
    internal static bool TryAdd(List<GroupItem> items, ref int bytes, GroupItem item)
    {
        var more = item.CountBytes();
        Invariant.That(more <= Length);
        if (items.Count == MaxItems || bytes + more > Length) return false;
        items.Add(item);
        bytes += more;
        return true;
    }

    internal override bool IsPlausible => Stable < First && ItemsAgain.ArePlausible(Items);
}

/// <summary>There is a new view. A member tells its coordinator how much it has of the order of its last one.</summary>
/// <param name="Last">The last order that the member had; none in a new incarnation.</param>
[Wire(11, 2), Since(2)]
public sealed partial record OrderEnds(ViewId View, OrderId Last, ulong Received) : Message
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>
/// Some client wants to send in the new view: the coordinator asks each member how its last order ended. Where no
/// client uses groups, a new view costs them nothing.
/// </summary>
[Wire(11, 8), Since(2)]
public sealed partial record EndsWanted(ViewId View) : Message
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>What each member needs before the order of the new view begins.</summary>
[Wire(11, 3), Since(2)]
public sealed partial record EndsPlanned(
    ViewId View, [Max(NodeSet.Capacity)] IReadOnlyList<PlannedEnd> Ends) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>Those that come from one view together end its order at the same place.</summary>
/// <param name="Received">That place.</param>
/// <param name="Source">A member that has everything up to there.</param>
[Wire]
public readonly partial record struct PlannedEnd(OrderId Last, NodeSet Members, ulong Received, NodeId Source);

/// <summary>
/// Names the order of one view. A node on an empty disk counts its views anew, so two views that never met may have one
/// number: the incarnation of their founder tells them apart.
/// </summary>
[Wire]
public readonly partial record struct OrderId(ViewId View, ulong FounderLife) : IComparable<OrderId>
{
    public static OrderId Of(View view) => new(view.Id, view.IncarnationOf(view.Id.Founder));

    public int CompareTo(OrderId other) =>
        View != other.View ? View.CompareTo(other.View) : FounderLife.CompareTo(other.FounderLife);

    public override string ToString() => View.ToString();
}

/// <summary>A member lacks items of the last order, from that place on.</summary>
[Wire(11, 4), Since(2)]
public sealed partial record ItemsWanted(ViewId View, OrderId Last, ulong From) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>Items of the last view, for a member that lacks them.</summary>
[Wire(11, 5), Since(2)]
public sealed partial record ItemsAgain(
    ViewId View, ulong First, [Max(ItemsOrdered.MaxItems)] IReadOnlyList<GroupItem> Items) : Message
{
    public override Channel Channel => Channel.Reliable;

    internal override bool IsPlausible => ArePlausible(Items);

    internal static bool ArePlausible(IReadOnlyList<GroupItem> items) =>
        items.Count > 0 && items.All(item => item.IsPlausible);
}

/// <summary>A member has all that was planned.</summary>
[Wire(11, 6), Since(2)]
public sealed partial record OrderEnded(ViewId View) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>All members have what was planned: the order of the new view begins.</summary>
[Wire(11, 7), Since(2)]
public sealed partial record OrderBegins(ViewId View) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>Time to say again how the last order ended, if no plan has come.</summary>
internal sealed record EndsDue(ViewId View, int Attempt) : Alarm;

/// <summary>What has come together in this moment is sent on.</summary>
internal sealed record ItemsDue : Alarm
{
    public static ItemsDue Instance { get; } = new();
}
