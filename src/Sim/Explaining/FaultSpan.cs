using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Computes how long the effect of a step lasted in a recorded run. Explanations, the timeline and the plots all use
/// it, so that they agree.
/// </summary>
public static class FaultSpan
{
    /// <summary>
    /// Whether the verb injects a fault. False for verbs that repair, wait, or only control other steps.
    /// </summary>
    public static bool IsFault(Verb verb) => verb.Kind.Role == VerbRole.Fault;

    /// <summary>
    /// Returns the virtual time in ticks at which the action's effect ended, or null if it outlasted the run. An action
    /// that is instantaneous, or only waits for the next call of an agent or power switch, ends when it begins. An
    /// effect that does not end by itself ends with the next step that undoes it, and a node's outage ends when the
    /// node boots.
    /// </summary>
    public static long? EndOf(RecordedDeed deed, RunResult run)
    {
        if (deed.Until < 0) return null;
        if (deed.Until > deed.From) return deed.Until;
        return deed.Verb.Lasts switch
        {
            Lasting.UntilBoot => FindLastBootTime(deed, run),
            Lasting.UntilEnded => run.Recording?.Deeds.FirstOrDefault(
                later => later.Number > deed.Number && deed.Verb.IsEndedBy(later.Verb))?.From,
            _ => deed.From,
        };
    }

    /// <summary>
    /// Returns when the last of the nodes that the action took down started again; null if one never did. Only the key
    /// events show which nodes were chosen. If they name none, no node was up.
    /// </summary>
    private static long? FindLastBootTime(RecordedDeed action, RunResult run)
    {
        var last = action.From;
        foreach (var keyEvent in run.Story)
        {
            if (keyEvent.Number > action.Number) break;
            if (keyEvent.Number < action.Number || !IsNodeGoingDown(keyEvent.What)) continue;
            var boot = run.Story.FirstOrDefault(
                change => change.Number > action.Number && change.Node == keyEvent.Node
                    && change.What is DaemonChanged { IsRunning: true });
            if (boot is null) return null;
            last = Math.Max(last, boot.Time);
        }

        return last;
    }

    private static bool IsNodeGoingDown(Happening what) =>
        what is DaemonChanged { IsRunning: false } or PowerChanged { IsOn: false } or LeaveWanted;
}
