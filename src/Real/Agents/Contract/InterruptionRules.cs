using Ocf.Hosting;

namespace Ocf.Real;

/// <summary>
/// Tests that a stop cleans up after an action that was killed halfway, as by a timeout. The manager then stops the
/// resource, whatever state it is in.
/// </summary>
internal static class InterruptionRules
{
    private static readonly TimeSpan MinKillDelay = TimeSpan.FromMilliseconds(2);

    /// <summary>Tests a stop after a killed start, and then a stop after a killed stop.</summary>
    public static async Task RunAsync(Trial trial, TestedInstance resource)
    {
        await InterruptAsync(trial, resource, Step.Start, Step.Stop);
        await trial.CheckRuleAsync(
            "start-killed", "A stop cleans up after a start that was killed half-way", resource, Step.Stop,
            Step.ExpectStopped);
        await trial.RunAsync(resource, Step.Start);
        await InterruptAsync(trial, resource, Step.Stop, Step.Start);
        await trial.CheckRuleAsync(
            "stop-killed", "A second stop ends what a killed one left", resource, Step.Stop, Step.ExpectStopped);
    }

    /// <summary>
    /// Runs <paramref name="step"/>, and kills it after half of its longest earlier duration. If the step finishes
    /// before the kill, runs <paramref name="undo"/> and tries again with half the delay.
    /// </summary>
    private static async Task InterruptAsync(Trial trial, TestedInstance resource, Step step, Step undo)
    {
        for (var killDelay = trial.GetLongestDuration(step.Action) / 2; killDelay > MinKillDelay; killDelay /= 2)
        {
            var run = await trial.RunAsync(resource, step, killDelay);
            if (run.Outcome != AgentOutcome.Exited) return;
            await trial.RunAsync(resource, undo);
        }
    }
}
