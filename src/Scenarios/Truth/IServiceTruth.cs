using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// The ground truth that only the simulator gives to checkers: the data of resources, the injected faults, and the
/// circumstances of each action. Times are in ticks since the run began.
/// </summary>
internal interface IServiceTruth : IExactTruth
{
    /// <summary>
    /// The actions that change a resource's role or location and have started since the checkers last ran.
    /// </summary>
    IReadOnlyList<StartedAction> NewlyStartedActions { get; }

    /// <summary>The promotions of resources with data since the checkers last ran.</summary>
    IReadOnlyList<DataPromotion> NewlyPromoted { get; }

    /// <summary>The first configuration, and each one that an operator has applied since.</summary>
    IReadOnlyList<ClusterConfiguration> Configurations { get; }

    /// <summary>
    /// The same sequence as <c>Configurations</c>, but with the resource ids and indexes that the scenario uses. The
    /// files that the nodes get may have renamed or reordered the resources.
    /// </summary>
    IReadOnlyList<ClusterConfiguration> Revisions { get; }

    /// <summary>The facts about arbitrated tickets, or null if there are none.</summary>
    ITicketTruth? Tickets { get; }

    /// <summary>Whether a ticket, ban or disable has forbidden anything so far.</summary>
    bool HasProhibitions { get; }

    /// <summary>Returns how many actions of the resource have failed on the node since its machine booted.</summary>
    int CountFailures(int resource, NodeId node);

    /// <summary>
    /// Returns whether the move or ban with that expiry date may have expired, and whether it certainly has.
    /// </summary>
    (bool MayBeOver, bool IsOver) GetExpiryState(int group, long expiresAt);

    /// <summary>All that the steps of the scenario have done so far, in order.</summary>
    IReadOnlyList<InjectedFault> InjectedFaults { get; }

    /// <summary>Returns whether a fault makes the device fail when the requester asks it to fence the target.</summary>
    bool FailsRequest(int device, NodeId requester, NodeId target);

    /// <summary>The nodes whose daemon knows that its node is unfenced, and so has access to its storage.</summary>
    NodeSet NodesKnownUnfenced { get; }

    /// <summary>The nodes whose daemon takes long for each input.</summary>
    NodeSet SlowNodes { get; }

    /// <summary>When a fault or command last began, ended or made an agent fail.</summary>
    long LastFaultAt { get; }

    /// <summary>Like <c>LastFaultAt</c>, but ignores faults that affect only another machine.</summary>
    long LastFaultAffecting(NodeId node);

    /// <summary>
    /// Like <c>LastFaultAt</c>, but counts only faults of a node's machine, and not those of a resource agent alone.
    /// </summary>
    long LastMachineFaultAt { get; }

    /// <summary>Returns since when, without a break, a coordinator has wanted the node fenced, or null.</summary>
    long? FencingDecidedAt(NodeId target);

    /// <summary>Returns whether a poison pill has been written for the node, and has not reset it yet.</summary>
    bool HasPendingPill(NodeId node);

    /// <summary>Returns the nodes that this node believes to be off.</summary>
    NodeSet KnownOffOn(NodeId node);

    /// <summary>Returns the members that have been in a view of the node's running daemon.</summary>
    NodeSet SeenSinceStartOf(NodeId node) => Cluster.MemberNodes;

    /// <summary>Returns the newest incarnation of the peer that any view of the node has recorded; else zero.</summary>
    ulong GetKnownIncarnation(NodeId node, NodeId peer) => 0;

    /// <summary>
    /// Whether some node's status asks the operator to discard a store, or offers to force the promotion of a copy.
    /// </summary>
    bool NeedsOperatorToChooseHistory { get; }

    /// <summary>The lost nodes of which a status says that their watchdog does not prove a reset.</summary>
    NodeSet NodesWithDoubtedWatchdog => NodeSet.Empty;

    /// <summary>The remote nodes that have been attached to a member at some time.</summary>
    NodeSet EverAttached => RemoteNodes;

    /// <summary>Whether the node has a sign, outside its data directory, that the cluster has been founded.</summary>
    bool HasEvidenceOfCluster(NodeId node);

    /// <summary>
    /// Returns the id of the cluster that the node's store belongs to. Zero if there is none, or no daemon runs.
    /// </summary>
    ulong GetClusterId(NodeId node);

    /// <summary>The nodes whose cable is pulled, so that their fencing heuristics fail.</summary>
    NodeSet Unplugged { get; }

    /// <summary>Whether the driver of that node's watchdog fails each call.</summary>
    bool HasBrokenWatchdog(NodeId node);

    /// <summary>The nodes whose original disk has been replaced.</summary>
    NodeSet ReplacedDisks { get; }

    /// <summary>Whether so many disks were replaced that a commit may be on none of the remaining ones.</summary>
    bool MayHaveLostState { get; }

    IWitnessTruth Witness { get; }

    /// <summary>Returns whether a command may keep the cluster from stopping the group on that node.</summary>
    bool MayBeUnmanagedOn(int group, NodeId node);

    /// <summary>When the <c>disable</c> of the group was committed; null if it is not disabled.</summary>
    long? DisabledSince(ResourceGroup group);

