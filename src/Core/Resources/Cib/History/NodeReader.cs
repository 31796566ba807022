using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Reads the nodes of a CIB (Pacemaker's document of configuration and status), and the state of each: online, lost,
/// shutting down, in standby or in maintenance. This is the first step of <see cref="Scheduler"/>.
/// </summary>
internal sealed class NodeReader(ClusterState state)
{
    /// <summary>Adds the nodes to the state, attaches their status records, and derives the state of each.</summary>
    public void Read(IReadOnlyList<NodeDefinition> definitions)
    {
        Invariant.That(state.Nodes.Count == 0);
        for (var i = 0; i < definitions.Count; i++)
            if (state.FindNodeById(definitions[i].Id) is null)
                state.AddNode(new Node(state.Nodes.Count, definitions[i]));
        var records = state.Input.Status;
        // A remote node whose connection was taken out of the configuration may still run something.
        for (var i = 0; i < records.Count; i++)
            if (records[i] is { IsRemote: true, Resources.Count: > 0 } record
                && state.FindNodeByName(record.Name) is null)
                state.AddNode(new Node(state.Nodes.Count, new NodeDefinition(record.Id, record.Name, NodeKind.Remote)));
        for (var i = 0; i < records.Count; i++)
            if ((state.FindNodeById(records[i].Id) ?? state.FindNodeByName(records[i].Name)) is { } node)
                node.Record ??= records[i];
        foreach (var node in state.Nodes) Read(node);
        FenceIfQuorumLost();
    }

    /// <summary>
    /// Fences all online nodes if the partition has lost quorum and its <c>no-quorum-policy</c> demands that.
    /// </summary>
    private void FenceIfQuorumLost()
    {
        Invariant.That(state.Nodes.TrueForAll(node => node.Connection is null));
        if (state.HasQuorum || !state.Input.HadQuorum || state.Options.QuorumPolicy != QuorumPolicy.Suicide) return;
        foreach (var node in state.Nodes)
            if (node.IsOnline)
                node.MarkForFencing("cluster does not have quorum");
    }

    private void Read(Node node)
    {
        Invariant.That(!node.IsOnline);
        state.SetAttributes(node, node.Record?.Attributes ?? []);
        if (node.Attributes.All.Any(IsFailureAttribute))
            node.FailureAttributes = [.. node.Attributes.All.Where(IsFailureAttribute)];
        node.IsStandby = node.Attributes.GetBoolean("standby");
        node.IsUnderMaintenance = node.Attributes.GetBoolean("maintenance")
            || node is { IsRemote: false, Record.UnderMaintenance: true };
        // The state of a remote node follows from its connection, which HistoryReader reads later.
        if (node.IsRemote) return;
        node.IsShuttingDown = IsShutdownRequested(node);
        if (state.Options.FencingEnabled) ReadWithFencing(node);
        else ReadWithoutFencing(node);
        // An administrator can have a node fenced by setting its attribute 'terminate'.
        var mayBeTerminated = state.Options.FencingEnabled && node is { IsOnline: true, IsShuttingDown: false };
        if (mayBeTerminated && IsTerminationRequested(node)) node.MarkForFencing("termination was requested");
    }

    private static bool IsTerminationRequested(Node node) =>
        node.Attributes.GetBoolean("terminate") || node.Attributes.GetScore("terminate") > 0;

    private static bool IsShutdownRequested(Node node) =>
        node.Attributes["shutdown"] is { Length: > 0 } shutdownTime && shutdownTime != "0";

    private static bool IsFailureAttribute(KeyValuePair<string, string> attribute) =>
        attribute.Key.StartsWith("fail-count-", StringComparison.Ordinal)
        || attribute.Key.StartsWith("last-failure-", StringComparison.Ordinal);

    /// <summary>
    /// Derives a member's state when fencing is enabled. <c>InCluster</c> is its membership, <c>ProcessOnline</c> says
    /// whether its cluster process runs, and <c>Join</c> and <c>Expected</c> are its actual and expected join states.
    /// </summary>
    private void ReadWithFencing(Node node)
    {
        Invariant.That(!node.IsRemote);
        if (node.Record is not { InCluster: { } isInCluster } record)
        {
            // A node that was never seen may run anything.
            if (state.Options.StartupFencing) node.MarkForFencing("node is unseen");
            return;
        }

        if (record.Join == "banned" && !node.IsShuttingDown) node.MarkForFencing("peer was refused as a member");
        if (isInCluster && record.ProcessOnline)
        {
            node.IsOnline = true;
            // The node is pending until it has joined and the cluster expects it to be up.
            node.IsPending = !node.IsShuttingDown && (record.Join != "member" || record.Expected == "down");
            return;
        }

        // The process has ended after a requested shutdown, so the node has left cleanly.
        if (record is { ProcessOnline: false } && node.IsShuttingDown) return;

        // The node has lost its membership or its process. That is a failure only if it was expected to be a member.
        // Otherwise it is down, or is still starting up.
        node.IsOnline = isInCluster;
        var isExpectedAsMember = record.Expected == "member";
        if (!isExpectedAsMember)
        {
            node.IsPending = isInCluster;
            return;
        }

        node.MarkForFencing(
            isInCluster ? "peer process is no longer available" : "peer is no longer part of the cluster");
    }

    /// <summary>
    /// Derives a member's state when fencing is disabled. Marking a node for fencing then only makes it unclean.
    /// </summary>
    private static void ReadWithoutFencing(Node node)
    {
        Invariant.That(!node.IsRemote);
        if (node.Record is not { InCluster: true } record) return;
        node.IsOnline = record is { ProcessOnline: true, Join: "member" };
        if (!node.IsOnline && record is { Expected: "member", Join: "member" }) node.MarkForFencing("peer is lost");
    }
}
