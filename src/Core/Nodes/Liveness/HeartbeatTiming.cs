using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Holds this node's heartbeat interval and its token timeout, the time for which a peer may be silent. Nodes apply a
/// new token at different times. During that transition each node sends at the shorter interval and uses the longer
/// timeout, so that none is suspected (scenario a-new-token-makes-no-node-suspect-another).
/// </summary>
internal sealed class HeartbeatTiming(TimingOptions timing)
{
    private TimingOptions _target = timing;

    // When this node switches to the new token and interval, and when all other nodes will have switched too.
    private Instant _switchAt;
    private Instant _transitionEndsAt;

    public TimeSpan Token { get; private set; } = timing.Token;

    public TimeSpan Heartbeat { get; private set; } = timing.Heartbeat;

    /// <summary>
    /// Whether the peers may be sending at a different rate than this node, so that this node's intervals cannot tell
    /// how many of their heartbeats to expect.
    /// </summary>
    public bool IsInTransition { get; private set; }

    /// <summary>
    /// Starts the transition to new timing options. <paramref name="appliedEverywhereAt"/> is the time by which the
    /// other nodes will have applied them.
    /// </summary>
    public void ApplyTiming(Instant now, TimingOptions next, Instant appliedEverywhereAt)
    {
        Invariant.That(appliedEverywhereAt > now);
        if (next.Token == _target.Token) return;
        _target = next;
        _switchAt = appliedEverywhereAt;

        // The last node may apply the change as late as appliedEverywhereAt. That node then waits as long as this one
        // does before it switches, and the transition lasts until it has.
        var switchDelay = appliedEverywhereAt - now;
        _transitionEndsAt = appliedEverywhereAt + switchDelay;
        IsInTransition = true;
        if (next.Token > Token) Token = next.Token;
        if (next.Heartbeat < Heartbeat) Heartbeat = next.Heartbeat;
    }

    /// <summary>Advances the transition. Called at each heartbeat while <see cref="IsInTransition"/> is true.</summary>
    public void AdvanceTransition(Instant now)
    {
        Invariant.That(IsInTransition && _switchAt < _transitionEndsAt);
        if (now >= _switchAt)
        {
            Token = _target.Token;
            Heartbeat = _target.Heartbeat;
        }
        IsInTransition = now < _transitionEndsAt;
    }
}
