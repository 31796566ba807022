using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Before a resource is started for the first time, every node is asked whether it runs there already.
/// </summary>
internal sealed class ProbeSteps(ClusterState state, ActionGraph graph, StepTable table)
{
    public void Add()
    {
        if (!state.Options.StartupProbes) return;
        foreach (var node in state.Nodes)
        {
            var isReached = node.IsOnline || node is { Kind: NodeKind.Remote, Connection.Target: not null }
                || node is { Connection: { Target: not null, Container: { IsActive: true, IsFailed: false } } };
            if (!isReached || node.IsUnclean) continue;
            if (node.IsRemote && !node.Attributes.Flag("resource-discovery-enabled", true)) continue;
            // A guest that is about to move or to restart comes back with nothing inside.
            if (node.Connection?.Container is { } container
                && table.Of(container).Stops.Any(stop => stop.IsRequired)) continue;
            foreach (var resource in state.Resources) Add(resource, node);
        }

        Invariant.That(graph.Actions.TrueForAll(action => action.Task != "monitor" || action.Node is not null));
    }

    private void Add(Instance resource, Node node)
    {
        if (resource.Clone is { IsUnique: false })
        {
            AddAnonymous(resource, node);
            return;
        }

        foreach (var child in resource.Children) Add(child, node);
        if (!resource.IsPrimitive || resource.Records[node.Index] is not null) return;
        Invariant.That(resource.Children.Length == 0);
        Probe(resource, node);
    }

    /// <summary>One instance is as good as any other, so one question a node is enough.</summary>
    private void AddAnonymous(Instance clone, Node node)
    {
        Invariant.That(clone.Children.Length > 0);
        foreach (var part in clone.Children[0].Primitives)
        {
            Instance? there = null;
            var isKnown = false;
            foreach (var each in clone.Primitives)
            {
                if (each.Definition.Id != part.Definition.Id) continue;
                isKnown |= each.Records[node.Index] is not null;
                if (each.Target == node) there ??= each;
            }

            if (!isKnown) Probe(there ?? part, node);
        }
    }

    private void Probe(Instance instance, Node node)
    {
        Invariant.That(instance.IsPrimitive);
        if (instance.IsOrphan || instance.Mentions[node.Index] == Mention.Hidden) return;
        if (instance.Home is { } home ? home != node : node.IsReserved) return;
        if (instance is { Container: not null, RemoteNode: null }) return;
        if (node.Kind == NodeKind.Guest && instance.Definition.IsImplied) return;
        if (instance.IsExclusive && instance.Mentions[node.Index] != Mention.Exclusive) return;
        if (node.IsRemote && (instance.IsFenceDevice || instance.RemoteNode is not null)) return;
        if (node.Kind == NodeKind.Guest && instance.Guest is not null) return;
        var probe = graph.Add("monitor", instance, node, true, "probe");
        if (table.Of(instance).Start is { } start)
            ClusterAction.Connect(probe, start, instance.IsActive ? Link.Order : Link.NeedsFirstToAct);
        // A connection needs its container before it can be tried.
        if (instance is { RemoteNode: not null, Container: { } around } && table.Of(around).Start is { } begin)
            ClusterAction.Connect(
                begin, probe, around.IsActive ? Link.Order : Link.NeedsFirst);
        if (node.Connection is { } way && table.Of(way).Start is { } connect)
            ClusterAction.Connect(connect, probe, Link.NeedsFirst);
        if (!node.IsPending) return;
        graph.Forbid(probe, "the node is still joining");
        if (instance.EnclosingClone is not { Clone: { } settings } clone) return;
        // Any instance of a clone may be active there. Unique instances even stop for that, and Pacemaker's groups.
        var isSpared = settings.IsUnique ? instance.IsActive
            : !(state.Input.IsOfPacemaker && instance.Parent != clone)
                && Array.Exists(clone.Primitives, peer => peer.IsActive);
        if (isSpared) return;
        foreach (var peer in clone.Primitives)
            if (peer != instance && table.Of(peer).Start is { } other)
                ClusterAction.Connect(probe, other, Link.NeedsFirst);
    }
}
