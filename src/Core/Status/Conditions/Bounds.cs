using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// A count of which only a range is known, such as the number of a clone's instances while a node is unclean.
/// </summary>
internal readonly record struct CountBounds(long Min, long Max)
{
    /// <summary>The count if the range is a single number; otherwise null.</summary>
    public int? Exact => Min == Max && Min <= int.MaxValue ? (int)Min : null;

    /// <summary>Returns a range without an upper bound, represented by a maximum above <c>int.MaxValue</c>.</summary>
    public static CountBounds AtLeast(long min) => new(min, int.MaxValue + 1L);

    /// <summary>Returns the range for an exact count, or the range of all counts if it is null (unknown).</summary>
    public static CountBounds FromCount(int? count) => count is { } known ? new(known, known) : AtLeast(0);

    public static CountBounds operator +(CountBounds left, CountBounds right) =>
        new(left.Min + right.Min, left.Max + right.Max);

    public override string ToString()
    {
        if (Min == Max) return $"{Min}";
        return Max <= int.MaxValue ? $"{Min} to {Max}" : $"at least {Min}";
    }
}

/// <summary>A partly known set of nodes: some certainly belong to it, and some others may.</summary>
/// <param name="Certain">The nodes that are known to belong to the set.</param>
/// <param name="Possible">The nodes that may belong to the set, including the certain ones.</param>
internal readonly record struct NodeBounds(NodeSet Certain, NodeSet Possible)
{
    /// <summary>The set if it is fully known; null while any node is in doubt.</summary>
    public NodeSet? Exact => Certain == Possible ? Certain : null;

    public CountBounds Count => new(Certain.Count, Possible.Count);
}
