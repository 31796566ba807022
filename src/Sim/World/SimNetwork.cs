using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates the network. A packet may be lost, duplicated, delayed or reordered. Each direction of each link has its
/// own latency, probabilities and faults. A cut drops the packets sent while it lasts; packets already in flight
/// arrive, even at a later incarnation of the receiver. Nothing is forged, and a corrupted packet never arrives
/// (<see cref="SimWire"/>). Every message is encoded once for all its receivers; <see cref="PrepareReceivedCopy"/>
/// decides when they get a decoded copy.
/// </summary>
/// <remarks>
/// The class also tells the checkers which node is to blame for a faulty link. A "bad" link has any fault at all. A
/// "poor" link has one that is obvious: it is cut, or its losses, size limit or jitter are severe.
/// </remarks>
internal sealed class SimNetwork
{
    /// <summary>A reordered packet is delayed further, by up to this multiple of its ordinary latency.</summary>
    private const int ReorderFactor = 4;

    /// <summary>
    /// The first sixteen messages of each type are decoded from their bytes, and then every sixteenth. Decoding costs
    /// more than all other work for a packet, and repeating it would show nothing new.
    /// </summary>
    private const int DecodeSampleInterval = 16;

    private readonly World _world;
    private readonly int _nodeCount;

    // By sender and receiver, at the index sender * _nodeCount + receiver.
    private readonly SimLink[] _links;

    // Each sender's last message, cached so that a message that is sent again is not encoded again.
    private readonly EncodedMessage[] _lastEncodedBySender;
    private readonly WireWriter _writer = new();
    private int[] _encodedCountByTag = new int[WireForm.FamilySize];

    // The message whose bytes _writer holds.
    private Message? _messageInWriter;
    private NodeSet _unplugged;

    public SimNetwork(World world, NetworkModel model)
    {
        _world = world;
        var count = world.Configuration.Nodes.Count;
        _nodeCount = count;
        _links = new SimLink[count * count];
        _lastEncodedBySender = new EncodedMessage[count];
        for (var i = 0; i < _links.Length; i++)
        {
            var name = $"{i / count}>{i % count}";
            var defaultQuality = model.QualityOf(new NodeId((byte)(i / count)), new NodeId((byte)(i % count)));
            _links[i] = new SimLink(world, name, new LinkState(defaultQuality, world.Configuration.NetworkCount));
        }

        Cables = new NetworkLinks(
            world.Configuration.AllNodes, count, [.. _links.Select(link => link.State)], OnCablesChanged);
    }

    /// <summary>The interface through which faults are injected into the links of this network.</summary>
    public NetworkLinks Cables { get; }

    public long SentCount { get; private set; }

    public long LostCount { get; private set; }

    /// <summary>How many of the lost packets failed the receiver's authentication.</summary>
    public long CorruptedCount { get; private set; }

    public void Send(NodeId from, NodeSet to, Message message)
    {
        ref var lastEncoded = ref _lastEncodedBySender[from.Index];
        if (!ReferenceEquals(lastEncoded.Original, message))
            lastEncoded = Encode(_world.Nodes[from.Index].Installation.Level, message);
        foreach (var receiver in to) Send(from, receiver, lastEncoded);
    }

    /// <summary>
    /// Sends the kernel's reply to a packet for a closed port. The reply counts only if it arrives on every network.
    /// </summary>
    public void SendPortClosed(NodeId machine, NodeId sender)
    {
        var link = _links[machine.Index * _world.Configuration.Nodes.Count + sender.Index];
        // A cut link carries this reply only if the cut consists of this very machine rejecting the packets.
        var isBlocked = link.IsCut && link.State.RejectingNodes != NodeSet.Of(machine);
        if (isBlocked || link.RandomSource.Happens(link.Quality.Loss)) return;
        foreach (var loss in link.State.Losses)
            if (link.RandomSource.Happens(loss))
                return;
        var delay = link.RandomSource.Draw(link.Quality.Latency);
        _world.Nodes[sender.Index].Schedule(delay, NodeInput.Command, number: 0, new PortClosed(machine));
    }

    /// <summary>
    /// Returns a message as an older release decodes it, without the fields that the release does not know. The caller
    /// must not pass a message whose type the release does not know.
    /// </summary>
    public Message DecodeAsOlderRelease(LevelRange releaseLevels, Message message)
    {
        EncodeToWriter(releaseLevels.Newest, message);
        return DecodeFromWriter(message);
    }

    public bool AreConnected(NodeId left, NodeId right) => Cables.AreConnected(left, right);

    /// <summary>Whether the link between the two is cut until someone repairs it.</summary>
    public bool AreCutUntilRepaired(NodeId left, NodeId right) =>
        Cables[left, right].IsCutUntilRepaired || Cables[right, left].IsCutUntilRepaired;

    /// <summary>True if nothing at all is wrong between the two, in either direction.</summary>
    public bool IsLinkHealthy(NodeId left, NodeId right) => Cables.AreHealthy(left, right);

