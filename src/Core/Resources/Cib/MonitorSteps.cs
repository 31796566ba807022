using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Adds to a plan the steps that start and cancel recurring monitors. A monitor starts with its resource, and is
/// replaced when the resource's role changes. A monitor for the stopped role watches a node on which the resource must
/// not be active.
/// </summary>
/// <remarks>
/// A resource's monitors are told apart by their intervals. Whether a monitor runs now is derived from the node's
/// records of past operations, which are ordered by their call numbers (<c>Call</c>).
/// </remarks>
internal sealed class MonitorSteps(ClusterState state, ActionGraph graph, StepTable table)
{
    /// <summary>The OCF exit code of a resource that runs in the promoted role.</summary>
    private const int RunningPromoted = 8;

    private readonly ParameterChangeDetector _changeDetector = new(state);

    /// <summary>
    /// Adds the monitors that one primitive (a single resource) needs after the plan, and cancels the others.
    /// </summary>
    public void AddMonitors(ResourceSteps steps)
    {
        var instance = steps.Instance;
        var isStarting = steps.Start is { IsPlanned: true };
        // The node on which the resource runs after the plan; null if there is none.
        var finalNode = isStarting ? instance.Target : FindUnchangedNode(steps);
        if (instance.IsBlocked) return;
        var role = GetRoleAfterPlan(steps);
        // Maintenance ends the monitors too; a resource that is only unmanaged is still watched.
        var isUnderMaintenance = finalNode is { IsUnderMaintenance: true } || instance.Meta.GetBoolean("maintenance")
            || state.Options.Maintenance;
        // The quorum policy "stop" does not stop an unmanaged resource, but such a resource gets no new monitor.
        var isUnmanagedWithoutQuorum = !state.HasQuorum && state.Options.QuorumPolicy == QuorumPolicy.Stop
            && !Placement.IsManaged(instance);
        if (!isUnderMaintenance && !isUnmanagedWithoutQuorum) StartMissingMonitors(steps, finalNode, role, isStarting);

        // Cancel monitors only if the plan gives the resource an active role. A stop ends them anyway.
        var willBeActive = instance.NextRole > Role.Stopped;
        if (!willBeActive || instance.IsOrphan) return;
        foreach (var activeNode in instance.RunningOn)
        {
            var isUsable = activeNode is { IsOnline: true, IsUnclean: false, IsStandby: false, IsPending: false }
                && (activeNode.IsRemote || !activeNode.IsShuttingDown);
            if (!isUsable) continue;
            var isLeavingNode = activeNode != (instance.Target ?? finalNode);
            var roleToMonitor = isUnderMaintenance ? Role.Unknown : role; // Unknown cancels all monitors.
            CancelObsoleteMonitors(instance, activeNode, isLeavingNode, roleToMonitor);
        }

        Invariant.That(finalNode is null || instance.IsPrimitive);
    }

    /// <summary>
    /// Adds the configured monitors that will not be running otherwise. After the plan, the resource runs on
    /// <paramref name="node"/>, which is null if it runs nowhere, and has the given <paramref name="role"/>.
    /// </summary>
    private void StartMissingMonitors(ResourceSteps steps, Node? node, Role role, bool isStarting)
    {
        var instance = steps.Instance;
        var operations = instance.Definition.Operations;
        for (var index = 0; index < operations.Count; index++)
        {
            var operation = operations[index];
            if (!Operations.IsRecurring(instance, operation)) continue;
            if (operation.Role == Role.Stopped)
            {
                PlanStoppedRoleMonitors(steps, operation, node ?? instance.Target);
                continue;
            }

            if (node is null || !AppliesToRole(operation.Role, role)) continue;
            var mustStart = isStarting
                || MustRestartMonitorsOn(node)
                || !HasUpToDateMonitor(instance, node, operation.IntervalMs);
            if (!mustStart) continue;
            var monitor = graph.Add("monitor", instance, node, isRequired: true, "recurring", operation.IntervalMs);
            if (isStarting && steps.Start is { } start) ClusterAction.Connect(start, monitor, Link.Order);
            if (steps.Promote is { IsPlanned: true } promote) ClusterAction.Connect(promote, monitor, Link.Order);
        }
    }

