using System.Net;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// The redundant paths over which a node sends packets (paper 4.2.2): one for each network and, after an address
/// change, also those to the previous addresses. A packet is sent on all of them, and its receiver keeps the first
/// copy. So a network failure need not be detected, and delays no packet.
/// </summary>
/// <remarks>Not thread-safe; the caller must serialize access.</remarks>
internal sealed class NetworkPaths : IDisposable
{
    private readonly NodeId _self;
    private readonly Action<int> _onRefused;

    // The path of each network, by the network's index.
    private Path[] _current = [];

    // The paths to the addresses from before the last change, and the time in milliseconds until which they are used.
    private Path[] _previous = [];
    private long _previousUntil;

    // The nodes of the configuration.
    private NodeSet _nodes;

    // The number of address changes that are prepared but not yet applied or discarded. While there is one, the
    // previous sockets stay open, because that change may return to the previous addresses.
    private int _preparedChanges;

    /// <param name="onRefused">Called with the number of packets that the kernel has refused.</param>
    /// <exception cref="ConfigurationFault">This node cannot listen there.</exception>
    public NetworkPaths(NodeId self, EndPoints endPoints, Action<int> onRefused)
    {
        _self = self;
        _onRefused = onRefused;
        SwitchTo(Bind(endPoints), until: 0);
    }

    /// <summary>All open sockets without duplicates, including those at the previous addresses.</summary>
    public NodeSocket[] Sockets { get; private set; } = [];

    /// <summary>The addresses of peers outside the configuration: learners and removed nodes.</summary>
    public IReadOnlyList<OutsiderAddress> Outsiders { get; set; } = [];

    /// <summary>The configured nodes and the outsiders.</summary>
    public NodeSet Peers => Outsiders.Aggregate(_nodes, (nodes, each) => nodes + each.Node);

    /// <summary>Queues packets for a node on each path to it. <see cref="Flush"/> sends them.</summary>
    /// <param name="network">The only network to use; null for all.</param>
    /// <returns>The number of paths on which the packets were queued.</returns>
    public int QueuePackets(NodeId to, int? network, ReadOnlySpan<byte> frames)
    {
        var pathCount = QueueOnPaths(_current, to, network, frames);
        pathCount += QueueOnPaths(_previous, to, network, frames);
        // A node outside the configuration has no current path, but may have an address in Outsiders.
        return _nodes.Contains(to) ? pathCount : pathCount + QueueForOutsider(to, frames);
    }

    /// <summary>
    /// Records the source of an outsider's packet as its address, until <see cref="Outsiders"/> is replaced.
    /// </summary>
    public void AddOutsider(NodeId node, NodeSocket socket, SocketAddress source)
    {
        var network = Array.FindIndex(_current, path => path.From == socket);
        if (network >= 0) Outsiders = [.. Outsiders, new OutsiderAddress(node, network, source)];
    }

    public void Flush()
    {
        foreach (var socket in Sockets) socket.Sender.Flush();
    }

    /// <summary>Drops the paths to the previous addresses once their time is over.</summary>
    /// <param name="now">The current time in milliseconds, the unit of all times in this class.</param>
    public void ForgetPrevious(long now)
    {
        if (_previous.Length > 0 && now >= _previousUntil && Volatile.Read(ref _preparedChanges) == 0)
            SetPaths(_current, previous: []);
    }

    /// <summary>Prepares an address change by binding this node's new addresses. Null if nothing changes.</summary>
    /// <exception cref="ConfigurationFault">This node cannot listen there.</exception>
    public NodeAddresses? PrepareFor(EndPoints next)
    {
        var isUnchanged = next.Nodes == _nodes
            && next.Networks.Count == _current.Length
            && next.Networks.SelectMany(Serialize).SequenceEqual(_current.SelectMany(path => path.To));
        return isUnchanged ? null : Bind(next);
    }

    /// <summary>Switches to the prepared addresses.</summary>
    /// <param name="until">
    /// Until this time the node also listens and sends at the previous addresses, because each node switches at a
    /// different moment.
    /// </param>
    public void SwitchTo(NodeAddresses next, long until)
    {
        // For each network, this node's socket: one that was just bound, or an existing one at an unchanged address.
        NodeSocket[] sockets = [.. next.Bound, .. Sockets];
        var ownSockets =
            next.EndPoints.Of(_self).Select(endPoint => sockets.First(socket => socket.LocalEndPoint.Equals(endPoint)));
        Path[] paths = [.. ownSockets.Zip(next.EndPoints.Networks, (socket, to) => new Path(socket, Serialize(to)))];
        _previousUntil = until;
        _nodes = next.EndPoints.Nodes;
        next.Release(); // The change no longer counts in _preparedChanges.

        // The current paths become the previous ones, and keep only the addresses that have changed.
        Path[] replaced = [.. _current.Select((path, i) => path.ExceptAddressesOf(paths.ElementAtOrDefault(i)))];
        SetPaths(paths, replaced);
    }

