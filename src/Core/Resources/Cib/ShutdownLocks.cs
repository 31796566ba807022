using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Implements <c>shutdown-lock</c>: resources that run on a node that shuts down cleanly may not start on any other
/// node.
/// </summary>
internal static class ShutdownLocks
{
    public static void Apply(ClusterState state)
    {
        Invariant.That(state.Options.ShutdownLock);
        var limitSeconds = state.Options.ShutdownLockLimit;
        foreach (var node in state.Nodes.Where(each => !each.IsUnclean))
        foreach (var record in node.Record?.Resources ?? [])
        {
            // Only plain primitives are locked: no clone instances, fence devices, or connections to remote nodes.
            if (state.Find(record.Id) is not
                { IsPrimitive: true, EnclosingClone: null, IsFenceDevice: false, RemoteNode: null } instance)
                continue;

            // An active resource is locked when the only node that runs it shuts down. For a stopped resource,
            // record.ShutdownLock is the time at which it was locked, or zero if it was not. That lock lasts until the
            // limit has passed. A limit of zero means forever.
            var isLocked = instance.IsActive
                ? node.IsShuttingDown && instance.RunningOn is [var onlyNode] && onlyNode == node
                : record.ShutdownLock > 0
                    && (limitSeconds == 0 || state.Input.Now <= record.ShutdownLock + limitSeconds);
            if (!isLocked) continue;

            // Ban the resource from every other node.
            foreach (var other in state.Nodes.Where(each => each != node))
                instance.Scores[other.Index] = Score.MinusInfinity;
        }
    }
}