    /// <summary>
    /// Whether the node is not to blame for any link fault. That needs two things. First, the node and the running
    /// nodes to which it has healthy links must have a majority of the votes. Second, for each bad link, the peer must
    /// be the likelier cause: the peer has more poor links than this node has bad links. A link that is cut may be
    /// blamed on either end, and so always counts against the node.
    /// </summary>
    public bool HasGoodLinks(NodeId node)
    {
        var badPeers = PeersOnBadLinks(node);
        var runningNeighbours = NodeSet.Of(node);
        foreach (var other in _world.Configuration.AllNodes)
            if (_world.Nodes[other.Index].IsHealthy && (IsLinkHealthy(node, other) || badPeers.Contains(other)))
                runningNeighbours += other;
        if (!VoteMajority.IsHeldBy(runningNeighbours - badPeers, _world.Configuration)) return false;
        foreach (var other in badPeers)
        {
            var isPeerLikelierCause = AreConnected(node, other) && CountPoorLinks(other, node) > badPeers.Count;
            if (!isPeerLikelierCause) return false;
        }

        return true;
    }

    public bool HasBadLink(NodeId node) => !PeersOnBadLinks(node).IsEmpty;

    /// <summary>
    /// Returns the peers on the node's bad links for which it is unclear which end is to blame. A peer is clearly to
    /// blame only if it has at least as many poor links to third nodes as this node has bad links. Here a packet loss
    /// makes a link poor only from 50 % on.
    /// </summary>
    public NodeSet FindIndistinguishablePeers(NodeId node)
    {
        var badPeers = PeersOnBadLinks(node);
        return badPeers.Where(peer =>
        {
            var otherBadLinks = PeersOnBadLinks(peer) - node;
            var otherPoorLinks = otherBadLinks.Where(other => IsPoor(peer, other, lossThresholdPpm: 500_000));
            return otherPoorLinks.Count < badPeers.Count;
        });
    }

    private void OnCablesChanged()
    {
        var before = _unplugged;
        _unplugged = Cables.Unplugged;
        foreach (var node in (before - _unplugged) | (_unplugged - before))
        {
            // A node that was unplugged before has just been plugged in.
            var change = new CarrierChanged(IsUp: before.Contains(node));
            _world.Nodes[node.Index].Schedule(delay: 0, NodeInput.Command, number: 0, change);
        }
        _world.Truth.OnConnectionsChanged();
    }

    /// <summary>Returns the running nodes to which this node has a faulty link that may be its own fault.</summary>
    private NodeSet PeersOnBadLinks(NodeId node)
    {
        var badPeers = NodeSet.Empty;
        foreach (var other in _world.Configuration.AllNodes)
            if (other != node && _world.Nodes[other.Index].IsHealthy && !IsLinkHealthy(node, other))
                badPeers += other;

        // An isolated peer is itself to blame for the link, unless this node is unplugged too.
        if (badPeers.IsEmpty || _unplugged.Contains(node)) return badPeers;
        return badPeers.Where(other => !IsIsolated(other));
    }

    /// <summary>Whether the node is plainly to blame for its cut links: it is unplugged, or alone in a split.</summary>
    private bool IsIsolated(NodeId node)
    {
        if (_unplugged.Contains(node)) return true;
        // With quorum rules or a witness, a single node may win against the others.
        if (_world.Configuration.Quorum is { HasRules: true } or { Witness: not null }) return false;
        var others = (_world.Configuration.MemberNodes - node).Where(other => _world.Nodes[other.Index].IsHealthy);
        if (others.Count < 2 || !VoteMajority.IsHeldBy(others, _world.Configuration)) return false;
        // The node is alone in a split if it is cut from all the others, and they have healthy links among themselves.
        foreach (var other in others)
        {
            if (!AreCutUntilRepaired(node, other)) return false;
            var peersOnFaultyLinks = (others - other).Where(peer => !IsLinkHealthy(other, peer));
            if (!peersOnFaultyLinks.IsEmpty) return false;
        }

        return true;
    }

    /// <summary>
    /// Counts the node's poor links. A lossy link counts if it loses at least as much as the link to
    /// <paramref name="peer"/>, but never below 10 % and always from 25 % on. See scenario
    /// <c>a-slight-loss-does-not-tell-which-end-of-a-bad-link-is-at-fault</c>.
    /// </summary>
    private int CountPoorLinks(NodeId node, NodeId peer)
    {
        // Quality.Missing is the share of packets that do not arrive.
        var lossToPeerPpm = Math.Max(Cables[node, peer].Quality.Missing, Cables[peer, node].Quality.Missing);
        // The threshold is in parts per million, so it lies between 10 % and 25 %.
        var lossThresholdPpm = Math.Clamp(lossToPeerPpm, 100_000, 250_000);
        var count = 0;
        foreach (var other in PeersOnBadLinks(node))
            if (IsPoor(node, other, lossThresholdPpm))
                count++;
        return count;
    }

    private bool IsPoor(NodeId node, NodeId other, int lossThresholdPpm) =>
        IsPoor(Cables[node, other], lossThresholdPpm) || IsPoor(Cables[other, node], lossThresholdPpm);

