using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>A count of which only a range is known, such as the instances of a clone beside an unclean node.</summary>
internal readonly record struct CountBounds(long Least, long Most)
{
    /// <summary>Null unless the range is a single number.</summary>
    public int? Exact => Least == Most && Least <= int.MaxValue ? (int)Least : null;

    /// <summary>A count without an upper bound, which a maximum above <c>int.MaxValue</c> stands for.</summary>
    public static CountBounds AtLeast(long least) => new(least, int.MaxValue + 1L);

    /// <param name="count">Null if it is unknown.</param>
    public static CountBounds Of(int? count) => count is { } known ? new(known, known) : AtLeast(0);

    public static CountBounds operator +(CountBounds left, CountBounds right) =>
        new(left.Least + right.Least, left.Most + right.Most);

    public override string ToString() => Least == Most ? $"{Least}"
        : Most <= int.MaxValue ? $"{Least} to {Most}"
        : $"at least {Least}";
}

/// <summary>A partly known set of nodes: some certainly belong to it, and some others may.</summary>
/// <param name="Possible">Includes the certain ones.</param>
internal readonly record struct NodeBounds(NodeSet Certain, NodeSet Possible)
{
    /// <summary>Null while any node is in doubt.</summary>
    public NodeSet? Exact => Certain == Possible ? Certain : null;

    public CountBounds Count => new(Certain.Count, Possible.Count);
}
