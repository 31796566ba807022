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
        var isUnmanaged = !instance.Root.IsManaged && !instance.IsManaged;
        if (isUnmanaged && !instance.IsBlocked) return;
        // Ignored failures cause no ban, except in a clone whose instance is not the connection to a remote node.
        if (instance is { IsFailureIgnored: true } and ({ EnclosingClone: null } or { RemoteNode: { } })) return;
        var failures = new FailCount(state, instance, node);
        if (failures.Count < threshold || failures.HasExpired) return;
        if (new ParameterChangeDetector(state).HasOutdatedFailure(instance, node)) return;
        if (instance.BundleNode == node) instance.NextRole = Role.Stopped;
        // Any instance of an anonymous clone would fail there.
        BanWithChildren(instance.EnclosingClone is { Clone.IsUnique: false } clone ? clone : instance, node);
    }

    private static void BanWithChildren(Instance instance, Node node)
    {
        instance.Scores[node.Index] = Score.MinusInfinity;
        foreach (var child in instance.Children) BanWithChildren(child, node);
    }
}
