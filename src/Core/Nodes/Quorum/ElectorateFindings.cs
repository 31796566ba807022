using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Produces the status warnings of <see cref="NodeQuorum"/> for cases in which the stored electorates (the voters and
/// quorum rules) decide differently from what the cluster file would suggest.
/// </summary>
/// <remarks>
/// Several electorates can be in force at once, and a view has no quorum if it loses under one of them. The "target" is
/// the electorate that the cluster file asks for. In a "handover", nodes that shut down cleanly pass the deciding vote
/// to the nodes that stay; an electorate that results from a handover has a nonzero <c>HandedOverIn</c>.
/// </remarks>
internal static class ElectorateFindings
{
    private const string StartOrRecoverRemedy =
        "start the absent nodes, or go on without them by 'ocf cluster recover'";

    private static readonly FindingKind LevelTooLow = new(
        "quorum-rules-need-level",
        "counts a plain majority instead of using the configured quorum rules, until the cluster has protocol level "
        + "{level}",
        "upgrade all nodes");

    private static readonly FindingKind QuorumByHandover = new(
        "quorum-by-handover",
        "has quorum only because nodes handed their vote over when they shut down; this lasts until they are back",
        "start the nodes that have left");

    private static readonly FindingKind RulesPending = new(
        "quorum-rules-pending",
        "keeps the earlier quorum rules, because the online nodes would have no quorum under the new ones",
        "start the absent nodes");

    private static readonly FindingKind VoteHandedOver = new(
        "vote-handed-over",
        "has no quorum without {nodes}, which got the deciding vote at a clean shutdown and may have newer state; "
        + "{remedy}",
        StartOrRecoverRemedy);

    private static readonly FindingKind TieLost = new(
        "tie-lost", "has no quorum, because it loses the tie to the side of {nodes}; {remedy}", StartOrRecoverRemedy);

    private static readonly FindingKind TieLostByPlugIn = new(
        "tie-lost-by-plug-in", "has no quorum, because it loses the tie by the plug-in '{name}'; {remedy}",
        StartOrRecoverRemedy);

    private static readonly FindingKind WitnessNotEnrolled = new(
        "witness-not-enrolled",
        "cannot win the tie, because no arbiter or quorum disk is enrolled with the cluster yet; {remedy}",
        StartOrRecoverRemedy);

    private static readonly FindingKind LastVotersAbsent = new(
        "last-voters-absent",
        "has no quorum, because it lacks a majority of the nodes that last had it ({nodes}), and they may have newer "
        + "state; {remedy}",
        StartOrRecoverRemedy);

    private static readonly FindingKind PlainMajorityNeeded = new(
        "plain-majority-needed",
        "has no quorum, because the quorum rules apply only after a plain majority of the nodes has been online "
        + "once; {remedy}",
        StartOrRecoverRemedy);

    public static IEnumerable<Finding> Collect(QuorumDecided decided, ViewQuorum? quorum, ClusterConfiguration cluster)
    {
        var (view, isQuorate) = decided;
        if (isQuorate && view.Level < FeatureLevel.Electorates && Electorate.IsNeededBy(cluster))
            return [LevelTooLow.Of($"{FeatureLevel.Electorates}")];
        if (quorum is null) return [];
        return isQuorate ? ExplainQuorum(quorum) : ExplainMissingQuorum(view, quorum, cluster);
    }

    /// <summary>Warns if the members have quorum now, but would lack it under the configured rules.</summary>
    private static IEnumerable<Finding> ExplainQuorum(ViewQuorum quorum)
    {
        // ReachableTarget is null if the members would lose under the target.
        var wouldLoseUnderTarget = quorum is { Target: not null, ReachableTarget: null };
        if (!wouldLoseUnderTarget) return [];
        var isOnlyHandoverInForce = quorum.InForce is [{ HandedOverIn: not 0 }];
        if (isOnlyHandoverInForce) return [QuorumByHandover.Of()];
        return [RulesPending.Of()];
    }

    /// <summary>Names the rule that denies quorum, in the first electorate under which the view loses.</summary>
    private static IEnumerable<Finding> ExplainMissingQuorum(View view, ViewQuorum quorum, ClusterConfiguration cluster)
    {
        var denyingElectorate =
            quorum.InForce.FirstOrDefault(electorate => electorate.Decide(view.Nodes, cluster).IsLost);
        if (denyingElectorate is null) return [];
        var rule = denyingElectorate.Decide(view.Nodes, cluster).Rule;

        // A handover explains the loss if the view has exactly half of the votes (CompareToHalf returns 0), or if the
        // witness would decide every view.
        var isDueToHandover =
            denyingElectorate.HandedOverIn != 0
                && (denyingElectorate.Witness == WitnessScope.All || denyingElectorate.CompareToHalf(view.Nodes) == 0);
        if (isDueToHandover)
        {
            var decidingNodes =
                denyingElectorate.TieBreaker.IsEmpty ? denyingElectorate.Voters : denyingElectorate.TieBreaker;
            return [VoteHandedOver.Of(FormatNames(decidingNodes))];
        }

        return rule switch
        {
            DecidingRule.AutoTieBreaker => [TieLost.Of(FormatNames(denyingElectorate.TieBreaker))],
            DecidingRule.PlugIn => [TieLostByPlugIn.Of(denyingElectorate.PlugIn)],
            DecidingRule.Witness => [WitnessNotEnrolled.Of()],

            // The voters differ from the configured ones, because they have shrunk to the nodes that last had quorum.
            DecidingRule.Majority when denyingElectorate.Voters != Electorate.CreateMajorityOnly(cluster).Voters =>
                [LastVotersAbsent.Of(FormatNames(denyingElectorate.Voters))],

            // The view has at least half of the votes under the configured rules, but those are not yet in force.
            DecidingRule.Majority
                when denyingElectorate.IsMajorityOnly && quorum.Target?.CompareToHalf(view.Nodes) >= 0 =>
                [PlainMajorityNeeded.Of()],
            _ => [],
        };

        string FormatNames(NodeSet nodes) => string.Join(", ", nodes.Select(cluster.NameOf));
    }
}
