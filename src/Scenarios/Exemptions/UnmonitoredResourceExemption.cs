namespace Ocf.Scenarios;

/// <summary>Exempts a wrong status of a resource whose current state no monitor has seen.</summary>
internal static class UnmonitoredResourceExemption
{
    public static Exemption Definition { get; } = new(
        "unmonitored-resource",
        "The resource has been started, stopped or disturbed without the cluster, or the cluster leaves it alone, and "
        + "no monitor has seen that yet.");

    /// <summary>
    /// Returns whether the resource has ever been disturbed (it has failed, died or migrated, or its agent has
    /// misbehaved), or may be unmanaged on some node.
    /// </summary>
    public static bool Covers(IServiceTruth truth, int resource)
    {
        var group = truth.Cluster.FindGroupWith(truth.Cluster.Resources[resource].Id);
        return truth.Resource(resource).IsDisturbed
            || !truth.Nodes.Where(node => truth.MayBeUnmanagedOn(group, node)).IsEmpty;
    }
}
