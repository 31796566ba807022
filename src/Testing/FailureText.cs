using System.Diagnostics;
using System.Globalization;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Testing;

/// <summary>
/// Builds the message of a failed test: the violated claim, its causes, and the smallest failing scenario.
/// </summary>
internal static class FailureText
{
    public const int ShownEvents = 25;
    private const int ShownFrames = 8;

    /// <summary>The shrinker's budget is counted in runs, so that a busy machine finds the same scenario.</summary>
    private const int MaxShrinkRuns = 500;

    /// <summary>
    /// A time limit for shrinking. It matters only for very slow runs, as when a bug makes messages multiply.
    /// </summary>
    private static readonly TimeSpan ShrinkTimeout = TimeSpan.FromMinutes(10);

    /// <summary>
    /// Builds the exception for a failed sweep, which is the runs of a scenario with many seeds. If a run has failed,
    /// the exception describes the smallest scenario that still fails, which "shrinking" finds. Otherwise it lists the
    /// claims that never came true, the exceeded limits, and the undecided claims.
    /// </summary>
    public static ClusterTestException CreateException(Scenario scenario, SweepResult sweep, string folder)
    {
        var failed = sweep.Bug ?? sweep.Failures.FirstOrDefault(run => run.Verdict == Verdict.Failed);
        if (failed is not null && Shrink(scenario, failed.Seed) is { } smallest)
            return new ClusterTestException(FormatMessage(scenario, failed, smallest, folder), failed.Seed);
        var lines = sweep.NeverSeen.Select(claim => $"'{claim.Id}' came true in no run")
            .Concat(sweep.Limits.Where(limit => limit.Verdict != Verdict.Held).Select(limit => $"{limit.Explanation}"))
            .Concat(sweep.Failures.SelectMany(DescribeUndecided));
        var seed = sweep.Failures.FirstOrDefault()?.Seed;
        return new ClusterTestException($"{scenario.Name}: {string.Join('\n', lines)}", seed);
    }

    /// <summary>Lists the undecided claims of a run, and what its nodes were waiting for at the end.</summary>
    public static IEnumerable<string> DescribeUndecided(RunResult run) =>
        run.Undecided.Select(undecided => $"'{undecided.Id}' is not decided with seed {run.Seed}: {undecided.Why}")
            .Concat(run.DescribeWaits(run.VirtualTime).Select(line => $"  {line}"));

    private static ShrinkResult? Shrink(Scenario scenario, ulong seed)
    {
        var clock = Stopwatch.StartNew();
        var budget = new ShrinkBudget { Runs = MaxShrinkRuns, IsTimeUp = () => clock.Elapsed >= ShrinkTimeout };
        return Shrinker.Shrink(scenario, seed, options: null, budget);
    }

    private static string FormatMessage(Scenario scenario, RunResult failed, ShrinkResult smallest, string folder)
    {
        // Mention the original failure too, if shrinking has changed it.
        var originalExplanation = Failure.FirstOf(failed)?.Explanation;
        var originalNote = originalExplanation == smallest.Failure.Explanation
            ? ""
            : $" That run has failed with: {originalExplanation}";
        Directory.CreateDirectory(folder);
        var path = Path.Combine(folder, scenario.Name + ".yaml");
        File.WriteAllText(path, smallest.Text);
        return $"""
            {scenario.Name}: {smallest.Failure.Id} fails: {smallest.Failure.Explanation}
            {string.Join('\n', RerunAndDescribeCauses(smallest, scenario.ReadWith, Path.ChangeExtension(path, ".log")))}

            It was found with seed {failed.Seed}.{originalNote}

            The smallest scenario that fails is in {path}:

            {smallest.Text}
            """;
    }

    /// <summary>
    /// Runs the smallest scenario again and writes its timeline to a file. Returns the causes of the failure, followed
    /// by the end of the timeline.
    /// </summary>
    private static IEnumerable<string> RerunAndDescribeCauses(
        ShrinkResult smallest, Testbed? testbed, string timelinePath)
    {
        if (ScenarioReader.Read(smallest.Text, "smallest", testbed).Value is not { } scenario) return [];
        var run = ScenarioRunner.Run(scenario, smallest.Seed, RunOptions.Default with { Record = true });
        string[] timeline = [.. FormatTimeline(scenario, run)];
        File.WriteAllLines(timelinePath, timeline);
        return
        [
            .. DescribeCauses(smallest.Failure, scenario, run), "", $"The timeline in {timelinePath} ends with:",
            .. timeline.TakeLast(ShownEvents),
        ];
    }

    public static IEnumerable<string> FormatTimeline(Scenario scenario, RunResult run) =>
        from entry in run.Story
        let node = entry.Node is { } nodeId ? scenario.Cluster.NameOf(nodeId) : ""
        select $"  {FormatSeconds(new TimeSpan(entry.Time)),8} s  {node,-3} {entry.Text}";

    private static string FormatSeconds(TimeSpan time) =>
        time.TotalSeconds.ToString("F3", CultureInfo.InvariantCulture);

    /// <summary>
    /// Lists the causes of a failure in a recorded run. For a liveness failure, also lists what each node was waiting
    /// for.
    /// </summary>
    public static IEnumerable<string> DescribeCauses(Failure failure, Scenario scenario, RunResult run)
    {
        var explanation = Explanation.Of(scenario, run, failure.Id, failure.Kind, failure.At, failure.Explanation);
        // Omit the chain of causes for an invariant of a user's application, which is a slice of the testbed that has
        // Programs. The causes within an application are not recorded, so the chain would only repeat the timeline.
        var isApplicationInvariant = scenario.Testbed.Slices.Any(
            slice => slice.Programs is not null && slice.Promises.Any(promise => promise.Id == failure.Id));
        // The chain's first line is the failure itself.
        foreach (var line in isApplicationInvariant ? [] : explanation.Chain.Skip(1))
        {
            var node = line.Node is { } nodeId ? scenario.Cluster.NameOf(nodeId) : "";
            yield return $"  because {FormatSeconds(line.At),8} s  {node}  {line.Text}";
        }

        foreach (var fault in explanation.Faults)
            yield return $"  in force since {FormatSeconds(fault.Since)} s: {fault.Text}";
        // If the run ended with an exception, show the top of its stack trace.
        foreach (var line in run.Bug.Split('\n').Skip(1).Take(ShownFrames)) yield return line;

        if (failure.Kind != FailureKind.Liveness) yield break;
        foreach (var line in run.DescribeWaits(failure.At)) yield return $"  {line}";
    }
}
