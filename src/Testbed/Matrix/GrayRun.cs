using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Cli;

/// <summary>The result of one run of a cell.</summary>
/// <param name="Failover">
/// The time from the death of the other node until its resource runs again, or until the run gave up waiting.
/// </param>
/// <param name="Views">Views of two or more members that were installed in the whole run.</param>
/// <param name="Broken">The first standing invariant that was broken or left open, or empty.</param>
internal sealed record GrayRun(ulong Seed, TimeSpan Failover, long Views, bool IsHealthyNodeFenced, string Broken)
{
    public static GrayRun Of(RunResult run) => new(
        run.Seed,
        run.Claims.Single(result => result.Claim.Id == "failover").At
            - run.Deeds.First(action => action.Step.Id == "lost").At,
        run.Metrics[MembershipTestbed.SharedViewCount.Name][0],
        run.Claims.Any(result => result.Claim.Kind == ClaimKind.Never && result.Verdict == Verdict.Failed),
        run.Promises.FirstOrDefault(result => result.Verdict != Verdict.Held)?.Promise.Id ?? "");
}
