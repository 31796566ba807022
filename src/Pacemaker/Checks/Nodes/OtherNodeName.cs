namespace Ocf.Pacemaker;

/// <summary>
/// Warns of a node name in corosync.conf that the CIB does not have. Constraints and fence devices identify nodes by
/// their Corosync names.
/// </summary>
internal static class OtherNodeName
{
    public static Check Check { get; } = new("other-node-name", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files)
    {
        if (files.Corosync is not { } corosync || files.Members.Count == 0) yield break;
        var known = files.Members.Select(node => ClusterFiles.GetAttribute(node, "uname")).ToList();
        foreach (var node in corosync.Nodes)
            if (node["name"] is { } name && !known.Contains(name, StringComparer.OrdinalIgnoreCase))
                yield return corosync.CreateWarning(
                    node.Line,
                    $"the cluster has no node '{name}'; it knows {string.Join(", ", known)}",
                    files.SuggestionFor(name, known) ?? "use the same names in both files");
    }
}
