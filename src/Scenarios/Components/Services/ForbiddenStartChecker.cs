using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks S15: no agent starts, promotes or receives a migrating resource in violation of a ticket, ban or disable that
/// was committed before the action was ordered.
/// </summary>
/// <remarks>
/// A <see cref="Prohibition"/> is one such committed fact: a missing ticket, a ban or a disable. An action's
/// <c>Order</c> is the coordinator's request for the action, with the coordinator's view at that time. Each
/// <c>Exemption</c> class is a documented case in which a start despite a prohibition is tolerated.
/// </remarks>
internal sealed class ForbiddenStartChecker(IServiceTruth truth) : IChecker
{
    public Aspect Judges => Aspect.Resources;

    public bool IsExercised => truth.HasProhibitions;

    /// <summary>Describes the first forbidden action since the last check, or returns null if there is none.</summary>
    public string? Look()
    {
        for (var i = 0; i < truth.NewlyStartedActions.Count; i++)
        {
            var startedAction = truth.NewlyStartedActions[i];
            foreach (var prohibition in startedAction.Prohibitions)
            {
                // The coordinator may have decided before the commit, and a slow disk may have delayed the action.
                var wasOrderedEarlier = startedAction.Order.At <= prohibition.Since
                    && StaleDecisionExemption.MayPrecedeProhibition(truth, startedAction.Order, prohibition);
                if (wasOrderedEarlier || IsExcused(startedAction.Order, prohibition)) continue;
                var verb = startedAction.Action == AgentAction.Promote ? "promotes" : "starts";
                return $"{truth.Cluster.NameOf(startedAction.Node)} {verb} "
                    + $"{truth.Cluster.Resources[startedAction.Resource].Id}, "
                    + $"although {prohibition.Description}";
            }
        }

        return null;
    }

    /// <summary>Whether any exemption allows the action to ignore the prohibition.</summary>
    private bool IsExcused(ActionRequest order, Prohibition prohibition)
    {
        // A configured node was missing from the coordinator's view. In a pair without fencing, that node may have
        // committed the prohibition alone.
        var isConfiguredNodeMissing = !order.Members.Contains(truth.Cluster.MemberNodes - truth.RemovedNodes);
        return IsExcusedByTiming(order, prohibition)
            || (isConfiguredNodeMissing && UnfencedPairExemption.ExcusesStart(truth, truth.Cluster))
            || (!order.IsQuorate && QuorumIgnoredExemption.Excuses(truth))
            || IsExcusedByMissingState(order, prohibition);
    }

    /// <summary>Whether the coordinator may not have known yet that the prohibition was committed.</summary>
    private bool IsExcusedByTiming(ActionRequest order, Prohibition prohibition) =>
        StaleDecisionExemption.ExcusesStart(truth, order, prohibition)
        || CommandInDoubtExemption.ExcusesStart(truth, prohibition);

    /// <summary>Whether the coordinator's replicated state may lack the prohibition altogether.</summary>
    private bool IsExcusedByMissingState(ActionRequest order, Prohibition prohibition)
    {
        return SurvivorGivenUpExemption.Excuses(truth, prohibition.IsDiscardedByOperator)
            || BeforeLevel3Exemption.ExcusesStart(truth, order, prohibition)
            || ReplicatedStateLostExemption.Excuses(truth);
    }
}
