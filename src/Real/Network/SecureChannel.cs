using System.Buffers.Binary;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// Converts messages to encrypted packets and back. It manages the handshake (greeting and answer) and the session with
/// each peer, encryption, and fragmentation. It uses no socket, so it can be tested with plain bytes. Not thread-safe.
/// </summary>
/// <remarks>
/// <para>
/// Each side has a random session id, which is new in each incarnation. A session is set up as follows:
/// <list type="number">
/// <item>A node sends a greeting (<c>Hello</c>) with a random challenge.</item>
/// <item>The peer returns an answer that is authenticated with the cluster key, and so proves its session id.</item>
/// <item>The node creates the session from both ids. The peer does the same in the other direction.</item>
/// </list>
/// A data packet carries the sender's id, and is "bound" to the recipient's, so it is refused once either has
/// restarted. This class sends a greeting whenever the two sides may be out of step. That is cheap, because
/// <see cref="Greet"/> is rate-limited. The code also calls a packet a "frame".
/// </para>
/// <para>
/// During a key rotation a node accepts two keys: the current one at index 0, and the former one after it.
/// </para>
/// <para>
/// A message longer than a packet is split into chunks here rather than by IP, because firewalls may drop IP fragments.
/// </para>
/// </remarks>
internal sealed class SecureChannel : IDisposable
{
    // An encrypted payload starts with the chunk's index (1 byte), the chunk count (1) and the message number (4).
    private const int ChunkHeaderLength = 6;
    private const int MessageNumberOffset = 2;

    /// <summary>The length of each chunk of a message but the last.</summary>
    public const int MaxChunk = FrameHeader.MaxFrame - FrameHeader.Length - PeerSession.TagLength - ChunkHeaderLength;

    private readonly NodeId _self;
    private readonly Transmit _transmit;

    // The current peers, by node index; null for a node that is not a peer.
    private readonly Peer?[] _peers = new Peer?[NodeSet.Capacity];

    // Every peer created so far, including removed ones, so that their sessions continue if they are added again.
    private readonly Peer?[] _allPeers = new Peer?[NodeSet.Capacity];
    private readonly byte[] _sendBuffer = new byte[FrameHeader.MaxFrame * Reassembly.MaxChunks];
    private readonly byte[] _chunkBuffer = new byte[FrameHeader.MaxFrame];
    private readonly byte[] _decrypted = new byte[FrameHeader.MaxFrame];
    private ClusterKey _key;

    public SecureChannel(NodeId self, NodeSet nodes, ClusterKey key, Transmit transmit)
    {
        _self = self;
        _key = key;
        _transmit = transmit;
        SetPeers(nodes);
    }

    /// <summary>Sends consecutive packets. Each except the last has <see cref="FrameHeader.MaxFrame"/> bytes.</summary>
    /// <param name="network">The only network to use, or null for all networks.</param>
    public delegate void Transmit(NodeId to, int? network, ReadOnlySpan<byte> frames);

    public NetworkCounters Counters { get; } = new();

    public RefusedPackets Refused { get; } = new();

    public ClusterKey Key => _key;

    /// <summary>
    /// Returns the sender of a greeting if it holds the cluster key but is not a peer, and otherwise null.
    /// </summary>
    public NodeId? FindUnknownSender(ReadOnlySpan<byte> frame)
    {
        if (FrameHeader.Read(frame, _key.Id, out var header) != FrameFault.None || header.Kind != FrameKind.Hello)
            return null;
        var isFromOtherNode = header.Sender < _peers.Length && header.Sender != _self.Index;
        if (header.Recipient != _self.Index || !isFromOtherNode) return null;
        if (_peers[header.Sender] is not null) return null;
        var peer = GetOrCreatePeer(new NodeId(header.Sender));
        // FindKey returns the index of the key that authenticates the packet, or -1 if none does.
        return peer.Handshake.FindKey(frame) >= 0 ? peer.Node : null;
    }

    /// <summary>
    /// Returns whether a packet is a peer's handshake under this channel's key, or belongs to one of its sessions.
    /// </summary>
    public bool Recognises(ReadOnlySpan<byte> frame)
    {
        if (FrameHeader.Read(frame, _key.Id, out var header) != FrameFault.None) return false;
        if (header.Sender >= _peers.Length || _peers[header.Sender] is not { } peer) return false;
        return header.Kind is FrameKind.Hello or FrameKind.Answer
            ? peer.Handshake.FindKey(frame) >= 0
            : header.IsBoundTo(frame, peer.OwnSessionId);
    }

    public bool HasSession(NodeId node) => _peers[node.Index]?.Session is not null;

    /// <summary>Greets every peer, so that a session exists by the time the first message is sent.</summary>
    public void GreetAll()
    {
        foreach (var peer in _peers)
            if (peer is not null)
                Greet(peer);
    }

