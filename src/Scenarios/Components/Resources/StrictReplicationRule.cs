using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// The checkers' statement of when strict replication makes commits wait. It does not call the product's rule, so that
/// a mistake in that rule cannot excuse its own outage.
/// </summary>
internal static class StrictReplicationRule
{
    /// <summary>
    /// Whether the resource is a database in strict mode, and none of its standbys may be synchronous
    /// (scenario <c>a-strict-database-waits-beside-a-never-synchronous-standby</c>).
    /// </summary>
    public static bool MustWait(ClusterConfiguration cluster, Resource resource, NodeSet standbys)
    {
        if (!resource.IsDatabase) return false;
        var settings = DatabaseSettings.FromResource(resource);
        if (settings.Mode != ReplicationMode.Strict) return false;

        foreach (var standby in standbys)
            if (!settings.IsNeverSync(cluster.NameOf(standby))) return false;
        return true;
    }
}
