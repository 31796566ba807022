using System.Numerics;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// A primary in dynamic voting: a set of nodes that together had the quorum of a process group. The next primary must
/// include a majority of this one.
/// </summary>
/// <param name="Number">Grows with each primary of the group.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct GroupPrimary(ulong Number, NodeSet Nodes)
{
    /// <summary>
    /// Whether the given nodes include more than half of this primary, or exactly half with its lowest node. No two
    /// disjoint sets can both satisfy that.
    /// </summary>
    public bool IsContinuedBy(NodeSet nodes)
    {
        var twiceOverlap = 2 * BitOperations.PopCount(nodes.Bits & Nodes.Bits);
        return twiceOverlap > Nodes.Count || (twiceOverlap == Nodes.Count && nodes.Contains(Nodes.Lowest));
    }

    /// <inheritdoc cref="Message.IsPlausible"/>
    // The bound leaves room to count further primaries without an overflow.
    internal bool IsPlausible => !Nodes.IsEmpty && Number < ulong.MaxValue - uint.MaxValue;
}

/// <summary>This node tries to form a primary. Reported to checkers.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record GroupPrimaryTried(string Group, GroupPrimary Primary) : Event;

/// <summary>This node knows that a primary is formed. Reported to checkers.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record GroupPrimaryFormed(string Group, GroupPrimary Primary) : Event;