    private bool IsPoor(LinkState link, int lossThresholdPpm) =>
        link.IsCut || link.Quality.IsPoor(_world.Configuration.Timing.Token, lossThresholdPpm);

    private EncodedMessage Encode(int level, Message message)
    {
        EncodeToWriter(level, message);
        return new EncodedMessage(message, PrepareReceivedCopy(level, message), Trace.ComputeDigest(_writer.Written));
    }

    /// <summary>
    /// Returns the message that the receivers get. Below the newest protocol level that is a decoded copy. At the
    /// newest level no field is omitted, so the original can be used, and only samples are decoded to check that they
    /// are equal.
    /// </summary>
    private Message PrepareReceivedCopy(int level, Message message)
    {
        if (level < ProtocolLevel.Newest) return DecodeFromWriter(message);
        if (message.Tag >= _encodedCountByTag.Length) Array.Resize(ref _encodedCountByTag, 2 * message.Tag);
        var count = _encodedCountByTag[message.Tag];
        _encodedCountByTag[message.Tag]++;
        var isSampled = count < DecodeSampleInterval || count % DecodeSampleInterval == 0;
        if (!isSampled) return message;
        var copy = DecodeFromWriter(message);
        Invariant.That(copy.Equals(message));
        return copy;
    }

    private Message DecodeFromWriter(Message message) =>
        _world.Format.DecodeMessage(_writer.Written) ?? throw CreateUnreadableError(message);

    public static InvariantViolation CreateUnreadableError(Event message) => new(
        $"{message.GetType().Name} cannot be read back from the wire; its component must declare it in Messages");

    private void EncodeToWriter(int level, Message message)
    {
        _writer.Clear();
        _writer.Level = level;
        _world.Format.Encode(message, _writer);
        Invariant.That(_writer.Length <= WireWriter.MaxLength);
        _messageInWriter = message;
    }

    private void Send(NodeId from, NodeId to, in EncodedMessage sent)
    {
        SentCount++;
        var link = _links[from.Index * _nodeCount + to.Index];
        var random = link.RandomSourceFor(sent.Original);
        var quality = link.Quality;
        long wireDelay = 0;
        var isBlocked = link.IsCut;
        // A link has a SimWire only if it has faults that depend on a packet's size or bits.
        if (!isBlocked && link.Wire is { } wire)
            isBlocked = !TryTransmit(from, wire, quality, sent.Original, out wireDelay);
        if (isBlocked || DrawLoss(random, link, quality, sent.Original))
        {
            LostCount++;
            _world.Simulation.Recorder?.RecordLostPacket(from, to, sent.Copy, link.IsCut);
            // A machine that rejects packets answers as if its port were closed.
            if (link.IsCut && link.State.RejectingNodes == NodeSet.Of(to) && _world.Nodes[to.Index].HasBooted)
                SendPortClosed(to, from);
            return;
        }

        Deliver(random, quality, from, to, sent, wireDelay);
        if (random.Happens(quality.Duplicate)) Deliver(random, quality, from, to, sent, wireDelay);
    }

    /// <summary>
    /// Decides at random whether a packet is lost. A heartbeat of one network suffers that network's own loss.
    /// </summary>
    private static bool DrawLoss(in RandomSource random, SimLink link, LinkQuality quality, Message message) =>
        message is NetworkBeat beat
            ? random.Happens(link.State.CommonLoss) || random.Happens(link.State.Losses[beat.Network])
            : random.Happens(quality.Loss);

    /// <summary>
    /// Passes the message's bytes through the link's wire model. Returns false if they are dropped or corrupted.
    /// </summary>
    private bool TryTransmit(NodeId from, SimWire wire, LinkQuality quality, Message original, out long wireDelay)
    {
        if (!ReferenceEquals(_messageInWriter, original))
            EncodeToWriter(_world.Nodes[from.Index].Installation.Level, original);
        var result = wire.Transmit(_writer.Written, quality, out wireDelay);
        if (result == TransmitResult.Corrupted) CorruptedCount++;
        return result == TransmitResult.Arrives;
    }

    private void Deliver(
        in RandomSource random, LinkQuality quality, NodeId from, NodeId to, in EncodedMessage sent, long wireDelay)
    {
        var delay = random.Draw(quality.Latency);
        if (random.Happens(quality.Reorder)) delay += random.Below(1 + delay * ReorderFactor);
        var node = _world.Nodes[to.Index];
        if (!node.Keys.CanDecrypt(_world.Nodes[from.Index], sent.Original)) return;
        var packet = new ScheduledEvent(node, NodeInput.Message, Incarnation: 0, from.Index, sent.Copy, sent.Digest);
        _world.Simulation.Schedule(delay + wireDelay, packet);
    }

    /// <summary>A sent message, the copy that its receivers get, and the digest of its encoded bytes.</summary>
    private readonly record struct EncodedMessage(Message Original, Message Copy, ulong Digest);
}
