using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Holds this node's heartbeat interval and the time for which its peers may be silent. While the nodes change to a new
/// token, each sends at the shorter interval and applies the longer timeout
/// (a-new-token-makes-no-node-suspect-another).
/// </summary>
internal sealed class Pace(TimingOptions timing)
{
    private TimingOptions _next = timing;

    // When this node switches to the new token and interval, and when all other nodes will have switched too.
    private Instant _switchAt;
    private Instant _evenAt;

    public TimeSpan Token { get; private set; } = timing.Token;

    public TimeSpan Heartbeat { get; private set; } = timing.Heartbeat;

    /// <summary>
    /// Whether the peers may be sending at a different rate than this node, so that counting their heartbeats cannot
    /// measure loss.
    /// </summary>
    public bool IsUneven { get; private set; }

    /// <summary>Starts the change to new timing options.</summary>
    /// <param name="allHaveIt">The time by which the other nodes will have applied them.</param>
    public void ApplyTiming(Instant now, TimingOptions next, Instant allHaveIt)
    {
        Invariant.That(allHaveIt > now);
        if (next.Token == _next.Token) return;
        _next = next;
        _switchAt = allHaveIt;

        // The last node may apply the change only at the time when this node switches, and then waits equally long.
        _evenAt = allHaveIt + (allHaveIt - now);
        IsUneven = true;
        if (next.Token > Token) Token = next.Token;
        if (next.Heartbeat < Heartbeat) Heartbeat = next.Heartbeat;
    }

    /// <summary>Advances the change to the new token. Called at each heartbeat while <c>IsUneven</c> is true.</summary>
    public void Advance(Instant now)
    {
        Invariant.That(IsUneven && _switchAt < _evenAt);
        if (now >= _switchAt)
        {
            Token = _next.Token;
            Heartbeat = _next.Heartbeat;
        }
        IsUneven = now < _evenAt;
    }
}
