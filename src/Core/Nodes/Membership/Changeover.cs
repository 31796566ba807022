using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The time in which the members start again with a new configuration, one after the other (paper 4.7). The first and
/// the last of them are a minority for a moment, and wait for the others instead of proposing a view without quorum.
/// </summary>
internal sealed class Changeover(ClusterConfiguration configuration)
{
    private Instant _end;

    /// <summary>The nodes start again a token after they have learnt of a change.</summary>
    public void OnAgreed(Instant now, Effects effects) =>
        Begin(now, configuration.Timing.Token + configuration.Timing.Patience, effects);

    /// <summary>A life that runs an agreed change may be the first with it.</summary>
    public void OnStarted(Instant now, Effects effects)
    {
        Invariant.That(_end == default);
        if (configuration.Agreed.Number > 0) Begin(now, configuration.Timing.Patience, effects);
    }

    public bool IsUnderWay(Instant now) => now < _end;

    private void Begin(Instant now, TimeSpan span, Effects effects)
    {
        Invariant.That(now + span >= _end);
        _end = now + span;
        effects.After(span, LookDue.Instance);
    }
}
