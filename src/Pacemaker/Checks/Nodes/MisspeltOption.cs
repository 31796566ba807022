using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>
/// Reports misspelt cluster options and meta attributes. Pacemaker stores an unknown option and goes on with the
/// default. Other tools store names of their own there, so only a name that is close to a known one is reported.
/// </summary>
internal static class MisspeltOption
{
    private static readonly string[] ClusterOptionNames = SplitWords($"""
        batch-limit cluster-delay cluster-infrastructure cluster-ipc-limit cluster-name cluster-recheck-interval
        concurrent-fencing dc-deadtime dc-version default-action-timeout default-resource-stickiness election-timeout
        enable-acl enable-startup-probes fence-reaction have-watchdog is-managed-default join-finalization-timeout
        join-integration-timeout last-lrm-refresh load-threshold maintenance-mode migration-limit no-quorum-policy
        node-action-limit node-health-base node-health-green node-health-red node-health-strategy node-health-yellow
        node-pending-timeout pe-error-series-max pe-input-series-max pe-warn-series-max placement-strategy
        priority-fencing-delay remove-after-stop shutdown-escalation shutdown-lock shutdown-lock-limit
        start-failure-is-fatal startup-fencing stonith-action stonith-enabled stonith-max-attempts stonith-timeout
        stonith-watchdog-timeout stop-all-resources stop-orphan-actions stop-orphan-resources symmetric-cluster
        transition-delay crmd-transition-delay crmd-integration-timeout crmd-finalization-timeout
        fence-remote-without-quorum {string.Join(' ', PacemakerVersions.NewNames)}
        """);

    private static readonly string[] MetaAttributeNames = SplitWords("""
        allow-migrate allow-unhealthy-nodes clone-max clone-min clone-node-max collocated container-attribute-target
        critical description failure-timeout globally-unique interleave is-managed maintenance master-max
        master-node-max migration-threshold multiple-active notify ordered priority promotable promoted-max
        promoted-node-max provides remote-addr remote-allow-migrate remote-connect-timeout remote-node remote-port
        requires resource-stickiness
        restart-type target-role
        """);

    public static Check Check { get; } = new("misspelt-option", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files)
    {
        var defaults = files.Configuration.Element("rsc_defaults")?.Descendants("nvpair") ?? [];
        var resourceMeta = files.Resources.Elements("meta_attributes").Elements("nvpair");
        var clusterPairs = files.Options.Select(each => (each, ClusterOptionNames));
        var metaPairs = defaults.Concat(resourceMeta).Select(each => (each, MetaAttributeNames));
        foreach (var (pair, knownNames) in clusterPairs.Concat(metaPairs))
        {
            var name = ClusterFiles.GetAttribute(pair, "name");
            if (!knownNames.Contains(name) && files.SuggestionFor(name, knownNames) is { } suggestion)
                yield return Finding.Error(
                    // The finding points at the name attribute, which must exist for the name to be close to another.
                    pair.Attribute("name") ?? pair.FirstAttribute ?? throw new InvalidOperationException(),
                    $"there is no option '{name}', so it has no effect",
                    suggestion);
        }
    }

    private static string[] SplitWords(string text) =>
        text.Split((char[])[' ', '\n'], StringSplitOptions.RemoveEmptyEntries);
}
