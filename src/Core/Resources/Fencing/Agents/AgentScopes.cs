using Ocf.Configuration;

namespace Ocf.Resources;

/// <summary>
/// Determines from an agent's meta-data whether a fence device cuts storage instead of power (paper 4.4.3). That is so
/// for any agent that asks for unfencing, whatever its name. If it were treated as a power switch, it would never
/// unfence a node, and would then confirm each fencing without cutting anything.
/// </summary>
internal static class AgentScopes
{
    private const int QuickRetries = 60;

    private static readonly TimeSpan ShortestRetry = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LongestRetry = TimeSpan.FromMinutes(1);

    /// <summary>
    /// Returns how long a node waits before it asks again for meta-data that it could not read. The first retries are
    /// quick: if the meta-data turn out to ask for unfencing, the node has no storage until it has restarted
    /// (a-node-unfences-itself-once-its-agent-gives-meta-data). Its clients have no lease either, so it must find out
    /// within the lease that a peer waits for. Later retries are slower, because some agents never answer.
    /// </summary>
    /// <param name="retries">How often the node has retried since it started.</param>
    public static TimeSpan RetryAfter(ClusterConfiguration cluster, long retries) => retries < QuickRetries
        ? new TimeSpan(Math.Clamp(cluster.Timing.Token.Ticks, ShortestRetry.Ticks, LongestRetry.Ticks))
        : LongestRetry;

    /// <summary>
    /// Returns the agents whose meta-data ask for unfencing. A node remembers them for its next start.
    /// </summary>
    public static IEnumerable<string> ToRemember(ClusterConfiguration running) =>
        running.Fencing.Where(device => device.Origin == ScopeOrigin.MetaData).Select(each => each.Agent).Distinct();

    /// <summary>
    /// Returns an agent's abilities, using what the node remembers about unfencing if there are no meta-data. Otherwise
    /// a node would treat a peer that only lost its storage as off, and not wait for its leases
    /// (a-node-remembers-that-a-silent-agent-unfences).
    /// </summary>
    /// <param name="isReported">
    /// True if <see cref="UnfencingLearned"/> has reported that the agent unfences. That overrules the agent's
    /// meta-data, or the node would restart in a loop.
    /// </param>
    public static FenceAbilities OrRemembered(FenceAbilities read, bool hasUnfenced, bool isReported) =>
        isReported || (hasUnfenced && ReferenceEquals(read, FenceAbilities.Unknown))
            ? read with { Unfences = true }
            : read;

    /// <summary>Whether a device is only assumed to be a power switch, because no meta-data say otherwise.</summary>
    public static bool IsAssumed(FencingDevice device) =>
        device is { Origin: ScopeOrigin.Configured, LeavesPower: false, IsWatchdog: false, IsKdump: false }
        && !device.IsHeuristic && FencingScopes.Of(device.Agent) == FencingScope.Power;

    /// <summary>The devices whose meta-data <see cref="Apply"/> needs.</summary>
    public static IEnumerable<FencingDevice> ToDescribe(ClusterConfiguration next, ClusterConfiguration? running) =>
        next.Fencing.Where(device => IsAssumed(device) && PreviousOf(device, running) is null);

    /// <summary>
    /// Returns the configuration with which a node runs, in which devices that unfence are marked as cutting storage.
    /// </summary>
    /// <param name="running">
    /// The current configuration, whose devices keep their scope. Otherwise an agent that was updated on one node would
    /// make that node alone restart for some later change, and be fenced.
    /// </param>
    public static ClusterConfiguration Apply(
        ClusterConfiguration next, ClusterConfiguration? running, Func<FencingDevice, FenceAbilities> describe)
    {
        if (!next.Fencing.Any(Unfences)) return next;
        return next with
        {
            Fencing = [.. next.Fencing.Select(Scoped)],
            Topology = [.. next.Topology.Select(at => new FencingLevel(at.Target, [.. at.Devices.Select(Scoped)]))],
        };

        bool Unfences(FencingDevice device) =>
            IsAssumed(device) && (PreviousOf(device, running)?.LeavesPower ?? describe(device).Unfences);

        FencingDevice Scoped(FencingDevice device) =>
            Unfences(device) ? device with { Cuts = FencingScope.Storage, Origin = ScopeOrigin.MetaData } : device;
    }

    /// <summary>
    /// Returns why a fencing level leaves a resource able to do harm, or null if it does not. Validation of the cluster
    /// file misses this, because it treats a heuristic or an unknown agent as a power switch.
    /// </summary>
    public static string? WhyTooLittle(ClusterConfiguration cluster, FencingLevel level)
    {
        if (!level.Devices.Any(device => device.IsHeuristic || device.Origin == ScopeOrigin.MetaData)) return null;
        var switches = level.Switches;
        // A resource is at risk if it must not run everywhere at once, and no switch of the level cuts it off.
        var exposed = cluster.Resources.FirstOrDefault(each =>
            (each.MaxActive < cluster.AllNodes.Count || each.IsPromotable) && !switches.Any(at => at.Covers(each)));
        return exposed is null
            ? null
            : $"'{level.Id}' leaves a node its power, and '{exposed.Id}' requires more; give it a power switch";
    }

    private static FencingDevice? PreviousOf(FencingDevice device, ClusterConfiguration? running) =>
        running?.Fencing.FirstOrDefault(each => each.Id == device.Id && each.Agent == device.Agent
            && (IsAssumed(each) || each.Origin == ScopeOrigin.MetaData));
}
