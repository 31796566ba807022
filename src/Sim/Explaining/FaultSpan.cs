using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// How long what a step did stayed in force in a recorded run: explanations, the timeline and the plots ask here, so
/// that they do not tell one run in three ways.
/// </summary>
public static class FaultSpan
{
    /// <summary>False for what repairs, waits, or only leads other steps.</summary>
    public static bool IsFault(Verb verb) => verb.Kind.Role == VerbRole.Fault;

    /// <summary>
    /// Virtual time in ticks: the deed's own moment for what is done at once or only waits for the next call of an
    /// agent or a switch, and null for what lasts beyond the run. What does not end by itself ends with the next step
    /// that takes it back; a node that was taken down is up again when it boots.
    /// </summary>
    public static long? EndOf(RecordedDeed deed, RunResult run)
    {
        if (deed.Until < 0) return null;
        if (deed.Until > deed.From) return deed.Until;
        return deed.Verb.Lasts switch
        {
            Lasting.UntilBoot => LastBoot(deed, run),
            Lasting.UntilEnded => run.Recording?.Deeds.FirstOrDefault(
                later => later.Number > deed.Number && deed.Verb.IsEndedBy(later.Verb))?.From,
            _ => deed.From,
        };
    }

    /// <summary>Which nodes were drawn only the story tells; where it tells of none, no node was up.</summary>
    private static long? LastBoot(RecordedDeed deed, RunResult run)
    {
        var last = deed.From;
        foreach (var down in run.Story)
        {
            if (down.Number > deed.Number) break;
            if (down.Number < deed.Number || !IsDown(down.What)) continue;
            var boot = run.Story.FirstOrDefault(
                told => told.Number > deed.Number && told.Node == down.Node
                    && told.What is DaemonChanged { IsRunning: true });
            if (boot is null) return null;
            last = Math.Max(last, boot.Time);
        }

        return last;
    }

    private static bool IsDown(Happening what) =>
        what is DaemonChanged { IsRunning: false } or PowerChanged { IsOn: false } or LeaveWanted;
}
