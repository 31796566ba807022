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
    public static void Run(CandidateTester trials)
    {
        var count = ListStepTimes(trials.SmallestFile).Count;
        // First round all times together, then shorten each gap, and then round each time alone.
        foreach (var unit in RoundingUnits)
            if (trials.TryCandidate(MapStepTimes(trials.SmallestFile, (_, time) => TimeRounding.Round(time, unit))))
                break;
        for (var i = 0; i < count; i++) ShortenGap(trials, i);
        for (var i = 0; i < count; i++)
        {
            var stepIndex = i;
            foreach (var unit in RoundingUnits)
            {
                var candidate = MapStepTimes(
                    trials.SmallestFile, (j, time) => j == stepIndex ? TimeRounding.Round(time, unit) : time);
                if (trials.TryCandidate(candidate)) break;
            }
        }
    }

    /// <summary>Tries to shorten the gap between a step and the previous one, or the start of the run.</summary>
    private static void ShortenGap(CandidateTester trials, int index)
    {
        var times = ListStepTimes(trials.SmallestFile);
        var before = index == 0 ? TimeSpan.Zero : times[index - 1];
        var gap = times[index] - before;
        foreach (var shorter in CandidateGaps)
        {
            if (shorter >= gap) return;
            // Move this step and all later ones earlier by the same amount.
            var candidate = MapStepTimes(trials.SmallestFile, (j, time) => j < index ? time : time - gap + shorter);
            if (trials.TryCandidate(candidate)) return;
        }
    }

    private static List<TimeSpan> ListStepTimes(YamlMapping file)
    {
        var times = new List<TimeSpan>();
        foreach (var place in YamlTreeEditor.ListLocations(file))
            if (ReadStepTime(place) is { } time)
                times.Add(time);
        return times;
    }

    /// <summary>Replaces each <c>at</c> of a step with a function of its index and its present value.</summary>
    private static YamlMapping MapStepTimes(YamlMapping file, Func<int, TimeSpan, TimeSpan> getNewTime)
    {
        var index = 0;
        foreach (var place in YamlTreeEditor.ListLocations(file))
        {
            if (ReadStepTime(place) is not { } time) continue;
            var newTime = getNewTime(index, time);
            index++;
            file = YamlTreeEditor.Replace(file, place, MappingBuilder.Word(TimeText.Write(newTime)));
        }

        return file;
    }

    private static TimeSpan? ReadStepTime(YamlLocation place)
    {
        if (place is not { Keys: ["steps", .., "at"], Node: YamlScalar scalar }) return null;
        // The parser returns an error text, or null on success.
        return TimeText.Read(scalar.Value, out var time) is null ? time : null;
    }
}
