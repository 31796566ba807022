using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// How often this node beats, and how long its peers may be silent. While the nodes apply another token, each beats
/// by the shorter one and judges by the longer one (a-new-token-makes-no-node-suspect-another).
/// </summary>
internal sealed class Pace(TimingOptions timing)
{
    private TimingOptions _next = timing;
    private Instant _switchAt;
    private Instant _evenAt;

    public TimeSpan Token { get; private set; } = timing.Token;

    public TimeSpan Heartbeat { get; private set; } = timing.Heartbeat;

    /// <summary>The peers may beat at another rate than this node, so a count of their beats shows no loss.</summary>
    public bool IsUneven { get; private set; }

    /// <param name="allHaveIt">By when the other nodes have applied it.</param>
    public void Take(Instant now, TimingOptions next, Instant allHaveIt)
    {
        Invariant.That(allHaveIt > now);
        if (next.Token == _next.Token) return;
        // The last node applies it, and switches, that much later than the first one.
        (_next, _switchAt, _evenAt, IsUneven) = (next, allHaveIt, allHaveIt + (allHaveIt - now), true);
        if (next.Token > Token) Token = next.Token;
        if (next.Heartbeat < Heartbeat) Heartbeat = next.Heartbeat;
    }

    /// <summary>Called with each beat while the pace is uneven.</summary>
    public void GoOn(Instant now)
    {
        Invariant.That(IsUneven && _switchAt < _evenAt);
        if (now >= _switchAt) (Token, Heartbeat) = (_next.Token, _next.Heartbeat);
        IsUneven = now < _evenAt;
    }
}
