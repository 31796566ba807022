using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Detects, with periodic test writes, that this node's disk is too slow to agree on a view. Each member must write to
/// its disk for that agreement. One slow write proves nothing, so another test write follows at once. A slow disk must
/// complete several writes quickly before it counts as healthy again.
/// </summary>
internal sealed class SlowDiskDetector(TimingOptions timing)
{
    private const int TokensBetweenWrites = 5;
    private const int SlowWritesToBecomeSlow = 2;
    private const int FastWritesToRecover = 3;
    private const int TestsToTrust = 4;
    private const int TokensToHang = SlowWritesToBecomeSlow;

    // When the next test write is due; null before the first heartbeat.
    private Instant? _nextWriteAt;

    // When the pending test write began; null if none is pending.
    private Instant? _writeStartedAt;
    private int _consecutiveSlowWrites;
    private int _consecutiveFastWrites;

    public bool IsSlow { get; private set; }

    /// <summary>
    /// Returns how long after its start a node's report of a healthy disk can be trusted: the intervals of several
    /// tests, the longest writes, and a token for the heartbeats. An erratic disk often passes a single test
    /// (scenario <c>a-remote-node-with-an-erratic-disk-is-not-reset-again-and-again</c>).
    /// </summary>
    public static TimeSpan GetTimeToTrustedVerdict(TimingOptions timing) =>
        (TestsToTrust * TokensBetweenWrites + SlowWritesToBecomeSlow * TokensToHang + 1) * timing.Token;

    public void ApplyTiming(TimingOptions next) => timing = next;

    /// <summary>
    /// Returns true if a test write is due. Called at each heartbeat, so that it also notices a write that never
    /// completes.
    /// </summary>
    public bool TryStartTestWrite(Instant now)
    {
        Invariant.That(_writeStartedAt is not { } pendingSince || pendingSince <= now);
        if (_writeStartedAt is { } startedAt)
        {
            // The last write is still pending, and may never complete. So count the disk as slow once the write has
            // hung for two token timeouts, which stands in for the two slow writes that are normally needed.
            var hangLimit = TokensToHang * timing.Token;
            if (now - startedAt > hangLimit) IsSlow = true;
            return false;
        }

        // Delay the first test write, because a booting node already has enough to write.
        _nextWriteAt ??= now + TokensBetweenWrites * timing.Token;
        if (now < _nextWriteAt) return false;
        _writeStartedAt = now;
        return true;
    }

    public void OnWriteCompleted(Instant now)
    {
        Invariant.That(_writeStartedAt is not null);
        var duration = now - (_writeStartedAt ?? now);
        _writeStartedAt = null;

        // A write is slow above two heartbeat intervals, and fast within one. In between it resets both counts.
        _consecutiveSlowWrites = duration > 2 * timing.Heartbeat ? _consecutiveSlowWrites + 1 : 0;
        _consecutiveFastWrites = duration <= timing.Heartbeat ? _consecutiveFastWrites + 1 : 0;
        if (_consecutiveSlowWrites >= SlowWritesToBecomeSlow) IsSlow = true;
        if (_consecutiveFastWrites >= FastWritesToRecover) IsSlow = false;

        // One write proves nothing, so the next test follows at once after a first slow write, and after a fast write
        // of a slow disk. Otherwise a node would be left out of views long after a short stall of its disk
        // (scenario `a-disk-that-has-recovered-costs-its-node-no-view`). A test write delays the writes that a view
        // change needs, so a disk that stays slow is tested half as often as a healthy one.
        var isVerdictInDoubt = _consecutiveSlowWrites == 1 || (IsSlow && _consecutiveFastWrites > 0);
        var intervalsToWait = 1;
        if (isVerdictInDoubt) intervalsToWait = 0;
        else if (IsSlow) intervalsToWait = 2;
        _nextWriteAt = now + intervalsToWait * TokensBetweenWrites * timing.Token;
    }

    /// <summary>
    /// Discounts a time for which this node itself was stalled, so that the disk is not blamed for it.
    /// </summary>
    public void DiscountStall(TimeSpan stallDuration)
    {
        Invariant.That(stallDuration > TimeSpan.Zero);
        _writeStartedAt += stallDuration;
    }
}
