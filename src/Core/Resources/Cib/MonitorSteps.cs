using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Plans recurring monitors: starts them with their resource, and replaces them when its role changes. Monitors for the
/// stopped role watch the nodes on which a resource must not be active.
/// </summary>
internal sealed class MonitorSteps(ClusterState state, ActionGraph graph, StepTable table)
{
    /// <summary>The OCF exit code of a resource that runs in the promoted role.</summary>
    private const int RunningPromoted = 8;

    private readonly ParameterChanges _changes = new(state);

    /// <summary>Adds the monitors that one primitive needs after the plan, and cancels the others.</summary>
    public void Add(ResourceSteps steps)
    {
        var instance = steps.Instance;
        var isFresh = steps.Start is { IsPlanned: true };
        var node = isFresh ? instance.Target : Staying(steps);
        if (instance.IsBlocked) return;
        var role = RoleAfter(steps);
        // Maintenance ends the monitors too; a resource that is only unmanaged is still watched.
        var isLeftAlone = node is { IsUnderMaintenance: true } || instance.Meta.Flag("maintenance")
            || state.Options.Maintenance;
        // Without quorum the resource should stop, so start no new monitor for it.
        var isPointless = !state.HasQuorum && state.Options.QuorumPolicy == QuorumPolicy.Stop
            && !Placement.IsManaged(instance);
        var operations = instance.Definition.Operations;
        for (var index = 0; index < operations.Count; index++)
        {
            var operation = operations[index];
            if (isLeftAlone || isPointless || !Operations.IsRecurring(instance, operation)) continue;
            if (operation.Role == Role.Stopped)
            {
                WatchElsewhere(steps, operation, node ?? instance.Target);
                continue;
            }

            if (node is null || !Fits(operation.Role, role)) continue;
            var mustStart = isFresh || IsReconnected(node) || !IsUpToDate(instance, node, operation.IntervalMs);
            if (!mustStart) continue;
            var monitor = graph.Add("monitor", instance, node, isRequired: true, "recurring", operation.IntervalMs);
            if (isFresh && steps.Start is { } start) ClusterAction.Connect(start, monitor, Link.Order);
            if (steps.Promote is { IsPlanned: true } promote) ClusterAction.Connect(promote, monitor, Link.Order);
        }

        if (instance.NextRole <= Role.Stopped || instance.IsOrphan) return;
        foreach (var active in instance.RunningOn)
        {
            var isUsable = active is { IsOnline: true, IsUnclean: false, IsStandby: false, IsPending: false }
                && (active.IsRemote || !active.IsShuttingDown);
            if (!isUsable) continue;
            var stopsHere = active != (instance.Target ?? node);
            Cancel(instance, active, stopsHere, isLeftAlone ? Role.Unknown : role);
        }

        Invariant.That(node is null || instance.IsPrimitive);
    }

    /// <summary>
    /// Whether a node's monitors must be started again. Those of a remote node end with its connection, unless that
    /// migrates.
    /// </summary>
    private bool IsReconnected(Node node) => !node.IsOnline
        || (node.Connection is { } way && table.Of(way) is { Start.IsPlanned: true, IsMigrating: false });

    /// <summary>Returns the node on which the resource keeps running; null if it stops or runs nowhere.</summary>
    private static Node? Staying(ResourceSteps steps)
    {
        Invariant.That(steps.Instance.IsPrimitive);
        if (steps.StopOn(steps.Instance.RunningOn.FirstOrDefault()) is { IsRequired: true }) return null;
        return steps.Instance.RunningOn.FirstOrDefault(node => !node.IsUnclean
            && (node.IsOnline || node is { Kind: NodeKind.Remote, Connection.Target: not null }));
    }

    private Role RoleAfter(ResourceSteps steps) => steps.Instance switch
    {
        var instance when !Placement.IsManaged(instance) => instance.Role,
        { NextRole: Role.Promoted } when !state.HasQuorum && state.Options.QuorumPolicy == QuorumPolicy.Demote =>
            Role.Unpromoted,
        var instance => instance.NextRole,
    };

    /// <summary>Whether a monitor applies to a role. One without a role applies to all but the promoted role.</summary>
    private static bool Fits(Role wanted, Role role) => wanted == Role.Unknown ? role != Role.Promoted : wanted == role;

    private static bool IsRecorded(Instance instance, Node node, long interval)
    {
        Invariant.That(interval > 0);
        var since = LastChange(instance, node, inAnyRole: false);
        var all = instance.Records[node.Index]?.Operations ?? [];
        for (var index = 0; index < all.Count; index++)
            if (all[index].IntervalMs == interval && IsRunning(all[index], since))
                return true;
        return false;
    }

