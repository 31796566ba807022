using System.Buffers.Binary;
using System.Diagnostics;
using System.Security.Cryptography;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// The connection state for one other node: the handshake, and the session with its current incarnation.
/// </summary>
internal sealed class Peer : IDisposable
{
    /// <summary>How many session ids of the peer are remembered before this side changes its own id.</summary>
    public const int MaxPaired = 16;

    private static readonly TimeSpan GreetingGap = TimeSpan.FromMilliseconds(20);

    private readonly byte _self;

    // The peer's session ids with which this node's current id has formed a session.
    private readonly List<UInt128> _paired = [];
    private ClusterKey _key;

    // Stopwatch timestamps of the last greeting and the last answer; zero if the next one may be sent at once.
    private long _greeted;
    private long _answered;

    public Peer(ClusterKey key, NodeId self, NodeId node)
    {
        _key = key;
        _self = self.Index;
        Node = node;
        Handshake = new Handshake(key, self.Index, node.Index, Own);
    }

    public NodeId Node { get; }

    /// <summary>The session id of this node towards this peer.</summary>
    public byte[] Own { get; private set; } = NewId();

    public Handshake Handshake { get; private set; }

    /// <summary>Null until the peer proved which incarnation it is in.</summary>
    public PeerSession? Session { get; private set; }

    /// <summary>Whether the peer's answer had the flag <see cref="Handshake.OpensBundles"/>.</summary>
    public bool OpensBundles { get; set; }

    /// <summary>The number of the next message, by which the peer matches its fragments.</summary>
    public uint NextMessage { get; set; }

    /// <summary>
    /// Returns whether a greeting may be sent now, and if so counts it as sent. This limits the traffic to a dead peer
    /// to one packet every 20 ms.
    /// </summary>
    public bool MayGreet() => May(ref _greeted);

    /// <summary>Rate-limits answers in the same way, so that replayed greetings cannot cause a flood.</summary>
    public bool MayAnswer() => May(ref _answered);

    /// <summary>Whether the current session is with this session id of the peer.</summary>
    public bool Knows(ReadOnlySpan<byte> session) => Session is { } known && session.SequenceEqual(known.Theirs);

    /// <summary>
    /// Creates the session with a peer that has proved its id. A session's keys derive from the ids of both sides, so
    /// no pair of ids may be used twice: a second session with the same keys would repeat the nonces of the first, and
    /// accept its packets again. This side therefore takes a new id when an earlier id of the peer returns. Doing so
    /// for every new id would make both sides change theirs forever.
    /// </summary>
    /// <param name="known">The index of the key that the peer has proved to know.</param>
    /// <param name="kind">The kind of data packet that the peer can decrypt.</param>
    /// <returns>True if this side has a new id, which the peer has yet to learn.</returns>
    public bool Establish(ReadOnlySpan<byte> theirs, int known, FrameKind kind)
    {
        var id = BinaryPrimitives.ReadUInt128LittleEndian(theirs);
        var isRenewed = _paired.Count == MaxPaired || _paired.Contains(id);
        if (isRenewed)
        {
            Own = NewId();
            Handshake = new Handshake(_key, _self, Node.Index, Own);
            _greeted = 0;
            _paired.Clear();
        }

        _paired.Add(id);
        Session?.Dispose();
        Session = new PeerSession(_key, known, _self, Node.Index, Own, theirs, kind);
        return isRenewed;
    }

    /// <summary>Switches to another cluster key, and keeps the session.</summary>
    public void Replace(ClusterKey key)
    {
        _key = key;
        Handshake = new Handshake(key, _self, Node.Index, Own);
        Session?.Replace(key);
    }

    public void Dispose() => Session?.Dispose();

    private static byte[] NewId() => RandomNumberGenerator.GetBytes(FrameHeader.SessionLength);

    private static bool May(ref long last)
    {
        if (last != 0 && Stopwatch.GetElapsedTime(last) < GreetingGap) return false;
        last = Stopwatch.GetTimestamp();
        return true;
    }
}
