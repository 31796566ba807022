using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// The facts that require seeing the internals of all machines at one instant, which only the simulator can. In other
/// test environments, an invariant whose checker needs these facts is undecided.
/// </summary>
/// <remarks>
/// The checkers of invariants read these facts. Resources, groups and devices are identified by their indices in the
/// cluster file. A member's body is only a default, for an implementation that does not track that fact.
/// </remarks>
public interface IExactTruth : IProgramTruth
{
    /// <summary>How long the actions of the resource agents take.</summary>
    AgentModels Agents => new();

    /// <summary>
    /// Returns the nodes whose last attempt to register on that poison-pill disk failed because of a disk fault.
    /// </summary>
    NodeSet UnregisteredOn(int device) => NodeSet.Empty;

    /// <summary>Returns whether the node has ever tried to read that poison-pill disk.</summary>
    bool HasRead(int device, NodeId node) => true;

    /// <summary>The cluster file that the node has applied last.</summary>
    ClusterConfiguration FileOn(NodeId node) => Cluster;

    /// <summary>Returns a cluster file with the vote assignment that the view refers to.</summary>
    ClusterConfiguration VotesOf(View view) => Cluster;

    /// <summary>The record of the lock grants that clients have received.</summary>
    LockLedger Locks { get; }

    /// <summary>What the stores of clients have done with their transactions.</summary>
    TransactionLedger Transactions { get; }

    /// <summary>
    /// For a clone with <c>notify</c>, returns the number of missed notifications: changes of one instance that were
    /// not reported in time to another instance.
    /// </summary>
    int MissedNews(int resource);

    /// <summary>Returns the number of the last configuration revision that the node has applied.</summary>
    int ChangeOn(NodeId node);

    /// <summary>
    /// How often clients on the node have lost their connection, a lock or a session, in all incarnations.
    /// </summary>
    int OustedOn(NodeId node);

    /// <summary>
    /// Returns the number of nodes on which the resource runs and its agent has yet to apply a changed parameter.
    /// </summary>
    int Outdated(int resource);

    /// <summary>Returns whether the node is the coordinator and has an unfinished action for the group.</summary>
    bool IsChanging(int group, NodeId coordinator);

    /// <summary>Returns the largest number of unread responses that any one client on the node has.</summary>
    int UnreadOn(NodeId node);

    /// <summary>How many calls were lost in the present incarnation of a node, because clients did not read.</summary>
    int LossesOn(NodeId node);

    /// <summary>
    /// Returns how many branches of distributed transactions are prepared in the node's store; zero while it is down.
    /// </summary>
    int PreparedOn(NodeId node);

    /// <summary>The keys of all commands that were reported to their clients as done.</summary>
    IReadOnlySet<string> OrdersDone { get; }

    /// <summary>Returns the nodes off which an operator's current or recent command may move the group.</summary>
    NodeSet OrderedOff(int group);

    /// <summary>Returns whether an operator has commanded that the node's current incarnation be fenced.</summary>
    bool IsOrderedFenced(NodeId node) => false;

    /// <summary>The attributes and tickets in the node's copy of the replicated state; null if unknown.</summary>
    IReadOnlyList<AttributeValue>? AttributesOn(NodeId node) => null;

    /// <summary>
    /// Returns whether it is uncertain that the group should run. That is so if an operator's earlier command may still
    /// take effect after the last command, or if the last command may have been lost.
    /// </summary>
    bool IsWantedInDoubt(int group) => false;

    /// <summary>The node's date, in seconds since 1970; null if unknown.</summary>
    long? DateOn(NodeId node) => null;

    /// <summary>The nodes that began to detach, and have not adopted their resources since.</summary>
    NodeSet Detached => NodeSet.Empty;

    bool IsInMaintenance(NodeId node) => false;

    /// <summary>
    /// Whether a running node has <c>maintenance-mode</c>, which an edit may have set since the start.
    /// </summary>
    internal bool IsClusterInMaintenance => Cluster.Properties.MaintenanceMode;

    /// <summary>
    /// Returns whether an agent action has started while an injected fault applied to it. <paramref name="cause"/> is
    /// the scenario's verb (the action of a step) that injected the fault.
    /// </summary>
    internal bool HasAgentFaultTakenEffect(object cause) => true;

    /// <summary>Whether an action of a resource agent is under way on the node.</summary>
    internal bool IsAgentRunning(NodeId node) => true;

    /// <summary>
    /// Returns whether the resource is banned from the node, by a fatal failure or because its fail count has reached
    /// the threshold.
    /// </summary>
    bool IsBarred(int resource, NodeId node) => MayRun(resource, node) != true;

    /// <summary>Returns whether a fault of the resource's agent is in force on some node.</summary>
    bool IsAgentBroken(int resource) => false;

    /// <summary>
    /// Like <c>IsAgentBroken</c>, for any resource. This is called after each change, so implementations should avoid
    /// scanning all resources.
    /// </summary>
    internal bool IsAnyAgentBroken() => Enumerable.Range(0, ResourceCount).Any(IsAgentBroken);

    /// <summary>Returns whether the stop of a resource has ever failed on the node.</summary>
    bool HasFailedStop(NodeId node) => HasFailedAction(node);

    /// <summary>
    /// Returns the last time at which the cluster could not be expected to tell whether <paramref name="node"/> or
    /// <paramref name="peer"/> was to blame for a faulty link between them. Null if that was never so.
    /// </summary>
    /// <remarks>
    /// The two cannot be told apart while the only evidence against the peer is a packet loss below 50 % on the peer's
    /// other links.
    /// </remarks>
    long? LookedAlikeAt(NodeId node, NodeId peer) => null;

    /// <summary>Returns the node's incarnation: how many times its daemon was started.</summary>
    int LifeOf(NodeId node);

    /// <summary>
    /// Returns whether the node has left cleanly, or was allowed to leave in its current incarnation.
    /// </summary>
    bool IsLetGo(NodeId node);

    /// <summary>
    /// Returns since when the node has been sound: it has power, a healthy disk and an unimpaired daemon. Null if it is
    /// not sound.
    /// </summary>
    long? SoundSince(NodeId node);

    /// <summary>
    /// Returns since when the node has been both sound (see <see cref="SoundSince"/>) and well connected, or null if it
    /// is not now. A node is well connected if its links to a majority of the nodes are no worse than the links that
    /// those nodes have themselves.
    /// </summary>
    long? WellSince(NodeId node);

    /// <summary>
    /// Returns since when the node has been sound, with no faulty link to a running node. Null if that does not hold
    /// now.
    /// </summary>
    long? FaultlessSince(NodeId node) => WellSince(node);

    /// <summary>Returns whether an action of a resource agent has failed on the node.</summary>
    bool HasFailedAction(NodeId node);

    // A node must answer its clients in two cases: if it is sound and well connected, or if it is in a quorate view
    // that no fault affects. The second case does not count while the quorum rule two-node may be in force.
    bool IProgramTruth.OwesAnswers(NodeId node) =>
        WellSince(node) is not null
        || (Exemptions.Quorums.ExpectedWinners is { MayBeTwoNode: false } expectedWinners
            && expectedWinners.FaultFreeMembers.Contains(node));
}
