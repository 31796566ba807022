using Ocf.Kernel;

namespace Ocf.Configuration;

/// <summary>
/// Selects the tie-breaking node. If the cluster splits into exact halves, the half with that node has quorum (paper
/// 4.2.4). The names follow votequorum(5).
/// </summary>
/// <param name="Nodes">
/// Names in order of preference, or only <see cref="WitnessOptions.Lowest"/> or <see cref="WitnessOptions.Highest"/>.
/// </param>
internal sealed record AutoTieBreakerOptions(IReadOnlyList<string> Nodes)
{
    public static AutoTieBreakerOptions Lowest { get; } = new([WitnessOptions.Lowest]);

    public static AutoTieBreakerOptions Highest { get; } = new([WitnessOptions.Highest]);

    /// <summary>Returns the most preferred of the candidates; null if <see cref="Nodes"/> names none of them.</summary>
    public NodeId? SelectNode(NodeSet candidates, ClusterConfiguration cluster)
    {
        IEnumerable<NodeId> configured = [.. candidates & cluster.MemberNodes];
        IEnumerable<NodeId> preferred;
        if (this == Lowest) preferred = configured;
        else if (this == Highest) preferred = configured.Reverse();
        else preferred = Nodes.SelectMany(name => configured.Where(node => cluster.NameOf(node) == name));
        // The cast makes the result null, and not node 0, if there is no preferred node.
        return preferred.Cast<NodeId?>().FirstOrDefault();
    }

    public bool Equals(AutoTieBreakerOptions? other) => other is not null && Nodes.SequenceEqual(other.Nodes);

    public override int GetHashCode() => Nodes.Count;
}

/// <summary>The options of last-man-standing, which shrinks the set of voters as nodes are lost.</summary>
/// <param name="Window">How long a quorate view must last before its members become the only voters.</param>
internal sealed record LastManStandingOptions(TimeSpan Window)
{
    public static LastManStandingOptions Default { get; } = new(TimeSpan.FromSeconds(10));
}
