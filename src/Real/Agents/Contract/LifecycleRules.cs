namespace Ocf.Real;

/// <summary>
/// Tests a resource from its first start to its stop, and repeats start and stop to check that they are idempotent.
/// </summary>
internal static class LifecycleRules
{
    /// <summary>Tests the rules for validation, start, stop, reload and notify.</summary>
    /// <returns>Whether the resource could be started.</returns>
    public static async Task<bool> RunAsync(Trial trial, TestedInstance resource)
    {
        if (trial.Description.Offers("validate-all"))
            await trial.HoldsAsync(
                "validate-all", "It accepts these parameters", resource, Step.Succeed("validate-all"));
        await trial.HoldsAsync(
            "stop-stopped", "A stop of what does not run succeeds", resource, Step.Stop, Step.FindStopped);
        var roles = trial.HasRoles ? ", unpromoted" : "";
        var hasStarted = await trial.HoldsAsync(
            "start", $"A start ends when the resource runs{roles}", resource, Step.Start, Step.FindRunning);
        if (!hasStarted)
        {
            await trial.HoldsAsync(
                "stop-failed", "A stop cleans up after a failed start", resource, Step.Stop, Step.FindStopped);
            return false;
        }

        await trial.HoldsAsync(
            "start-started", "A start of what runs succeeds and changes nothing", resource, Step.Start,
            Step.FindRunning);
        const int notImplemented = 3;
        await trial.HoldsAsync(
            "unknown-action", "An action that it does not know is answered with 3", resource,
            new Step("ocf-unknown-action", notImplemented), Step.FindRunning);
        foreach (var action in (string[])["reload", "reload-agent", "notify"])
            if (trial.Description.Offers(action))
                await trial.HoldsAsync(
                    action, $"The resource runs on through a {action}", resource, Step.Succeed(action),
                    Step.FindRunning);
        await trial.HoldsAsync(
            "stop", "A stop ends when nothing runs", resource, Step.Stop, Step.FindStopped);
        return true;
    }
}
