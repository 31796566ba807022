using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>A shrinking pass that replaces durations with fixed, shorter or rounder ones.</summary>
internal static class DurationPass
{
    private static readonly TimeSpan[] RoundDurations =
    [
        TimeSpan.FromMilliseconds(1), TimeSpan.FromMilliseconds(10), TimeSpan.FromMilliseconds(100),
        TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(10),
        TimeSpan.FromSeconds(20), TimeSpan.FromSeconds(30), TimeSpan.FromMinutes(1), TimeSpan.FromMinutes(2),
    ];

    public static void Run(CandidateTester trials)
    {
        for (var index = 0; !trials.IsBudgetExhausted; index++)
        {
            var places = YamlTreeEditor.ListLocations(trials.SmallestFile);
            if (index >= places.Count) return;
            var place = places[index];
            // Shorten only durations in these three sections, and leave the times at which steps begin.
            if (place.Keys[0] is not ("steps" or "network" or "cluster") || place.Key == "at") continue;
            // Skip the mean gap, because a shorter one means more faults.
            if (place.Key == "mean-gap") continue;
            if (place.Node is not YamlScalar { IsPlain: true } scalar) continue;
            // The parser returns an error text if the value is not a duration.
            if (DistributionText.Read(scalar.Value, out var span) is not null) continue;
            foreach (var simpler in GetSimplerDurations(span))
                if (trials.TryCandidate(
                    YamlTreeEditor.Replace(trials.SmallestFile, place, MappingBuilder.Word(TimeText.Write(simpler)))))
                    break;
        }
    }

    /// <summary>
    /// Yields candidates in order of preference: shorter round durations, the duration rounded, and a random duration
    /// made fixed. <c>First</c> is the value of a fixed duration, or the first parameter of a random one.
    /// </summary>
    private static IEnumerable<TimeSpan> GetSimplerDurations(SpanDistribution span)
    {
        foreach (var duration in RoundDurations)
            if (duration < span.First || (duration == span.First && !span.IsFixed))
                yield return duration;
        foreach (var unit in RoundDurations.Reverse())
            if (TimeRounding.Round(span.First, unit) is { Ticks: > 0 } rounded && rounded != span.First)
                yield return rounded;
        if (!span.IsFixed) yield return span.First;
    }
}
