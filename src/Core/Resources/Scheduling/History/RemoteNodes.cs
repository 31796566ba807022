using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>A remote node is as well as the resource that connects the cluster with it.</summary>
internal static class RemoteNodes
{
    /// <summary>Finds the connection of each remote node, and the resource inside which a guest lives.</summary>
    public static void Connect(ClusterState state)
    {
        Invariant.That(state.Nodes.TrueForAll(node => node.Connection is null));
        foreach (var inside in state.Primitives)
            if (inside.Meta["container"] is { } around && around != inside.Id)
            {
                inside.Container = Primitive(state, around);
                if (inside.Container is { } container) container.IsContainer = true;
            }

        foreach (var node in state.Nodes)
        {
            if (!node.IsRemote || Primitive(state, node.Name) is not { } connection) continue;
            node.Connection = connection;
            connection.RemoteNode = node;
            if (connection.Container is { } container) container.Guest = node;
        }

        foreach (var bundle in state.Resources)
            if (bundle is { Kind: ResourceKind.Bundle, Children: [_, var inner] })
                foreach (var instance in inner.Primitives)
                {
                    instance.Home = state.NodeNamed($"{bundle.Id}-{instance.Number}");
                    if (instance.Home is { } home) home.IsReserved = true;
                }
    }

    private static Instance? Primitive(ClusterState state, string id) =>
        state.Find(id) is { IsPrimitive: true } one ? one : Array.Find(state.Primitives, each => each.Id == id);

    /// <summary>The connection was taken out of the configuration, and is still there.</summary>
    public static void ConnectRemoved(ClusterState state, Node node)
    {
        Invariant.That(node.IsRemote);
        if (node.Connection is not null) return;
        if (state.Find(node.Name) is not { IsOrphan: true, IsPrimitive: true } connection) return;
        node.Connection = connection;
        connection.RemoteNode = node;
    }

    public static void Read(ClusterState state, Node node)
    {
        Invariant.That(node.IsRemote);
        if (node.Connection is not { } connection) return;
        node.IsShuttingDown = connection.IsActive
            && (connection.IsOrphan || connection.Meta["target-role"]?.ToLowerInvariant() == "stopped");
        if (node.Kind == NodeKind.Remote && node.Attributes["shutdown"] is not (null or "" or "0"))
        {
            node.IsShuttingDown = true;
            connection.NextRole = Role.Stopped;
        }

        // Without its connection nobody could look after what runs there.
        if (!connection.IsManaged) node.IsUnderMaintenance = true;
        var host = connection.Container ?? connection;
        node.IsOnline = connection.IsActive && host.IsActive && !connection.IsFailed && !host.IsFailed;
        if (connection.Container is { } container)
        {
            // A container that failed, or was on a lost host, takes its guest with it.
            if (connection.IsFailed) container.IsFailed = true;
            var isLost = container.IsFailed || Array.Exists(container.RunningOn, at => at.IsUnclean);
            if (isLost) node.IsOnline = false;
            if (isLost && container.IsActive) container.MustRestart = true;
            if (container.IsActive && !node.IsOnline && (isLost || connection.IsActive)) node.Fence("guest is unclean");
        }
        else if (connection is { IsFailed: true, IsActive: true } && state.Options.FencingEnabled)
        {
            node.Fence("remote connection is unrecoverable");
        }
    }
}
