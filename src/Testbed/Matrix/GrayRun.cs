using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// The result of one run of the gray failure matrix (<c>ocf sim matrix</c>). In such a run one node is degraded, a
/// second node crashes, and the time to recover the crashed node's resource is measured.
/// </summary>
/// <param name="Failover">
/// The time from the crash until the resource runs again, or until the run gave up waiting.
/// </param>
/// <param name="Views">How many views of two or more members were installed in the whole run.</param>
/// <param name="BrokenInvariant">The id of the first invariant that failed or stayed undecided; empty if none.</param>
internal sealed record GrayRun(
    ulong Seed, TimeSpan Failover, long Views, bool IsHealthyNodeFenced, string BrokenInvariant)
{
    /// <summary>Extracts the figures from a run. The ids are those of the scenario template <c>gray.yaml</c>.</summary>
    public static GrayRun FromResult(RunResult run)
    {
        // The claim "failover" holds once the resource runs again, and the step "lost" crashes the node.
        var recoveredAt = run.Claims.Single(result => result.Claim.Id == "failover").At;
        var diedAt = run.Deeds.First(action => action.Step.Id == "lost").At;
        var views = run.Metrics[MembershipTestbed.SharedViewCount.Name][0];
        // Both 'never' claims of the template forbid the fencing of a healthy node.
        var isHealthyNodeFenced =
            run.Claims.Any(result => result.Claim.Kind == ClaimKind.Never && result.Verdict == Verdict.Failed);
        var broken = run.Promises.FirstOrDefault(result => result.Verdict != Verdict.Held)?.Promise.Id ?? "";
        return new GrayRun(run.Seed, recoveredAt - diedAt, views, isHealthyNodeFenced, broken);
    }
}
