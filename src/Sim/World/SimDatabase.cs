using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates the copies of a replicated database, each as a position in the log. MODEL: clients reach every primary and
/// write once a millisecond. A standby streams while both machines run and their link is not cut, and catches up at
/// once. A copy survives a loss of power, and the loss of the disk with the cluster's store. A copy that is ahead of a
/// new primary is rewound.
/// </summary>
/// <remarks>
/// Writes are not events: positions are updated whenever something that they depend on changes. A position is a count
/// of writes. A primary's "successors" are the standbys that its agent has declared fit to take over. A write is
/// "protected" once all successors have it, so that no failover may lose it.
/// </remarks>
internal sealed class SimDatabase(World world, int resource, bool isSynchronous)
{
    /// <summary>By how many writes an asynchronous standby is behind.</summary>
    private const int AsyncLagWrites = 100;

    private readonly Copy[] _copies = [.. world.Configuration.Nodes.Select(_ => new Copy())];

    // The primaries that accept writes.
    private NodeSet _writablePrimaries;

    // The number of writes that clients saw acknowledged, and how many of those are protected.
    private long _acknowledgedWrites;
    private long _protectedWrites;

    // The simulated time up to which the writes have been counted.
    private long _countedUntilMs;

    public bool IsSynchronous => isSynchronous;

    /// <summary>
    /// Creates the model for a <c>pgsql</c> resource with one primary and replication; null for any other resource.
    /// </summary>
    public static SimDatabase? TryCreate(World world, Resource resource)
    {
        if (resource is not { Agent: "ocf:heartbeat:pgsql", CloneOptions.PromotedMax: 1 }) return null;
        var mode = resource.Parameters.FirstOrDefault(each => each.Key == "rep_mode").Value;
        return mode is "sync" or "async" ? new SimDatabase(world, resource.Index, mode == "sync") : null;
    }

    public long PositionOf(NodeId node) => _copies[node.Index].Position;

    /// <summary>The attribute in which the agent records whether the copy of that node is fit to take over.</summary>
    public AttributeName StatusAttributeOf(NodeId node) => new(
        AttributeName.Permanent, world.Configuration.NameOf(node),
        world.Configuration.Resources[resource].Id + "-data-status");

    public NodeSet StreamingFrom(NodeId primary) => _copies[primary.Index].Streaming;

    /// <summary>The standbys that may count as fit to take over. A synchronous commit waits for them.</summary>
    public NodeSet SuccessorsOf(NodeId primary) => _copies[primary.Index].Successors;

    public void SetSuccessors(NodeId primary, NodeSet successors)
    {
        AccountForWrites();
        _copies[primary.Index].Successors = successors;
        Refresh();
    }

    /// <summary>Promotes the copy. Writes that it lacks are lost, and the other copies are rewound to it.</summary>
    public DataPromotion Promote(NodeId node)
    {
        AccountForWrites();
        var promotion = new DataPromotion(node, resource, _acknowledgedWrites, _protectedWrites, PositionOf(node))
        {
            IsStatusDiscardedByOperator =
                world.Truth.Prohibitions.Attributes.IsLastWriteAbandoned(StatusAttributeOf(node)),
        };
        _acknowledgedWrites = promotion.RetainedWrites;
        _protectedWrites = promotion.RetainedWrites;
        foreach (var copy in _copies) copy.Position = Math.Min(copy.Position, promotion.RetainedWrites);
        _copies[node.Index].Successors = NodeSet.Empty;
        Refresh();
        return promotion;
    }

    /// <summary>Demotes a primary, which first sends the rest of its log to the streaming standbys.</summary>
    public void Demote(NodeId node)
    {
        AccountForWrites();
        foreach (var standby in StreamingFrom(node)) _copies[standby.Index].Position = PositionOf(node);
        Refresh();
    }

    /// <summary>Recomputes which copies write and stream, after a role, a machine or a link has changed.</summary>
    public void Refresh()
    {
        AccountForWrites();
        var runningNodes = NodeSet.Empty;
        foreach (var node in world.Truth.Resource(resource).ActiveOn)
            if (!world.Nodes[node.Index].IsSuspended)
                runningNodes += node;
        var primaries = world.Truth.Promotion(resource).ActiveOn & runningNodes;
        foreach (var copy in _copies) copy.Streaming = NodeSet.Empty;
        _writablePrimaries = NodeSet.Empty;
        foreach (var primary in primaries)
        {
            var copy = _copies[primary.Index];
            foreach (var standby in runningNodes - primaries)
                if (world.Network.AreConnected(primary, standby))
                    copy.Streaming += standby;
            // A synchronous primary accepts writes only while all its successors stream.
            if (!isSynchronous || copy.Streaming.Contains(copy.Successors)) _writablePrimaries += primary;
            Replicate(copy);
        }
    }

    /// <summary>Adds the writes that clients have made since the last call, one for each millisecond.</summary>
    private void AccountForWrites()
    {
        var writes = world.Simulation.Now / TimeSpan.TicksPerMillisecond - _countedUntilMs;
        _countedUntilMs += writes;
        foreach (var node in _writablePrimaries)
        {
            var primary = _copies[node.Index];
            _acknowledgedWrites += writes;
            primary.Position += writes;
            Replicate(primary);

            // A synchronous write is protected once it is acknowledged, and an asynchronous one only when the slowest
            // successor has it.
            var safePosition = _acknowledgedWrites;
            if (!isSynchronous)
                foreach (var standby in primary.Successors)
                    safePosition = Math.Min(safePosition, PositionOf(standby));
            _protectedWrites = Math.Max(_protectedWrites, safePosition);
        }
    }

    /// <summary>
    /// Advances the standbys that stream from the primary. A synchronous successor gets all writes. Any other standby
    /// lags by <see cref="AsyncLagWrites"/>, except that an asynchronous successor gets at least the protected writes.
    /// </summary>
    private void Replicate(Copy primary)
    {
        foreach (var node in primary.Streaming)
        {
            long sentPosition;
            if (!primary.Successors.Contains(node)) sentPosition = primary.Position - AsyncLagWrites;
            else if (isSynchronous) sentPosition = primary.Position;
            else sentPosition = Math.Clamp(_protectedWrites, primary.Position - AsyncLagWrites, primary.Position);
            _copies[node.Index].Position = Math.Max(PositionOf(node), sentPosition);
        }
    }

    private sealed class Copy
    {
        public long Position { get; set; }

        /// <summary>On a primary: the standbys that stream from it.</summary>
        public NodeSet Streaming { get; set; }

        /// <summary>On a primary: the standbys that are declared fit to take over.</summary>
        public NodeSet Successors { get; set; }
    }
}
