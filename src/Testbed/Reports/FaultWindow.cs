using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// The time interval during which a fault of the scenario was active in the run that the results show.
/// </summary>
internal readonly record struct FaultWindow(TimeSpan From, TimeSpan Until)
{
    /// <summary>
    /// Returns the windows of all faults. A fault has no window if it is instantaneous, or only waits for the next call
    /// of an agent or a power switch.
    /// </summary>
    public static IEnumerable<FaultWindow> All(ScenarioResults results)
    {
        foreach (var action in results.Recording.Deeds)
        {
            if (!FaultSpan.IsFault(action.Verb)) continue;
            var until = FaultSpan.EndOf(action, results.ShownRun) ?? results.ShownRun.VirtualTime.Ticks;
            if (until > action.From) yield return new FaultWindow(new TimeSpan(action.From), new TimeSpan(until));
        }
    }
}
