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
    // The longest gap is tracked over the current and the previous period, whose lengths are given in multiples of the
    // token timeout. During the first, shorter period the limit is at least the token timeout.
    private const int TokensInFirstPeriod = 20;
    private const int TokensInPeriod = 300;

    private TimeSpan _longestGap;
    private TimeSpan _previousLongestGap = timing.Token;
    private TimeSpan _timeLeftInPeriod = TokensInFirstPeriod * timing.Token;

    public TimeSpan Limit { get; private set; } = timing.Token;

    public void Hear(TimeSpan gap)
    {
        Invariant.That(gap >= TimeSpan.Zero && _timeLeftInPeriod > TimeSpan.Zero);
        if (gap > _longestGap) _longestGap = gap;
        _timeLeftInPeriod -= gap;
        if (_timeLeftInPeriod <= TimeSpan.Zero)
        {
            _previousLongestGap = _longestGap;
            _longestGap = timing.Heartbeat;
            _timeLeftInPeriod = TokensInPeriod * timing.Token;
        }
        var longestRecentGap = _longestGap > _previousLongestGap ? _longestGap : _previousLongestGap;
        Limit = 2 * longestRecentGap + timing.Heartbeat / 4;
    }
}
