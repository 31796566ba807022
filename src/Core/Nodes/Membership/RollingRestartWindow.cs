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

    /// <summary>Starts the period when a change is announced. Nodes restart one token after they learn of it.</summary>
    public void OnRestartAnnounced(Instant now, TimingOptions timing, Effects effects) =>
        Begin(now, timing.Token + timing.Patience, effects);

    /// <summary>
    /// Starts the period if this incarnation was started for a change, because it may be the first with the new
    /// configuration.
    /// </summary>
    public void OnStarted(Instant now, ClusterConfiguration configuration, Effects effects)
    {
        Invariant.That(_endsAt == default, _endsAt);
        if (configuration.Agreed.IsNew) Begin(now, configuration.Timing.Patience, effects);
    }

    public bool IsUnderWay(Instant now) => now < _endsAt;

    private void Begin(Instant now, TimeSpan duration, Effects effects)
    {
        Invariant.That(duration > TimeSpan.Zero, duration);
        _endsAt = now + duration;
        effects.After(duration, LookDue.Instance);
    }
}
