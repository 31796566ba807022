using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Testing;

/// <summary>
/// Builds the message for a recorded run that failed or was undecided: the claim, its causes, and the end of the
/// timeline.
/// </summary>
internal static class TraceText
{
    public static ClusterTestException CreateException(Scenario scenario, RunTrace trace, string path)
    {
        // Run the scenario again with the trace's seed, this time recording the events for the timeline.
        var run = ScenarioRunner.Run(scenario, trace.Seed, trace.Options with { Record = true });
        var lines = Failure.FirstOf(run) is { } failure
            ? FailureText.DescribeCauses(failure, scenario.For(trace.Seed), run)
                .Prepend($"{failure.Id} fails: {failure.Explanation}")
            : FailureText.DescribeUndecided(run);
        var timeline = FailureText.FormatTimeline(scenario.For(trace.Seed), run).TakeLast(FailureText.ShownEvents);
        lines = [.. lines, "", "The timeline ends with:", .. timeline];
        return new ClusterTestException(
            $"{scenario.Name}: {string.Join('\n', lines)}\n\nReplay repeats this run from {path}",
            trace.Seed);
    }
}
