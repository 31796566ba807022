using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Testing;

/// <summary>
/// Implements <see cref="ClusterTest.Explore"/>: searches the seeds of a scenario in order, and stops at the first seed
/// with a run that fails or is undecided.
/// </summary>
/// <remarks>The trace of that run is written to the folder.</remarks>
internal sealed class ClusterExploration(Scenario scenario, ISearchStrategy search, string folder)
{
    // The ids of the "sometimes" claims that have not yet come true in any run.
    private readonly List<string> _unseen =
        [.. from claim in scenario.Expect.Claims where claim.Kind == ClaimKind.Sometimes select claim.Id];

    private long _runs;

    public ExplorationResult Run()
    {
        var isExhausted = true;
        foreach (var seed in scenario.Seeds.All())
        {
            RunTrace? failed = null;
            isExhausted &= search.Explore(seed, (choices, reordering) =>
            {
                var options = RunOptions.Default with { Choices = _ => choices, Reordering = reordering };
                var (run, trace) = RunTrace.Record(scenario, seed, options, "Ocf.Testing", search: "");
                _runs++;
                _unseen.RemoveAll(id => run.Claims.Any(each => each.Claim.Id == id && each.Verdict == Verdict.Held));
                // Prefer a failed run, which ends the search of this seed, to an earlier run that was only undecided.
                if (run.Verdict != Verdict.Held && (failed is null || run.Verdict == Verdict.Failed)) failed = trace;
                return run;
            });
            if (failed is not null) throw TraceText.Of(scenario, failed, Write(failed));
        }

        if (_unseen is [var unseen, ..])
            throw new ClusterTestException($"{scenario.Name}: '{unseen}' came true in no run", seed: null);
        return new ExplorationResult(_runs, isExhausted);
    }

    private string Write(RunTrace trace)
    {
        Directory.CreateDirectory(folder);
        var path = Path.Combine(folder, scenario.Name + ".trace");
        using var file = File.Create(path);
        TraceWriter.Write(trace, file);
        return path;
    }
}
