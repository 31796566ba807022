using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Reads and writes one device of a quorum disk, for <see cref="QuorumDiskLink"/>. A "call" is one I/O request: it
/// writes this node's sector, if that is allowed, and then reads all sectors. At most one call is in progress.
/// </summary>
/// <remarks>
/// Each node has one sector. It holds the node's report on its partition, its beat (a write counter), and its register
/// (its Disk Paxos state). Each method that needs this node's current report gets it in a <c>VotePoll</c>.
/// <para>
/// The first call only reads. From the result, the node learns the disk's tenant, that is, who uses the disk:
/// <list type="bullet">
/// <item><c>Own</c>: this process. Only then do later calls write the sector.</item>
/// <item><c>Unsure</c>: perhaps another process that runs as this node.</item>
/// <item><c>Original</c>: the machine of which this one is a clone.</item>
/// <item><c>Foreign</c>: another cluster.</item>
/// </list>
/// </para>
/// </remarks>
internal sealed class QuorumDiskDevice(NodeId self, string path, Func<long> nextCallId)
{
    // A call that is this many times slower than the previous one counts as a hang, and not as a round trip.
    private const int HangFactor = 16;

    private readonly WireWriter _writer = new();
    private DiskTenantTracker _tenancy = new(self);

    // The identity stored on the device, which changes when it is initialised again; zero until it has been read.
    private ulong _deviceIdentity;

    // The call in progress; zero if there is none.
    private long _pendingCallId;

    // Whether the last call that was started also writes this node's sector.
    private bool _isWriting;
    private Instant _callStartedAt;
    private Instant _lastReadAt;

    // The cluster identity that this node had at the last read.
    private ulong _clusterIdAtLastRead;

    // How long the last successful call took; null before the first.
    private TimeSpan? _lastCallDuration;

    public string Path => path;

    /// <summary>
    /// A value that distinguishes this device from others, and from itself before it was reinitialised. Zero if the
    /// device has not been read, or if its tenant is <c>Original</c> or <c>Foreign</c>.
    /// </summary>
    public ulong Tag => _tenancy.Tenant is Tenant.Unsure or Tenant.Own ? DiskTags.ComputeTag(_deviceIdentity) : 0;

    /// <summary>Whether the same device is in use under another path, so that this instance only reads.</summary>
    public bool IsDuplicatePath { get; set; }

    /// <summary>Whether this node's sector may still be in use by another process.</summary>
    public bool IsOwnershipUncertain => _tenancy.Tenant == Tenant.Unsure;

    /// <summary>Why the last call has failed, or the disk is not used; otherwise empty.</summary>
    public string Fault { get; private set; } = "";

    /// <summary>Whether the device has been read, and has no fault.</summary>
    public bool IsReached => _deviceIdentity != 0 && Fault == "";

    /// <summary>
    /// How long a call takes: as long as the last successful one, unless that was far slower than the one before. A
    /// single hang must not count, because a request for the vote waits two round trips for competing requests.
    /// </summary>
    public TimeSpan RoundTrip { get; private set; }

    /// <summary>The sectors as last read, by node index.</summary>
    public IReadOnlyList<QuorumSector?> Sectors { get; private set; } = [];

    /// <summary>The register of this node, as it was last read.</summary>
    public VoteRegister StoredRegister => Sectors.ElementAtOrDefault(self.Index)?.Register ?? VoteRegister.Empty;

    /// <summary>What the next call writes.</summary>
    public VoteRegister RegisterToWrite { get; set; } = VoteRegister.Empty;

    /// <summary>Whether a call must be made as soon as none is in progress.</summary>
    public bool NeedsCall { get; set; }

    /// <summary>Decodes a sector. Returns null if the bytes are not a valid one.</summary>
    public static QuorumSector? DecodeSector(Payload bytes)
    {
        var reader = new WireReader(bytes.Bytes.Span);
        if (reader.IsAtEnd || reader.UInt() != (ulong)QuorumSector.Wire.Tag) return null;
        var sector = QuorumSector.Wire.Decode(ref reader) as QuorumSector;
        return reader.IsComplete ? sector : null;
    }

