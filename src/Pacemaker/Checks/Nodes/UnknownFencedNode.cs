namespace Ocf.Pacemaker;

/// <summary>
/// Warns if a fence device lists a host that is not a node of the cluster. If the name is misspelt, the device will not
/// fence the intended node.
/// </summary>
internal static class UnknownFencedNode
{
    public static Check Check { get; } = new("unknown-fenced-node", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files)
    {
        var known = files.NodeNames.ToList();
        if (files.Nodes.Count == 0) yield break;
        foreach (var device in files.FenceDevices)
            foreach (var host in UnfencedNode.GetListedHosts(files, device) ?? [])
                if (!known.Contains(host, StringComparer.OrdinalIgnoreCase))
                    yield return Finding.Warning(
                        device,
                        $"'{ClusterFiles.IdOf(device)}' is to fence '{host}', which is no node of this cluster",
                        files.SuggestionFor(host, known) ?? "take it out of pcmk_host_list and pcmk_host_map");
    }
}
