namespace Ocf.Real;

/// <summary>
/// The contract test of a resource agent's life cycle. It drives a resource from its first start to its stop, and
/// repeats start and stop to check that they are idempotent. Each rule has an id, a description, and the steps to run.
/// </summary>
internal static class LifecycleRules
{
    /// <summary>Tests the rules for validation, start, stop, reload and notify.</summary>
    /// <returns>Whether the resource could be started.</returns>
    public static async Task<bool> RunAsync(Trial trial, TestedInstance resource)
    {
        if (trial.Description.Offers("validate-all"))
            await trial.CheckRuleAsync(
                "validate-all", "It accepts these parameters", resource, Step.ExpectSuccess("validate-all"));
        await trial.CheckRuleAsync(
            "stop-stopped", "A stop of what does not run succeeds", resource, Step.Stop, Step.ExpectStopped);
        var roleSuffix = trial.HasRoles ? ", unpromoted" : "";
        var hasStarted = await trial.CheckRuleAsync(
            "start", $"A start ends when the resource runs{roleSuffix}", resource, Step.Start, Step.ExpectRunning);
        if (!hasStarted)
        {
            await trial.CheckRuleAsync(
                "stop-failed", "A stop cleans up after a failed start", resource, Step.Stop, Step.ExpectStopped);
            return false;
        }

        await trial.CheckRuleAsync(
            "start-started", "A start of what runs succeeds and changes nothing", resource, Step.Start,
            Step.ExpectRunning);
        const int notImplemented = 3;
        await trial.CheckRuleAsync(
            "unknown-action", "An action that it does not know is answered with 3", resource,
            new Step("ocf-unknown-action", notImplemented), Step.ExpectRunning);
        foreach (var action in (string[])["reload", "reload-agent", "notify"])
            if (trial.Description.Offers(action))
                await trial.CheckRuleAsync(
                    action, $"The resource runs on through a {action}", resource, Step.ExpectSuccess(action),
                    Step.ExpectRunning);
        await trial.CheckRuleAsync(
            "stop", "A stop ends when nothing runs", resource, Step.Stop, Step.ExpectStopped);
        return true;
    }
}
