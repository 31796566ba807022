namespace Ocf.Real;

/// <summary>
/// Tests the promotion and demotion of an instance of a promotable clone, and that both are idempotent.
/// </summary>
internal static class PromotionRules
{
    /// <summary>
    /// Checks four rules in order, each starting from the state that the previous one left. Each call gives the rule's
    /// id, its description, the instance, and the steps to run.
    /// </summary>
    public static async Task RunAsync(Trial trial, TestedInstance resource)
    {
        await trial.CheckRuleAsync(
            "promote", "A promoted instance is seen as promoted", resource, Step.Start, Step.ExpectRunning,
            Step.ExpectSuccess("promote"), Step.ExpectPromoted);
        await trial.CheckRuleAsync(
            "promote-promoted", "A second promotion succeeds and changes nothing", resource,
            Step.ExpectSuccess("promote"),
            Step.ExpectPromoted);
        await trial.CheckRuleAsync(
            "demote", "A demoted instance runs on, unpromoted", resource, Step.ExpectSuccess("demote"),
            Step.ExpectRunning);
        await trial.CheckRuleAsync(
            "demote-demoted", "A second demotion succeeds and changes nothing", resource, Step.ExpectSuccess("demote"),
            Step.ExpectRunning, Step.Stop, Step.ExpectStopped);
    }
}
