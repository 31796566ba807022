using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// The ground truth of a run, which checkers and meters use in the simulator and in the lab: the facts that conditions
/// query, and the details behind them. Times are in ticks since the run began.
/// </summary>
public interface ITruth : IFacts
{
    /// <summary>
    /// The resources that have begun to start or have arrived on a node since the last check. The list may contain
    /// others too.
    /// </summary>
    IReadOnlyList<int> ChangedResources => [.. Enumerable.Range(0, ResourceCount)];

    ClusterConfiguration Cluster { get; }

    long Now { get; }

    FencingHistory Fencing { get; }

    /// <summary>
    /// The exemption log, one instance for the whole run. By default every exemption is granted without being recorded.
    /// </summary>
    ExemptionLog Exemptions => new();

    /// <summary>
    /// The record of when each service was available to its clients. Implementations return one instance for the whole
    /// run.
    /// </summary>
    internal ServiceAvailability Availability => new();

    /// <summary>The machines that answer clients on the network: they run, and have their cable and route.</summary>
    internal NodeSet ReachableNodes => Nodes.Where(HasPower);

    /// <summary>The nodes that are paused or suspended. They serve no client, but keep what they hold.</summary>
    internal NodeSet FrozenNodes => NodeSet.Empty;

    /// <summary>The nodes that are known to be under maintenance.</summary>
    internal NodeSet InMaintenance => this is IExactTruth exact ? Nodes.Where(exact.IsInMaintenance) : NodeSet.Empty;

    /// <summary>The nodes whose daemon is about to start without a further step.</summary>
    NodeSet Booting => NodeSet.Empty;

    /// <summary>Whether an operator has given a command, or a workload has connected a client, in this run.</summary>
    bool HasRequests => true;

    /// <summary>
    /// The views installed since the checkers last ran. One node may have installed several in a cascade.
    /// </summary>
    IReadOnlyList<InstalledView> NewlyInstalled { get; }

    /// <summary>The client wait times of each workload. Empty if there is no workload.</summary>
    IReadOnlyList<IClientTimes> Clients { get; }

    /// <summary>Whether all power switches work.</summary>
    bool AreSwitchesHealthy { get; }

    /// <summary>
    /// A sentence about the first operator command that was not answered in time or was answered twice, or null if
    /// there is none.
    /// </summary>
    string? WrongAnswer { get; }

    /// <summary>Returns whether the fence device with that index works.</summary>
    bool IsDeviceHealthy(int device) => AreSwitchesHealthy;

    /// <summary>Returns what really happens to the resource with that index, such as where it runs.</summary>
    ResourceTruth Resource(int resource);

    /// <summary>
    /// Returns the state of the resource's promoted role, tracked as if it were a resource that starts and stops.
    /// </summary>
    ResourceTruth Promotion(int resource);

    /// <summary>
    /// Returns when the machine lost its power, its daemon, its responsiveness or a connection. Null while it has them
    /// all.
    /// </summary>
    TimeSpan? TroubledSince(NodeId node);

    /// <summary>
    /// Returns whether the node is healthy: its daemon runs, and no fault impairs the daemon or the disk.
    /// </summary>
    bool IsWell(NodeId node);

    /// <summary>
    /// Returns the number of the disk that a node used in that incarnation. Disks are numbered in the order in which
    /// the node got them.
    /// </summary>
    int DiskOf(NodeId node, ulong incarnation);

    /// <summary>Returns the newest protocol level supported by the release that the node last started.</summary>
    int NewestLevelOf(NodeId node);

    /// <summary>Returns whether the link between the two nodes is free of faults in both directions.</summary>
    bool AreInContact(NodeId left, NodeId right);

    /// <summary>Returns whether the two nodes cannot communicate until a fault is repaired.</summary>
    bool AreCutForGood(NodeId left, NodeId right);

    /// <summary>
    /// Returns whether the group should run, according to the configuration or an operator's command.
    /// </summary>
    bool IsWanted(int group);

    /// <summary>
    /// Returns whether the node might be on standby. That is possible even after an operator has ended the standby: if
    /// both halves of a two-node cluster continue, each numbers the commands independently, and one of two conflicting
    /// commands is lost when they merge.
    /// </summary>
    bool MayBeStandby(NodeId node);

    /// <summary>Whether an operator has banned the group of the resource from the node, until <c>unmove</c>.</summary>
    bool MayBeBanned(int resource, NodeId node) => false;

    /// <summary>
    /// Like <c>MayBeBanned</c>, but only for a ban without a lifetime, and only until <c>unmove</c> is issued.
    /// </summary>
    bool IsBanned(int resource, NodeId node) => MayBeBanned(resource, node);

    /// <summary>
    /// Returns whether nothing keeps the resource from running on the node: its agent has no fault, and no action has
    /// failed in the node's current incarnation. Null if the test environment cannot tell.
    /// </summary>
    bool? MayRun(int resource, NodeId node);

    /// <summary>The nodes on which a resource runs with other parameters than are configured.</summary>
    NodeSet OutdatedOn(int resource) => NodeSet.Empty;

    /// <summary>The nodes on which a managed resource runs although they have applied its deletion.</summary>
    NodeSet OrphanedOn(int resource) => NodeSet.Empty;

    /// <summary>Whether a node, in its present incarnation, may have failed to stop that resource.</summary>
    bool MayBeStuck(int resource, NodeId node);
}
