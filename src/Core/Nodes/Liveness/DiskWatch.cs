using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Whether the disk of this node is too slow to agree on a view: each member writes a promise first. One slow write is
/// no proof, so the next follows at once; and the disk must be quick for a while before it counts as such again.
/// </summary>
internal sealed class DiskWatch(TimingOptions timing)
{
    private const int TokensBetween = 5;
    private const int SlowToDoubt = 2;
    private const int QuickToTrust = 3;

    private Instant? _nextAt;
    private Instant? _askedAt;
    private int _slow;
    private int _quick;

    public bool IsSlow { get; private set; }

    public void Take(TimingOptions next) => timing = next;

    /// <summary>True if it is time for a write. Called with each heartbeat, since a disk may never answer.</summary>
    public bool TryAsk(Instant now)
    {
        Invariant.That(_askedAt is not { } asked || asked <= now);
        if (_askedAt is { } askedAt)
        {
            IsSlow |= now - askedAt > SlowToDoubt * timing.Token;
            return false;
        }

        // A node that boots has enough to write.
        if (now < (_nextAt ??= now + TokensBetween * timing.Token)) return false;
        _askedAt = now;
        return true;
    }

    public void OnAnswer(Instant now)
    {
        Invariant.That(_askedAt is not null);
        var took = now - (_askedAt ?? now);
        _askedAt = null;
        _slow = took > 2 * timing.Heartbeat ? _slow + 1 : 0;
        _quick = took <= timing.Heartbeat ? _quick + 1 : 0;
        if (_slow >= SlowToDoubt) IsSlow = true;
        if (_quick >= QuickToTrust) IsSlow = false;
        // Each write delays the next promise, so a disk that is known to be slow has fewer.
        _nextAt = now + (IsSlow ? 2 : _slow > 0 ? 0 : 1) * TokensBetween * timing.Token;
    }

    /// <summary>This node itself was stalled for so long, and not its disk.</summary>
    public void Excuse(TimeSpan late)
    {
        Invariant.That(late > TimeSpan.Zero);
        _askedAt += late;
    }
}
