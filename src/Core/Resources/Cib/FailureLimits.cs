namespace Ocf.Resources.Scheduling;

/// <summary>Bans a resource from the nodes on which it has reached its <c>migration-threshold</c>.</summary>
internal sealed class FailureLimits(ClusterState state)
{
    public void Apply()
    {
        foreach (var node in state.Nodes.Where(each => each.FailureAttributes.Count > 0))
            foreach (var instance in state.Primitives)
                BanIfThresholdReached(instance, node);
    }

    private void BanIfThresholdReached(Instance instance, Node node)
    {
        var threshold = instance.Meta.GetScore("migration-threshold", Score.Infinity);
        if (threshold <= 0) return;
        // A blocked resource is marked as unmanaged too, but its failures still count.
        var isUnmanaged = !instance.Root.IsManaged && !instance.IsManaged;
        if (isUnmanaged && !instance.IsBlocked) return;

        // Failures with 'on-fail: ignore' cause a ban only for an ordinary instance of a clone.
        var isConnectionToRemoteNode = instance.RemoteNode is not null;
        var isOrdinaryCloneInstance = instance.EnclosingClone is not null && !isConnectionToRemoteNode;
        if (instance.IsFailureIgnored && !isOrdinaryCloneInstance) return;

        var failures = new FailCount(state, instance, node);
        if (failures.Count < threshold || failures.HasExpired) return;

        // A failure no longer counts once the resource's parameters have changed.
        if (new ParameterChangeDetector(state).HasOutdatedFailure(instance, node)) return;

        // A resource in a bundle can run only on the node that is its container, so a ban there stops it.
        if (instance.BundleNode == node) instance.NextRole = Role.Stopped;

        // The instances of an anonymous (not unique) clone are interchangeable, so the whole clone is banned.
        BanWithChildren(instance.EnclosingClone is { CloneSettings.IsUnique: false } clone ? clone : instance, node);
    }

    private static void BanWithChildren(Instance instance, Node node)
    {
        instance.Scores[node.Index] = Score.MinusInfinity;
        foreach (var child in instance.Children) BanWithChildren(child, node);
    }
}
