using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>A fault that a step of the scenario injected, and that was still active at the time of a failure.</summary>
/// <param name="Step">The index of the step in the scenario.</param>
/// <param name="Event">The number of the event in which the step ran.</param>
/// <param name="IsCause">Whether the fault is among the causes of the failure.</param>
public sealed record FaultInForce(int Step, int Line, TimeSpan Since, long Event, string Text, bool IsCause)
{
    /// <summary>
    /// The maximum number of faults listed. A fault storm has hundreds, of which the latest and the causes matter most.
    /// </summary>
    private const int MaxFaults = 10;

    /// <summary>
    /// Returns the faults that were active at the event, oldest first. <paramref name="isCause"/> says whether the
    /// event with a given number is among the causes of the failure.
    /// </summary>
    internal static IReadOnlyList<FaultInForce> FindActive(RecordedRun run, long eventNumber, Predicate<long> isCause)
    {
        // Events are numbered from 1; zero stands for the start of the run.
        var now = eventNumber == 0 ? 0 : run.Recording.Events[(int)eventNumber - 1].Time;
        var faults = new List<FaultInForce>();
        // Deeds are the injected faults and commands, in the order in which they ran.
        foreach (var action in run.Recording.Deeds)
        {
            if (action.Number > eventNumber) break;
            if (!FaultSpan.IsFault(action.Verb) || HadNoEffect(run, action)) continue;
            var isAmongCauses = isCause(action.Number);
            if (HasEnded(run, action, now, isAmongCauses)) continue;
            var since = new TimeSpan(action.From);
            var text = Describe(run, action);
            faults.Add(
                new FaultInForce(action.Step.Index, action.Step.Line, since, action.Number, text, isAmongCauses));
        }

        while (faults.Count > MaxFaults)
        {
            var oldestNonCause = faults.FindIndex(fault => !fault.IsCause);
            var indexToDrop = oldestNonCause >= 0 ? oldestNonCause : 0;
            faults.RemoveAt(indexToDrop);
        }

        return faults;
    }

    /// <summary>
    /// Whether the fault had ended by that time. An instantaneous fault never counts as ended, nor does a node's outage
    /// that caused the failure, even if the node is up again.
    /// </summary>
    private static bool HasEnded(RecordedRun run, RecordedDeed action, long now, bool isCause)
    {
        // A fault that lasts until the next boot is a node's outage.
        if (isCause && action.Verb.Lasts == Lasting.UntilBoot) return false;
        return FaultSpan.EndOf(action, run.Run) is { } end && end > action.From && end <= now;
    }

    /// <summary>
    /// Whether a fault on a machine had no effect, because the machine was already down. The simulator then writes no
    /// entry (key event) to the run's timeline.
    /// </summary>
    private static bool HadNoEffect(RecordedRun run, RecordedDeed action) =>
        action.Verb.Kind.Family == VerbFamily.Machines && !run.KeyEventsIn(action.Number).Any();

    /// <summary>
    /// Describes the fault by up to three of the timeline entries that it caused, or else by the name of its verb.
    /// </summary>
    private static string Describe(RecordedRun run, RecordedDeed action)
    {
        var storyLines = run.KeyEventsIn(action.Number)
            .Where(each => each.What is not (PromiseBroken or Healed))
            .Select(each => each.Node is { } node ? $"{run.NameOf(node)} {each.Text}" : each.Text);
        var text = string.Join("; ", storyLines.Distinct().Take(3));
        if (text == "") text = action.Verb.Kind.Name;
        return action.Step.Id == "" ? text : $"'{action.Step.Id}': {text}";
    }
}
