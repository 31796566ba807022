using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Produces the status warnings of <see cref="NodeQuorum"/> for cases in which the stored electorates (the voters and
/// quorum rules) decide differently from what the cluster file would suggest.
/// </summary>
internal static class ElectorateFindings
{
    private const string Remedy = "start the absent nodes, or go on without them by 'ocf cluster recover'";

    private static readonly FindingKind LevelTooLow = new(
        "quorum-rules-need-level",
        "counts a plain majority instead of using the configured quorum rules, until the cluster has protocol level "
        + "{level}",
        "upgrade all nodes");

    private static readonly FindingKind ByHandover = new(
        "quorum-by-handover",
        "has quorum only because nodes handed their vote over when they shut down; this lasts until they are back",
        "start the nodes that have left");

    private static readonly FindingKind EarlierRules = new(
        "quorum-rules-pending",
        "keeps the earlier quorum rules, because the online nodes would have no quorum under the new ones",
        "start the absent nodes");

    private static readonly FindingKind HandedOver = new(
        "vote-handed-over",
        "has no quorum without {nodes}, which got the deciding vote at a clean shutdown and may have newer state; "
        + "{remedy}",
        Remedy);

    private static readonly FindingKind TieLost = new(
        "tie-lost", "has no quorum, because it loses the tie to the side of {nodes}; {remedy}", Remedy);

    private static readonly FindingKind TieLostByPlugIn = new(
        "tie-lost-by-plug-in", "has no quorum, because it loses the tie by the plug-in '{name}'; {remedy}", Remedy);

    private static readonly FindingKind NoWitness = new(
        "witness-not-enrolled",
        "cannot win the tie, because no arbiter or quorum disk is enrolled with the cluster yet; {remedy}", Remedy);

    private static readonly FindingKind LastVoters = new(
        "last-voters-absent",
        "has no quorum, because it lacks a majority of the nodes that last had it ({nodes}), and they may have newer "
        + "state; {remedy}",
        Remedy);

    private static readonly FindingKind PlainMajority = new(
        "plain-majority-needed",
        "has no quorum, because the quorum rules apply only after a plain majority of the nodes has been online "
        + "once; {remedy}",
        Remedy);

    public static IEnumerable<Finding> Of(QuorumDecided decided, ViewQuorum? quorum, ClusterConfiguration cluster)
    {
        var (view, isQuorate) = decided;
        if (isQuorate && view.Level < FeatureLevel.Electorates && Electorate.IsUsedBy(cluster))
            return [LevelTooLow.Of($"{FeatureLevel.Electorates}")];
        if (quorum is null) return [];
        return isQuorate ? ExplainQuorum(quorum) : ExplainMissingQuorum(view, quorum, cluster);
    }

    /// <summary>Warns if the members have quorum now, but would lack it under the configured rules.</summary>
    private static IEnumerable<Finding> ExplainQuorum(ViewQuorum quorum)
    {
        var wouldLoseUnderTarget = quorum is { Target: not null, ReachableTarget: null };
        if (!wouldLoseUnderTarget) return [];
        if (quorum.InForce is [{ HandedOverIn: not 0 }]) return [ByHandover.Of()];
        return [EarlierRules.Of()];
    }

    /// <summary>Names the rule that denies quorum, in the first electorate under which the view loses.</summary>
    private static IEnumerable<Finding> ExplainMissingQuorum(View view, ViewQuorum quorum, ClusterConfiguration cluster)
    {
        var lost = quorum.InForce.FirstOrDefault(each => each.Decide(view.Nodes, cluster).IsLost);
        if (lost is null) return [];
        var rule = lost.Decide(view.Nodes, cluster).Rule;

        // Weighing gives 1 for a majority, 0 for a tie, and -1 for a minority.
        var isDueToHandover =
            lost.HandedOverIn != 0 && (lost.Witness == WitnessScope.All || lost.Weigh(view.Nodes) == 0);
        if (isDueToHandover) return [HandedOver.Of(Names(lost.TieBreaker.IsEmpty ? lost.Voters : lost.TieBreaker))];
        return rule switch
        {
            DecidingRule.AutoTieBreaker => [TieLost.Of(Names(lost.TieBreaker))],
            DecidingRule.PlugIn => [TieLostByPlugIn.Of(lost.PlugIn)],
            DecidingRule.Witness => [NoWitness.Of()],
            DecidingRule.Majority when lost.Voters != Electorate.PlainOf(cluster).Voters =>
                [LastVoters.Of(Names(lost.Voters))],
            DecidingRule.Majority when lost.IsPlain && quorum.Target?.Weigh(view.Nodes) >= 0 => [PlainMajority.Of()],
            _ => [],
        };

        string Names(NodeSet nodes) => string.Join(", ", nodes.Select(cluster.NameOf));
    }
}