    /// <summary>
    /// Whether the node already runs the monitor with this interval, and need not restart it because of changed
    /// parameters or an expired failure.
    /// </summary>
    private bool IsUpToDate(Instance instance, Node node, long interval)
    {
        Invariant.That(interval > 0);
        var since = LastChange(instance, node, inAnyRole: false);
        var all = instance.Records[node.Index]?.Operations ?? [];
        for (var index = 0; index < all.Count; index++)
        {
            var operation = all[index];
            if (operation.IntervalMs != interval || !IsRunning(operation, since)) continue;
            var hasExpiredFailure = Replay.Failed(operation) && new FailCount(state, instance, node).HasExpired;
            if (hasExpiredFailure) continue;
            if (node.IsShuttingDown || !_changes.HasChanged(instance, node, operation)) return true;
        }
        return false;
    }

    /// <summary>
    /// Returns the call number of the operation that put a resource in its current state, which ended all earlier
    /// monitors. With <paramref name="inAnyRole"/>, promotions and demotions do not count.
    /// </summary>
    private static int LastChange(Instance instance, Node node, bool inAnyRole)
    {
        Invariant.That(instance.IsPrimitive);
        var all = instance.Records[node.Index]?.Operations ?? [];
        var last = int.MinValue;
        for (var index = 0; index < all.Count; index++)
            if (all[index].Task is "stop" or "start" || (!inAnyRole && all[index].Task is "promote" or "demote"))
                last = Math.Max(last, all[index].Call);
        return last;
    }

    /// <summary>Whether a record is of a recurring monitor that its node is still running.</summary>
    private static bool IsRunning(OperationRecord operation, int since) =>
        operation is { IntervalMs: > 0, Task: "monitor", Status: not OperationStatus.Cancelled }
        && (operation.Status == OperationStatus.Done
            || operation is { ExitCode: RunningPromoted, Expected: RunningPromoted })
        && (operation.Call > since || operation.Call < 0);

    /// <summary>
    /// Cancels the monitors on a node that are no longer wanted. If the resource stops there, its configured monitors
    /// end with it and need no cancellation. With the role <c>Unknown</c>, no monitor is wanted.
    /// </summary>
    private void Cancel(Instance instance, Node node, bool ends, Role role)
    {
        Invariant.That(instance.RunningOn.Contains(node));
        var operations = instance.Definition.Operations;
        var since = LastChange(instance, node, inAnyRole: true);
        var recorded = instance.Records[node.Index]?.Operations ?? [];
        for (var i = 0; i < recorded.Count; i++)
        {
            var old = recorded[i];
            if (!IsRunning(old, since)) continue;
            var isConfigured = false;
            var isWanted = false;
            for (var index = 0; index < operations.Count; index++)
            {
                if (operations[index] is not { Name: "monitor", Enabled: true } operation
                    || operation.IntervalMs != old.IntervalMs) continue;
                isConfigured = true;
                isWanted |= role != Role.Unknown && operation.Role != Role.Stopped && Fits(operation.Role, role);
            }

            if (isWanted || (ends && isConfigured)) continue;
            // Pacemaker treats an outdated monitor of the other role as already ended.
            if (isConfigured && role != Role.Unknown && _changes.HasChanged(instance, node, old)) continue;
            if (isConfigured || state.Options.StopOrphanActions)
                graph.Add("cancel", instance, node, isRequired: true, "no longer configured", old.IntervalMs);
        }
    }

    /// <summary>
    /// Starts a monitor for the stopped role on each node where the resource will not run, and cancels it on the node
    /// where it will.
    /// </summary>
    private void WatchElsewhere(ResourceSteps steps, OperationDefinition operation, Node? active)
    {
        var instance = steps.Instance;
        Invariant.That(operation.Role == Role.Stopped);
        // Skip anonymous clones, because an instance cannot be distinguished from the one that may run on a node.
        if (instance.EnclosingClone is { Clone.IsUnique: false }) return;
        foreach (var node in state.Nodes)
        {
            var isReachable = node is { IsOnline: true, IsUnclean: false, IsPending: false };
            if (!node.IsAvailable && !isReachable) continue;
            var isRecorded = IsRecorded(instance, node, operation.IntervalMs)
                && steps.StopOn(node) is not { IsPlanned: true };
            if (node == active && isRecorded)
                graph.Add("cancel", instance, node, isRequired: true, "active there", operation.IntervalMs);
            if (node != active && !isRecorded)
                graph.Add("monitor", instance, node, isRequired: true, "must stay stopped there", operation.IntervalMs);
        }
    }
}
