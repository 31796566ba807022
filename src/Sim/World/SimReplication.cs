using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// All copies of a database with the agent <c>ocf:ocf:postgresql</c>. MODEL: clients reach every primary, also one that
/// is fenced from shared storage. WAL flows unless a link is cut or a machine is suspended.
/// </summary>
/// <remarks>No write is an event: <see cref="Refresh"/> accounts for the time since its last call.</remarks>
internal sealed class SimReplication : IDatabaseTruth
{
    private readonly World _world;
    private readonly int _resource;
    private NodeSet _writing;
    private ulong _lastId;
    private bool _wasErased;

    public SimReplication(World world, int resource)
    {
        (_world, _resource, Writes) = (world, resource, new AcknowledgedWrites(world, resource));
        var nodes = NodeSet.FirstNodes(world.Configuration.Nodes.Count);
        var dice = nodes.Select(node => new Dice(world.Choices, "database", $"{resource}/{node.Index}"));
        Servers = nodes.Select(node => new SimServer(this, node, dice[node.Index]));
        Keepers = nodes.Select(node => new SimKeeper(world, this, node, resource, dice[node.Index]));
    }

    public SimServer[] Servers { get; }

    public SimKeeper[] Keepers { get; }

    public AcknowledgedWrites Writes { get; }

    public long NowMs { get; private set; }

    public NodeSet Acknowledging { get; private set; }

    public NodeSet Streaming { get; private set; }

    public NodeSet Repairing { get; private set; }

    public bool IsBroken => Array.Exists(Servers, each => each.IsBroken);

    /// <summary>
    /// The nodes of which L1 demands a promotion. With every copy at hand that includes the last primary, whatever the
    /// rules under test say.
    /// </summary>
    public NodeSet Candidates
    {
        get
        {
            var cluster = _world.Configuration;
            var nodes = DatabaseSettings.Of(cluster.Resources[_resource]).NodesIn(cluster);
            var running = _world.Truth.Resource(_resource).ActiveOn;
            return running.Those(node => Keepers[node.Index] is var keeper && (keeper.IsEligible(running)
                || (!_wasErased && (running & keeper.Members).Contains(nodes) && Writes.LastPrimary == node)));
        }
    }

    /// <summary>Stands for a random number.</summary>
    public ulong NextId() => ++_lastId << 32;

    public bool AreConnected(NodeId one, NodeId other) =>
        IsAwake(one) && IsAwake(other) && _world.Network.AreConnected(one, other);

    /// <summary>The machine is installed anew.</summary>
    public void Erase(NodeId node)
    {
        _world.Nodes[node.Index].Agents.Die(_resource);
        Servers[node.Index].Erase();
        OnDataLost();
    }

    public void OnDataLost()
    {
        Writes.OnErased(Servers.Select(each => each.Wal));
        _wasErased = true;
    }

    /// <summary>Returns how to end the fault.</summary>
    public Action Break(NodeSet nodes, DatabaseFault fault)
    {
        Refresh();
        foreach (var node in nodes)
        {
            if (fault == DatabaseFault.RolledBack) _world.Nodes[node.Index].Agents.Die(_resource);
            Servers[node.Index].Break(fault);
            if (Servers[node.Index].IsIncomplete) Keepers[node.Index].Reconsider();
        }

        Refresh();
        return () =>
        {
            Refresh();
            foreach (var node in nodes) Servers[node.Index].Fix(fault);
            Refresh();
        };
    }

    /// <summary>To be called before and after a server changes, and after a machine or a link has changed.</summary>
    public void Refresh()
    {
        var elapsedMs = _world.Simulation.Now / TimeSpan.TicksPerMillisecond - NowMs;
        NowMs += elapsedMs;
        if (elapsedMs > 0)
        {
            foreach (var node in _writing) Servers[node.Index].Write(elapsedMs);
            foreach (var server in Servers) server.Receive(elapsedMs);
            foreach (var node in _writing) Acknowledge(Servers[node.Index], Keepers[node.Index]);
        }

        foreach (var server in Servers) server.Proceed();
        var (nodes, before) = (NodeSet.FirstNodes(Servers.Length), (Acknowledging, Streaming, Repairing));
        _writing = nodes.Those(node => Servers[node.Index].IsWriting && IsAwake(node));
        Acknowledging = _writing.Those(node => Servers[node.Index].IsAcknowledging);
        Streaming = nodes.Those(node => Servers[node.Index].IsStreaming);
        Repairing = nodes.Those(node => Servers[node.Index].IsRepairing);
        if (before != (Acknowledging, Streaming, Repairing)) _world.Truth.DataChanged(_resource);
    }

    private void Acknowledge(SimServer primary, SimKeeper keeper)
    {
        if (primary.Wal?.UpTo(primary.Acknowledged) is { } wal && wal.Timeline == primary.Wal?.Timeline)
            Writes.Add(wal, safe: keeper.Settings?.Mode == ReplicationMode.Async ? 0 : wal.End);
    }

    private bool IsAwake(NodeId node) => !_world.Nodes[node.Index].IsSuspended;
}
