using System.Globalization;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Testing;

/// <summary>What a developer reads of a recorded run that does not hold: the claim, and its causes.</summary>
internal static class TraceText
{
    public static ClusterTestException Of(Scenario scenario, RunTrace trace, string path)
    {
        var run = ScenarioRunner.Run(scenario, trace.Seed, trace.Options with { Record = true });
        var lines = Failure.FirstOf(run) is { } failure
            ? Explained(scenario.For(trace.Seed), run, failure)
            : run.Undecided.Select(open => $"'{open.Id}' is not decided: {open.Why}");
        return new ClusterTestException(
            $"{scenario.Name}: {string.Join('\n', lines)}\n\nClusterTest.Replay repeats this run from {path}",
            trace.Seed);
    }

    private static IEnumerable<string> Explained(Scenario scenario, RunResult run, Failure failure)
    {
        yield return $"{failure.Id} fails: {failure.Explanation}";
        var why = Explanation.Of(scenario, run, failure.Id, failure.Kind, failure.At, failure.Explanation);
        foreach (var line in why.Chain.Skip(1))
        {
            var node = line.Node is { } about ? scenario.Cluster.NameOf(about) : "";
            var at = line.At.TotalSeconds.ToString("F3", CultureInfo.InvariantCulture);
            yield return $"  because {at,8} s  {node}  {line.Text}";
        }
    }
}
