using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Tests whether a resource agent keeps its contract with the manager (paper 4.4.4, RA API 1.1), using resources that
/// exist only for the test.
/// </summary>
public static class ContractTest
{
    /// <summary>
    /// The id of the rule that fails if the software that the agent manages is missing. No later rule is tested then.
    /// </summary>
    public const string Installed = "installed";

    /// <summary>Tests all rules that apply to the agent, and stops the test resources afterwards.</summary>
    /// <param name="tell">Called with the result of each rule as soon as it is known.</param>
    public static async Task<IReadOnlyList<RuleResult>> RunAsync(
        AgentBench bench,
        DescribedAgent agent,
        TestedResource resource,
        Action<RuleResult> tell,
        CancellationToken stop)
    {
        var trial = new Trial(bench, agent, resource, tell, stop);
        var first = new TestedInstance("ocf-test", resource.Parameters);
        trial.ReportRule(
            "meta-data", "The agent describes itself as the standard says",
            agent.Faults.Count == 0 ? RuleVerdict.Held : RuleVerdict.Failed, string.Join("; ", agent.Faults));

        var probe = await trial.RunAsync(first, Step.ExpectStopped);
        if (probe.HasExited(AgentVerdict.NotInstalled))
        {
            trial.ReportRule(Installed, "What the agent needs is installed", RuleVerdict.Failed, $"monitor: {probe}");
            return trial.Results;
        }

        // Abort if the resource is already running, because the test must not stop it.
        const string notRunningText = "The resource does not run before its first start";
        if (!await trial.CheckRuleAsync("not-running", notRunningText, first, Step.ExpectStopped)) return trial.Results;
        try
        {
            var hasStarted = await LifecycleRules.RunAsync(trial, first);
            if (hasStarted)
            {
                if (trial.HasRoles) await PromotionRules.RunAsync(trial, first);
                await InterruptionRules.RunAsync(trial, first);
                await CoexistenceRule.RunAsync(trial, first, resource.Other);
            }

            await ParameterRules.RunAsync(trial, first);
        }
        finally
        {
            await trial.CleanUpAsync();
        }

        return trial.Results;
    }
}
