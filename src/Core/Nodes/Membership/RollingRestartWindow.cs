using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Tracks the period in which the members restart one after another with a new configuration (paper 4.7). The first and
/// the last to restart are briefly a minority, and wait for the others instead of proposing a view without quorum.
/// </summary>
internal sealed class RollingRestartWindow
{
    private Instant _endsAt;

    /// <summary>
    /// Starts the period when a change is announced. Nodes restart one token timeout after they learn of the change, so
    /// the period lasts that long plus the grace period for a lost node (<c>timing.Patience</c>).
    /// </summary>
    public void OnRestartAnnounced(Instant now, TimingOptions timing, Effects effects) =>
        Begin(now, timing.Token + timing.Patience, effects);

    /// <summary>
    /// Starts the period if this node has just restarted to apply a new configuration. It may be the first node to do
    /// so, and must then wait for the others.
    /// </summary>
    public void OnStarted(Instant now, ClusterConfiguration configuration, Effects effects)
    {
        Invariant.That(_endsAt == default, _endsAt);
        // IsNew is false if the node has merely read the configuration from its disk, as in an ordinary start.
        var hasRestartedForChange = configuration.Agreed.IsNew;
        if (hasRestartedForChange) Begin(now, configuration.Timing.Patience, effects);
    }

    public bool IsUnderWay(Instant now) => now < _endsAt;

    private void Begin(Instant now, TimeSpan duration, Effects effects)
    {
        Invariant.That(duration > TimeSpan.Zero, duration);
        _endsAt = now + duration;
        // This timer makes the membership protocol check its timeouts again when the period ends.
        effects.After(duration, LookDue.Instance);
    }
}
