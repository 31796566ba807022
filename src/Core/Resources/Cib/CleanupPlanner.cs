using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Plans the deletion of obsolete status records from a CIB, which is Pacemaker's document of configuration and status.
/// A record is obsolete if its resource was removed, or its failure has expired. <see cref="Scheduler"/> runs this.
/// </summary>
internal sealed class CleanupPlanner(ClusterState state, ActionGraph graph, StepTable stepTable)
{
    private readonly ParameterChangeDetector _changeDetector = new(state);

    /// <summary>Adds the actions that delete records and clear fail counts to the graph.</summary>
    public void AddActions()
    {
        // Obsolete records are those of resources that were deleted, or now have another agent.
        foreach (var (id, node) in state.ObsoleteRecords)
        {
            var isUnderMaintenance =
                state.Options.Maintenance || state.Find(id)?.Meta.GetBoolean("maintenance") == true;
            if (!isUnderMaintenance) PlanDeletion(id, node, steps: null);
        }
        if (state.Options is { ShutdownLock: true, ShutdownLockLimit: > 0 }) DeleteExpiredLocks();
        foreach (var instance in state.Primitives)
        {
            foreach (var node in state.Nodes)
                if (node.FailureAttributes.Count > 0 || ParameterChangeDetector.HasFailureRecord(instance, node))
                    ClearFailures(instance, node);

            // Delete the records of an orphan, which is a resource that is no longer configured. The instances of an
            // anonymous clone are interchangeable, so the records of a surplus one are left alone.
            var isInAnonymousClone = instance.EnclosingClone is { CloneSettings.IsUnique: false };
            if (!instance.IsOrphan || isInAnonymousClone || !instance.IsManaged) continue;
            foreach (var node in state.Nodes)
                if (instance.Records[node.Index] is { } record)
                    PlanDeletion(record.Id, node, stepTable.GetSteps(instance));
        }
    }

    /// <summary>
    /// Plans to delete the records whose shutdown lock is older than the limit. Such a lock ties a resource to a node
    /// that has left. A record holds the time at which the node left, or zero if it has no lock.
    /// </summary>
    private void DeleteExpiredLocks()
    {
        foreach (var node in state.Nodes)
        foreach (var record in node.Record?.Resources ?? [])
        {
            var hasExpired =
                record.ShutdownLock > 0 && state.Input.Now > record.ShutdownLock + state.Options.ShutdownLockLimit;
            if (!hasExpired) continue;
            var delete =
                graph.Add("lrm_delete", instance: null, node, isRequired: true, "the shutdown lock has expired");
            delete.RecordId = record.Id;
        }
    }

    /// <summary>
    /// Whether records can be deleted on a node. For a remote node, the plan must also keep its connection running,
    /// because otherwise its records disappear with the connection anyway.
    /// </summary>
    private static bool IsReachable(Node node)
    {
        Invariant.That(!node.IsRemote || node.Connection is not null || !node.IsOnline);
        return node is { IsOnline: true, IsUnclean: false, IsPending: false }
            && (!node.IsRemote || node.Connection?.Target is not null);
    }

    /// <summary>
    /// Plans to delete the record with the given id on a node. If the resource's <paramref name="steps"/> are given,
    /// the deletion waits for its stop on that node. The record is kept if the resource has failed, or if the node is
    /// unreachable, in standby or shutting down.
    /// </summary>
    private void PlanDeletion(string id, Node node, ResourceSteps? steps)
    {
        if (!IsReachable(node) || node.IsStandby || node.IsShuttingDown || state.Find(id) is { IsFailed: true }) return;
        // The action names here and elsewhere in this class are Pacemaker's.
        var delete = graph.Add("delete", steps?.Instance, node, isRequired: true, "no longer configured");
        delete.RecordId = id;
        foreach (var stop in steps?.Stops ?? [])
            if (stop.Node == node)
                ClusterAction.Connect(stop, delete, Link.NeedsFirst);
    }

    /// <summary>
    /// Plans to clear a fail count if the failures have expired, a monitor has changed, or the resource was deleted.
    /// </summary>
    private void ClearFailures(Instance instance, Node node)
    {
        Invariant.That(instance.IsPrimitive);
        if (!IsReachable(node) || instance.IsBlocked || state.Options.Maintenance) return;
        // A guest node runs inside a container resource. If the container cannot start, the node cannot clear anything.
        if (node.Connection?.Container is { } container && stepTable.GetSteps(container).Start is { IsPossible: false })
            return;

        // An unmanaged resource that is no longer configured keeps its fail count.
        if (instance is { IsOrphan: true, IsManaged: false }) return;

        var failures = new FailCount(state, instance, node);
        var haveParametersChanged = _changeDetector.HasOutdatedFailure(instance, node);
        var areFailuresObsolete = failures.HasExpired || IsDeletedResource(instance);
        if (node.IsAvailable && !instance.IsContainer && instance.RunningOn.Contains(node))
            areFailuresObsolete |= HasChangedMonitor(instance, node);
        var mustClear = haveParametersChanged || (failures.Count > 0 && areFailuresObsolete);
        if (!mustClear) return;
        var clear = graph.Add("clear_failcount", instance, node, isRequired: true, "the failure has expired");
        // The instances of an anonymous clone share one fail count, which is named without an instance number.
        clear.RecordId =
            instance.EnclosingClone is { CloneSettings.IsUnique: false } ? instance.Definition.Id : instance.Id;
    }

    /// <summary>Whether a top-level resource is no longer configured, and a reachable node has its record.</summary>
    private bool IsDeletedResource(Instance instance) => instance.IsOrphan && instance.Parent is null
        && state.Nodes.Exists(each => instance.Records[each.Index] is not null && IsReachable(each));

    /// <summary>Whether a recurring operation is still configured, but has changed since the node ran it.</summary>
    private bool HasChangedMonitor(Instance instance, Node node) =>
        (instance.Records[node.Index]?.Operations ?? []).Any(each => each.IntervalMs > 0
            && Operations.Find(instance, each.Task, each.IntervalMs) is not null
            && _changeDetector.HasChanged(instance, node, each));
}
