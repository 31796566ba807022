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
    private readonly Action<int> _refused;
    private Path[] _current = [];
    private Path[] _previous = [];
    private long _previousUntil;
    private NodeSet _nodes;

    // The number of prepared address changes. While there is one, the previous sockets stay open, since it may undo the
    // last change.
    private int _prepared;

    /// <param name="refused">Called with the number of packets that the kernel has refused.</param>
    /// <exception cref="ConfigurationFault">This node cannot listen there.</exception>
    public NetworkPaths(NodeId self, EndPoints endPoints, Action<int> refused)
    {
        (_self, _refused) = (self, refused);
        Move(Bind(endPoints), until: 0);
    }

    /// <summary>Each socket once, also those at former addresses.</summary>
    public NodeSocket[] Sockets { get; private set; } = [];

    public IReadOnlyList<OutsiderAddress> Outsiders { get; set; } = [];

    /// <summary>The configured nodes and the outsiders.</summary>
    public NodeSet Peers => Outsiders.Aggregate(_nodes, (nodes, each) => nodes + each.Node);

    /// <param name="network">The only network to use; null for all.</param>
    /// <returns>How many paths the packets take.</returns>
    public int Add(NodeId to, int? network, ReadOnlySpan<byte> frames)
    {
        var taken = 0;
        for (var i = 0; i < _current.Length; i++)
            if ((network ?? i) == i && _current[i].TryAdd(to, frames))
                taken++;
        for (var i = 0; i < _previous.Length; i++)
            if ((network ?? i) == i && _previous[i].TryAdd(to, frames))
                taken++;
        return _nodes.Contains(to) ? taken : taken + AddForOutsider(to, frames);
    }

    /// <summary>Answers a node where its packet has come from, until <see cref="Outsiders"/> is replaced.</summary>
    public void AddOutsider(NodeId node, NodeSocket socket, SocketAddress source)
    {
        if (Array.FindIndex(_current, path => path.From == socket) is >= 0 and var network)
            Outsiders = [.. Outsiders, new OutsiderAddress(node, network, source)];
    }

    public void Flush()
    {
        foreach (var socket in Sockets) socket.Sender.Flush();
    }

    /// <param name="now">In milliseconds, as all times here.</param>
    public void ForgetPrevious(long now)
    {
        if (_previous.Length > 0 && now >= _previousUntil && Volatile.Read(ref _prepared) == 0)
            Keep(_current, previous: []);
    }

    /// <summary>Binds the new addresses of this node. Null if no node has another address.</summary>
    /// <exception cref="ConfigurationFault">This node cannot listen there.</exception>
    public NodeAddresses? PrepareFor(EndPoints next) => next.Nodes == _nodes && next.Networks.Count == _current.Length
        && next.Networks.SelectMany(Serialized).SequenceEqual(_current.SelectMany(path => path.To))
            ? null
            : Bind(next);

    /// <summary>Switches to the prepared addresses.</summary>
    /// <param name="until">
    /// Until this time the node also listens and sends at the previous addresses, because each node switches at a
    /// different moment.
    /// </param>
    public void Move(NodeAddresses next, long until)
    {
        NodeSocket[] sockets = [.. next.Bound, .. Sockets];
        var own = next.EndPoints.Of(_self).Select(at => sockets.First(socket => socket.Own.Equals(at)));
        Path[] paths = [.. own.Zip(next.EndPoints.Networks, (socket, to) => new Path(socket, Serialized(to)))];
        _previousUntil = until;
        _nodes = next.EndPoints.Nodes;
        next.Release();
        Keep(paths, [.. _current.Select((path, i) => path.Without(paths.ElementAtOrDefault(i)))]);
    }

    /// <summary>
    /// Records an ICMP "port unreachable" from that address. A report on only one of several networks is not trusted:
    /// it may come from a firewall or another machine, and would shorten the timeout for a healthy node.
    /// </summary>
    /// <returns>
    /// The node, once every network has reported its port closed since it was last heard from; otherwise null.
    /// </returns>
    public NodeId? NoteClosed(SocketAddress address)
    {
        foreach (var path in _current)
        {
            if (Array.IndexOf(path.To, address) is not (>= 0 and var index)) continue;
            var node = new NodeId((byte)index);
            path.Closed += node;
            // A node that is to move may not listen at its new address yet.
            if (_current.All(each => each.Closed.Contains(node)) && _previous.All(each => each.AddressOf(node) is null))
                return node;
        }

        return null;
    }

    public void NoteHeard(NodeId node)
    {
        foreach (var path in _current) path.Closed -= node;
    }

    public void Dispose() => Keep(current: [], previous: []);

    private static SocketAddress?[] Serialized(IReadOnlyList<IPEndPoint?> network) =>
        [.. network.Select(each => each?.Serialize())];

    private int AddForOutsider(NodeId to, ReadOnlySpan<byte> frames)
    {
        var taken = 0;
        foreach (var (node, network, address) in Outsiders)
        {
            if (node != to || _current.ElementAtOrDefault(network)?.From is not { } socket) continue;
            if (socket.Own.AddressFamily != address.Family) continue;
            socket.Sender.Add(address, frames);
            taken++;
        }

        return taken;
    }

    private NodeAddresses Bind(EndPoints next)
    {
        var own = next.Of(_self);
        var bound = new List<NodeSocket>();
        // An interface that is down may have no address. The node must go on with its other networks then.
        var mayBeAbsent = own.Length > 1 && own.Any(each => NodeSocket.IsLocal(each.Address));
        Interlocked.Increment(ref _prepared);
        var addresses = new NodeAddresses(next, bound, () => Interlocked.Decrement(ref _prepared));
        try
        {
            foreach (var each in own.Except(Sockets.Select(socket => socket.Own)))
                bound.Add(new NodeSocket(each, _refused, mayBeAbsent));
            return addresses;
        }
        catch (ConfigurationFault)
        {
            addresses.Dispose();
            throw;
        }
    }

    private void Keep(Path[] current, Path[] previous)
    {
        NodeSocket[] used = [.. current.Concat(previous).Select(path => path.From).Distinct()];
        foreach (var socket in Sockets.Except(used)) socket.Dispose();
        _current = current;
        _previous = previous;
        Sockets = used;
    }

    /// <param name="To">By node; null where nothing is sent.</param>
    private sealed record Path(NodeSocket From, SocketAddress?[] To)
    {
        /// <summary>The nodes whose port was found closed.</summary>
        public NodeSet Closed { get; set; }

        public SocketAddress? AddressOf(NodeId node) => node.Index < To.Length ? To[node.Index] : null;

        public bool TryAdd(NodeId node, ReadOnlySpan<byte> frames)
        {
            if (AddressOf(node) is not { } address) return false;
            From.Sender.Add(address, frames);
            return true;
        }

        /// <summary>
        /// Returns this path without the addresses that the next one also has. It keeps the previous socket, since the
        /// new one may be of another family or subnet.
        /// </summary>
        public Path Without(Path? next) =>
            new(From, [.. To.Select((each, i) => Equals(each, next?.To.ElementAtOrDefault(i)) ? null : each)]);
    }
}

/// <summary>Where a learner or a removed node listens in one network.</summary>
internal sealed record OutsiderAddress(NodeId Node, int Network, SocketAddress Address);
