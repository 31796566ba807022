using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// What only a world can know that sees all its machines at one instant, and into them. An invariant whose checker
/// needs it is undecided elsewhere.
/// </summary>
public interface IExactTruth : IProgramTruth
{
    /// <summary>How long the actions of the resource agents take.</summary>
    AgentModels Agents => new();

    /// <summary>The nodes whose last attempt to register on the disk of that poison pill met a fault of it.</summary>
    NodeSet UnregisteredOn(int device) => NodeSet.Empty;

    /// <summary>Whether the node has ever tried to read the disk of that poison pill.</summary>
    bool HasRead(int device, NodeId node) => true;

    /// <summary>The cluster file that the node has applied last.</summary>
    ClusterConfiguration FileOn(NodeId node) => Cluster;

    /// <summary>A cluster file with the votes that the view names.</summary>
    ClusterConfiguration VotesOf(View view) => Cluster;

    /// <summary>What clients have been told of their locks.</summary>
    LockLedger Locks { get; }

    /// <summary>What the stores of clients have done with their transactions.</summary>
    TransactionLedger Transactions { get; }

    /// <summary>
    /// Of a clone with <c>notify</c>: how many changes of its instances another instance did not hear of in time.
    /// </summary>
    int MissedNews(int resource);

    /// <summary>The number of the change of the configuration that the node has applied last.</summary>
    int ChangeOn(NodeId node);

    /// <summary>
    /// How often clients on the node have lost their connection, a lock or a session, in all incarnations.
    /// </summary>
    int OustedOn(NodeId node);

    /// <summary>On how many nodes a resource runs whose agent has yet to apply a changed parameter.</summary>
    int Outdated(int resource);

    /// <summary>Whether that node coordinates, and has a step for the group that is not done.</summary>
    bool IsChanging(int group, NodeId coordinator);

    /// <summary>How many answers wait for the client on a node that has most of them.</summary>
    int UnreadOn(NodeId node);

    /// <summary>How many calls were lost in the present incarnation of a node, because clients did not read.</summary>
    int LossesOn(NodeId node);

    /// <summary>How many branches are prepared in the store of a node; zero while it is down.</summary>
    int PreparedOn(NodeId node);

    /// <summary>The keys of all orders whose clients were told that they are done.</summary>
    IReadOnlySet<string> OrdersDone { get; }

    /// <summary>The nodes from which a command that is in force, or a recent one, may take the group.</summary>
    NodeSet OrderedOff(int group);

    /// <summary>Whether an operator has ordered that the present incarnation of the node be fenced.</summary>
    bool IsOrderedFenced(NodeId node) => false;

    /// <summary>The attributes and tickets in the node's copy of the replicated state; null if unknown.</summary>
    IReadOnlyList<AttributeValue>? AttributesOn(NodeId node) => null;

    /// <summary>The last command wants the group to run, but an earlier one may take effect after it.</summary>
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

    /// <summary>Whether an action has begun with the fault that this instance of a verb has set.</summary>
    internal bool HasAgentFaultShown(object cause) => true;

    /// <summary>Whether an action of a resource agent is under way on the node.</summary>
    internal bool RunsAgent(NodeId node) => true;

    /// <summary>Whether failures ban the resource from the node: a fatal one, or as many as its threshold.</summary>
    bool IsBarred(int resource, NodeId node) => MayRun(resource, node) != true;

    /// <summary>Whether a fault of its agent is in force on some node.</summary>
    bool IsAgentBroken(int resource) => false;

    /// <summary>The same of any resource. This is asked after each change, so a world should not search them.</summary>
    internal bool IsAnyAgentBroken() => Enumerable.Range(0, ResourceCount).Any(IsAgentBroken);

    /// <summary>Whether a stop has ever failed there.</summary>
    bool HasFailedStop(NodeId node) => HasFailedAction(node);

    /// <summary>
    /// When the link between the two was last faulty while only a loss below 50 % on its other links showed that
    /// <paramref name="peer"/> was at fault; null for never.
    /// </summary>
    long? LookedAlikeAt(NodeId node, NodeId peer) => null;

    /// <summary>How many times its daemon was started.</summary>
    int LifeOf(NodeId node);

    /// <summary>Did it leave in good order, or was it let go in its present incarnation?</summary>
    bool IsLetGo(NodeId node);

    /// <summary>Since when it has power, a healthy disk and an unhampered daemon; null if it has not.</summary>
    long? SoundSince(NodeId node);

    /// <summary>
    /// Since when it has been sound, with links to a majority at least as good as theirs; null if it is not.
    /// </summary>
    long? WellSince(NodeId node);

    /// <summary>Since when it has been sound, with no faulty link to a running node; null if it is not.</summary>
    long? FaultlessSince(NodeId node) => WellSince(node);

    /// <summary>Did an action of a resource agent fail there?</summary>
    bool HasFailedAction(NodeId node);

    bool IProgramTruth.OwesAnswers(NodeId node) =>
        WellSince(node) is not null
        || (Exemptions.Quorums.Winners is { MayBePair: false } due && due.Calm.Contains(node));
}