    /// <summary>Starts a call if one is due and none is in progress.</summary>
    public void StartCallIfNeeded(Instant now, ulong beat, VotePoll poll, Effects effects)
    {
        if (!NeedsCall || _pendingCallId != 0) return;
        _pendingCallId = nextCallId();
        NeedsCall = false;
        _callStartedAt = now;
        _writer.Clear();
        Codec.Encode(new QuorumSector(beat, poll.Report, RegisterToWrite), _writer);
        Invariant.That(_writer.Length <= QuorumDiskCall.MaxSectorBytes, _writer.Length);

        // Write only after a recent read, because another tenant may have appeared.
        var isReadRecent = now - _lastReadAt <= TimeSpan.FromMilliseconds(2L * poll.Terms.LeaseMs);

        // A node that does not know its cluster's identity mistakes any disk for its own. So once it has learnt the
        // identity, it must read again before it writes (scenario a-cluster-that-is-founded-late-inherits-no-vote).
        var wasReadAsSameCluster = _clusterIdAtLastRead == poll.Report.Cluster;

        // A report is anonymous if this node neither knows its cluster's identity nor claims the vote. Such a report
        // could come from any cluster of this name, and must leave no trace on the disk.
        var mayWrite = isReadRecent && wasReadAsSameCluster && !poll.Report.IsAnonymous && !IsDuplicatePath;

        // With quorum, take over a disk that another cluster has long stopped using, by erasing all its sectors.
        var shouldErase = mayWrite && _tenancy.IsAbandoned && poll.Report.State == PartitionState.Quorate;
        _isWriting = mayWrite && IsReached && _tenancy.Tenant == Tenant.Own;

        // A call changes the device only if it names the device's identity. With zero it only reads.
        var identity = _isWriting || shouldErase ? _deviceIdentity : 0;
        var sector = new Payload(_writer.Written.ToArray());
        var timeout = TimeSpan.FromMilliseconds(poll.Terms.TimeoutMs);
        effects.Ask(new QuorumDiskCall(_pendingCallId, path, identity, sector, timeout) { Erases = shouldErase });
    }

    /// <summary>Handles the result of a call. Returns false if the reply is for another device.</summary>
    public bool OnReply(Instant now, QuorumDiskReply reply, VotePoll poll)
    {
        if (reply.Id != _pendingCallId) return false;
        _pendingCallId = 0;
        Fault = reply.Fault;
        var sectors = reply.Sectors.Take(NodeSet.Capacity).Select(DecodeSector).ToArray();
        for (var i = 0; i < sectors.Length; i++)
            if (sectors[i] is null && !reply.Sectors[i].Bytes.IsEmpty)
                Fault = $"sector {i} is unreadable; initialise the disk again with 'ocf quorum disk init --force'";
        if (Fault != "") return true;

        if (reply.Identity != _deviceIdentity)
        {
            // This is the first read, or the device was replaced or initialised again. Start over.
            _deviceIdentity = reply.Identity;
            _tenancy = new(self);
            _isWriting = false;
        }
        _tenancy.OnRead(now, sectors, poll);
        _clusterIdAtLastRead = poll.Report.Cluster;
        var duration = now - _callStartedAt;
        RoundTrip = _lastCallDuration is { } previousDuration && duration.Ticks > HangFactor * previousDuration.Ticks
            ? previousDuration
            : duration;

        // The tag is zero if the disk has another tenant, whose sectors must not count here.
        Sectors = Tag == 0 ? [] : sectors;
        _lastCallDuration = duration;
        _lastReadAt = now;
        Fault = _tenancy.Tenant switch
        {
            Tenant.Foreign => "another cluster of this name, or another generation, has written it; this cluster takes "
                + "it over when it has quorum and the other is stopped, but a restore drill needs a disk of its own",
            Tenant.Original => "another machine writes to it as this node; one of the two is a clone, so stop it",
            _ => "",
        };
        if (_isWriting) return true;

        // The call only read. Continue from the stored register, to keep what earlier incarnations have accepted.
        RegisterToWrite = StoredRegister;

        // If this node may now write, do so at once instead of at the next poll.
        NeedsCall |= _tenancy.Tenant == Tenant.Own && !poll.Report.IsAnonymous && !IsDuplicatePath;
        return true;
    }
}
