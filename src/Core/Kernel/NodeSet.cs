using System.Numerics;

namespace Ocf.Kernel;

/// <summary>
/// A set of nodes as 64 bits, enumerated in the order of their ids, so that every node that walks the same set does
/// so in the same order. <c>default</c> is the empty set.
/// </summary>
public readonly record struct NodeSet(ulong Bits) : IPacked<NodeSet>
{
    /// <summary>The largest number of nodes in a cluster.</summary>
    public const int Capacity = 64;

    public static NodeSet Empty => default;

    /// <summary>Bit n stands for node n.</summary>
    public ulong Packed => Bits;

    public int Count => BitOperations.PopCount(Bits);

    public bool IsEmpty => Bits == 0;

    /// <summary>The node with the lowest id. The set must not be empty.</summary>
    public NodeId Lowest
    {
        get
        {
            Invariant.That(Bits != 0);
            return new NodeId((byte)BitOperations.TrailingZeroCount(Bits));
        }
    }

    /// <summary>One more than the highest index in the set: the length of an array that is indexed by node.</summary>
    public int IndexLimit => Capacity - BitOperations.LeadingZeroCount(Bits);

    public static NodeSet Of(NodeId node) => new(1UL << node.Index);

    public static bool TryUnpack(ulong packed, out NodeSet nodes)
    {
        nodes = new NodeSet(packed);
        return true;
    }

    /// <summary>The nodes with ids 0 to <paramref name="count"/> - 1.</summary>
    public static NodeSet FirstNodes(int count) => new(count == Capacity ? ulong.MaxValue : (1UL << count) - 1);

    /// <summary>Grows an array that is indexed by node, if it is too short for any node of this set.</summary>
    public void MakeRoomIn<T>(ref T[] byNode)
    {
        if (byNode.Length < IndexLimit) Array.Resize(ref byNode, IndexLimit);
    }

    public bool Contains(NodeId node) => (Bits >> node.Index & 1) != 0;

    public bool Contains(NodeSet other) => (other.Bits & ~Bits) == 0;

    public bool Overlaps(NodeSet other) => (other.Bits & Bits) != 0;

    public static NodeSet operator +(NodeSet set, NodeId node) => new(set.Bits | 1UL << node.Index);

    public static NodeSet operator -(NodeSet set, NodeId node) => new(set.Bits & ~(1UL << node.Index));

    public static NodeSet operator |(NodeSet left, NodeSet right) => new(left.Bits | right.Bits);

    public static NodeSet operator &(NodeSet left, NodeSet right) => new(left.Bits & right.Bits);

    public static NodeSet operator -(NodeSet left, NodeSet right) => new(left.Bits & ~right.Bits);

    /// <summary>Maps each node to a value, such as its name, in the order of the node numbers.</summary>
    public T[] Select<T>(Func<NodeId, T> valueOf)
    {
        var values = new T[Count];
        var count = 0;
        foreach (var node in this)
        {
            values[count] = valueOf(node);
            count++;
        }
        return values;
    }

    /// <summary>
    /// Returns the nodes that pass a test. A closure allocates, so code that runs for each message uses a loop instead.
    /// </summary>
    internal NodeSet Where(Predicate<NodeId> predicate)
    {
        var matching = Empty;
        foreach (var node in this)
            if (predicate(node))
                matching += node;
        return matching;
    }

    public Enumerator GetEnumerator() => new(Bits);

    public override string ToString()
    {
        var text = "{";
        foreach (var node in this) text += (text.Length > 1 ? "," : "") + node.Index;
        return text + "}";
    }

    public struct Enumerator(ulong bits)
    {
        private ulong _remainingBits = bits;

        public NodeId Current { get; private set; }

        public bool MoveNext()
        {
            if (_remainingBits == 0) return false;
            Current = new NodeId((byte)BitOperations.TrailingZeroCount(_remainingBits));
            _remainingBits &= _remainingBits - 1; // Clears the lowest set bit.
            return true;
        }
    }
}