    /// <summary>
    /// Records an ICMP "port unreachable" from that address. A report on only one of several networks is not trusted:
    /// it may come from a firewall or another machine, and would shorten the timeout for a healthy node.
    /// </summary>
    /// <returns>
    /// The node, once every network has reported its port closed since it was last heard from; otherwise null.
    /// </returns>
    public NodeId? RecordClosedPort(SocketAddress address)
    {
        foreach (var path in _current)
        {
            var index = Array.IndexOf(path.To, address);
            if (index < 0) continue;
            var node = new NodeId((byte)index);
            path.Closed += node;
            var isClosedEverywhere = _current.All(each => each.Closed.Contains(node));
            // A node whose address is changing may not listen at its new address yet.
            var isChangingAddress = _previous.Any(each => each.AddressOf(node) is not null);
            if (isClosedEverywhere && !isChangingAddress) return node;
        }

        return null;
    }

    /// <summary>Forgets the reports that a node's port is closed, because a packet has come from it.</summary>
    public void ClearClosed(NodeId node)
    {
        foreach (var path in _current) path.Closed -= node;
    }

    public void Dispose() => SetPaths(current: [], previous: []);

    private static SocketAddress?[] Serialize(IReadOnlyList<IPEndPoint?> network) =>
        [.. network.Select(each => each?.Serialize())];

    private static int QueueOnPaths(Path[] paths, NodeId to, int? network, ReadOnlySpan<byte> frames)
    {
        var pathCount = 0;
        for (var i = 0; i < paths.Length; i++)
        {
            var isSelected = network is null || network == i;
            if (isSelected && paths[i].TryQueue(to, frames)) pathCount++;
        }

        return pathCount;
    }

    private int QueueForOutsider(NodeId to, ReadOnlySpan<byte> frames)
    {
        var pathCount = 0;
        foreach (var (node, network, address) in Outsiders)
        {
            if (node != to || _current.ElementAtOrDefault(network)?.From is not { } socket) continue;
            if (socket.LocalEndPoint.AddressFamily != address.Family) continue;
            socket.Sender.Add(address, frames);
            pathCount++;
        }

        return pathCount;
    }

    /// <summary>Opens a socket at each of this node's next addresses at which it does not listen yet.</summary>
    private NodeAddresses Bind(EndPoints next)
    {
        var ownEndPoints = next.Of(_self);
        var bound = new List<NodeSocket>();
        // An interface that is down may have no address. If the machine has at least one of the node's addresses, the
        // others may therefore be absent, and the node goes on with the networks that it has.
        var mayBeAbsent = ownEndPoints.Length > 1 && ownEndPoints.Any(each => NodeSocket.IsLocal(each.Address));
        Interlocked.Increment(ref _preparedChanges);
        var addresses = new NodeAddresses(next, bound, () => Interlocked.Decrement(ref _preparedChanges));
        try
        {
            foreach (var each in ownEndPoints.Except(Sockets.Select(socket => socket.LocalEndPoint)))
                bound.Add(new NodeSocket(each, _onRefused, mayBeAbsent));
            return addresses;
        }
        catch (ConfigurationFault)
        {
            addresses.Dispose();
            throw;
        }
    }

    /// <summary>Replaces the paths, and closes the sockets that no path uses any more.</summary>
    private void SetPaths(Path[] current, Path[] previous)
    {
        NodeSocket[] used = [.. current.Concat(previous).Select(path => path.From).Distinct()];
        foreach (var socket in Sockets.Except(used)) socket.Dispose();
        _current = current;
        _previous = previous;
        Sockets = used;
    }

    /// <summary>A socket of this node, and the addresses of the nodes in that socket's network.</summary>
    /// <param name="To">The address of each node, by its index; null where nothing is sent.</param>
    private sealed record Path(NodeSocket From, SocketAddress?[] To)
    {
        /// <summary>The nodes whose port was found closed.</summary>
        public NodeSet Closed { get; set; }

        public SocketAddress? AddressOf(NodeId node) => node.Index < To.Length ? To[node.Index] : null;

        public bool TryQueue(NodeId node, ReadOnlySpan<byte> frames)
        {
            if (AddressOf(node) is not { } address) return false;
            From.Sender.Add(address, frames);
            return true;
        }

        /// <summary>
        /// Returns this path without the addresses that its successor also has, so that no packet is sent twice to one
        /// address. The result keeps this path's socket, because the successor's may be of another family or subnet.
        /// </summary>
        public Path ExceptAddressesOf(Path? next) =>
            new(From, [.. To.Select((each, i) => Equals(each, next?.To.ElementAtOrDefault(i)) ? null : each)]);
    }
}

/// <summary>Where a learner or a removed node listens in one network.</summary>
internal sealed record OutsiderAddress(NodeId Node, int Network, SocketAddress Address);
