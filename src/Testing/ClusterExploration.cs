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
    private readonly List<string> _unseenClaimIds =
        [.. from claim in scenario.Expect.Claims where claim.Kind == ClaimKind.Sometimes select claim.Id];

    private long _runs;

    public ExplorationResult Run()
    {
        // Stays true if, for every seed, the search has tried every alternative within its bounds.
        var isExhausted = true;
        foreach (var seed in scenario.Seeds.All())
        {
            RunTrace? failedTrace = null;
            isExhausted &= search.Explore(seed, (choices, reordering) =>
            {
                var options = RunOptions.Default with { Choices = _ => choices, Reordering = reordering };
                var (run, trace) = RunTrace.Record(scenario, seed, options, "Ocf.Testing", search: "");
                _runs++;
                _unseenClaimIds.RemoveAll(
                    id => run.Claims.Any(each => each.Claim.Id == id && each.Verdict == Verdict.Held));
                // Prefer a failed run, which ends the search of this seed, to an earlier run that was only undecided.
                if (run.Verdict != Verdict.Held && (failedTrace is null || run.Verdict == Verdict.Failed))
                    failedTrace = trace;
                return run;
            });
            if (failedTrace is not null)
                throw TraceText.CreateException(scenario, failedTrace, WriteTrace(failedTrace));
        }

        if (_unseenClaimIds is [var claimId, ..])
            throw new ClusterTestException($"{scenario.Name}: '{claimId}' came true in no run", seed: null);
        return new ExplorationResult(_runs, isExhausted);
    }

    private string WriteTrace(RunTrace trace)
    {
        Directory.CreateDirectory(folder);
        var path = Path.Combine(folder, scenario.Name + ".trace");
        using var file = File.Create(path);
        TraceWriter.Write(trace, file);
        return path;
    }
}
