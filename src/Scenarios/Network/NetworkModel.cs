using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// The initial state of the network: the default quality of a link, and rules that override it. Later rules take
/// precedence.
/// </summary>
public sealed record NetworkModel(LinkQuality Default, IReadOnlyList<LinkRule> Links)
{
    /// <summary>The line of <see cref="Default"/> in the file, or zero if the file does not specify it.</summary>
    public int Line { get; init; }

    /// <summary>Returns the initial quality of one direction of a link.</summary>
    public LinkQuality QualityOf(NodeId from, NodeId to)
    {
        var quality = Default;
        foreach (var rule in Links)
            if (Covers(rule, from, to) || (rule.BothWays && Covers(rule, to, from)))
                quality = quality.With(rule.Change);
        return quality;
    }

    private static bool Covers(LinkRule rule, NodeId from, NodeId to) =>
        Selects(rule.From, from) && Selects(rule.To, to);

    private static bool Selects(NodeSelector selector, NodeId node)
    {
        foreach (var choice in selector.Choices)
            if (choice.Kind == ChoiceKind.All || choice.Nodes.Contains(node))
                return true;
        return false;
    }
}

/// <summary>What one direction of one link does to a packet.</summary>
public sealed record LinkQuality(
    SpanDistribution Latency,
    Probability Loss,
    Probability Duplicate,
    Probability Reorder)
{
    /// <summary>A quiet local network.</summary>
    public static LinkQuality Default { get; } = new(
        SpanDistribution.Uniform(TimeSpan.FromMicroseconds(200), TimeSpan.FromMilliseconds(1)),
        Probability.Never,
        Probability.Never,
        Probability.Never);

    /// <summary>The probability that a packet has bits flipped in transit.</summary>
    public Probability Corrupt { get; init; }

    /// <summary>The bandwidth in bits per second, or 0 for unlimited.</summary>
    public long Bandwidth { get; init; }

    /// <summary>
    /// How many bytes may be queued if <see cref="Bandwidth"/> is limited. Further packets are dropped.
    /// </summary>
    public long Queue { get; init; }

    /// <summary>Packets of more bytes than this vanish; 0 if all sizes pass.</summary>
    public long DropLarger { get; init; }

    /// <summary>
    /// Returns whether many heartbeats would be lost or late on this link. A constant delay makes none late.
    /// </summary>
    /// <param name="token">The token timeout. Jitter of at least this much makes heartbeats late.</param>
    /// <param name="many">The loss threshold, in packets per million.</param>
    public bool IsPoor(TimeSpan token, int many)
    {
        // First and Second are the two parameters of the distribution. For a uniform one, they are its bounds.
        var jitter = Latency.Second - Latency.First;
        var dropsLargePackets = DropLarger > 0;
        return Missing >= many || dropsLargePackets || jitter >= token;
    }

    /// <summary>The approximate number of packets per million that are lost or corrupted.</summary>
    public int Missing => Loss.PerMillion + Corrupt.PerMillion;

    public LinkQuality With(LinkChange change) => new(
        change.Latency ?? Latency,
        change.Loss ?? Loss,
        change.Duplicate ?? Duplicate,
        change.Reorder ?? Reorder)
    {
        Corrupt = change.Corrupt ?? Corrupt,
        Bandwidth = change.Bandwidth ?? Bandwidth,
        Queue = change.Queue ?? Queue,
        DropLarger = change.DropLarger ?? DropLarger,
    };
}

/// <summary>
/// Overrides for the properties of a <see cref="LinkQuality"/>. A null property leaves the value unchanged.
/// </summary>
public sealed record LinkChange
{
    public static LinkChange None { get; } = new();

    public SpanDistribution? Latency { get; init; }

    public Probability? Loss { get; init; }

    public Probability? Duplicate { get; init; }

    public Probability? Reorder { get; init; }

    public Probability? Corrupt { get; init; }

    public long? Bandwidth { get; init; }

    public long? Queue { get; init; }

    public long? DropLarger { get; init; }
}

/// <summary>A change to all links from one set of nodes to another, excluding those from a node to itself.</summary>
public sealed record LinkRule(NodeSelector From, NodeSelector To, bool BothWays, LinkChange Change)
{
    /// <summary>The rule's line in the file, or zero if it does not come from a file.</summary>
    public int Line { get; init; }
}
