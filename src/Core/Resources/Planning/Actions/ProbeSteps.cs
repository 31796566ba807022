using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Adds the probes to a plan. Before a resource is started for the first time, every node checks whether it already
/// runs there.
/// </summary>
/// <remarks>
/// The cluster reaches a remote node through a resource, its <c>Connection</c>. A guest is a remote node inside another
/// resource, the connection's <c>Container</c>. A resource's <c>Target</c> is the node that the plan has chosen for it,
/// and is null if it is to be stopped. An <c>Instance</c> is any resource: a primitive, a group or a clone.
/// <para>
/// <c>ClusterAction.Connect(a, b, link)</c> orders action b after action a. <c>Link.Order</c> only orders them. With
/// <c>Link.NeedsFirst</c>, b is also impossible if a is. <c>Link.NeedsFirstToAct</c> is the same, except that it lets a
/// resource that already runs keep running.
/// </para>
/// </remarks>
internal sealed class ProbeSteps(ClusterState state, ActionGraph graph, StepTable table)
{
    public void AddProbes()
    {
        if (!state.Options.StartupProbes) return;
        foreach (var node in state.Nodes)
        {
            if (!IsReachable(node) || node.IsUnclean || node.Connection is { IsOrphan: true }) continue;
            // A Pacemaker node attribute: the node is not probed if it is explicitly false.
            if (!node.Attributes.GetBoolean("probe_complete", defaultValue: true)) continue;
            if (IsGuestAboutToRestart(node)) continue;
            foreach (var resource in state.Resources) AddProbes(resource, node);
        }
    }

    /// <summary>
    /// Whether a probe can reach the node. An offline remote node can be reached if the plan opens its connection. An
    /// offline guest also needs a healthy container.
    /// </summary>
    private static bool IsReachable(Node node) => node.IsOnline
        || node is { Kind: NodeKind.Remote, Connection.Target: not null }
        || node is { Connection: { Target: not null, Container: { IsActive: true, IsFailed: false } } };

    /// <summary>
    /// Whether the node is a guest that is about to move or to be recovered. It comes back with nothing inside, so it
    /// needs no probes.
    /// </summary>
    private static bool IsGuestAboutToRestart(Node node)
    {
        if (node.Connection is not { Container: { RunningOn: [var host, ..] } container } connection) return false;
        return container.Target != host || container.MustRestart || connection.Target is null;
    }

    private void AddProbes(Instance resource, Node node)
    {
        if (resource.CloneSettings is { IsUnique: false })
        {
            AddAnonymousCloneProbes(resource, node);
            return;
        }

        foreach (var child in resource.Children) AddProbes(child, node);
        if (!resource.IsPrimitive || resource.IsKnownOn[node.Index]) return;
        AddProbe(resource, node);
    }

    /// <summary>
    /// Probes an anonymous clone. Its instances are interchangeable, so one probe per node is enough.
    /// </summary>
    private void AddAnonymousCloneProbes(Instance clone, Node node)
    {
        Invariant.That(clone.Children.Length > 0);
        // An instance may be a group, so go through the members of the first instance. A member needs no probe if its
        // state on the node is known for any instance. Otherwise probe it, preferably in the instance placed there.
        foreach (var member in clone.Children[0].Primitives)
        {
            Instance? instanceOnNode = null;
            var isKnown = false;
            foreach (var each in clone.Primitives)
            {
                if (each.Definition.Id != member.Definition.Id) continue;
                isKnown |= each.IsKnownOn[node.Index];
                if (each.Target == node) instanceOnNode ??= each;
            }

            if (!isKnown) AddProbe(instanceOnNode ?? member, node);
        }
    }

    /// <summary>Adds one probe, and orders it relative to the resource's start and the node's connection.</summary>
    private void AddProbe(Instance instance, Node node)
    {
        Invariant.That(instance.IsPrimitive);
        if (!instance.IsProbedOn(node)) return;
        var probe = graph.Add(AgentAction.Monitor, instance, node, isRequired: true, "probe");
        // The start follows the probe. If the probe is impossible, an inactive resource cannot start.
        if (table.GetSteps(instance).Start is { } start)
            ClusterAction.Connect(probe, start, instance.IsActive ? Link.Order : Link.NeedsFirstToAct);
        // The connection to a guest is probed after the guest's container has started. If an inactive container in a
        // group or bundle cannot start, the probe is impossible too.
        if (instance is { RemoteNode: not null, Container: { } container }
            && table.GetSteps(container).Start is { } containerStart
            && !containerStart.IsMigration)
        {
            var link = container.IsActive || instance.Parent is null ? Link.Order : Link.NeedsFirst;
            ClusterAction.Connect(containerStart, probe, link);
        }

        // On a remote node, probe before the connection closes, or after it opens.
        if (node.Connection is { Target: null } closingConnection)
            foreach (var disconnect in table.GetSteps(closingConnection).Stops)
                ClusterAction.Connect(probe, disconnect, Link.Order);
        else if (node.Connection is { } connection && table.GetSteps(connection).Start is { } connect)
            ClusterAction.Connect(connect, probe, Link.NeedsFirst);
        if (node.IsPending) ForbidOnJoiningNode(probe, instance);
    }

    /// <summary>Forbids a probe on a node that is still joining, and holds back the clone's other instances.</summary>
    private void ForbidOnJoiningNode(ClusterAction probe, Instance instance)
    {
        graph.Forbid(probe, "the node is still joining");
        if (instance.EnclosingClone is not { CloneSettings: { } settings } clone) return;
        // Any instance may be active on the joining node. So make the starts of the other instances (the peers) depend
        // on this impossible probe. That forbids their starts, and even stops the peers that are running.
        // The peers may run all the same in two cases:
        // - The clone is unique, and the probed instance is known to be active elsewhere.
        // - The clone is anonymous, and any instance is active. Pacemaker does not allow this for a cloned group, which
        //   the quirk below imitates. In a cloned group, the instance's parent is the group and not the clone.
        var stopsClonedGroup = state.HasQuirk(Quirk.JoiningNodeStopsGroups) && instance.Parent != clone;
        var mayPeersRun = settings.IsUnique
            ? instance.IsActive
            : !stopsClonedGroup && Array.Exists(clone.Primitives, peer => peer.IsActive);
        if (mayPeersRun) return;
        foreach (var peer in clone.Primitives)
            if (peer != instance && table.GetSteps(peer).Start is { } peerStart)
                ClusterAction.Connect(probe, peerStart, Link.NeedsFirst);
    }
}