    /// <summary>
    /// Greets the peers that have not yet proved that they hold the current key, or the former key if <c>isPrevious</c>
    /// is set. Successive greetings use each key in turn.
    /// </summary>
    /// <returns>The peers that have not proved it.</returns>
    public NodeSet GreetPeersWithoutKeyProof(bool isPrevious)
    {
        // The former key is the last of the accepted keys, and the current key is the first.
        var keyIndex = isPrevious ? ^1 : 0;
        var lacking = NodeSet.Empty;
        foreach (var peer in _peers)
        {
            if (peer is null) continue;
            if (peer.Session is { } session && session.HasProvedKey[keyIndex]) continue;
            lacking += peer.Node;
            Greet(peer);
        }

        return lacking;
    }

    /// <summary>
    /// Prepares for a key change by sending with the key that will remain, so that no packet is lost when the peers
    /// drop the other key.
    /// </summary>
    /// <returns>False if none of the current keys will remain.</returns>
    public bool PrepareFor(ClusterKey next)
    {
        // When a rotation begins, the last key of the next set is its former key, which is the one in use now. When the
        // rotation ends, the next set has only the new key.
        var remainingKey = next.AcceptedKeys[^1];
        if (_key.IndexOf(remainingKey) < 0) return false;
        foreach (var peer in _peers) peer?.Session?.SendWith(remainingKey);
        return true;
    }

    /// <summary>Returns whether this channel shares at least one key with the given set.</summary>
    public bool SharesKeyWith(ClusterKey key) => Array.Exists(key.AcceptedKeys, each => _key.IndexOf(each) >= 0);

    /// <summary>Whether the peer can read several messages in one packet. See <see cref="MessageBundles"/>.</summary>
    public bool SupportsBundles(NodeId node) => _peers[node.Index] is { SupportsBundles: true };

    /// <summary>Switches to other keys, and keeps the existing sessions.</summary>
    public void ReplaceKey(ClusterKey key)
    {
        _key = key;
        foreach (var peer in _allPeers) peer?.ReplaceKey(key);
    }

    /// <summary>From now on only these nodes are peers.</summary>
    public void SetPeers(NodeSet nodes)
    {
        Array.Clear(_peers);
        foreach (var node in nodes - _self) _peers[node.Index] = GetOrCreatePeer(node);
    }

    /// <summary>Sends a message to a peer. Without a session, it drops the message and greets the peer.</summary>
    /// <param name="network">The only network to use, or null for all networks.</param>
    public void Send(NodeId to, ReadOnlySpan<byte> message, int? network = null)
    {
        if (_peers[to.Index] is not { } peer) return;
        if (peer.Session is not { } session)
        {
            Counters.Unsent++;
            Greet(peer);
            return;
        }

        Send(peer, session, message, network);
    }

    /// <summary>
    /// Processes a received packet. Returns the message that it completes, or null. The message is valid only until the
    /// next packet. Malformed input never causes an exception.
    /// </summary>
    public ReadOnlyMemory<byte>? Accept(ReadOnlySpan<byte> frame, out NodeId sender)
    {
        Counters.Received++;
        var fault = HandlePacket(frame, out var claimedSender, out var message);
        sender = claimedSender ?? default;
        if (fault == FrameFault.None) return message;
        Refuse(fault, claimedSender);
        return null;
    }

    /// <summary>Counts and reports a dropped packet.</summary>
    /// <param name="claimedSender">The node that the packet names as its sender.</param>
    public void Refuse(FrameFault fault, NodeId? claimedSender)
    {
        Counters.Count(fault);
        Refused.Add(fault, claimedSender);
    }

    public void Dispose()
    {
        foreach (var peer in _allPeers) peer?.Dispose();
    }

    private Peer GetOrCreatePeer(NodeId node) => _allPeers[node.Index] ??= new Peer(_key, _self, node);

    private FrameFault HandlePacket(ReadOnlySpan<byte> frame, out NodeId? sender, out ReadOnlyMemory<byte>? message)
    {
        sender = null;
        message = null;
        if (frame.Length > FrameHeader.MaxFrame) return FrameFault.Oversized;
        var fault = FrameHeader.Read(frame, _key.Id, out var header);
        if (fault != FrameFault.None) return fault;
        if (header.Recipient != _self.Index || header.Sender >= _peers.Length) return FrameFault.UnknownNode;
        if (_peers[header.Sender] is not { } peer) return FrameFault.UnknownNode;
        sender = peer.Node;
        return header.Kind is FrameKind.Data or FrameKind.DigestData
            ? HandleData(peer, header, frame, out message)
            : HandleHandshake(peer, header, frame);
    }

    private FrameFault HandleHandshake(Peer peer, in FrameHeader header, ReadOnlySpan<byte> frame)
    {
        var keyIndex = peer.Handshake.FindKey(frame);
        if (keyIndex < 0)
        {
            // The peer may have restarted with a different key. This node still has the old session, so it would send
            // only data for the peer's previous incarnation. Greet the peer, so that it can detect the key mismatch.
            if (peer.Session is not null) Greet(peer);
            return FrameFault.Forged;
        }

        // The packet proves that the peer of the current session holds this key, so it is safe to send with that key.
        if (peer.Session is { } session && peer.IsCurrentSession(FrameHeader.Session(frame)))
        {
            session.HasProvedKey[keyIndex] = true;
            session.SendWith(_key.AcceptedKeys[keyIndex]);
        }

        if (header.Kind == FrameKind.Answer) return HandleAnswer(peer, header, frame, keyIndex);

        // The packet is a greeting. Answer its challenge, which is in the "bound" field, within the rate limit.
        if (peer.TryStartAnswer())
        {
            Span<byte> answer = stackalloc byte[Handshake.FrameLength];
            peer.Handshake.WriteAnswer(answer, FrameHeader.Bound(frame), keyIndex);
            _transmit(peer.Node, network: null, answer);
        }

        // If this node has no session with the greeting's incarnation yet, it needs an answer to its own challenge.
        if (!peer.IsCurrentSession(FrameHeader.Session(frame))) Greet(peer);
        return FrameFault.None;
    }

