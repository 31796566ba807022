using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>A shrinking pass that lowers the time limit to shortly after the failure.</summary>
internal static class TimeLimitPass
{
    private static readonly TimeSpan RoundingUnit = TimeSpan.FromSeconds(10);

    public static void Run(CandidateTester trials)
    {
        if (trials.FailingRun is not { } run) return;
        var limit = TimeRounding.RoundUp(run.VirtualTime, RoundingUnit);
        trials.TryCandidate(trials.SmallestFile.With("limit", MappingBuilder.CreateScalar(TimeText.Write(limit))));
    }
}
