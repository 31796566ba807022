using Ocf.Scenarios;
using Ocf.Sim;
using Ocf.Sim.Coyote;

namespace Ocf.Tests;

/// <summary>How far one search has come in a scenario, with whatever Core is loaded beside this class.</summary>
/// <param name="Runs">Up to and including the first that failed.</param>
/// <param name="Said">"held", or what that run broke.</param>
/// <param name="Seed">That of the last run.</param>
/// <param name="RunsOfSeed">How many of the runs had that seed.</param>
public sealed record SearchTrial(int Runs, string Said, ulong Seed, int RunsOfSeed)
{
    public const string Random = "random";
    public const string Pct = "pct";

    /// <summary>The default of <c>ocf sim explore</c>.</summary>
    private const int Depth = 3;

    public bool HasFound => Said != Trial.Held;

    /// <summary>A trial as text: types of one world mean nothing in another.</summary>
    /// <param name="strategy">One of the two above, or a <see cref="CoyoteScheduler"/>.</param>
    /// <param name="beforeRun">Renews the bound on the steps of a run.</param>
    public static string Text(string path, string strategy, ulong firstSeed, int mostRuns, Action beforeRun)
    {
        var scenario = Trial.Read("", path);
        var (search, runs, said) = (SearchFor(scenario, strategy), 0, Trial.Held);
        var (seed, before) = (firstSeed - 1, 0);
        try
        {
            while (said == Trial.Held && runs < mostRuns)
            {
                (seed, before) = (seed + 1, runs);
                search.Explore(seed, Run);
            }
        }
        catch (OperationCanceledException)
        {
            // No run is left.
        }
        catch (TimeoutException)
        {
            said = Trial.TimedOut;
        }

        return $"{runs}|{said}|{seed}|{runs - before}";

        RunResult Run(IChoices choices, Reordering? order)
        {
            if (runs == mostRuns) throw new OperationCanceledException();
            runs++;
            beforeRun();
            var run = ScenarioRunner.Run(
                scenario, seed, RunOptions.Default with { Choices = _ => choices, Reordering = order });
            if (Failure.FirstOf(run) is { } failure) said = run.Bug == "" ? failure.Id : Trial.Assertion;
            return run;
        }
    }

    public static SearchTrial Parse(string text) => text.Split('|') is [var runs, var said, var seed, var last]
        ? new SearchTrial(int.Parse(runs), said, ulong.Parse(seed), int.Parse(last))
        : throw new InvalidOperationException(text);

    private static ISearchStrategy SearchFor(Scenario scenario, string strategy) => strategy switch
    {
        Random => new RandomSearch(),
        Pct => new PrioritySearch(scenario, Reordering.DefaultSlot, Depth),
        _ => new CoyoteSearch(Reordering.DefaultSlot) { Scheduler = Enum.Parse<CoyoteScheduler>(strategy) },
    };
}
