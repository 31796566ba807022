using Ocf.Configuration;

namespace Ocf.Resources;

/// <summary>
/// Determines from an agent's meta-data whether a fence device cuts storage instead of power (paper 4.4.3). That is so
/// for any agent that asks for unfencing, whatever its name. If such a device were treated as a power switch, no node
/// would ever be unfenced, and each fencing would be confirmed without cutting anything.
/// </summary>
/// <remarks>
/// A device's "scope" is what it cuts, such as power or storage. <c>ScopeSource</c> says where that knowledge comes
/// from: <c>Configured</c> is the cluster file or the agent's name, and <c>MetaData</c> means that this class has
/// changed the scope to storage. Here a "heuristic" is a fence device that only runs a test, and fences nothing.
/// </remarks>
internal static class AgentScopes
{
    private const int QuickRetryCount = 60;

    private static readonly TimeSpan MinRetryDelay = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromMinutes(1);

    /// <summary>Returns how long a node waits before it asks again for meta-data that it could not read.</summary>
    /// <remarks>
    /// The first retries are quick, because the meta-data may turn out to ask for unfencing. The node has then skipped
    /// its unfencing, and has no storage until it restarts. Its clients have no lease either, while a peer that fences
    /// the node waits only for the lease time. So the node must read the meta-data within that time (scenario
    /// <c>a-node-unfences-itself-once-its-agent-gives-meta-data</c>). Later retries are slower, because some agents
    /// never answer.
    /// </remarks>
    /// <param name="retryCount">How often the node has retried since it started.</param>
    public static TimeSpan GetRetryDelay(ClusterConfiguration cluster, long retryCount) => retryCount < QuickRetryCount
        ? new TimeSpan(Math.Clamp(cluster.Timing.Token.Ticks, MinRetryDelay.Ticks, MaxRetryDelay.Ticks))
        : MaxRetryDelay;

    /// <summary>
    /// Returns the agents whose meta-data ask for unfencing. A node remembers them for its next start.
    /// </summary>
    public static IEnumerable<string> GetUnfencingAgents(ClusterConfiguration running) =>
        running.Fencing.Where(device => device.ScopeSource == ScopeOrigin.MetaData).Select(each => each.Agent)
            .Distinct();

    /// <summary>
    /// Returns an agent's abilities, using what the node remembers about unfencing if there are no meta-data. Otherwise
    /// a node would treat a peer that only lost its storage as off, and not wait for that peer's leases to expire
    /// (scenario <c>a-node-remembers-that-a-silent-agent-unfences</c>).
    /// </summary>
    /// <param name="hasLearnedUnfencing">
    /// True if <see cref="UnfencingLearned"/> has reported that the agent unfences. That overrules the agent's
    /// meta-data, or the node would restart in a loop.
    /// </param>
    public static FenceAbilities ApplyRememberedUnfencing(
        FenceAbilities declared, bool isRememberedAsUnfencing, bool hasLearnedUnfencing)
    {
        var lacksMetaData = ReferenceEquals(declared, FenceAbilities.Unknown);
        var unfences = hasLearnedUnfencing || (isRememberedAsUnfencing && lacksMetaData);
        return unfences ? declared with { Unfences = true } : declared;
    }

    /// <summary>Whether a device is only assumed to be a power switch, because no meta-data say otherwise.</summary>
    public static bool IsAssumedPowerSwitch(FencingDevice device) =>
        device is { ScopeSource: ScopeOrigin.Configured, LeavesPower: false, IsWatchdog: false, IsKdump: false }
        && !device.IsHeuristic && FencingScopes.Of(device.Agent) == FencingScope.Power;

    /// <summary>The devices whose meta-data <see cref="ApplyScopes"/> needs.</summary>
    public static IEnumerable<FencingDevice> GetDevicesNeedingMetaData(
        ClusterConfiguration next, ClusterConfiguration? running) =>
        next.Fencing.Where(device => IsAssumedPowerSwitch(device) && FindRunningDevice(device, running) is null);

    /// <summary>
    /// Returns the configuration with which a node runs, in which devices that unfence are marked as cutting storage.
    /// </summary>
    /// <param name="running">
    /// The current configuration; null at the node's start. Its devices keep their scope, whatever their meta-data say
    /// now. Otherwise, if an agent was updated on one node only, the next configuration change would alter the scope on
    /// that node. It would be the only one to restart, and would be fenced.
    /// </param>
    public static ClusterConfiguration ApplyScopes(
        ClusterConfiguration next, ClusterConfiguration? running, Func<FencingDevice, FenceAbilities> getAbilities)
    {
        if (!next.Fencing.Any(NeedsUnfencing)) return next;
        return next with
        {
            Fencing = [.. next.Fencing.Select(WithScope)],
            Topology = [.. next.Topology
                .Select(level => new FencingLevel(level.Target, [.. level.Devices.Select(WithScope)]))],
        };

        bool NeedsUnfencing(FencingDevice device)
        {
            if (!IsAssumedPowerSwitch(device)) return false;
            if (FindRunningDevice(device, running) is { } runningDevice) return runningDevice.LeavesPower;
            return getAbilities(device).Unfences;
        }

        FencingDevice WithScope(FencingDevice device) =>
            NeedsUnfencing(device)
                ? device with { Cuts = FencingScope.Storage, ScopeSource = ScopeOrigin.MetaData }
                : device;
    }

    /// <summary>
    /// Returns why a fencing level leaves a resource able to do harm, or null if it does not. Validation of the cluster
    /// file misses this, because it treats a heuristic or an unknown agent as a power switch.
    /// </summary>
    public static string? ExplainInsufficientLevel(ClusterConfiguration cluster, FencingLevel level)
    {
        if (!level.Devices.Any(device => device.IsHeuristic || device.ScopeSource == ScopeOrigin.MetaData)) return null;
        // A resource can do harm on a lost node if it may not run on all nodes at once, or if it is promotable. It is
        // unprotected if none of the level's fencing devices (all but the heuristics) cuts it off.
        var fencingDevices = level.FencingSwitches;
        var unprotectedResource = cluster.Resources.FirstOrDefault(resource =>
        {
            var canDoHarm = resource.MaxActive < cluster.AllNodes.Count || resource.IsPromotable;
            return canDoHarm && !fencingDevices.Any(device => device.Covers(resource));
        });
        return unprotectedResource is null
            ? null
            : $"'{level.Id}' leaves a node its power, and '{unprotectedResource.Id}' requires more; give it a "
                + $"power switch";
    }

    /// <summary>
    /// Returns the running configuration's device with the same id and agent, or null. Only a device whose scope
    /// depends on meta-data counts: one that is assumed to be a power switch, or that this class has changed.
    /// </summary>
    private static FencingDevice? FindRunningDevice(FencingDevice device, ClusterConfiguration? running) =>
        running?.Fencing.FirstOrDefault(each => each.Id == device.Id && each.Agent == device.Agent
            && (IsAssumedPowerSwitch(each) || each.ScopeSource == ScopeOrigin.MetaData));
}
