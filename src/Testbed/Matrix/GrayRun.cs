using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>The result of one run of a cell.</summary>
/// <param name="Failover">
/// The time from the death of the other node until its resource runs again, or until the run gave up waiting.
/// </param>
/// <param name="Views">Views of two or more members that were installed in the whole run.</param>
/// <param name="BrokenInvariant">The first standing invariant that was broken or left open, or empty.</param>
internal sealed record GrayRun(
    ulong Seed, TimeSpan Failover, long Views, bool IsHealthyNodeFenced, string BrokenInvariant)
{
    /// <summary>Extracts the figures from a run. The ids are those of the scenario template <c>gray.yaml</c>.</summary>
    public static GrayRun FromResult(RunResult run)
    {
        var recoveredAt = run.Claims.Single(result => result.Claim.Id == "failover").At;
        var diedAt = run.Deeds.First(action => action.Step.Id == "lost").At;
        var views = run.Metrics[MembershipTestbed.SharedViewCount.Name][0];
        var isHealthyNodeFenced =
            run.Claims.Any(result => result.Claim.Kind == ClaimKind.Never && result.Verdict == Verdict.Failed);
        var broken = run.Promises.FirstOrDefault(result => result.Verdict != Verdict.Held)?.Promise.Id ?? "";
        return new GrayRun(run.Seed, recoveredAt - diedAt, views, isHealthyNodeFenced, broken);
    }
}
