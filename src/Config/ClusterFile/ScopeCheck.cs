using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Checks that each fencing level (a set of devices that together fence a node) isolates the node enough for its
/// resources (paper 4.4.3). For example, a node that is cut off only from its storage still holds the IP address that
/// another node would take over.
/// </summary>
internal static class ScopeCheck
{
    public static void Check(ClusterConfiguration cluster, YamlMapping file, Diagnostics diagnostics)
    {
        if (file.Find("fencing") is { } fencing && FindErrors(cluster).FirstOrDefault() is { } error)
            diagnostics.Error(fencing.Place, Codes.BadCluster, error);
        // Fencing that is too weak for the kernel's lock manager (DLM) is only a warning, so that a node still starts
        // with such a file. The DLM itself will refuse to start.
        if (!diagnostics.HasErrors && KernelDlm.ExplainWeakFencing(cluster) is { } objection)
            diagnostics.Warning((file.Find("fencing") ?? file).Place, Codes.Unsatisfiable, objection);
    }

    private static IEnumerable<string> FindErrors(ClusterConfiguration cluster)
    {
        foreach (var device in cluster.Fencing)
        {
            var unknownIds = device.Resources.Where(id => cluster.FindResource(id) < 0);
            foreach (var id in unknownIds)
                yield return $"'resources' of '{device.Id}' names '{id}', which is no resource with an agent."
                    + Suggestion.For(id, [.. cluster.Resources.Select(each => each.Id)]);
        }

        foreach (var node in cluster.AllNodes)
        foreach (var level in cluster.LevelsOf(node))
        {
            var uncovered =
                cluster.Resources.ExceptBy(level.Devices.SelectMany(GetCoveredResources), each => each.Index);
            // Of the resources that no device of the level isolates, one that may run on all nodes at once and has no
            // promoted role is harmless.
            var atRisk = uncovered.Where(each => each.MaxActive < cluster.AllNodes.Count || each.IsPromotable);
            foreach (var resource in atRisk)
                yield return $"'{level.Id}' takes too little from {cluster.NameOf(node)}, where '{resource.Id}' would "
                    + $"run on: each level of 'fencing-topology' needs {DescribeRequiredDevice(resource)}";
        }

        // Returns the indexes of the resources that the device isolates. Calling device.Covers for each resource would
        // give the same result, but is slow if the device lists thousands of resources. So look the list up in a hash
        // set, and let a copy of the device without the list check the other conditions. An empty list allows all.
        IEnumerable<int> GetCoveredResources(FencingDevice device)
        {
            var listed = device.Resources.ToHashSet();
            var deviceWithoutList = device with { Resources = [] };
            return from each in cluster.Resources
                   where (listed.Count == 0 || listed.Contains(each.Id)) && deviceWithoutList.Covers(each)
                   select each.Index;
        }
    }

    private static string DescribeRequiredDevice(Resource resource) => resource.Requires switch
    {
        Requirement.Fencing => "a power switch ('requires: fencing')",
        Requirement.Network => "a device that cuts the network of that resource ('requires: network')",
        _ => "a device that has that resource among its 'resources'",
    };
}
