using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Tests.Nodes;

/// <summary>Reports to a witness, in short.</summary>
internal static class Claims
{
    public static VoteTerms Terms { get; } = new(700, 10_000, false, NodeSet.Empty, false);

    public static Instant At(int ms) => new(ms * TimeSpan.TicksPerMillisecond);

    /// <param name="members">One bit for each node.</param>
    public static PartitionReport Of(ulong epoch, ulong members, ulong known = 1, ulong identity = 1) => new(
        0, new ViewId(epoch, default), new NodeSet(members), PartitionState.Inquorate, HeuristicsResult.Off,
        new VoteClaim(identity, new ViewId(known, default), new NodeSet(members)));

    /// <summary>The first view, which needs no vote.</summary>
    public static PartitionReport Whole(int nodes) =>
        Of(1, NodeSet.FirstNodes(nodes).Bits) with { State = PartitionState.Quorate, Claim = null };
}