    /// <summary>Establishes a session if the answer matches our challenge and is from a new incarnation.</summary>
    private FrameFault HandleAnswer(Peer peer, in FrameHeader header, ReadOnlySpan<byte> frame, int keyIndex)
    {
        if (!peer.Handshake.TryAcceptAnswer(frame)) return FrameFault.Replayed;
        if (peer.IsCurrentSession(FrameHeader.Session(frame))) return FrameFault.None;
        Counters.Sessions++;

        // In a handshake packet, the counter field holds the flags of the features that the peer supports.
        var kind = (header.Counter & Handshake.SupportsDigests) != 0 ? FrameKind.DigestData : FrameKind.Data;
        peer.SupportsBundles = (header.Counter & Handshake.SupportsBundles) != 0;
        var hasNewOwnId = peer.Establish(FrameHeader.Session(frame), keyIndex, kind);
        // Establish may have replaced this node's session id. The peer learns the new one from a greeting.
        if (hasNewOwnId) Greet(peer);
        return FrameFault.None;
    }

    private FrameFault HandleData(
        Peer peer, in FrameHeader header, ReadOnlySpan<byte> frame, out ReadOnlyMemory<byte>? message)
    {
        message = null;
        var session = peer.Session;
        if (session is null || !peer.IsCurrentSession(FrameHeader.Session(frame))
            || !header.IsBoundTo(frame, peer.OwnSessionId))
        {
            // One side has restarted and the other does not know yet. Greet the peer, so that the next message can be
            // read.
            Greet(peer);
            return FrameFault.OldSession;
        }

        var length = frame.Length - FrameHeader.Length - PeerSession.TagLength;
        if (length < ChunkHeaderLength) return FrameFault.Forged;
        var plaintext = _decrypted.AsSpan();
        var fault = session.TryOpen(frame, header, plaintext);
        // The peer may have missed that the former key was dropped. A greeting shows it which key this node has.
        if (fault == FrameFault.Forged) Greet(peer);
        if (fault != FrameFault.None) return fault;
        var index = plaintext[0];
        var count = plaintext[1];
        if (count is 0 or > Reassembly.MaxChunks || index >= count) return FrameFault.Undecodable;
        var chunk = plaintext[ChunkHeaderLength..length];
        var isLastChunk = index == count - 1;
        var hasValidLength = isLastChunk ? chunk.Length <= MaxChunk : chunk.Length == MaxChunk;
        if (!hasValidLength) return FrameFault.Undecodable;
        var number = BinaryPrimitives.ReadUInt32LittleEndian(plaintext[MessageNumberOffset..]);
        message = count == 1
            ? _decrypted.AsMemory(ChunkHeaderLength, chunk.Length)
            : session.Reassembly.Add(number, index, count, chunk);
        return FrameFault.None;
    }

    /// <summary>Splits a message into chunks, encrypts each into a packet, and transmits them together.</summary>
    private void Send(Peer peer, PeerSession session, ReadOnlySpan<byte> message, int? network)
    {
        var chunkCount = Math.Max(1, (message.Length + MaxChunk - 1) / MaxChunk);
        Invariant.That(chunkCount <= Reassembly.MaxChunks);
        var number = unchecked(peer.NextMessage++);
        var length = 0;
        for (var i = 0; i < chunkCount; i++)
        {
            var part = message[(i * MaxChunk)..Math.Min(message.Length, (i + 1) * MaxChunk)];
            _chunkBuffer[0] = (byte)i;
            _chunkBuffer[1] = (byte)chunkCount;
            BinaryPrimitives.WriteUInt32LittleEndian(_chunkBuffer.AsSpan(MessageNumberOffset), number);
            part.CopyTo(_chunkBuffer.AsSpan(ChunkHeaderLength));
            session.Seal(_sendBuffer.AsSpan(length), _chunkBuffer.AsSpan(0, ChunkHeaderLength + part.Length));
            length += FrameHeader.Length + ChunkHeaderLength + part.Length + PeerSession.TagLength;
        }

        _transmit(peer.Node, network, _sendBuffer.AsSpan(0, length));
    }

    private void Greet(Peer peer)
    {
        if (!peer.TryStartGreeting()) return;
        Span<byte> hello = stackalloc byte[Handshake.FrameLength];
        peer.Handshake.WriteHello(hello);
        _transmit(peer.Node, network: null, hello);
    }
}
