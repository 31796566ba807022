using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>One device of <see cref="QuorumDisks"/>, with at most one call under way.</summary>
internal sealed class QuorumDisk(NodeId self, string path, Func<long> nextCall)
{
    /// <summary>The tags of three devices make one identity.</summary>
    public const int TagBits = 21;
    public const ulong TagMask = (1UL << TagBits) - 1;

    private readonly WireWriter _writer = new();
    private ulong _identity;
    private long _call;
    private Instant _askedAt;

    public string Path => path;

    /// <summary>Tells it from other devices, and from itself before it was initialised again; zero if unread.</summary>
    public ulong Tag => _identity == 0 ? 0 : _identity % TagMask + 1;

    /// <summary>Why the last call has failed; empty if it has not.</summary>
    public string Fault { get; private set; } = "";

    public bool IsReached => _identity != 0 && Fault == "";

    /// <summary>How long the last successful call took.</summary>
    public TimeSpan RoundTrip { get; private set; }

    /// <summary>By node index, as they were last read.</summary>
    public IReadOnlyList<QuorumSector?> Sectors { get; private set; } = [];

    /// <summary>The register of this node, as it was last read.</summary>
    public VoteRegister Stored => Sectors.ElementAtOrDefault(self.Index)?.Register ?? VoteRegister.Empty;

    /// <summary>What the next call writes.</summary>
    public VoteRegister Wanted { get; set; } = VoteRegister.Empty;

    /// <summary>A call is to follow as soon as none is under way.</summary>
    public bool IsDue { get; set; }

    /// <summary>Null if the bytes are no sector.</summary>
    public static QuorumSector? Decode(Payload bytes)
    {
        var reader = new WireReader(bytes.Bytes.Span);
        if (reader.IsAtEnd || reader.UInt() != (ulong)QuorumSector.Wire.Tag) return null;
        var sector = QuorumSector.Wire.Decode(ref reader) as QuorumSector;
        return reader.IsComplete ? sector : null;
    }

    public void AskIfDue(Instant now, ulong beat, VotePoll poll, Effects effects)
    {
        if (!IsDue || _call != 0) return;
        (IsDue, _call, _askedAt) = (false, nextCall(), now);
        _writer.Clear();
        Codec.Encode(new QuorumSector(beat, poll.Report, Wanted), _writer);
        Invariant.That(_writer.Length <= QuorumDiskCall.MaxSectorBytes, _writer.Length);
        var timeout = TimeSpan.FromMilliseconds(poll.Terms.TimeoutMs);
        effects.Ask(new QuorumDiskCall(_call, path, _identity, new Payload(_writer.Written.ToArray()), timeout));
    }

    /// <summary>False if the reply is for another device.</summary>
    public bool OnReply(Instant now, QuorumDiskReply reply)
    {
        if (reply.Id != _call) return false;
        (_call, Fault) = (0, reply.Fault);
        var sectors = reply.Sectors.Take(NodeSet.Capacity).Select(Decode).ToArray();
        for (var i = 0; i < sectors.Length; i++)
            if (sectors[i] is null && !reply.Sectors[i].Bytes.IsEmpty)
                Fault = $"sector {i} is unreadable; initialise the disk again with 'ocf quorum disk init --force'";
        if (Fault != "") return true;

        (Sectors, RoundTrip) = (sectors, now - _askedAt);
        // Nothing was written. What earlier incarnations have accepted here must stay.
        if (reply.Identity != _identity) (_identity, Wanted, IsDue) = (reply.Identity, Stored, true);
        return true;
    }
}
