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

    public static void Run(CandidateTester tester)
    {
        for (var index = 0; !tester.IsBudgetExhausted; index++)
        {
            var locations = YamlTreeEditor.ListLocations(tester.SmallestFile);
            if (index >= locations.Count) return;
            var location = locations[index];
            // Shorten only durations in these three sections, and leave the times at which steps begin.
            if (location.Keys[0] is not ("steps" or "network" or "cluster") || location.Key == "at") continue;
            // Skip the mean gap, because a shorter one means more faults.
            if (location.Key == "mean-gap") continue;
            if (location.Node is not YamlScalar { IsPlain: true } scalar) continue;
            // The parser returns an error text if the value is not a duration.
            if (DistributionText.Read(scalar.Value, out var distribution) is not null) continue;
            foreach (var simpler in GetSimplerDurations(distribution))
                if (tester.TryCandidate(
                    YamlTreeEditor.Replace(
                        tester.SmallestFile, location, MappingBuilder.CreateScalar(TimeText.Write(simpler)))))
                    break;
        }
    }

    /// <summary>
    /// Yields candidates in order of preference: shorter round durations, the duration rounded, and a random duration
    /// made fixed. <c>First</c> is the value of a fixed duration, or the first parameter of a random one.
    /// </summary>
    private static IEnumerable<TimeSpan> GetSimplerDurations(SpanDistribution distribution)
    {
        foreach (var duration in RoundDurations)
            if (duration < distribution.First || (duration == distribution.First && !distribution.IsFixed))
                yield return duration;
        foreach (var unit in RoundDurations.Reverse())
            if (TimeRounding.Round(distribution.First, unit) is { Ticks: > 0 } rounded && rounded != distribution.First)
                yield return rounded;
        if (!distribution.IsFixed) yield return distribution.First;
    }
}
