using System.Collections.Concurrent;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Tests;

/// <summary>What one scenario with one of its seeds came to, with whatever Core is loaded beside this class.</summary>
/// <param name="Said">"held", what was noticed, or "timed out".</param>
/// <param name="Trace">Equal hashes mean that nothing at all was different.</param>
public sealed record Trial(string Said, string Trace)
{
    public const string Held = DirectedScenario.Held;
    public const string Assertion = "an invariant of Core";
    public const string TimedOut = "timed out";

    private static readonly ConcurrentDictionary<string, Scenario> Files = [];

    /// <summary>A claim of a scenario often breaks before the invariant that is to show a mutant.</summary>
    private static readonly RunOptions Options = new() { StopAtBrokenClaim = false };

    /// <summary>A trial as text: types of one world mean nothing in another.</summary>
    public static string Text(string root, string file, ulong seed)
    {
        var (said, trace) = Run(Read(root, file), seed);
        return $"{said}|{trace}";
    }

    public static Trial Parse(string text) => text.Split('|') is [var said, var trace]
        ? new Trial(said, trace)
        : throw new InvalidOperationException(text);

    private static Trial Run(Scenario scenario, ulong seed)
    {
        try
        {
            var run = ScenarioRunner.Run(scenario, seed, Options);
            return new Trial(Why(scenario, run), $"{run.TraceHash:x16}");
        }
        catch (TimeoutException)
        {
            return new Trial(TimedOut, "");
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            return new Trial($"a {fault.GetType().Name}", "");
        }
    }

    public static Scenario Read(string root, string file)
    {
        if (Files.TryGetValue(file, out var scenario)) return scenario;
        var read = ScenarioReader.Read(File.ReadAllBytes(Path.Combine(root, file)), file);
        scenario = read.Value ?? throw new InvalidOperationException(string.Join('\n', read.Diagnostics));
        return Files.GetOrAdd(file, scenario);
    }

    private static string Why(Scenario scenario, RunResult run)
    {
        if (run.Bug != "") return Assertion;
        if (scenario.Outcome != Outcome.Pass) return Held;
        if (run.Verdict == Verdict.Held) return Exceeds(scenario, run) ?? Held;
        return string.Join(
            ' ', run.Verdict == Verdict.Failed ? Broken(run) : run.Undecided.Select(open => $"{open.Id}-undecided"));
    }

    // One run is enough to exceed a maximum of all runs; percentiles take more than the few seeds that are tried here.
    private static string? Exceeds(Scenario scenario, RunResult run) =>
        LimitJudge.Judge(scenario, run.Seed, run.Metrics).FirstOrDefault(
            limit => limit is { Verdict: Verdict.Failed, Bound.Statistic: Statistic.Max })?.Limit.Metric;

    private static IEnumerable<string> Broken(RunResult run) => run.Promises
        .Where(invariant => invariant.Violation is { IsBeyondBudget: false }).Select(invariant => invariant.Promise.Id)
        .Concat(run.Claims.Where(claim => claim.Verdict == Verdict.Failed).Select(claim => claim.Claim.Id));
}
