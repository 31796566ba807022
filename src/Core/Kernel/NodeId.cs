namespace Ocf.Kernel;

/// <summary>
/// Identifies a node in the protocols: a small number that the configuration assigns. Higher layers treat it as opaque
/// (paper 4.2). The node's name and addresses are in the configuration.
/// </summary>
public readonly record struct NodeId(byte Index) : IComparable<NodeId>, IPacked<NodeId>
{
    public ulong Packed => Index;

    public static bool TryUnpack(ulong packed, out NodeId node)
    {
        node = new NodeId((byte)(packed & (NodeSet.Capacity - 1)));
        return packed < NodeSet.Capacity;
    }

    public int CompareTo(NodeId other) => Index.CompareTo(other.Index);

    public override string ToString() => $"#{Index}";
}
