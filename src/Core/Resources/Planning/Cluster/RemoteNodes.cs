using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Derives the state of each remote node and guest from the resource that connects the cluster with it.
/// </summary>
/// <remarks>
/// That resource is the node's connection, and its id is the node's name. A guest is a remote node that lives inside
/// another resource, such as a virtual machine, called its container. A bundle runs one resource in several containers,
/// its replicas, each of which is a guest.
/// </remarks>
internal static class RemoteNodes
{
    /// <summary>Finds the connection of each remote node, and the resource inside which a guest lives.</summary>
    public static void LinkConnections(ClusterState state)
    {
        Invariant.That(state.Nodes.TrueForAll(node => node.Connection is null));
        foreach (var primitive in state.Primitives)
            if (primitive.Meta["container"] is { } containerId && containerId != primitive.Id)
            {
                primitive.Container = FindPrimitive(state, containerId);
                if (primitive.Container is { } container) container.IsContainer = true;
            }

        foreach (var node in state.Nodes)
        {
            if (!node.IsRemote || FindPrimitive(state, node.Name) is not { } connection) continue;
            node.Connection = connection;
            connection.RemoteNode = node;
            connection.ReconnectMs =
                state.Rules.MergeBlocks(connection.Definition.Parameters).GetMilliseconds("reconnect_interval");
            if (connection.Container is { } container)
            {
                container.Guest = node;
                node.Kind = NodeKind.Guest;
            }
        }

        // Each instance of the resource inside a bundle is bound to the guest node of the replica with its number.
        // Such a bundle has two children: the clone of its replicas, and the resource inside.
        foreach (var bundle in state.Resources)
            if (bundle is { Kind: ResourceKind.Bundle, Children: [_, var inner] })
                foreach (var instance in inner.Primitives)
                {
                    instance.BundleNode = state.FindNodeByName($"{bundle.Id}-{instance.Number}");
                    if (instance.BundleNode is { } home) home.IsBundleContainer = true;
                }
    }

    private static Instance? FindPrimitive(ClusterState state, string id) =>
        state.Find(id) is { IsPrimitive: true } instance
            ? instance
            : Array.Find(state.Primitives, each => each.Id == id);

    /// <summary>
    /// Links a remote node to its connection, if that was removed from the configuration but still exists.
    /// </summary>
    public static void LinkOrphanedConnection(ClusterState state, Instance orphan)
    {
        Invariant.That(orphan.IsOrphan);
        if (state.FindNodeByName(orphan.Id) is { IsRemote: true, Connection: null } node)
        {
            node.Connection = orphan;
            orphan.RemoteNode = node;
        }
    }

    /// <summary>
    /// Marks the node for fencing after an established connection has failed. It is fenced once, whatever runs there.
    /// </summary>
    public static void FenceAfterConnectionFailure(ClusterState state, Instance connection)
    {
        if (!state.Options.FencingEnabled || connection.RemoteNode is not { } node) return;
        var isAlreadyFenced = node.Record is { Fenced: true };
        if (!isAlreadyFenced) node.MarkForFencing("remote connection is unrecoverable");
    }

    /// <summary>
    /// Whether a resource that was last recorded on a disconnected node may still run there. If fencing is enabled and
    /// the node is not under maintenance, this also marks the node for fencing:
    /// <list type="bullet">
    /// <item>a guest, if its container is active;</item>
    /// <item>any other remote node, unless the plan connects to it again.</item>
    /// </list>
    /// </summary>
    public static bool MayStillRunOn(ClusterState state, Node node, Instance instance)
    {
        if (!state.Options.FencingEnabled) return node is { Kind: NodeKind.Remote, Connection.IsActive: true };
        var reason = instance.Id + " is active there";
        if (node is { Connection.Container.IsActive: true, IsUnderMaintenance: false }) node.MarkForFencing(reason);
        if (node is { Kind: NodeKind.Remote, Connection: not null, IsUnderMaintenance: false })
            node.MarkForFencingUnlessReachable(reason);
        return node.IsUnclean || node.Kind == NodeKind.Remote;
    }

    /// <summary>Fences an unclean guest by marking its container for a restart.</summary>
    public static void RecoverGuest(Node node)
    {
        if (node is not { IsUnclean: true, Connection.Container: { IsActive: true } container }) return;
        container.IsFailed = true;
        container.MustRestart = true;
    }

    /// <summary>Derives whether a remote node is shutting down, under maintenance, online, or to be fenced.</summary>
    public static void DeriveState(ClusterState state, Node node)
    {
        Invariant.That(node.IsRemote);
        if (node.Connection is not { } connection) return;
        node.IsShuttingDown = connection.IsActive
            && (connection.IsOrphan || connection.Settings.TargetRole == Role.Stopped);
        // Pacemaker sets this attribute to a nonzero value when the node is asked to shut down.
        if (node.Attributes["shutdown"] is not (null or "" or "0"))
        {
            node.IsShuttingDown = true;
            connection.NextRole = Role.Stopped;
        }

        // Without a managed connection the node's resources cannot be managed, so the node is under maintenance.
        var isUnmanaged = !connection.IsManaged
            || Array.Exists(connection.RunningOn, hostNode => hostNode.IsUnderMaintenance)
            || HasUnmanagedContainer(connection);
        if (isUnmanaged) node.IsUnderMaintenance = true;
        node.IsOnline = IsHealthy(connection) && (connection.Container is null || IsHealthy(connection.Container));
        if (connection.Container is { } container)
        {
            // A guest is lost if its container or its connection has failed, or runs on a lost member.
            if (connection.IsFailed) container.IsFailed = true;
            var isLost = container.IsFailed || container.RunningOn.Concat(connection.RunningOn)
                .Any(hostNode => hostNode is { IsUnclean: true, IsOnline: false, IsRemote: false });
            if (isLost) node.IsOnline = false;
            // Fence a guest that is offline although its container is active, unless it merely is not connected yet.
            var isDownButMayRun = container.IsActive && !node.IsOnline;
            if (isDownButMayRun && (isLost || connection.IsActive)) node.MarkForFencing("guest is unclean");
        }
    }

    private static bool HasUnmanagedContainer(Instance connection) =>
        connection.Container is { } container && !container.Meta.GetBoolean("is-managed", defaultValue: true);

    private static bool IsHealthy(Instance resource) => resource.IsActive && !resource.IsFailed;
}
