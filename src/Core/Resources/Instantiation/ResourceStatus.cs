using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The state of a resource on one node, as that node knows it. In any state but <see cref="Stopped"/> it may be active.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum ResourceState
{
    /// <summary>Not probed yet: it may run from an earlier incarnation of this node's process.</summary>
    Unknown,

    Stopped,
    Starting,
    Started,
    Stopping,

    /// <summary>
    /// It failed in an unknown half-way state and must be stopped before anything else is done with it.
    /// </summary>
    Failed,

    /// <summary>It could not be stopped: only power-off proves that it does not run.</summary>
    StopFailed,

    Promoting,

    /// <summary>It runs in the promoted role. For a database, this is the instance that accepts writes.</summary>
    Promoted,
    Demoting,

    /// <summary>It may arrive by live migration at any moment. No agent on this node knows of it yet.</summary>
    Expected,

    /// <summary>It is being live-migrated to another node.</summary>
    Departing,

    /// <summary>It has gone to another node; what is left here is to be stopped.</summary>
    Departed,
}

/// <summary>Predicates on <c>ResourceState</c>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class ResourceStates
{
    /// <summary>Whether an agent action that changes the state is in progress.</summary>
    public static bool IsChanging(this ResourceState state) => state.UnderWay() is not null;

    /// <summary>The action that an agent carries out in this state; null if there is none.</summary>
    public static AgentAction? UnderWay(this ResourceState state) => state switch
    {
        ResourceState.Starting => AgentAction.Start,
        ResourceState.Stopping => AgentAction.Stop,
        ResourceState.Promoting => AgentAction.Promote,
        ResourceState.Demoting => AgentAction.Demote,
        ResourceState.Departing => AgentAction.MigrateTo,
        _ => null,
    };

    /// <summary>Whether the instance is promoted, or is being promoted or demoted.</summary>
    internal static bool MayBePromoted(this ResourceState state) =>
        state is ResourceState.Promoting or ResourceState.Promoted or ResourceState.Demoting;

    /// <summary>Whether the resource is running, in any role, as far as its agent knows.</summary>
    public static bool IsRunning(this ResourceState state) => state is ResourceState.Started or ResourceState.Promoted;
}

/// <summary>Where a resource must not be started again until its failures are forgotten.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum ResourceBan
{
    None,

    /// <summary>
    /// This node cannot run it: a start has failed, or the agent has exited with code 2 (invalid arguments), 4 (no
    /// permission) or 5 (not installed).
    /// </summary>
    Here,

    /// <summary>No node can run it: exit code 6, which means that its parameters are invalid.</summary>
    Everywhere,
}

/// <summary>One resource on one node, as that node reports it.</summary>
/// <param name="ActionId">The last action of the current view's coordinator that the node has accepted.</param>
/// <param name="Reason">Why it last failed, as text.</param>
/// <param name="Demands">The recovery (<c>on-fail</c>) that its failures require, beyond a new start.</param>
/// <param name="IsDegraded">It runs, but is degraded; the reason has the details.</param>
/// <param name="Failed">
/// The action that failed last; null if none did, or if the failure was found by something other than an agent action.
/// </param>
/// <param name="IsOutdated">The instance has another agent or other parameters than are configured now.</param>
/// <param name="MayBeFenced">
/// The instance may have lost its storage to fencing: a fence device does not say whether it still has access.
/// </param>
/// <param name="FailedAt">The time of the last failure, in seconds since 1970; zero if unknown.</param>
/// <param name="IsFailedPrimary">It has failed in the promoted role, and its demotion has not ended.</param>
/// <param name="HasOverdueScore">Its agent has set a promotion score that the log has not committed in time.</param>
/// <param name="IsUnmonitored">It is degraded because its node could not launch the agent.</param>
[Wire, ReleasedAt(2, 4)]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct ResourceStatus(
    ResourceState State,
    [Max(int.MaxValue)] int FailCount,
    ResourceBan Ban,
    long ActionId,
    [Max(ResourceStatus.MaxReason * 4)] string Reason,
    [Since(2)] OnFail Demands = OnFail.Ignore,
    [Since(2)] bool IsDegraded = false,
    [Since(2)] FailedAction? Failed = null,
    [Since(FeatureLevel.Definitions)] bool IsOutdated = false,
    [Since(3)] bool MayBeFenced = false,
    [Since(3)] long FailedAt = 0,
    [Since(FeatureLevel.FailedPrimaries)] bool IsFailedPrimary = false,
    [Since(FeatureLevel.OverdueScores)] bool HasOverdueScore = false,
    [Since(FeatureLevel.Findings)] bool IsUnmonitored = false)
{
    /// <summary>A longer reason is cut, so that a report of many failures still fits a datagram.</summary>
    public const int MaxReason = 100;

    /// <summary>The prefix of the reason of a degraded resource.</summary>
    public const string Degraded = "degraded: ";

    public static ResourceStatus Unknown =>
        new(ResourceState.Unknown, FailCount: 0, ResourceBan.None, ActionId: 0, Reason: "");

    /// <summary>Whether no action is in progress, so that the state lasts until the next request or failure.</summary>
    public bool IsAtRest => State != ResourceState.Unknown && !State.IsChanging();

    /// <summary>
    /// Whether a probe is in progress. That is so in the state Unknown, unless the probe's agent could not be launched.
    /// Any other failure in <c>Failed</c> dates from before the probe, and is ignored here
    /// (scenario <c>a-failed-instance-outlasts-its-user-while-another-is-probed</c>).
    /// </summary>
    internal bool IsBeingProbed => State == ResourceState.Unknown && Failed?.Outcome != AgentOutcome.CouldNotRun;

    /// <summary>
    /// Truncates a reason to <see cref="MaxReason"/> characters, without splitting a surrogate pair, and marks the cut.
    /// </summary>
    internal static string TruncateReason(string reason)
    {
        const string mark = "...";
        if (reason.Length <= MaxReason) return reason;
        var length = MaxReason - mark.Length;
        return reason[..(char.IsLowSurrogate(reason[length]) ? length - 1 : length)] + mark;
    }

    /// <summary>
    /// Validates a received status: a recovery that is more severe than a restart requires a counted failure.
    /// </summary>
    internal bool IsPlausible => Demands <= OnFail.Restart || FailCount > 0;
}

/// <summary>The status of the resource with that id.</summary>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct NamedStatus([Max(WireBounds.Id)] string Resource, ResourceStatus Status);
