using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Shrinks a failing scenario by removing steps that the failure does not need. This is delta debugging (Zeller and
/// Hildebrandt, ddmin): it tries to remove halves of the steps, then quarters, and so on down to single steps.
/// </summary>
internal static class StepRemovalPass
{
    public static void Run(CandidateTester tester)
    {
        var chunkSize = Math.Max(1, GetSteps(tester).Count / 2);
        while (!tester.IsBudgetExhausted)
        {
            var anyRemoved = false;
            for (var start = 0; start < GetSteps(tester).Count;)
            {
                // After a removal the next chunk has moved up to this position, so the position stays.
                if (TryRemove(tester, start, chunkSize)) anyRemoved = true;
                else start += chunkSize;
            }

            if (chunkSize == 1 && !anyRemoved) return;
            chunkSize = Math.Max(1, chunkSize / 2);
        }
    }

    /// <summary>Tries the scenario without these steps, and keeps that smaller scenario if it still fails.</summary>
    private static bool TryRemove(CandidateTester tester, int start, int count)
    {
        var steps = GetSteps(tester);
        YamlNode[] rest = [.. steps.Take(start), .. steps.Skip(start + count)];
        return tester.TryCandidate(tester.SmallestFile.With("steps", new YamlSequence(Place: default, rest)));
    }

    private static IReadOnlyList<YamlNode> GetSteps(CandidateTester tester) =>
        (tester.SmallestFile.Find("steps") as YamlSequence)?.Items ?? [];
}