    /// <summary>
    /// Whether a node's monitors must be started again, because the node is not online yet or its connection restarts.
    /// The cluster reaches a remote node through a connection resource. A restart of that resource ends the node's
    /// monitors, but a migration does not.
    /// </summary>
    private bool MustRestartMonitorsOn(Node node) => !node.IsOnline
        || (node.Connection is { } connection
            && table.GetSteps(connection) is { Start.IsPlanned: true, IsMigrating: false });

    /// <summary>Returns the node on which the resource keeps running; null if it stops or runs nowhere.</summary>
    private static Node? FindUnchangedNode(ResourceSteps steps)
    {
        Invariant.That(steps.Instance.IsPrimitive);
        if (steps.FindStopOn(steps.Instance.RunningOn.FirstOrDefault()) is { IsRequired: true }) return null;

        // A remote node that is offline counts too, if the plan places its connection resource on some node.
        return steps.Instance.RunningOn.FirstOrDefault(node => !node.IsUnclean
            && (node.IsOnline || node is { Kind: NodeKind.Remote, Connection.Target: not null }));
    }

    private Role GetRoleAfterPlan(ResourceSteps steps) => steps.Instance switch
    {
        var instance when !Placement.IsManaged(instance) => instance.Role,
        { NextRole: Role.Promoted } when !state.HasQuorum && state.Options.QuorumPolicy == QuorumPolicy.Demote =>
            Role.Unpromoted,
        var instance => instance.NextRole,
    };

    /// <summary>Whether a monitor applies to a role. One without a role applies to all but the promoted role.</summary>
    private static bool AppliesToRole(Role monitorRole, Role role) =>
        monitorRole == Role.Unknown ? role != Role.Promoted : monitorRole == role;

    /// <summary>
    /// Whether the node runs a monitor with this interval. Unlike <see cref="HasUpToDateMonitor"/>, this does not ask
    /// whether that monitor is up to date.
    /// </summary>
    private static bool HasRunningMonitor(Instance instance, Node node, long intervalMs)
    {
        Invariant.That(intervalMs > 0);
        var lastChangeCall = FindLastStateChangeCall(instance, node, ignoresRoleChanges: false);
        var operations = instance.Records[node.Index]?.Operations ?? [];
        for (var index = 0; index < operations.Count; index++)
            if (operations[index].IntervalMs == intervalMs && IsRunningMonitor(operations[index], lastChangeCall))
                return true;
        return false;
    }

    /// <summary>
    /// Whether the node already runs the monitor with this interval, and need not restart it because of changed
    /// parameters or an expired failure.
    /// </summary>
    private bool HasUpToDateMonitor(Instance instance, Node node, long intervalMs)
    {
        Invariant.That(intervalMs > 0);
        var lastChangeCall = FindLastStateChangeCall(instance, node, ignoresRoleChanges: false);
        var operations = instance.Records[node.Index]?.Operations ?? [];
        for (var index = 0; index < operations.Count; index++)
        {
            var operation = operations[index];
            if (operation.IntervalMs != intervalMs || !IsRunningMonitor(operation, lastChangeCall)) continue;
            var hasExpiredFailure =
                OperationReplay.HasFailed(operation) && new FailCount(state, instance, node).HasExpired;
            if (hasExpiredFailure) continue;

            // A node that is shutting down does not restart a monitor for changed parameters.
            if (node.IsShuttingDown || !_changeDetector.HasChanged(instance, node, operation)) return true;
        }
        return false;
    }

    /// <summary>
    /// Returns the call number of the operation that put a resource in its current state, which ended all earlier
    /// monitors. With <paramref name="ignoresRoleChanges"/>, promotions and demotions do not count.
    /// </summary>
    private static int FindLastStateChangeCall(Instance instance, Node node, bool ignoresRoleChanges)
    {
        Invariant.That(instance.IsPrimitive);
        var operations = instance.Records[node.Index]?.Operations ?? [];
        var last = int.MinValue;
        for (var index = 0; index < operations.Count; index++)
            if (operations[index].Task is "stop" or "start"
                || (!ignoresRoleChanges && operations[index].Task is "promote" or "demote"))
                last = Math.Max(last, operations[index].Call);
        return last;
    }

