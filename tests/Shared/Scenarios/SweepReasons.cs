using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>Why a sweep did not hold, for the message of a test.</summary>
internal static class SweepReasons
{
    public static IEnumerable<string> Of(SweepResult result)
    {
        foreach (var claim in result.NeverSeen) yield return $"never seen: {claim.Id}";
        foreach (var limit in result.Limits)
            if (limit.Verdict == Verdict.Failed)
                yield return limit.Explanation;
        foreach (var run in result.Failures.Take(5))
        {
            if (run.Bug != "") yield return $"seed {run.Seed}: {run.Bug}";
            foreach (var (id, why) in run.Undecided) yield return $"seed {run.Seed}: {id} is open: {why}";
            foreach (var broken in run.Promises)
                if (broken.Violation is { } violation)
                    yield return $"seed {run.Seed}: {broken.Promise.Id} at {violation.At}: {violation.Explanation}";
            foreach (var claim in run.Claims.Where(claim => claim.Verdict == Verdict.Failed))
                yield return $"seed {run.Seed}: {claim.Claim.Id} at {claim.At}: {claim.Explanation}";
        }
    }
}
