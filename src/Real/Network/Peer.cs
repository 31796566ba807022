using System.Buffers.Binary;
using System.Diagnostics;
using System.Security.Cryptography;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// The connection state for one other node: the handshake, and the session with its current incarnation.
/// </summary>
/// <remarks>
/// Each side picks a random session id. In the handshake, one side sends a greeting, and the other sends an answer that
/// proves its id and its knowledge of the cluster key. The session's encryption keys derive from both ids.
/// </remarks>
internal sealed class Peer : IDisposable
{
    /// <summary>How many session ids of the peer are remembered before this side changes its own id.</summary>
    public const int MaxUsedPeerIds = 16;

    private static readonly TimeSpan MinHandshakeInterval = TimeSpan.FromMilliseconds(20);

    private readonly byte _self;

    // The peer's session ids with which this node's current id has formed a session.
    private readonly List<UInt128> _usedPeerIds = [];
    private ClusterKey _key;

    // Stopwatch timestamps of the last greeting and the last answer; zero if the next one may be sent at once.
    private long _lastGreetingAt;
    private long _lastAnswerAt;

    public Peer(ClusterKey key, NodeId self, NodeId node)
    {
        _key = key;
        _self = self.Index;
        Node = node;
        Handshake = new Handshake(key, self.Index, node.Index, OwnSessionId);
    }

    public NodeId Node { get; }

    /// <summary>The session id of this node towards this peer.</summary>
    public byte[] OwnSessionId { get; private set; } = NewId();

    public Handshake Handshake { get; private set; }

    /// <summary>Null until the peer proved which incarnation it is in.</summary>
    public PeerSession? Session { get; private set; }

    /// <summary>Whether the peer's answer had the flag <see cref="Handshake.SupportsBundles"/>.</summary>
    public bool SupportsBundles { get; set; }

    /// <summary>The number of the next message, by which the peer matches its fragments.</summary>
    public uint NextMessage { get; set; }

    /// <summary>
    /// Returns whether a greeting may be sent now, and if so counts it as sent. This limits the traffic to a dead peer
    /// to one packet every 20 ms.
    /// </summary>
    public bool TryStartGreeting() => TryPassRateLimit(ref _lastGreetingAt);

    /// <summary>Rate-limits answers in the same way, so that replayed greetings cannot cause a flood.</summary>
    public bool TryStartAnswer() => TryPassRateLimit(ref _lastAnswerAt);

    /// <summary>Whether the current session is with this session id of the peer.</summary>
    public bool IsCurrentSession(ReadOnlySpan<byte> session) =>
        Session is { } currentSession && session.SequenceEqual(currentSession.PeerSessionId);

    /// <summary>
    /// Creates the session with a peer that has proved its id. No pair of ids may be used twice: the second session
    /// would have the same keys, repeat the nonces of the first, and accept its packets again. So this side picks a new
    /// id of its own if the peer presents an id that was used before, or if the list of used ids is full. It does not
    /// pick one for every new id of the peer, because each side would then answer the other's change forever.
    /// </summary>
    /// <param name="keyIndex">The index of the key that the peer has proved to know.</param>
    /// <param name="kind">The kind of data packet that the peer can decrypt.</param>
    /// <returns>True if this side has a new id, which the peer has yet to learn.</returns>
    public bool Establish(ReadOnlySpan<byte> peerSessionId, int keyIndex, FrameKind kind)
    {
        var id = BinaryPrimitives.ReadUInt128LittleEndian(peerSessionId);
        var needsNewId = _usedPeerIds.Count == MaxUsedPeerIds || _usedPeerIds.Contains(id);
        if (needsNewId)
        {
            OwnSessionId = NewId();
            Handshake = new Handshake(_key, _self, Node.Index, OwnSessionId);
            _lastGreetingAt = 0;
            _usedPeerIds.Clear();
        }

        _usedPeerIds.Add(id);
        Session?.Dispose();
        Session = new PeerSession(_key, keyIndex, _self, Node.Index, OwnSessionId, peerSessionId, kind);
        return needsNewId;
    }

    /// <summary>Switches to another cluster key, and keeps the session.</summary>
    public void ReplaceKey(ClusterKey key)
    {
        _key = key;
        Handshake = new Handshake(key, _self, Node.Index, OwnSessionId);
        Session?.ReplaceKey(key);
    }

    public void Dispose() => Session?.Dispose();

    private static byte[] NewId() => RandomNumberGenerator.GetBytes(FrameHeader.SessionLength);

    private static bool TryPassRateLimit(ref long last)
    {
        if (last != 0 && Stopwatch.GetElapsedTime(last) < MinHandshakeInterval) return false;
        last = Stopwatch.GetTimestamp();
        return true;
    }
}
