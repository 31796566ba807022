using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// An adaptive link detector: the peer may be silent for twice the longest recent gap between its heartbeats, plus a
/// quarter of an interval. So a link that has lost nothing may lose one heartbeat, and a link that has lost one may
/// lose three in a row.
/// </summary>
/// <remarks>
/// It uses the longest gap instead of mean and variance, because a rare loss hardly changes those and yet must be
/// expected.
/// </remarks>
internal sealed class AdaptiveLinkDetector(TimingOptions timing) : ILinkDetector
{
    // Time is divided into periods, and only the gaps of the current and the previous period count as recent. The
    // lengths of the periods are multiples of the token timeout. The first period is shorter, and has no previous one:
    // a gap of one token is assumed instead, so the limit starts high until the link has been observed.
    private const int TokensInFirstPeriod = 20;
    private const int TokensInPeriod = 300;

    private TimeSpan _longestGap;
    private TimeSpan _previousLongestGap = timing.Token;
    private TimeSpan _timeLeftInPeriod = TokensInFirstPeriod * timing.Token;

    /// <summary>How long the peer may be silent.</summary>
    public TimeSpan Limit { get; private set; } = timing.Token;

    /// <summary>Records the time between two consecutive heartbeats, and updates <see cref="Limit"/>.</summary>
    public void Hear(TimeSpan gap)
    {
        Invariant.That(gap >= TimeSpan.Zero && _timeLeftInPeriod > TimeSpan.Zero);
        if (gap > _longestGap) _longestGap = gap;
        _timeLeftInPeriod -= gap;
        if (_timeLeftInPeriod <= TimeSpan.Zero)
        {
            // Start the next period. Even a perfect link has gaps of one heartbeat interval.
            _previousLongestGap = _longestGap;
            _longestGap = timing.Heartbeat;
            _timeLeftInPeriod = TokensInPeriod * timing.Token;
        }
        var longestRecentGap = _longestGap > _previousLongestGap ? _longestGap : _previousLongestGap;
        Limit = 2 * longestRecentGap + timing.Heartbeat / 4;
    }
}
