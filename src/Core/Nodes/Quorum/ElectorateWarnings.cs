using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>Explains where quorum differs from what the cluster file would suggest.</summary>
internal static class ElectorateWarnings
{
    private const string Remedy = "start the absent nodes, or go on without them by 'ocf cluster recover'";

    public static IEnumerable<string> Of(QuorumDecided decided, ViewQuorum? quorum, ClusterConfiguration cluster)
    {
        var (view, isQuorate) = decided;
        if (isQuorate && view.Level < FeatureLevel.Electorates && Electorate.IsUsedBy(cluster))
            return [$"counts a plain majority until the cluster has protocol level {FeatureLevel.Electorates}"];
        if (quorum is null) return [];
        if (isQuorate && quorum is { InForce: [{ HandedOverIn: not 0 }], Target: not null, ReachableTarget: null })
            return ["has quorum only by the vote that leaving nodes have handed over, until they are back"];
        if (isQuorate)
            return quorum is { Target: not null, ReachableTarget: null }
                ? ["keeps the earlier quorum rules, because the members would have no quorum by the new ones"]
                : [];

        var lost = quorum.InForce.FirstOrDefault(each => each.Decide(view.Nodes, cluster).IsLost);
        return lost?.Decide(view.Nodes, cluster).Rule switch
        {
            not null when lost.HandedOverIn != 0 && (lost.Witness == WitnessScope.All || lost.Weigh(view.Nodes) == 0) =>
            [
                $"has no quorum without {Names(lost.TieBreaker.IsEmpty ? lost.Voters : lost.TieBreaker)}, which got "
                + $"the deciding vote at a clean leave and may have newer state; {Remedy}",
            ],
            DecidingRule.AutoTieBreaker => [$"loses the tie to the side of {Names(lost.TieBreaker)}; {Remedy}"],
            DecidingRule.PlugIn => [$"loses the tie by the plug-in '{lost.PlugIn}'; {Remedy}"],
            DecidingRule.Witness => [$"cannot win the tie, because no arbiter or quorum disk is enrolled; {Remedy}"],
            DecidingRule.Majority when lost.Voters != Electorate.PlainOf(cluster).Voters =>
            [
                $"lacks a majority of the last voters ({Names(lost.Voters)}), which may have newer state; {Remedy}",
            ],
            DecidingRule.Majority when lost.IsPlain && quorum.Target?.Weigh(view.Nodes) >= 0 =>
                [$"needs a plain majority once, before the quorum rules apply; {Remedy}"],
            _ => [],
        };

        string Names(NodeSet nodes) => string.Join(", ", nodes.Select(cluster.NameOf));
    }
}
