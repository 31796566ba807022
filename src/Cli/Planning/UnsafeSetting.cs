using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>
/// A setting under which a cluster that works as designed can run a resource twice, lose a write, or fence in a loop.
/// The doctor warns of it, and a rehearsal names it as the cause.
/// </summary>
/// <param name="Kind">The name of the doctor's check.</param>
/// <param name="Section">The top-level key of the cluster file that contains the setting.</param>
/// <param name="Key">The key within that section, or within the <c>params</c> of <see cref="Resource"/>.</param>
/// <param name="BrokenInvariants">The ids of the invariants that it can break.</param>
internal sealed record UnsafeSetting(
    string Kind, string Section, string? Key, string Problem, string Remedy, string[] BrokenInvariants)
{
    /// <summary>
    /// The check for <c>no-quorum-policy: ignore</c>. The doctor reports it separately, even in a cluster without
    /// fencing.
    /// </summary>
    public const string QuorumIgnored = "quorum-ignored";

    /// <summary>
    /// The invariants that can break when a resource runs on two nodes at once: no-split-brain (S1),
    /// fence-before-takeover (S2), no-lost-write (S14) and one-site (S16).
    /// </summary>
    private static readonly string[] DoubleRunInvariants = ["S1", "S2", "S14", "S16"];

    /// <summary>The only resource that the setting endangers, or null if it endangers all.</summary>
    public string? Resource { get; private init; }

    /// <summary>
    /// The simulator's exemption that covers violations caused by this setting, or null if there is none.
    /// </summary>
    public string? Exemption { get; private init; }

    /// <summary>Returns the unsafe settings of a cluster. A cluster of one node has none.</summary>
    public static IEnumerable<UnsafeSetting> FindAll(ClusterConfiguration cluster) =>
        cluster.AllNodes.Count < 2 ? [] : [.. FindClusterSettings(cluster), .. FindResourceSettings(cluster)];

    private static IEnumerable<UnsafeSetting> FindClusterSettings(ClusterConfiguration cluster)
    {
        if (!cluster.Properties.FencingEnabled)
        {
            yield return new(
                "no-fencing", "properties", "fencing-enabled",
                "with 'fencing-enabled: false' a second copy starts while the first may still run",
                "add a fence device, and remove 'fencing-enabled'", DoubleRunInvariants);

            // Without fencing, the settings below do not matter.
            yield break;
        }

        if (!cluster.Properties.StartupFencing)
            yield return new(
                "no-startup-fencing", "properties", "startup-fencing",
                "with 'startup-fencing: false' a node that is not seen after a boot counts as off, although it may "
                + "run the resources", "remove 'startup-fencing'", DoubleRunInvariants) { Exemption = "unseen-node" };
        if (cluster.Properties.NoQuorumPolicy == NoQuorumPolicy.Ignore)
            yield return new(
                QuorumIgnored, "properties", "no-quorum-policy",
                "with 'no-quorum-policy: ignore' a node without quorum goes on running resources",
                "remove 'no-quorum-policy'", DoubleRunInvariants);

        // This can break no-fence-loop (L6), state-agreement (S6) and no-lost-write (S14).
        if (cluster.Quorum is { TwoNode: true, Waits: false })
            yield return new(
                "fence-loop", "quorum", "wait-for-all",
                "with 'wait-for-all: false' a fenced node that boots during a split has quorum, and fences its peer",
                "remove 'wait-for-all', or replace 'two-node' by an arbiter", ["L6", "S6", "S14"]);
    }

    private static IEnumerable<UnsafeSetting> FindResourceSettings(ClusterConfiguration cluster)
    {
        // Resources that go on running on a node which this level has fenced. L11 is served-during-faults.
        foreach (var (resource, level) in FencingGap.FindAll(cluster))
            yield return new(
                "survives-fencing", "resources", Key: null,
                $"a node that '{level.Id}' has fenced keeps "
                + (resource.IsAddress ? $"the address '{resource.Id}'" : $"its own primary of '{resource.Id}'")
                + ", which needs no shared storage",
                $"fence by power, or let a network device of that level list '{resource.Id}' under 'resources'",
                [.. DoubleRunInvariants, "L11"]) { Resource = resource.Id };

        // Databases that replicate asynchronously. S14 is no-lost-write.
        foreach (var resource in cluster.Resources.Where(each => each.HasLocalData))
        foreach (var (key, _) in resource.Parameters.Where(IsAsynchronous))
            yield return new(
                "asynchronous-replication", "resources", key,
                $"with '{key}: async' a failover of '{resource.Id}' loses writes that were acknowledged",
                $"write '{key}: sync', unless the application can afford that loss", ["S14"])
            {
                Resource = resource.Id, Exemption = "asynchronous-lag",
            };
    }

    public static bool IsAsynchronous(KeyValuePair<string, string> parameter) =>
        parameter is { Key: DatabaseSettings.ModeKey or "rep_mode", Value: "async" };
}
