using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// The total order of a new view begins on this node. An "order" is the sequence in which the members of one view
/// deliver the items (messages and membership changes) of process groups. Reported to the checkers of test runs.
/// </summary>
/// <param name="Last">The id of the previous order that this node took part in.</param>
/// <param name="Delivered">How many items of that order this node has delivered to its clients.</param>
/// <param name="Together">The members that took part in that order too.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record OrderBegun(View View, OrderId Last, ulong Delivered, NodeSet Together) : Event;

/// <summary>This node has added items to the order of its view. Reported to checkers.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ItemsSent(IReadOnlyList<GroupItem> Items) : Event;

/// <summary>This node has delivered an item at a position of the order. Reported to checkers.</summary>
/// <param name="IsEnding">The view is ending, and its lost members may lack the item.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ItemDelivered(OrderId Order, ulong Place, GroupItem Item, bool IsEnding) : Event;
