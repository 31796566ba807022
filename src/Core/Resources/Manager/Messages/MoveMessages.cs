using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Asks the coordinator for the <see cref="MoveOutcome"/> of an accepted move, once the cluster has settled.
/// </summary>
/// <param name="Id">The id of the move's <see cref="OperatorRequest"/>.</param>
/// <param name="IsAway">Whether the group is to leave <paramref name="Node"/>, rather than move to it.</param>
[Wire(7, 34), Since(FeatureLevel.CheckedMoves)]
internal sealed partial record MoveOutcomeWanted(
    ViewId View, long Id, [Max(WireBounds.Id)] string Group, NodeId Node, bool IsAway) : Message
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>The coordinator's answer: it has refused a move, has withdrawn it, or has carried it out.</summary>
/// <param name="Failure">Why the move failed, as text; empty after a success.</param>
[Wire(7, 35), Since(FeatureLevel.CheckedMoves)]
internal sealed partial record MoveOutcome(ViewId View, long Id, [Max(400)] string Failure) : Message
{
    public override Channel Channel => Channel.Reliable;
}
