using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Subscribes to the list of members. Answered at once, and again with every change until the client ends the call.
/// </summary>
[Wire(9, 0), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record WatchMembership : ClientRequest;

/// <summary>The answer to <see cref="WatchMembership"/>: the membership as one node knows it.</summary>
/// <param name="Node">The name of that node.</param>
/// <param name="View">
/// The number of the view. It increases with every view, and is zero before the first. Two nodes that report the same
/// number report the same members.
/// </param>
/// <param name="IsQuorate">Whether the members may act for the cluster.</param>
/// <param name="Members">Oldest first; none before the node is a member, and after it has left.</param>
[Wire(9, 1), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record MembershipTold(
    [Max(MemberTold.MaxName)] string Node,
    ulong View,
    bool IsQuorate,
    [Max(NodeSet.Capacity)] IReadOnlyList<MemberTold> Members) : ClientAnswer;

/// <summary>One entry of <see cref="MembershipTold.Members"/>: an incarnation of a node that is a member.</summary>
/// <param name="Incarnation">Grows with every start of the node.</param>
/// <param name="Born">The epoch in which it joined.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct MemberTold([Max(MemberTold.MaxName)] string Name, ulong Incarnation, ulong Born)
{
    public const int MaxName = 255;
}