    /// <summary>Whether a record is of a recurring monitor that its node is still running.</summary>
    private static bool IsRunningMonitor(OperationRecord operation, int lastChangeCall)
    {
        if (operation is not { IntervalMs: > 0, Task: "monitor", Status: not OperationStatus.Cancelled }) return false;
        var hasResult = operation.Status == OperationStatus.Done
            || operation is { ExitCode: RunningPromoted, Expected: RunningPromoted };

        // A negative call number has yet to be assigned, so such a call is the latest.
        var isAfterLastChange = operation.Call > lastChangeCall || operation.Call < 0;
        return hasResult && isAfterLastChange;
    }

    /// <summary>
    /// Cancels the monitors on a node that are no longer wanted. If the resource stops there, its configured monitors
    /// end with it and need no cancellation. With the role <c>Unknown</c>, no monitor is wanted.
    /// </summary>
    private void CancelObsoleteMonitors(Instance instance, Node node, bool isLeavingNode, Role role)
    {
        Invariant.That(instance.RunningOn.Contains(node));
        var wantsAnyMonitor = role != Role.Unknown;
        var operations = instance.Definition.Operations;
        var lastChangeCall = FindLastStateChangeCall(instance, node, ignoresRoleChanges: true);
        var recorded = instance.Records[node.Index]?.Operations ?? [];
        for (var i = 0; i < recorded.Count; i++)
        {
            var runningMonitor = recorded[i];
            if (!IsRunningMonitor(runningMonitor, lastChangeCall)) continue;

            // A monitor is configured if an enabled one has its interval, and wanted if that one also fits the role.
            var isConfigured = false;
            var isWanted = false;
            for (var index = 0; index < operations.Count; index++)
            {
                if (operations[index] is not { Name: "monitor", Enabled: true } operation
                    || operation.IntervalMs != runningMonitor.IntervalMs) continue;
                isConfigured = true;
                isWanted |= wantsAnyMonitor && operation.Role != Role.Stopped && AppliesToRole(operation.Role, role);
            }

            if (isWanted || (isLeavingNode && isConfigured)) continue;
            // The monitor is configured for another role. If its parameters have changed too, Pacemaker treats it as
            // ended and plans no cancellation, and so does Ocf.
            if (isConfigured && wantsAnyMonitor && _changeDetector.HasChanged(instance, node, runningMonitor)) continue;
            // A monitor that is no longer configured is cancelled only with the option stop-orphan-actions.
            if (isConfigured || state.Options.StopOrphanActions)
                graph.Add(
                    "cancel", instance, node, isRequired: true, "no longer configured", runningMonitor.IntervalMs);
        }
    }

    /// <summary>
    /// Starts a monitor for the stopped role on each node where the resource will not run, and cancels it on the node
    /// where it will.
    /// </summary>
    private void PlanStoppedRoleMonitors(ResourceSteps steps, OperationDefinition operation, Node? activeNode)
    {
        var instance = steps.Instance;
        Invariant.That(operation.Role == Role.Stopped);
        // Skip a clone whose instances are interchangeable: the monitor could not tell this stopped instance from
        // another one that rightly runs on the node.
        if (instance.EnclosingClone is { CloneSettings.IsUnique: false }) return;
        foreach (var node in state.Nodes)
        {
            var isReachable = node is { IsOnline: true, IsUnclean: false, IsPending: false };
            if (!node.IsAvailable && !isReachable) continue;
            var monitorKeepsRunning = HasRunningMonitor(instance, node, operation.IntervalMs)
                && steps.FindStopOn(node) is not { IsPlanned: true };
            if (node == activeNode && monitorKeepsRunning)
                graph.Add("cancel", instance, node, isRequired: true, "active there", operation.IntervalMs);
            if (node != activeNode && !monitorKeepsRunning)
                graph.Add("monitor", instance, node, isRequired: true, "must stay stopped there", operation.IntervalMs);
        }
    }
}
