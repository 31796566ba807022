using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>Picks one of the runs that a search makes for a seed.</summary>
internal static class SearchRunner
{
    /// <summary>Returns the first matching run; null if none matches, or if the search was cancelled first.</summary>
    public static RunResult? FindFirstRun(
        ISearchStrategy search, Scenario scenario, ulong seed, RunOptions options, Func<RunResult, bool> matches)
    {
        RunResult? found = null;
        try
        {
            search.Explore(seed, (choices, reordering) =>
            {
                if (found is not null || options.IsGivenUp()) throw new OperationCanceledException();
                var run = ScenarioRunner.Run(
                    scenario, seed, options with { Choices = _ => choices, Reordering = reordering });
                if (matches(run)) found = run;
                return run;
            });
        }
        catch (OperationCanceledException)
        {
            // The exception is the only way to stop a search that makes many runs.
        }

        return found;
    }
}
