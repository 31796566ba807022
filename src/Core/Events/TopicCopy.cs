using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>This node's copy of one topic, from which its clients read.</summary>
/// <remarks>The answer for an event is made only when it is read, because on most nodes no client reads it.</remarks>
internal sealed class TopicCopy(ComponentContext context)
{
    /// <summary>An answer that has reached so many characters is full.</summary>
    private const int MaxAnswer = 32 << 10;

    /// <summary>What an event counts in an answer beside its text.</summary>
    private const int Overhead = 256;

    /// <summary>By their numbers.</summary>
    public SortedList<ulong, StateEntry> Events { get; } = [];

    public IEnumerable<EventTold> All => Events.Select(each => ToTold(each.Key, each.Value.Data.Unpack<EventHeader>()));

    public string? LastText => Events.Count == 0 ? null : Events.GetValueAtIndex(Events.Count - 1).Value;

    public TopicHead Head { get; set; } = new(0, []);

    /// <summary>The events that follow what a client knows, up to the next gap. Both may be none.</summary>
    public EventsTold Next(ReadEvents read, TopicPlace place)
    {
        var (told, lost, last, size) = (new List<EventTold>(), 0UL, place.After, 0);
        var index = Events.Count;
        while (index > 0 && Events.GetKeyAtIndex(index - 1) > last) index--;
        for (; last < Head.Last && size < MaxAnswer; index++)
        {
            var isKept = index < Events.Count;
            var number = isKept ? Events.GetKeyAtIndex(index) : Head.Last;
            Invariant.That(number <= Head.Last);
            var gap = (isKept ? number - 1 : number) - last;
            if (gap > 0 && told.Count > 0) break;
            (lost, last) = (lost + gap, number);
            if (!isKept) continue;
            var header = Events[number].Data.Unpack<EventHeader>();
            if (header.Priority > read.Priority || header.Generation != (place.Generation ?? Head.Generation)) continue;
            if (read.Subjects.Count > 0 && !read.Subjects.Any(filter => Matches(filter, header.Subject))) continue;
            var next = ToTold(number, header);
            told.Add(next);
            size += Overhead + next.Text.Length + (next.Bytes?.Bytes.Length ?? 0);
        }

        Invariant.That(lost + (ulong)told.Count <= last - place.After);
        return new EventsTold(lost, told, last);
    }

    private EventTold ToTold(ulong number, EventHeader header)
    {
        var entry = Events[number];
        var (subject, publisher, priority, at, _, node, generation, _, isBinary, reference, _) = header;
        Invariant.That(generation is not null);
        var name = node is { } known && context.Knows(known) ? context.Configuration.NameOf(known) : "";
        return new EventTold(
            number, isBinary ? "" : entry.Value, subject, priority, publisher, name, at, entry.Created, reference,
            isBinary ? new Payload(Convert.FromBase64String(entry.Value)) : null);
    }

    private static bool Matches(ReadOnlySpan<char> filter, ReadOnlySpan<char> subject) => filter switch
    {
        ['*', .. var middle, '*'] => subject.IndexOf(middle) >= 0,
        ['*', .. var suffix] => subject.EndsWith(suffix),
        [.. var prefix, '*'] => subject.StartsWith(prefix),
        _ => subject.SequenceEqual(filter),
    };
}
