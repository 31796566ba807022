using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>A fault that a step of the scenario injected, and that was still active at the time of a failure.</summary>
/// <param name="Step">Its index in the scenario.</param>
/// <param name="Event">The number of the event in which it ran.</param>
/// <param name="IsCause">The fault is among the causes of the failure.</param>
public sealed record FaultInForce(int Step, int Line, TimeSpan Since, long Event, string Text, bool IsCause)
{
    /// <summary>
    /// The maximum number of faults listed. A fault storm has hundreds, of which the latest and the causes matter most.
    /// </summary>
    private const int MaxFaults = 10;

    internal static IReadOnlyList<FaultInForce> At(RecordedRun run, long number, Predicate<long> isCause)
    {
        var now = number == 0 ? 0 : run.Recording.Events[(int)number - 1].Time;
        var faults = new List<FaultInForce>();
        foreach (var deed in run.Recording.Deeds)
        {
            if (deed.Number > number) break;
            if (!FaultSpan.IsFault(deed.Verb) || MadeNoDifference(run, deed)) continue;
            var cause = isCause(deed.Number);
            if (IsOver(run, deed, now, cause)) continue;
            var since = new TimeSpan(deed.From);
            var text = Describe(run, deed);
            faults.Add(new FaultInForce(deed.Step.Index, deed.Step.Line, since, deed.Number, text, cause));
        }

        while (faults.Count > MaxFaults)
        {
            var first = faults.FindIndex(fault => !fault.IsCause);
            faults.RemoveAt(Math.Max(0, first));
        }

        return faults;
    }

    /// <summary>
    /// Whether the fault had ended by that time. An instantaneous fault never counts as ended, nor does a node's outage
    /// that caused the failure, even if the node is up again.
    /// </summary>
    private static bool IsOver(RecordedRun run, RecordedDeed deed, long now, bool isCause)
    {
        if (isCause && deed.Verb.Lasts == Lasting.UntilBoot) return false;
        return FaultSpan.EndOf(deed, run.Run) is { } end && end > deed.From && end <= now;
    }

    /// <summary>
    /// Whether a fault on a machine had no effect. The world reports no key event if the machine was already down.
    /// </summary>
    private static bool MadeNoDifference(RecordedRun run, RecordedDeed deed) =>
        deed.Verb.Kind.Family == VerbFamily.Machines && !run.KeyEventsIn(deed.Number).Any();

    private static string Describe(RecordedRun run, RecordedDeed deed)
    {
        var storyLines = run.KeyEventsIn(deed.Number).Where(each => each.What is not (PromiseBroken or Healed)).Select(
            each => each.Node is { } node ? $"{run.NameOf(node)} {each.Text}" : each.Text);
        var text = string.Join("; ", storyLines.Distinct().Take(3));
        if (text == "") text = deed.Verb.Kind.Name;
        return deed.Step.Id == "" ? text : $"'{deed.Step.Id}': {text}";
    }
}
