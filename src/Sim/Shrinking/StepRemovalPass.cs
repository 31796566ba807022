using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Delta debugging (Zeller and Hildebrandt, ddmin) over the steps: takes out halves, quarters, and so on to single
/// steps, until each of those that are left is needed.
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
                if (TryRemove(trials, from, chunkSize)) anyRemoved = true;
                else from += chunkSize;
            }

            if (chunkSize == 1 && !anyRemoved) return;
            chunkSize = Math.Max(1, chunkSize / 2);
        }
    }

    private static bool TryRemove(CandidateTester trials, int from, int count)
    {
        var steps = GetSteps(trials);
        YamlNode[] rest = [.. steps.Take(from), .. steps.Skip(from + count)];
        return trials.TryCandidate(trials.SmallestFile.With("steps", new YamlSequence(Place: default, rest)));
    }

    private static IReadOnlyList<YamlNode> GetSteps(CandidateTester trials) =>
        (trials.SmallestFile.Find("steps") as YamlSequence)?.Items ?? [];
}
