using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Detects, with periodic test writes, that this node's disk is too slow for agreeing on a view, which requires each
/// member to persist a promise. One slow write proves nothing, so it is followed by another at once. A slow disk must
/// complete several writes quickly before it counts as healthy again.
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

    public void ApplyTiming(TimingOptions next) => timing = next;

    /// <summary>
    /// Returns true if a test write is due. Called at each heartbeat, so that it also notices a write that never
    /// completes.
    /// </summary>
    public bool TryAsk(Instant now)
    {
        Invariant.That(_askedAt is not { } asked || asked <= now);
        if (_askedAt is { } askedAt)
        {
            // The last write is still pending. If it hangs for too long, the disk is slow without waiting for its end.
            IsSlow |= now - askedAt > SlowToDoubt * timing.Token;
            return false;
        }

        // Delay the first test write, because a booting node already has enough to write.
        _nextAt ??= now + TokensBetween * timing.Token;
        if (now < _nextAt) return false;
        _askedAt = now;
        return true;
    }

    public void OnAnswer(Instant now)
    {
        Invariant.That(_askedAt is not null);
        var took = now - (_askedAt ?? now);
        _askedAt = null;

        // A write is slow above two heartbeat intervals, and fast within one. In between it resets both counts.
        _slow = took > 2 * timing.Heartbeat ? _slow + 1 : 0;
        _quick = took <= timing.Heartbeat ? _quick + 1 : 0;
        if (_slow >= SlowToDoubt) IsSlow = true;
        if (_quick >= QuickToTrust) IsSlow = false;

        // Each test write delays the next promise, so test a disk that is known to be slow less often. A first slow
        // write is checked again at once.
        var periods = 1;
        if (IsSlow) periods = 2;
        else if (_slow > 0) periods = 0;
        _nextAt = now + periods * TokensBetween * timing.Token;
    }

    /// <summary>
    /// Discounts a time for which this node itself was stalled, so that the disk is not blamed for it.
    /// </summary>
    public void DiscountStall(TimeSpan late)
    {
        Invariant.That(late > TimeSpan.Zero);
        _askedAt += late;
    }
}
