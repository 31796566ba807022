namespace Ocf.Pacemaker;

/// <summary>
/// Warns if the nodes have only one Corosync link. A broken switch or cable then causes a node to be lost and fenced.
/// </summary>
internal static class SingleLink
{
    public static Check Check { get; } = new("single-link", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files)
    {
        if (files.Corosync is not { } corosync || corosync.Nodes.FirstOrDefault() is not { } firstNode) return [];
        var hasSecondLink = corosync.Nodes.Any(node => node.Values.Keys.Count(CorosyncFile.IsAddressKey) >= 2);
        if (hasSecondLink) return [];
        var warning = corosync.CreateWarning(
            firstNode.Line,
            "the nodes have one link, so a broken cable costs a node",
            "give every node a ring1_addr in another network");
        return [warning];
    }
}
