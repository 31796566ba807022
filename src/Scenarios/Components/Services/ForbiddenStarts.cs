using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// S15: no agent starts, promotes or receives a resource against a ticket, ban or disable that was committed before the
/// action was ordered.
/// </summary>
internal sealed class ForbiddenStarts(IServiceTruth truth) : IChecker
{
    public Aspect Judges => Aspect.Resources;

    public bool IsExercised => truth.HasProhibitions;

    public string? Look()
    {
        for (var i = 0; i < truth.NewlyBegun.Count; i++)
        {
            var begun = truth.NewlyBegun[i];
            foreach (var prohibition in begun.Against)
            {
                if (begun.Order.At <= prohibition.Since && MayPrecede(begun.Order, prohibition)) continue;
                if (truth.Exempts(FindExemption(begun.Order, prohibition))) continue;
                var does = begun.Action == AgentAction.Promote ? "promotes" : "starts";
                return $"{truth.Cluster.NameOf(begun.Node)} {does} {truth.Cluster.Resources[begun.Resource].Id}, "
                    + $"although {prohibition.What}";
            }
        }

        return null;
    }

    /// <summary>
    /// Whether the order may have been decided before the commit. A disk holds an order back for a token at most, by
    /// the clock of a node that runs.
    /// </summary>
    private bool MayPrecede(IssuedOrder order, Prohibition prohibition)
    {
        if (order.View.CompareTo(prohibition.View) is not 0 and var sign) return sign < 0;
        var decidedAfter = order.At - 2 * truth.Cluster.Timing.Token.Ticks;
        return !(prohibition.Since < decidedAfter && truth.SoundSince(order.From) < decidedAfter);
    }

    private Exemption? FindExemption(IssuedOrder order, Prohibition prohibition)
    {
        var (cluster, properties) = (truth.Cluster, truth.Cluster.Properties);
        var isHalf = truth.Exemptions.Quorums.MayBePair(cluster)
            && !order.Members.Contains(cluster.MemberNodes - truth.RemovedNodes);
        if (MayPrecede(order, prohibition)) return SharedExemptions.StaleDecision;
        if (prohibition.MayBeReplaced) return RecoveryExemptions.CommandInDoubt;
        if (isHalf && !properties.FencingEnabled) return SharedExemptions.UnfencedPair;
        if (!order.IsQuorate && properties.NoQuorumPolicy == NoQuorumPolicy.Ignore)
            return SharedExemptions.QuorumIgnored;
        if (prohibition.IsGivenUp) return SharedExemptions.SurvivorGivenUp;
        if (prohibition.FollowsFromBoot && truth.ViewOf(order.From) is { Level: < FeatureLevel.CatchUpMarkers })
            return SharedExemptions.BeforeLevel3;
        return truth.MayHaveLostState ? SharedExemptions.StateLost : null;
    }
}
