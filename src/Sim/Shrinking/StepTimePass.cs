using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A shrinking pass that simplifies the times of steps. It moves each step earlier, together with all later steps, and
/// rounds the times.
/// </summary>
internal static class StepTimePass
{
    private static readonly TimeSpan[] CandidateGaps =
    [
        TimeSpan.Zero, TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(5),
        TimeSpan.FromSeconds(10), TimeSpan.FromSeconds(20), TimeSpan.FromSeconds(30),
    ];

    private static readonly TimeSpan[] RoundingUnits =
    [
        TimeSpan.FromSeconds(10), TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(1), TimeSpan.FromMilliseconds(100),
        TimeSpan.FromMilliseconds(10), TimeSpan.FromMilliseconds(1),
    ];

    /// <summary>
    /// Offers simpler scenario files to the tester, which keeps a candidate as <c>SmallestFile</c> if it still fails.
    /// </summary>
    public static void Run(CandidateTester tester)
    {
        var count = ListStepTimes(tester.SmallestFile).Count;
        // First round all times together, then shorten each gap, and then round each time alone.
        foreach (var unit in RoundingUnits)
            if (tester.TryCandidate(MapStepTimes(tester.SmallestFile, (_, time) => TimeRounding.Round(time, unit))))
                break;
        for (var i = 0; i < count; i++) ShortenGap(tester, i);
        for (var i = 0; i < count; i++)
        {
            var stepIndex = i;
            foreach (var unit in RoundingUnits)
            {
                var candidate = MapStepTimes(
                    tester.SmallestFile, (j, time) => j == stepIndex ? TimeRounding.Round(time, unit) : time);
                if (tester.TryCandidate(candidate)) break;
            }
        }
    }

    /// <summary>Tries to shorten the gap between a step and the previous one, or the start of the run.</summary>
    private static void ShortenGap(CandidateTester tester, int index)
    {
        var times = ListStepTimes(tester.SmallestFile);
        var before = index == 0 ? TimeSpan.Zero : times[index - 1];
        var gap = times[index] - before;
        foreach (var shorter in CandidateGaps)
        {
            if (shorter >= gap) return;
            // Move this step and all later ones earlier by the same amount.
            var candidate = MapStepTimes(tester.SmallestFile, (j, time) => j < index ? time : time - gap + shorter);
            if (tester.TryCandidate(candidate)) return;
        }
    }

    private static List<TimeSpan> ListStepTimes(YamlMapping file)
    {
        var times = new List<TimeSpan>();
        foreach (var location in YamlTreeEditor.ListLocations(file))
            if (ReadStepTime(location) is { } time)
                times.Add(time);
        return times;
    }

    /// <summary>Replaces each <c>at</c> of a step with a function of its index and its present value.</summary>
    private static YamlMapping MapStepTimes(YamlMapping file, Func<int, TimeSpan, TimeSpan> getNewTime)
    {
        var index = 0;
        foreach (var location in YamlTreeEditor.ListLocations(file))
        {
            if (ReadStepTime(location) is not { } time) continue;
            var newTime = getNewTime(index, time);
            index++;
            file = YamlTreeEditor.Replace(file, location, MappingBuilder.CreateScalar(TimeText.Write(newTime)));
        }

        return file;
    }

    private static TimeSpan? ReadStepTime(YamlLocation location)
    {
        if (location is not { Keys: ["steps", .., "at"], Node: YamlScalar scalar }) return null;
        // The parser returns an error text, or null on success.
        return TimeText.Read(scalar.Value, out var time) is null ? time : null;
    }
}
