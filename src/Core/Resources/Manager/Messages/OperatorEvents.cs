using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// An operator's command, which a local client has submitted to this node. The node answers it with exactly one
/// <see cref="OperatorAnswer"/>.
/// </summary>
/// <param name="Node">The node, for the actions that concern a node.</param>
/// <param name="Resource">The index of the resource or group, for the other actions.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record OperatorCommand(OperatorAction Action, NodeId Node, int Resource) : Event
{
    /// <summary>The maximum number of pending commands on one node; more are refused.</summary>
    public const int MaxWaiting = 64;

    internal static readonly TimeSpan DefaultTimeout = TimeSpan.FromMinutes(1);

    /// <summary>
    /// The id of the resource or group. It takes precedence over the index, because the configuration may change while
    /// the command is pending. If it is null, the index is used.
    /// </summary>
    public string? Subject { get; init; }

    /// <summary>The timeout within which the command is answered.</summary>
    public TimeSpan Patience { get; init; } = DefaultTimeout;

    /// <summary>
    /// Whether the answer waits until the cluster has executed the command. Otherwise the answer is sent as soon as no
    /// crash can undo the command.
    /// </summary>
    public bool IsToBeCarriedOut { get; init; } = true;

    /// <summary>The idempotency key. See <see cref="OrderGiven"/>.</summary>
    public string Once { get; init; } = "";

    /// <summary>Whether an earlier attempt with the same key got no answer. See <see cref="OrderGiven"/>.</summary>
    internal bool IsRetry { get; init; }

    /// <summary>
    /// Whether the command only waits for the cluster to settle (<see cref="AwaitSettled"/>). Its
    /// <see cref="Action"/> is then never forwarded.
    /// </summary>
    internal bool IsWaitOnly { get; init; }

    /// <summary>Whether this is one of the leave commands that make up a <see cref="StopCluster"/>.</summary>
    internal bool StopsCluster { get; init; }

    /// <summary>Whether this leave is part of a node's removal (<see cref="RemovalLeaveWanted"/>).</summary>
    internal bool IsForRemoval { get; init; }

    /// <summary>
    /// The incarnation of the node that is to leave. Zero means whichever incarnation is first seen in a view.
    /// </summary>
    public ulong Life { get; init; }

    /// <summary>For a leave: whether clients on the leaving node can only delay the leave, and not veto it.</summary>
    public bool IsForced { get; init; }

    /// <summary>When a move or ban ends by itself, in seconds since 1970; zero for never.</summary>
    public long Until { get; init; }

    /// <summary>How many seconds a move or ban lasts. Unless zero, it is used instead of <see cref="Until"/>.</summary>
    internal long Lifetime { get; init; }

    /// <summary>
    /// Whether the result of this move or ban is verified: the command is refused or withdrawn unless the resource
    /// group then runs as intended.
    /// </summary>
    internal bool IsMove { get; init; }

    /// <summary>The lowest protocol level at which members can receive and store the command.</summary>
    internal int RequiredProtocolLevel
    {
        get
        {
            // Actions are numbered in the order in which protocol levels added them.
            if (Action >= OperatorAction.Switchover) return FeatureLevel.Switchovers;
            var exceedsLevelOne = Action > OperatorAction.Unmove || Until != 0;
            return exceedsLevelOne ? FeatureLevel.MoreCommands : 1;
        }
    }

    /// <summary>
    /// The client call to answer. If it is null, an <see cref="OperatorAnswer"/> is raised instead.
    /// </summary>
    public ClientCall? Call { get; init; }
}

/// <summary>What became of an operator's command.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum OperatorOutcome
{
    Done,

    /// <summary>Nothing was done, and nothing will be.</summary>
    Refused,

    /// <summary>It may have been done, or may yet be.</summary>
    Unknown,

    /// <summary>
    /// Nothing was done, because a member runs an earlier release without idempotency keys. Repeat the command without
    /// a key.
    /// </summary>
    TakesNoKey,
}

/// <summary>The result of an <see cref="OperatorCommand"/>, raised once on the node that received it.</summary>
/// <param name="Why">Why the command was not done, as text.</param>
/// <param name="WasSoAlready">The command is done, and is known to have changed nothing.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record OperatorAnswer(
    OperatorCommand Command, OperatorOutcome Outcome, string Why, bool WasSoAlready = false) : Event
{
    /// <summary>Whether the coordinator has accepted the command, even if it is not carried out yet.</summary>
    internal bool IsDecided { get; init; }
}

/// <summary>
/// Reports to the invariant checkers of a test run that the coordinator executes a command. If the coordinator's view
/// is out of date, the command has no effect.
/// </summary>
/// <param name="Once">The command's idempotency key.</param>
/// <param name="Epoch">The epoch of the coordinator's view.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record OrderTaken(string Once, ulong Epoch) : Event;

/// <summary>
/// Requests the status of the whole cluster for a local client. A <see cref="ClusterPictureTaken"/> answers it.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ClusterPictureWanted : Event;

/// <summary>Raised when this node knows what every member of its view runs, or has no view.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ClusterPictureTaken : Event;

/// <summary>Raised on a node that has left cleanly or has detached: the process may end.</summary>
public sealed record LeftCluster : Departing;

/// <summary>These members are about to be removed, and count as on standby until the next such event.</summary>
internal sealed record NodesDraining(NodeSet Nodes) : Event;

/// <summary>
/// Requests a forecast of what would follow if the member left for its removal. Answered by <c>RemovalForeseen</c>.
/// </summary>
/// <param name="IsDraining">Whether the member's resources are already moving to other nodes.</param>
internal sealed record RemovalConsidered(NodeId Node, bool IsDraining) : Event;

/// <summary>What keeps a member from leaving for its removal.</summary>
internal enum LeaveObstacle
{
    None,

    /// <summary>Its resources are still moving to other nodes.</summary>
    StillDraining,

    /// <summary>It runs resources that the cluster must not stop, so it would only detach.</summary>
    Unmanaged,

    /// <summary>The other members would lose their quorum.</summary>
    Quorum,

    /// <summary>One of its resources cannot be stopped.</summary>
    FailedStop,
}

/// <summary>The answer to a <c>RemovalConsidered</c>.</summary>
/// <param name="Lost">The resources that run only if the node stays.</param>
internal sealed record RemovalForeseen(RemovalConsidered Question, LeaveObstacle Obstacle, IReadOnlyList<string> Lost)
    : Event;

/// <summary>Asks a member to leave so that it can be removed. One <see cref="RemovalLeaveEnded"/> follows.</summary>
internal sealed record RemovalLeaveWanted(OperatorCommand Leave) : Event;

/// <summary>The answer to a <see cref="RemovalLeaveWanted"/>.</summary>
internal sealed record RemovalLeaveEnded(OperatorCommand Leave, OperatorOutcome Outcome, string Why) : Event;
