using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Shrinks a failing scenario by removing steps that the failure does not need. This is delta debugging (Zeller and
/// Hildebrandt, ddmin): it tries to remove halves of the steps, then quarters, and so on down to single steps.
/// </summary>
internal static class StepRemovalPass
{
    public static void Run(CandidateTester trials)
    {
        var chunkSize = Math.Max(1, GetSteps(trials).Count / 2);
        while (!trials.IsBudgetExhausted)
        {
            var anyRemoved = false;
            for (var from = 0; from < GetSteps(trials).Count;)
            {
                // After a removal the next chunk has moved up to this position, so the position stays.
                if (TryRemove(trials, from, chunkSize)) anyRemoved = true;
                else from += chunkSize;
            }

            if (chunkSize == 1 && !anyRemoved) return;
            chunkSize = Math.Max(1, chunkSize / 2);
        }
    }

    /// <summary>Tries the scenario without these steps, and keeps that smaller scenario if it still fails.</summary>
    private static bool TryRemove(CandidateTester trials, int from, int count)
    {
        var steps = GetSteps(trials);
        YamlNode[] rest = [.. steps.Take(from), .. steps.Skip(from + count)];
        return trials.TryCandidate(trials.SmallestFile.With("steps", new YamlSequence(Place: default, rest)));
    }

    private static IReadOnlyList<YamlNode> GetSteps(CandidateTester trials) =>
        (trials.SmallestFile.Find("steps") as YamlSequence)?.Items ?? [];
}
