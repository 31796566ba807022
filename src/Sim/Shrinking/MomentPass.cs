using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A shrinking pass that simplifies the times of steps. It moves each step earlier, together with all later steps, and
/// rounds the times.
/// </summary>
internal static class MomentPass
{
    private static readonly TimeSpan[] Gaps =
    [
        TimeSpan.Zero, TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(5),
        TimeSpan.FromSeconds(10), TimeSpan.FromSeconds(20), TimeSpan.FromSeconds(30),
    ];

    private static readonly TimeSpan[] Grains =
    [
        TimeSpan.FromSeconds(10), TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(1), TimeSpan.FromMilliseconds(100),
        TimeSpan.FromMilliseconds(10), TimeSpan.FromMilliseconds(1),
    ];

    public static void Run(Trials trials)
    {
        var count = Moments(trials.File).Count;
        // First round all times together, then shorten each gap, and then round each time alone.
        foreach (var grain in Grains)
            if (trials.Try(Move(trials.File, (_, at) => Readable.Round(at, grain))))
                break;
        for (var i = 0; i < count; i++) CloseGap(trials, i);
        for (var i = 0; i < count; i++)
        {
            var place = i;
            foreach (var grain in Grains)
                if (trials.Try(Move(trials.File, (j, at) => j == place ? Readable.Round(at, grain) : at)))
                    break;
        }
    }

    /// <summary>Tries to shorten the gap between a step and the previous one, or the start of the run.</summary>
    private static void CloseGap(Trials trials, int index)
    {
        var moments = Moments(trials.File);
        var before = index == 0 ? TimeSpan.Zero : moments[index - 1];
        var gap = moments[index] - before;
        foreach (var shorter in Gaps)
        {
            if (shorter >= gap) return;
            if (trials.Try(Move(trials.File, (j, at) => j < index ? at : at - gap + shorter))) return;
        }
    }

    private static List<TimeSpan> Moments(YamlMapping file)
    {
        var moments = new List<TimeSpan>();
        foreach (var place in YamlPlaces.Of(file))
            if (TimeOf(place) is { } at)
                moments.Add(at);
        return moments;
    }

    /// <summary>Replaces each <c>at</c> of a step with a function of its index and its present value.</summary>
    private static YamlMapping Move(YamlMapping file, Func<int, TimeSpan, TimeSpan> to)
    {
        var index = 0;
        foreach (var place in YamlPlaces.Of(file))
            if (TimeOf(place) is { } at)
                file = YamlPlaces.Replace(file, place, MappingBuilder.Word(TimeText.Write(to(index++, at))));
        return file;
    }

    private static TimeSpan? TimeOf(YamlPlace place)
    {
        if (place is not { Keys: ["steps", .., "at"], Node: YamlScalar scalar }) return null;
        // The parser returns an error text, or null on success.
        return TimeText.Read(scalar.Value, out var at) is null ? at : null;
    }
}
