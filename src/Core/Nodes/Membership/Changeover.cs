using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The time in which the members start again with a new configuration, one after the other (paper 4.7). The first and
/// the last of them are a minority for a moment, and wait for the others instead of proposing a view without quorum.
/// </summary>
internal sealed class Changeover
{
    private Instant _end;

    /// <summary>The nodes start again a token after they have learnt of a change.</summary>
    public void OnAnnounced(Instant now, TimingOptions timing, Effects effects) =>
        Begin(now, timing.Token + timing.Patience, effects);

    /// <summary>An incarnation that has begun for a change may be the first with it.</summary>
    public void OnStarted(Instant now, ClusterConfiguration configuration, Effects effects)
    {
        Invariant.That(_end == default, _end);
        if (configuration.Agreed.IsNew) Begin(now, configuration.Timing.Patience, effects);
    }

    public bool IsUnderWay(Instant now) => now < _end;

    private void Begin(Instant now, TimeSpan span, Effects effects)
    {
        Invariant.That(span > TimeSpan.Zero, span);
        _end = now + span;
        effects.After(span, LookDue.Instance);
    }
}
