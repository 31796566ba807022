using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Exempts a status that lags behind, because the links of a running node keep losing packets.</summary>
internal static class LossyMemberExemption
{
    public static Exemption Definition { get; } = new(
        "lossy-member",
        "A member has bad links to most others. The coordinator may still wait for its report, and so be not stable. "
        + "Or the others have just formed a view without that member, which has yet to learn of it.");

    public static bool Covers(IServiceTruth truth, StatusAnswer answer)
    {
        if (answer.Snapshot.Details.View is not { } view) return false;
        // WellSince is null while a node is unhealthy or lacks good links to a majority.
        var lossyMembers = view.Nodes.Where(node => truth.IsUp(node) && truth.WellSince(node) is null);
        if (answer is { Fact: "stable", Reported: false }) return !lossyMembers.IsEmpty;
        return lossyMembers.Contains(answer.QueriedNode) && !view.Nodes.Where(HasLeftOutQueriedNode).IsEmpty;

        bool HasLeftOutQueriedNode(NodeId peer) => truth.ViewOf(peer)?.Contains(answer.QueriedNode) == false;
    }
}
