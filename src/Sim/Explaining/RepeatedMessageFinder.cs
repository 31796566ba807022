using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Sim;

/// <summary>Finds a message that is repeated without effect, which shows where a cluster is stuck.</summary>
internal static class RepeatedMessageFinder
{
    /// <summary>Fewer repetitions than this may be coincidence.</summary>
    private const int MinRepetitions = 5;

    /// <summary>
    /// Returns a clue for the message that was received most often in a range of events, ignoring heartbeats; null if
    /// none was repeated often enough.
    /// </summary>
    public static Clue? Find(RecordedRun run, long after, long until)
    {
        var counts = new SortedDictionary<string, (int Count, RecordedEvent Last)>(StringComparer.Ordinal);
        for (var number = after + 1; number <= until; number++)
        {
            var recorded = run.EventAt(number);
            if (recorded.Kind != RecordedKind.Message || recorded.Node is null) continue;
            var content = EventWords.Inner(recorded.Content);
            if (content is Heartbeat or KeepAlive or Acknowledge or SizeProbe or ProbesAsked or null) continue;
            var key = $"{content.GetType().Name} {recorded.From} {recorded.Node}";
            counts[key] = (counts.GetValueOrDefault(key).Count + 1, recorded);
        }

        var mostRepeated = counts.Values.DefaultIfEmpty().MaxBy(each => each.Count);
        if (mostRepeated.Count < MinRepetitions) return null;
        var message = EventWords.Inner(mostRepeated.Last.Content);
        var text = $"gets {message?.GetType().Name} from {run.NameOf(mostRepeated.Last.From ?? default)}, the last of "
            + $"{mostRepeated.Count} times, and nothing comes of it";
        return new Clue(
            mostRepeated.Last.Number, mostRepeated.Last.Time, mostRepeated.Last.Node, text, ClueWeights.Stuck);
    }
}
