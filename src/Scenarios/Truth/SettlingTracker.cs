using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Determines when past events can no longer justify an action of the cluster. The checkers demand a cause for each
/// stop of a resource, such as a fault. A cluster may react to a cause long afterwards: when it regains quorum, when
/// fencing has ended, or after a slow agent. But once it has <em>settled</em>, by being healthy and idle for some time,
/// nothing has kept it from reacting. That moves the <c>Horizon</c> forward, and a later stop needs a cause after the
/// horizon.
/// </summary>
internal sealed class SettlingTracker
{
    /// <summary>How long a decision may be in progress, as a multiple of <c>token</c> plus <c>consensus</c>.</summary>
    public const int DecisionWindowFactor = 5;

    // The agent actions in progress, except recurring monitors.
    private readonly List<(NodeId Node, int Resource, long Deadline)> _actions = [];

    // The recurring monitors under way, and those that have just ended.
    private readonly List<(NodeId Node, int Resource, long Began, long Until)> _monitors = [];

    // How long a decision may be in progress, in ticks.
    private long _decisionWindowTicks;

    // The last time at which an agent action ended or a fencing made progress.
    private long _lastActivityAt;
    private long _lastFencingCount;

    // Since when the cluster has been calm (see IsCalm), and since when it has also had all its nodes and no faulty
    // agent or power switch. Each is null while that does not hold.
    private long? _calmSince;
    private long? _fullyHealthySince;

    public long Now { get; private set; }

    /// <summary>Anything that ended before this time no longer counts as a cause.</summary>
    public long Horizon { get; private set; }

    /// <summary>
    /// Like <c>Horizon</c>, but advances only while no node is absent and no agent or power switch is faulty.
    /// </summary>
    public long FullyHealthyHorizon { get; private set; }

    /// <summary>When a fault of some resource agent was last in force; -1 for never.</summary>
    public long AgentBrokenAt { get; private set; } = -1;

    private bool IsAgentBroken { get; set; }

    /// <summary>Returns whether something that ended at this time still counts as a cause.</summary>
    public bool IsRecent(long time) => time >= Horizon;

    /// <summary>
    /// Sets the time, and moves the horizons forward if the cluster has been calm and idle for long enough.
    /// </summary>
    public void Advance(long now)
    {
        if (now == Now) return;
        Now = now;
        var busyUntil = _lastActivityAt;
        var newHorizon = GetOldestPendingDecisionTime(now) - _decisionWindowTicks;
        foreach (var action in _actions) busyUntil = Math.Max(busyUntil, action.Deadline);

        // The cluster must have been idle and calm since before the new horizon. A null "since" compares as false.
        if (busyUntil >= newHorizon) return;
        if (_calmSince < newHorizon) Horizon = Math.Max(Horizon, newHorizon);
        if (_fullyHealthySince < newHorizon) FullyHealthyHorizon = Math.Max(FullyHealthyHorizon, newHorizon);
    }

    /// <param name="timeout">How long the action counts as running if its daemon dies before it ends.</param>
    public void OnActionBegins(NodeId node, int resource, long now, TimeSpan timeout)
    {
        OnActionEnds(node, resource, now);
        _actions.Add((node, resource, now + timeout.Ticks));
    }

    public void OnActionEnds(NodeId node, int resource, long now)
    {
        Advance(now);
        _actions.RemoveAll(each => (each.Node, each.Resource) == (node, resource) || each.Deadline < now);
        _lastActivityAt = now;
    }

    public void OnMonitorBegins(NodeId node, int resource, long now, TimeSpan timeout)
    {
        Advance(now);
        _monitors.Add((node, resource, now, now + timeout.Ticks));
    }

    /// <summary>
    /// Records the end of a monitor. A stop that has waited for the monitor needs a moment to begin. So the monitor
    /// stays in <c>_monitors</c> for a further time equal to its duration, but for at most one second.
    /// </summary>
    public void OnMonitorEnds(NodeId node, int resource, long now)
    {
        var index = _monitors.Count - 1;
        while (index >= 0 && (_monitors[index].Node, _monitors[index].Resource) != (node, resource)) index--;
        if (index < 0) return;
        var began = _monitors[index].Began;
        _monitors[index] = (node, resource, began, now + Math.Min(now - began, TimeSpan.TicksPerSecond));
    }

    /// <summary>Advances the time, and reassesses whether the cluster is calm and fully healthy.</summary>
    /// <param name="truth">The real state of the run.</param>
    /// <param name="changed">The aspects of that state that have changed since the last call.</param>
    /// <param name="commands">The operators' commands so far.</param>
    public void Update(ITruth truth, Aspect changed, CommandHistory commands)
    {
        Advance(truth.Now);
        // Raised events and operators' activity alone change nothing that is examined below.
        var relevantChanges = changed & ~(Aspect.Raised | Aspect.Operators);
        if (relevantChanges == 0) return;
        _decisionWindowTicks =
            DecisionWindowFactor * (truth.Cluster.Timing.Token + truth.Cluster.Timing.Consensus).Ticks;
        if (_lastFencingCount != truth.Fencing.Count)
        {
            _lastFencingCount = truth.Fencing.Count;
            _lastActivityAt = Now;
        }

        // IsAgentBroken still has its previous value, so a fault that has just ended counts as lasting until now.
        if (IsAgentBroken) AgentBrokenAt = Now;
        IsAgentBroken = truth is IExactTruth exact && exact.IsAnyAgentBroken();
        var nodes = truth.Cluster.AllNodes - truth.RemovedNodes;
        var up = nodes.Where(truth.IsUp);
        var participating = up - FindFencedOutsiders(truth, up);
        var isCalm =
            !commands.IsAnyUnmanaged && !HasFaultyEssentialDevice(truth)
                && IsCalm(truth, participating, nodes - participating);
        var isFullyHealthy = isCalm && participating == nodes && !IsAgentBroken && truth.AreSwitchesHealthy;
        _calmSince = isCalm ? _calmSince ?? Now : null;
        _fullyHealthySince = isFullyHealthy ? _fullyHealthySince ?? Now : null;
    }

