using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>The set of nodes that have members of a group has changed. It is also raised in each new view.</summary>
public sealed record GroupNodesChanged(string Group, GroupRules Rules, GroupNodes Nodes) : Event;

/// <summary>Reports a group's new number of members, as this node sees the group.</summary>
public sealed record GroupSizeChanged(string Group, int Members) : Event;

/// <summary>The decision whether the members of a group on this node may act for the group (paper 4.3.2).</summary>
/// <param name="Nodes">The latest <see cref="GroupNodesChanged.Nodes"/> that the decision is based on.</param>
public sealed record GroupQuorumDecided(string Group, bool IsQuorate, GroupNodes Nodes) : Event;

/// <summary>The nodes that have members of a group, as of a position in the total order of a view.</summary>
/// <param name="View">The id of the view, packed into one number.</param>
/// <param name="Place">The position in that view's total order.</param>
/// <param name="Nodes">The nodes that have members at that position.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct GroupNodes(ulong View, ulong Place, NodeSet Nodes)
{
    public bool IsAfter(GroupNodes other) => (View, Place).CompareTo((other.View, other.Place)) > 0;
}
