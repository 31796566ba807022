namespace Ocf.Pacemaker;

/// <summary>
/// Finds an even number of nodes with equal votes and no tie breaker. They can split into two halves, neither of which
/// has quorum.
/// </summary>
internal static class EvenCluster
{
    public static Check Check { get; } = new("even-cluster", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files)
    {
        if (files.Corosync is not { } corosync) yield break;
        var nodeCount = corosync.Nodes.Count();
        if (nodeCount == 0 || nodeCount % 2 != 0) yield break;
        var quorum = corosync.FindSection("quorum");
        var handlesTies = corosync.FindSection("device") is not null
            || quorum?["auto_tie_breaker"] == "1" || quorum?["two_node"] == "1";
        if (handlesTies) yield break;
        var hasUnequalVotes = corosync.Nodes.DistinctBy(node => node["quorum_votes"] ?? "1").Count() > 1;
        if (hasUnequalVotes) yield break;

        // 'stop' is the default policy.
        var stopsWithoutQuorum = files.FindOption("no-quorum-policy") is not { } policy
            || ClusterFiles.GetAttribute(policy, "value") == "stop";
        var line = quorum?.Line ?? 1;
        if (nodeCount == 2)
            yield return corosync.CreateWarning(
                line,
                "when one of the two nodes is lost, the other one has no quorum"
                + (stopsWithoutQuorum ? " and stops everything" : ""),
                "set two_node: 1 in the section quorum");
        else
            yield return corosync.CreateWarning(
                line,
                $"{nodeCount} nodes can fall into two halves, and then neither has quorum",
                "add a quorum device, or set auto_tie_breaker: 1 in the section quorum");
    }
}
