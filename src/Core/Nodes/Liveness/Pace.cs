using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Holds this node's heartbeat interval and its token timeout, the time for which a peer may be silent. Nodes apply a
/// new token at different times. During that transition each node sends at the shorter interval and uses the longer
/// timeout, so that none is suspected (scenario a-new-token-makes-no-node-suspect-another).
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

    /// <summary>
    /// Starts the transition to new timing options. <paramref name="allHaveIt"/> is the time by which the other nodes
    /// will have applied them.
    /// </summary>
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

    /// <summary>Advances the transition. Called at each heartbeat while <see cref="IsUneven"/> is true.</summary>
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
