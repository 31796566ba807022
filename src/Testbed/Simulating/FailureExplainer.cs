using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Adds the causes to failed claims by repeating the first failing seed of each claim with recording on. Only one
/// recorded run is in memory at a time.
/// </summary>
internal static class FailureExplainer
{
    public static ScenarioReport Explain(Scenario scenario, ScenarioReport report)
    {
        var claims = report.Claims.ToArray();
        var failingSeeds =
            claims.Where(HasFailureToExplain).Select(claim => claim.Failures[0].Seed).Distinct().ToArray();
        foreach (var seed in failingSeeds)
        {
            // A swarm scenario generates its faults from the seed.
            var generated = scenario.For(seed);
            var run = ScenarioRunner.Run(generated, seed, report.Options with { Record = true });
            for (var i = 0; i < claims.Length; i++)
                if (HasFailureToExplain(claims[i]) && claims[i].Failures[0].Seed == seed)
                    claims[i] = Explain(generated, run, claims[i]);
        }

        return report with { Claims = claims };
    }

    /// <summary>
    /// Returns whether the claim failed at a specific moment. A claim that never came true has no such moment to
    /// explain.
    /// </summary>
    private static bool HasFailureToExplain(ClaimReport claim) =>
        claim.Verdict == Verdict.Failed && claim.Failures is [{ Kind: not null }, ..];

    private static ClaimReport Explain(Scenario scenario, RunResult run, ClaimReport claim)
    {
        var first = claim.Failures[0];
        var explanation = Explanation.Of(scenario, run, claim.Id, first.Kind, first.At, first.Explanation);
        var explained = first with { Why = ToFailureCauses(scenario, run, explanation) };
        return claim with { Failures = [explained, .. claim.Failures.Skip(1)] };
    }

    private static Why ToFailureCauses(Scenario scenario, RunResult run, Explanation explanation)
    {
        var names = explanation.Nodes.Select(scenario.Cluster.NameOf);
        var chain = explanation.Chain.Select(line => new StoryLine(
            line.At, line.Node is { } node ? scenario.Cluster.NameOf(node) : "", "because", line.Text));
        var faults = explanation.Faults.Select(fault => new FaultLine(
            fault.Since, fault.Step, fault.Line, fault.Text, fault.IsCause));
        return new Why(names, [.. chain], [.. faults])
        {
            Messages = run.Recording is { } recording
                ? LastMessages.CollectBefore(scenario, recording, explanation.Event)
                : [],
        };
    }
}
