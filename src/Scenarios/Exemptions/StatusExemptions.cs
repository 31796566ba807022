using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Decides whether a wrong fact in a node's status is excused. Invariant L10 (true-conditions) demands that the status
/// agrees with what really happens in the run. This class tries the exemptions from that invariant in a fixed order.
/// </summary>
internal static class StatusExemptions
{
    public static bool Excuses(IServiceTruth truth, StatusAnswer answer) =>
        FindApplicable(truth, answer).Any(exemption => truth.Exempts(exemption, "L10"));

    private static IEnumerable<Exemption> FindApplicable(IServiceTruth truth, StatusAnswer answer)
    {
        if (SplitPairExemption.Covers(truth)) yield return SplitPairExemption.Definition;
        if (CommandInDoubtExemption.Covers(truth, answer)) yield return CommandInDoubtExemption.Definition;
        if (UnheardDeviceExemption.Covers(truth, answer)) yield return UnheardDeviceExemption.Definition;
        if (UnheardNodeExemption.Covers(truth, answer)) yield return UnheardNodeExemption.Definition;
        if (LossyMemberExemption.Covers(truth, answer)) yield return LossyMemberExemption.Definition;

        // The remaining exemptions apply only to facts about a resource.
        var isAboutResource = answer.Resource >= 0;
        if (!isAboutResource) yield break;
        if (SwitchoverWithoutStopExemption.Covers(truth, answer))
            yield return SwitchoverWithoutStopExemption.Definition;
        if (BrokenAgentExemption.Covers(truth, answer.Resource)) yield return BrokenAgentExemption.Definition;
        if (UnmonitoredResourceExemption.Covers(truth, answer.Resource))
            yield return UnmonitoredResourceExemption.Definition;
    }
}

/// <summary>A fact for which a node's snapshot gives a different value than the ground truth.</summary>
/// <param name="Resource">The index of the resource that the fact is about; negative for none.</param>
/// <param name="Absent">The nodes outside the view of the node that was asked.</param>
/// <param name="HasAbandonedFenceCall">Whether a fence device is working on a call for which no node waits.</param>
/// <param name="Reported">The value that the queried node has given.</param>
internal sealed record StatusAnswer(
    string Fact, NodeId? Node, int Resource, ClusterSnapshot Snapshot, NodeSet Absent, bool HasAbandonedFenceCall,
    NodeId QueriedNode, object Reported);
