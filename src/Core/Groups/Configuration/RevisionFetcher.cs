using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Fetches a long revision from a peer, one part at a time. Peers resend the first part for as long as this node's
/// configuration differs, which resumes the transfer after a lost message.
/// </summary>
internal sealed class RevisionFetcher
{
    private readonly List<string> _parts = [];
    private (ulong Number, ulong Digest) _target;
    private Instant _lastRequestAt;

    /// <summary>Stores a received part, and asks its sender for the next one.</summary>
    /// <returns>The revision, once all parts have arrived and match the digest; else null.</returns>
    public AgreedText? Receive(in Input input, RevisionPart part, TimingOptions timing, Effects effects)
    {
        var sinceLastRequest = input.Now - _lastRequestAt;
        if ((part.Number, part.Digest) != _target)
        {
            // This part belongs to another revision than the one being fetched. Switch only at a first part. If the
            // current transfer has made progress within one token, switch only to a newer revision.
            var isCurrentTransferPreferred =
                _parts.Count > 0 && part.Number <= _target.Number && sinceLastRequest < timing.Token;
            if (part.Index > 0 || isCurrentTransferPreferred) return null;
            _parts.Clear();
            _target = (part.Number, part.Digest);
        }

        // Store the part if it is the next one. Any other part makes this node repeat its last request below, but at
        // most once per heartbeat interval.
        if (part.Index == _parts.Count) _parts.Add(part.Text);
        else if (sinceLastRequest < timing.Heartbeat) return null;
        if (_parts.Count < part.Count)
        {
            _lastRequestAt = input.Now;
            effects.Send(input.From, new RevisionPartWanted(part.Number, _parts.Count));
            return null;
        }

        var text = string.Concat(_parts);
        _parts.Clear();
        return StateDigest.Compute(text) == part.Digest ? new AgreedText(part.Number, text) : null;
    }
}
