using System.Numerics;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Nodes whose members could act for their group together.</summary>
/// <param name="Number">Grows with each primary of the group.</param>
[Wire]
public readonly partial record struct GroupPrimary(ulong Number, NodeSet Nodes)
{
    /// <summary>More than half of these nodes, or half with the first one: no two disjoint sets have that.</summary>
    public bool IsContinuedBy(NodeSet nodes)
    {
        var both = 2 * BitOperations.PopCount(nodes.Bits & Nodes.Bits);
        return both > Nodes.Count || (both == Nodes.Count && nodes.Contains(Nodes.Lowest));
    }

    /// <inheritdoc cref="Message.IsPlausible"/>
    internal bool IsPlausible => !Nodes.IsEmpty && Number < ulong.MaxValue - uint.MaxValue;
}

/// <summary>This node tries to form a primary. Told to checkers.</summary>
public sealed record GroupPrimaryTried(string Group, GroupPrimary Primary) : Event;

/// <summary>This node knows that a primary is formed. Told to checkers.</summary>
public sealed record GroupPrimaryFormed(string Group, GroupPrimary Primary) : Event;
