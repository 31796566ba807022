using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Computes how long the effect of a scenario's action, such as a crash or a cut link, lasted in a recorded run. The
/// action's <c>Verb</c> is its kind. Explanations, the timeline and the plots all use this class, so that they agree.
/// </summary>
public static class FaultSpan
{
    /// <summary>
    /// Whether the verb injects a fault. False for verbs that repair, wait, or only control other steps.
    /// </summary>
    public static bool IsFault(Verb verb) => verb.Kind.Role == VerbRole.Fault;

    /// <summary>
    /// Returns the virtual time in ticks at which the effect of a scenario's action ended, or null if the effect
    /// outlasted the run.
    /// </summary>
    public static long? EndOf(RecordedDeed deed, RunResult run)
    {
        // Until is the time at which the action's step finished, and is negative if the step never did.
        if (deed.Until < 0) return null;
        var hadDuration = deed.Until > deed.From;
        if (hadDuration) return deed.Until;

        // The step finished at once, but its effect may last: an outage until the node boots, and a fault such as a cut
        // link until a later step undoes it. Any other action counts as ending when it begins. That includes an action
        // that only arms a failure for the next call of an agent or a power switch.
        return deed.Verb.Lasts switch
        {
            Lasting.UntilBoot => FindLastBootTime(deed, run),
            Lasting.UntilEnded => run.Recording?.Deeds.FirstOrDefault(
                later => later.Number > deed.Number && deed.Verb.IsEndedBy(later.Verb))?.From,
            _ => deed.From,
        };
    }

    /// <summary>
    /// Returns when the last of the nodes that the action took down started again; null if one of them never did.
    /// The action does not say which nodes it hit. They are found among the run's key events (<c>run.Story</c>): those
    /// that the action caused have the same event number as the action. If it took no node down, its own time is
    /// returned.
    /// </summary>
    private static long? FindLastBootTime(RecordedDeed action, RunResult run)
    {
        var lastBootTime = action.From;
        foreach (var keyEvent in run.Story)
        {
            if (keyEvent.Number > action.Number) break;
            if (keyEvent.Number < action.Number || !IsNodeGoingDown(keyEvent.What)) continue;
            var boot = run.Story.FirstOrDefault(
                change => change.Number > action.Number && change.Node == keyEvent.Node
                    && change.What is DaemonChanged { IsRunning: true });
            if (boot is null) return null;
            lastBootTime = Math.Max(lastBootTime, boot.Time);
        }

        return lastBootTime;
    }

    /// <summary>Whether the daemon has stopped, the power has gone off, or the node was asked to leave.</summary>
    private static bool IsNodeGoingDown(Happening what) =>
        what is DaemonChanged { IsRunning: false } or PowerChanged { IsOn: false } or LeaveWanted;
}
