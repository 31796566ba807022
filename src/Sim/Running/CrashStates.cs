using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Crashes a node in the middle of a step and continues from <b>every</b> possible state of its disk, instead of a
/// random one. The states are each prefix of the writes that were not yet durable, with the write in progress absent or
/// torn. A bug that shows in only one of these states is therefore certain to be found.
/// </summary>
public static class CrashStates
{
    /// <summary>
    /// Returns a run for each legal disk state after a crash in that step; none if the run does not reach the step.
    /// </summary>
    public static IEnumerable<CrashRun> Of(Scenario scenario, ulong seed, RunOptions options, CrashPoint crash)
    {
        // The number of disk states is known only after the first run.
        var stateCount = 1;
        for (var state = 0; state < stateCount; state++)
        {
            var point = crash with { DiskState = state };
            var run = ScenarioRunner.Run(scenario, seed, options with { CrashAt = point });
            stateCount = run.CrashStates;
            if (stateCount > 0) yield return new CrashRun(point, run);
        }
    }

    /// <summary>
    /// Returns a run for each legal disk state after a crash in each step, from the given step to the last.
    /// </summary>
    public static IEnumerable<CrashRun> From(Scenario scenario, ulong seed, RunOptions options, CrashPoint first)
    {
        for (var step = first.Step;; step++)
        {
            var isStepReached = false;
            foreach (var run in Of(scenario, seed, options, first with { Step = step }))
            {
                isStepReached = true;
                yield return run;
            }

            if (!isStepReached) yield break;
        }
    }
}

/// <summary>A crash point with its disk state, and the result of that run.</summary>
public sealed record CrashRun(CrashPoint Crash, RunResult Result);
