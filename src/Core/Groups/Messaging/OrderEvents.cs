using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>The order of a view begins on this node. Told to checkers.</summary>
/// <param name="Last">The order that this node had before it.</param>
/// <param name="Delivered">How many items of that order it has told its clients.</param>
/// <param name="Together">The members that had that order too.</param>
public sealed record OrderBegun(View View, OrderId Last, ulong Delivered, NodeSet Together) : Event;

/// <summary>This node has put items in the order of its view. Told to checkers.</summary>
public sealed record ItemsSent(IReadOnlyList<GroupItem> Items) : Event;

/// <summary>An item has its place. Told to checkers.</summary>
/// <param name="IsEnding">The members of the view that are gone may lack it.</param>
public sealed record ItemDelivered(OrderId Order, ulong Place, GroupItem Item, bool IsEnding) : Event;
