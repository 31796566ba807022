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
/// <remarks>Writes are not events: positions are updated whenever something that they depend on changes.</remarks>
internal sealed class SimDatabase(World world, int resource, bool isSynchronous)
{
    /// <summary>By how many writes an asynchronous standby is behind.</summary>
    private const int Lag = 100;

    private readonly Copy[] _copies = [.. world.Configuration.Nodes.Select(_ => new Copy())];

    // The primaries that accept writes, the number of acknowledged writes, and how many of those no failover may lose.
    private NodeSet _writing;
    private long _acknowledged;
    private long _protected;
    private long _countedUntilMs;

    public bool IsSynchronous => isSynchronous;

    /// <summary>Null for a resource without data.</summary>
    public static SimDatabase? Of(World world, Resource resource)
    {
        if (resource is not { Agent: "ocf:heartbeat:pgsql", CloneOptions.PromotedMax: 1 }) return null;
        var mode = resource.Parameters.FirstOrDefault(each => each.Key == "rep_mode").Value;
        return mode is "sync" or "async" ? new SimDatabase(world, resource.Index, mode == "sync") : null;
    }

    public long PositionOf(NodeId node) => _copies[node.Index].Position;

    /// <summary>The attribute in which the agent records whether the copy of that node is fit to take over.</summary>
    public AttributeName StatusOf(NodeId node) => new(
        AttributeName.Permanent, world.Configuration.NameOf(node),
        world.Configuration.Resources[resource].Id + "-data-status");

    public NodeSet StreamingFrom(NodeId primary) => _copies[primary.Index].Streaming;

    /// <summary>The standbys that may count as fit to take over. A synchronous commit waits for them.</summary>
    public NodeSet SuccessorsOf(NodeId primary) => _copies[primary.Index].Successors;

    public void SetSuccessors(NodeId primary, NodeSet successors)
    {
        Advance();
        _copies[primary.Index].Successors = successors;
        Refresh();
    }

    public DataPromotion Promote(NodeId node)
    {
        Advance();
        var promotion = new DataPromotion(node, resource, _acknowledged, _protected, PositionOf(node))
        {
            IsStatusGivenUp = world.Truth.Prohibitions.Attributes.IsGivenUp(StatusOf(node)),
        };
        _acknowledged = promotion.Kept;
        _protected = promotion.Kept;
        foreach (var copy in _copies) copy.Position = Math.Min(copy.Position, promotion.Kept);
        _copies[node.Index].Successors = NodeSet.Empty;
        Refresh();
        return promotion;
    }

    /// <summary>Demotes a primary, which first sends the rest of its log to the streaming standbys.</summary>
    public void Demote(NodeId node)
    {
        Advance();
        foreach (var standby in StreamingFrom(node)) _copies[standby.Index].Position = PositionOf(node);
        Refresh();
    }

    /// <summary>Recomputes which copies write and stream, after a role, a machine or a link has changed.</summary>
    public void Refresh()
    {
        Advance();
        var awake = NodeSet.Empty;
        foreach (var node in world.Truth.Resource(resource).ActiveOn)
            if (!world.Nodes[node.Index].IsSuspended)
                awake += node;
        var primaries = world.Truth.Promotion(resource).ActiveOn & awake;
        foreach (var copy in _copies) copy.Streaming = NodeSet.Empty;
        _writing = NodeSet.Empty;
        foreach (var primary in primaries)
        {
            var copy = _copies[primary.Index];
            foreach (var standby in awake - primaries)
                if (world.Network.AreConnected(primary, standby))
                    copy.Streaming += standby;
            if (!isSynchronous || copy.Streaming.Contains(copy.Successors)) _writing += primary;
            Replicate(copy);
        }
    }

    /// <summary>Accounts for the writes since the last call.</summary>
    private void Advance()
    {
        var writes = world.Simulation.Now / TimeSpan.TicksPerMillisecond - _countedUntilMs;
        _countedUntilMs += writes;
        foreach (var node in _writing)
        {
            var primary = _copies[node.Index];
            _acknowledged += writes;
            primary.Position += writes;
            Replicate(primary);
            var safe = _acknowledged;
            foreach (var standby in isSynchronous ? NodeSet.Empty : primary.Successors)
                safe = Math.Min(safe, PositionOf(standby));
            _protected = Math.Max(_protected, safe);
        }
    }

    private void Replicate(Copy primary)
    {
        foreach (var node in primary.Streaming)
        {
            long sent;
            if (!primary.Successors.Contains(node)) sent = primary.Position - Lag;
            else if (isSynchronous) sent = primary.Position;
            else sent = Math.Clamp(_protected, primary.Position - Lag, primary.Position);
            _copies[node.Index].Position = Math.Max(PositionOf(node), sent);
        }
    }

    private sealed class Copy
    {
        public long Position { get; set; }

        public NodeSet Streaming { get; set; }

        public NodeSet Successors { get; set; }
    }
}