    /// <summary>
    /// Returns the start time of the oldest running monitor, or now. A stop waits for a running monitor, so it may have
    /// been decided when that monitor began, and is judged by the causes of that time
    /// (scenario `a-stop-may-wait-for-a-slow-monitor`). Also forgets the monitors that have expired.
    /// </summary>
    private long GetOldestPendingDecisionTime(long now)
    {
        for (var i = _monitors.Count - 1; i >= 0; i--)
            if (_monitors[i].Until < now) _monitors.RemoveAt(i);
        return _monitors.Count == 0 ? now : _monitors[0].Began;
    }

    /// <summary>
    /// Returns the nodes that still run although the quorate nodes have fenced them, and that cannot rejoin because
    /// they are frozen or cut off. Such a node disturbs the cluster no more than a node that is off.
    /// </summary>
    private static NodeSet FindFencedOutsiders(ITruth truth, NodeSet up)
    {
        var quorate = (up - truth.FrozenNodes).Where(truth.Quorate);
        var quorateMembers = quorate - truth.RemoteNodes;
        if (truth is not IServiceTruth serviceTruth || quorate == up || quorateMembers.IsEmpty) return NodeSet.Empty;
        var fenced = (up - quorate) & serviceTruth.KnownOffOn(quorateMembers.Lowest);
        return fenced.Where(node => truth.FrozenNodes.Contains(node) || IsCutOffFromQuorum(node));

        bool IsCutOffFromQuorum(NodeId node) => quorate.Where(other => truth.AreCutForGood(node, other)) == quorate;
    }

    /// <summary>
    /// Returns whether a faulty fence device keeps the cluster from settling. A power switch matters only during
    /// fencing, but a node depends on its watchdog and its storage device at all times.
    /// </summary>
    private static bool HasFaultyEssentialDevice(ITruth truth) =>
        !truth.AreSwitchesHealthy && truth.Cluster.Fencing.Any(
            device => (device.IsWatchdog || device.LeavesPower) && !truth.IsDeviceHealthy(device.Index));

    /// <summary>
    /// Returns whether the running nodes are healthy, share one quorate view, and wait for no absent node.
    /// </summary>
    private static bool IsCalm(ITruth truth, NodeSet participating, NodeSet absent)
    {
        var exact = truth as IExactTruth;
        var properties = truth.Cluster.Properties;
        if ((participating - truth.RemoteNodes).IsEmpty || properties.MaintenanceMode) return false;
        foreach (var node in participating)
        {
            if (!truth.Quorate(node) || !truth.IsWell(node) || !truth.HasStorage(node)) return false;
            if (exact is not null && IsImpairedOrLeaving(exact, node)) return false;
            foreach (var other in participating - node)
                if (!truth.AreInContact(node, other))
                    return false;
        }

        foreach (var node in participating | absent)
            if (exact?.IsInMaintenance(node) == true)
                return false;
        foreach (var node in absent)
            if (IsAwaitedByCluster(truth, node)) return false;
        // The cluster is not calm while a fencing is pending, for two reasons. A node with a watchdog is off long
        // before the others may rely on that, and moves wait until then. And the fencing of a running member whose stop
        // has failed may wait for a faulty device.
        foreach (var node in participating | absent)
            if ((truth as IServiceTruth)?.FencingDecidedAt(node) is not null) return false;
        return truth.HaveOneView(participating - truth.RemoteNodes, truth.RemoteNodes);
    }

    /// <summary>Returns whether the node is impaired, or has been allowed to leave the cluster.</summary>
    private static bool IsImpairedOrLeaving(IExactTruth truth, NodeId node)
    {
        // Each time is null while the node has a fault of its own. WellSince is also null without good links to a
        // majority, and FaultlessSince without good links to all running nodes. Either is enough to be unimpaired.
        var isImpaired = truth.WellSince(node) is null && truth.FaultlessSince(node) is null;
        return isImpaired || truth.IsLetGo(node);
    }

    /// <summary>
    /// Returns whether the cluster waits for an absent node. A node that left cleanly may keep its resources, by the
    /// shutdown lock or by detaching. Any other node that is down must be fenced.
    /// </summary>
    private static bool IsAwaitedByCluster(ITruth truth, NodeId node)
    {
        var properties = truth.Cluster.Properties;
        if (truth is IExactTruth exact && exact.IsLetGo(node))
            return properties.ShutdownLock || exact.Detached.Contains(node);
        return properties.FencingEnabled && !truth.Fenced(node) && !truth.IsUp(node);
    }
}
