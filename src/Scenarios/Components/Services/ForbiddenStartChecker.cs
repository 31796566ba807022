using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks S15: no agent starts, promotes or receives a migrating resource in violation of a ticket, ban or disable that
/// was committed before the action was ordered.
/// </summary>
internal sealed class ForbiddenStartChecker(IServiceTruth truth) : IChecker
{
    public Aspect Judges => Aspect.Resources;

    public bool IsExercised => truth.HasProhibitions;

    public string? Look()
    {
        for (var i = 0; i < truth.NewlyStartedActions.Count; i++)
        {
            var begun = truth.NewlyStartedActions[i];
            foreach (var prohibition in begun.Prohibitions)
            {
                var wasOrderedEarlier = begun.Order.At <= prohibition.Since
                    && StaleDecisionExemption.MayPrecedeProhibition(truth, begun.Order, prohibition);
                if (wasOrderedEarlier || IsExcused(begun.Order, prohibition)) continue;
                var verb = begun.Action == AgentAction.Promote ? "promotes" : "starts";
                return $"{truth.Cluster.NameOf(begun.Node)} {verb} {truth.Cluster.Resources[begun.Resource].Id}, "
                    + $"although {prohibition.Description}";
            }
        }

        return null;
    }

    private bool IsExcused(ActionRequest order, Prohibition prohibition)
    {
        var lacksMember = !order.Members.Contains(truth.Cluster.MemberNodes - truth.RemovedNodes);
        return IsExcusedByTiming(order, prohibition)
            || (lacksMember && UnfencedPairExemption.ExcusesStart(truth, truth.Cluster))
            || (!order.IsQuorate && QuorumIgnoredExemption.Excuses(truth))
            || IsExcusedByMissingState(order, prohibition);
    }

    private bool IsExcusedByTiming(ActionRequest order, Prohibition prohibition) =>
        StaleDecisionExemption.ExcusesStart(truth, order, prohibition)
        || CommandInDoubtExemption.ExcusesStart(truth, prohibition);

    private bool IsExcusedByMissingState(ActionRequest order, Prohibition prohibition)
    {
        return SurvivorGivenUpExemption.Excuses(truth, prohibition.IsDiscardedByOperator)
            || BeforeLevel3Exemption.ExcusesStart(truth, order, prohibition)
            || ReplicatedStateLostExemption.Excuses(truth);
    }
}
