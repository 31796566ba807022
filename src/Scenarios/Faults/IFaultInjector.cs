using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// The operations that the steps of a scenario can perform on a cluster from outside, and the queries that they need
/// beyond <see cref="IFacts"/>. The simulator and the lab implement it. An implementation that cannot perform an
/// operation declares so before the run, and is never asked for it.
/// </summary>
/// <remarks>
/// The "cluster process" is a node's Ocf daemon. In the run's timeline, the implementation reports what happens to a
/// machine, and the step reports what the scenario or an operator does.
/// </remarks>
internal interface IFaultInjector
{
    /// <summary>The links between the nodes, and their current faults.</summary>
    NetworkLinks Cables { get; }

    /// <summary>The state that the operators have requested so far, by which the checkers judge the cluster.</summary>
    OperatorIntent OperatorIntent { get; }

    /// <summary>Changes the cluster file during the run.</summary>
    IClusterEditor Editor { get; }

    /// <summary>The disaster recovery commands of <c>ocf cluster</c>.</summary>
    IRecoveryCommands Recovery { get; }

    /// <summary>Kills the cluster process. The machine and its resources keep running.</summary>
    void Kill(NodeId node, string reason);

    /// <summary>Starts the cluster process, if the machine is on and it does not run.</summary>
    void Start(NodeId node);

    /// <summary>Kills one of the running resource agents at random; does nothing if none is running.</summary>
    void KillAgent(NodeId node);

    /// <summary>Switches the machine off at once.</summary>
    /// <param name="keepsUnsynced">Whether writes that were not synced reach the disk nevertheless.</param>
    void CutPower(NodeId node, string reason, bool keepsUnsynced = false);

    /// <summary>The machine boots and starts its cluster process. One that is suspended wakes up.</summary>
    /// <param name="bootTime">How long it takes to boot; null for the usual time.</param>
    void PowerOn(NodeId node, SpanDistribution? bootTime = null);

    /// <summary>Freezes the cluster process, as SIGSTOP does.</summary>
    void Pause(NodeId node);

    /// <summary>Ends a <see cref="Pause"/>.</summary>
    void Resume(NodeId node);

    /// <summary>Freezes the whole machine.</summary>
    void Suspend(NodeId node);

    /// <summary>Ends a <see cref="Suspend"/>.</summary>
    void Wake(NodeId node);

    /// <summary>Makes the cluster process slow.</summary>
    /// <param name="latency">How long the cluster process needs for each input; null for no time at all.</param>
    void SlowDown(NodeId node, SpanDistribution? latency);

    /// <summary>Makes the node's clock jump by the offset.</summary>
    void SetClock(NodeId node, TimeSpan offset);

    /// <summary>Makes the clock gain that many microseconds per second. Returns the previous drift.</summary>
    long DriftClock(NodeId node, long ppm);

    /// <summary>Stops the node's clocks until they have been thawed as often as they were frozen.</summary>
    void FreezeClock(NodeId node);

    void ThawClock(NodeId node);

    void SetDiskFault(NodeId node, DiskFaultKind kind, SpanDistribution latency);

    /// <summary>Ends the cluster process, if it runs, and puts in another disk.</summary>
    /// <param name="kind">Replaced, reinstalled or rolled back.</param>
    void ReplaceDisk(NodeId node, Action onDone, DiskFaultKind kind = DiskFaultKind.Replaced);

    /// <summary>Saves the disk's content, to which <see cref="ReplaceDisk"/> can later roll back.</summary>
    void SnapshotDisk(NodeId node);

    /// <summary>Injects a fault into a power switch. Returns an action that ends it.</summary>
    /// <param name="device">Index in <c>ClusterConfiguration.Fencing</c>.</param>
    Action BreakSwitch(int device, DeviceFault fault);

    /// <summary>
    /// Injects a fault into an arbiter, a quorum disk or the heuristics. Returns an action that ends it.
    /// </summary>
    Action BreakWitness(WitnessFault fault);

    /// <summary>
    /// Makes the other sites, which compete with this cluster for tickets, do something. Returns an action that ends
    /// it.
    /// </summary>
    Action ActAtOtherSites(OtherSiteAction act);

    /// <summary>Starts a copy of the cluster. Returns an action that switches it off.</summary>
    Action CopyCluster(ClusterCopyKind kind);

    /// <summary>Injects a fault into a resource's agent. Returns an action that ends it.</summary>
    Action BreakAgent(NodeSet nodes, AgentFault fault);

    /// <summary>Injects a fault into the copies of a database on those nodes. Returns an action that ends it.</summary>
    Action BreakDatabase(NodeSet nodes, int resource, DatabaseFault fault);

    /// <summary>Asks for an operation on a replicated database, as an operator would.</summary>
    /// <param name="goal">What the operation is to achieve; null to cancel it.</param>
    void SetDatabaseGoal(int resource, DatabaseGoal? goal);

    /// <summary>Makes the resource itself crash on the node, whatever its agent believes.</summary>
    void EndResource(NodeId node, int resource);

    /// <summary>Starts adding a node, removing a node, or rotating the cluster key.</summary>
    /// <param name="node">The node to add or remove, or the node at which to request a key rotation.</param>
    void RunProcedure(Changes.ProcedureKind procedure, NodeId node);

    void CancelProcedure(NodeId node);

    /// <summary>Erases the node's machine once the node is removed, and reports that to the cluster.</summary>
    void WipeRemovedNode(NodeId node);

    /// <summary>Acts on an instance of a resource by hand, bypassing the cluster.</summary>
    void RunManualAction(NodeId node, int resource, ManualAction action);

    /// <summary>Sends an operator's command to a node that can accept it.</summary>
    /// <param name="subject">Index of the resource or group, for the commands about one.</param>
    /// <param name="lifetime">How long a move or a ban lasts; zero for no limit.</param>
    void SendCommand(OperatorAction action, NodeId node, int subject, TimeSpan lifetime = default);

    /// <summary>
    /// Sends a message from a local client to a component of its node. A node that is down does not receive it.
    /// </summary>
    void SendCommand(NodeId node, Message command);

    /// <summary>Installs the newest release of the program; the next start of the cluster process runs it.</summary>
    void Upgrade(NodeId node);

    /// <summary>An operator's client makes one request at a node.</summary>
    /// <param name="onAnswer">Gets null if the node is down, or ends before it answers.</param>
    void SendRequest(NodeId node, ClientRequest request, Action<ClientAnswer?> onAnswer);

    /// <summary>
    /// Returns a number that changes with each incarnation of the cluster process, and when the process ends.
    /// </summary>
    int GetIncarnation(NodeId node);

    /// <summary>Returns whether the node's cluster process is running and no fault affects it.</summary>
    bool IsHealthy(NodeId node);

    /// <summary>
    /// Returns whether the machine has power and has finished booting, whatever the state of the cluster process.
    /// </summary>
    bool HasBooted(NodeId node);

    /// <summary>
    /// Returns whether the data on the node's disk is damaged, so that the cluster process may never start again.
    /// </summary>
    bool IsStoreDamaged(NodeId node);
}