    /// <summary>
    /// Returns the node's current health verdict. Null unless it is the coordinator, because other nodes would have to
    /// send a request.
    /// </summary>
    HealthLevel? HealthOn(NodeId node);

    /// <summary>
    /// Returns whether an <c>enable</c> or <c>manage</c> of the group is still pending, so that possibly no node knows
    /// of it.
    /// </summary>
    bool IsEnablePending(int group);

    /// <summary>The timing by which a node runs. It may lag behind a change of the configuration.</summary>
    TimingOptions GetTiming(NodeId node);

    /// <summary>Returns whether the node's processor, clock or disk has a fault that survives a reboot.</summary>
    bool IsDegraded(NodeId node);

    /// <summary>Returns whether access to the node's cluster file hangs or fails.</summary>
    bool HasFileFault(NodeId node);

    /// <summary>The nodes whose agents will ask for the promoted role; all, for a group without data.</summary>
    NodeSet GetPromotionCandidates(ResourceGroup group);

    /// <summary>The nodes that a committed promotion ban of the resource's clone covers now.</summary>
    NodeSet BannedFromPromotion(int resource);

    /// <summary>Null unless the resource has Ocf's own agent for PostgreSQL.</summary>
    IDatabaseTruth? FindDatabase(int resource);
}

/// <summary>The true state of the copies of a database.</summary>
internal interface IDatabaseTruth
{
    /// <summary>The primaries that acknowledge commits.</summary>
    NodeSet Acknowledging { get; }

    /// <summary>The standbys that receive from a primary, and have caught up.</summary>
    NodeSet Streaming { get; }

    /// <summary>The copies that are being rewound or copied.</summary>
    NodeSet Repairing { get; }

    /// <summary>The copies that cannot write because their disk is full.</summary>
    NodeSet OnFullDisks { get; }

    /// <summary>The number of procedures, such as restores and upgrades, that have completed successfully.</summary>
    int CompletedProcedureCount { get; }

    /// <summary>
    /// The nodes that take part in a procedure that is unfinished according to a primary, and is not waiting for an
    /// operator.
    /// </summary>
    NodeSet NodesInOpenProcedure { get; }
}

/// <summary>An action that a resource agent has started.</summary>
/// <param name="Node">The node that runs the action. For a live migration, its target.</param>
/// <param name="Order">
/// The coordinator's request for the action. If the node stops or demotes the resource on its own, the request's
/// <c>View</c> is not set.
/// </param>
/// <param name="Prohibitions">The entries of the replicated state that forbid the action.</param>
internal sealed record StartedAction(
    NodeId Node, int Resource, AgentAction Action, ActionRequest Order, IReadOnlyList<Prohibition> Prohibitions)
{
    /// <summary>
    /// For a clone with <c>notify</c>, whether the last notification of this instance was not about this action.
    /// </summary>
    public bool IsUnannounced { get; init; }
}

/// <summary>
/// A coordinator's request for an action. <c>From</c> is the coordinator, and <c>At</c> is when it first sent the
/// request. <c>View</c>, <c>Members</c>, <c>IsQuorate</c> and <c>Remotes</c> describe its view at that time.
/// </summary>
/// <param name="Configuration">The configuration that the coordinator had applied.</param>
internal readonly record struct ActionRequest(
    NodeId From, ViewId View, ulong Token, long At, NodeSet Members, bool IsQuorate,
    ClusterConfiguration? Configuration, NodeSet Remotes = default);

/// <summary>A committed fact that forbids an action: a missing ticket, a ban or a disable.</summary>
/// <param name="Description">A description of the prohibition, worded as a clause for a violation message.</param>
/// <param name="View">The view in which it was logged; not set for a ticket that was never granted.</param>
internal sealed record Prohibition(string Description, bool IsTicket, ViewId View, long Since)
{
    /// <summary>Whether an operator has let nodes continue whose logs lack this prohibition.</summary>
    public bool IsDiscardedByOperator { get; init; }

    /// <summary>
    /// Whether the cause is an attribute that a reboot has cleared, which the log does not record yet.
    /// </summary>
    public bool FollowsFromBoot { get; init; }

    /// <summary>
    /// Whether an already expired ban was submitted to replace this one, and its outcome is not known yet.
    /// </summary>
    public bool MayBeReplaced { get; init; }
}

/// <summary>A copy of the data has become the primary.</summary>
/// <param name="AcknowledgedWrites">How many writes earlier primaries have acknowledged.</param>
/// <param name="ProtectedWrites">
/// How many of those writes are on every copy that a primary has declared fit. With synchronous replication, all of
/// them.
/// </param>
/// <param name="RetainedWrites">How many of the acknowledged writes this copy has.</param>
/// <param name="IsForced">True if an operator has accepted the loss of data.</param>
internal sealed record DataPromotion(
    NodeId Node, int Resource, long AcknowledgedWrites, long ProtectedWrites, long RetainedWrites,
    bool IsForced = false)
{
    /// <summary>
    /// For <c>pgsql</c>, whether an operator has let nodes continue whose logs lack this copy's data status.
    /// </summary>
    public bool IsStatusDiscardedByOperator { get; init; }
}
