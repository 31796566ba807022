using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>This node's copy of one topic, from which its clients read.</summary>
/// <remarks>The answer for an event is made only when it is read, because on most nodes no client reads it.</remarks>
internal sealed class TopicCopy(ComponentContext context)
{
    /// <summary>The size at which an answer is full, in characters.</summary>
    private const int MaxAnswer = 32 << 10;

    /// <summary>The size that each event adds to an answer besides its text.</summary>
    private const int Overhead = 256;

    /// <summary>The stored events, by number.</summary>
    public SortedList<ulong, StateEntry> Events { get; } = [];

    /// <summary>Further events, stored as audit records; null in any topic but <see cref="Topics.Audit"/>.</summary>
    public AuditTrail? Trail { get; set; }

    public string? LastText => Events.Count == 0 ? null : Events.GetValueAtIndex(Events.Count - 1).Value;

    public TopicHead Head { get; set; } = new(Last: 0, Kept: []);

    /// <summary>The number of the last event.</summary>
    public ulong Last => Math.Max(Head.Last, Trail?.Last ?? 0);

    /// <summary>Returns at most <paramref name="most"/> of the newest events, oldest first.</summary>
    public IEnumerable<EventTold> Newest(int most)
    {
        var startAfter = most < Events.Count ? Events.GetKeyAtIndex(Events.Count - most - 1) : 0;
        return After(startAfter).TakeLast(most).Select(each => ToAnswer(each, HeaderOf(each)));
    }

    /// <summary>
    /// Returns the matching events after a client's position, up to the next gap, and the number of events lost before
    /// them. There may be none of either.
    /// </summary>
    public EventsTold Next(ReadEvents read, TopicPlace place)
    {
        var responses = new List<EventTold>();
        var lost = 0UL;
        var last = place.After;
        var size = 0;
        using var kept = After(last).GetEnumerator();
        while (last < Last && size < MaxAnswer)
        {
            // Numbers without a stored event belong to dropped events. An answer can report a gap only before its
            // first event.
            var isKept = kept.MoveNext();
            var number = isKept ? kept.Current.Number : Last;
            Invariant.That(number > last && number <= Last);
            var gap = (isKept ? number - 1 : number) - last;
            if (gap > 0 && responses.Count > 0) break;
            lost += gap;
            last = number;
            if (!isKept) continue;
            var header = HeaderOf(kept.Current);
            // Apply the reader's filters. A greater number is a lower priority.
            if (header.Priority > read.Priority || header.Generation != (place.Generation ?? Head.Generation)) continue;
            if (read.Subjects.Count > 0 && !read.Subjects.Any(filter => Matches(filter, header.Subject))) continue;
            var next = ToAnswer(kept.Current, header);
            responses.Add(next);
            size += Overhead + next.Text.Length + (next.Bytes?.Bytes.Length ?? 0);
        }

        Invariant.That(lost + (ulong)responses.Count <= last - place.After);
        return new EventsTold(lost, responses, last);
    }

    /// <summary>
    /// Returns the events after a number, merging the entries and the audit records in the order of their numbers.
    /// </summary>
    private IEnumerable<KeptEvent> After(ulong last)
    {
        var records = Trail?.After(last) ?? [];
        var next = 0;
        var index = Events.Count;
        while (index > 0 && Events.GetKeyAtIndex(index - 1) > last) index--;
        while (index < Events.Count || next < records.Count)
        {
            var isEntryFirst = next == records.Count
                || (index < Events.Count && Events.GetKeyAtIndex(index) < records[next].Number);
            if (isEntryFirst)
            {
                yield return new KeptEvent(Events.GetKeyAtIndex(index), Events.GetValueAtIndex(index), Record: null);
                index++;
            }
            else
            {
                yield return new KeptEvent(records[next].Number, Entry: null, records[next]);
                next++;
            }
        }
    }

    private EventHeader HeaderOf(KeptEvent kept) => kept.Record is { } record
        ? StateChronicle.HeaderOf(record.Author, record.IsAdministrative)
            with { Node = record.Node, Generation = Head.Generation }
        : (kept.Entry?.Data ?? default).Unpack<EventHeader>();

    private EventTold ToAnswer(KeptEvent kept, EventHeader header)
    {
        var (text, revision) = kept.Record is { } record
            ? (record.Text, record.Revision)
            : (kept.Entry?.Value ?? "", kept.Entry?.Created ?? 0);
        var (subject, publisher, priority, at, _, node, generation, _, isBinary, reference, _) = header;
        Invariant.That(generation is not null);
        var name = node is { } known && context.Knows(known) ? context.Configuration.NameOf(known) : "";
        return new EventTold(
            kept.Number, isBinary ? "" : text, subject, priority, publisher, name, at, revision, reference,
            isBinary ? new Payload(Convert.FromBase64String(text)) : null);
    }

    /// <summary>Matches a subject against a filter, in which a '*' at either end stands for any text.</summary>
    private static bool Matches(ReadOnlySpan<char> filter, ReadOnlySpan<char> subject) => filter switch
    {
        ['*', .. var middle, '*'] => subject.IndexOf(middle) >= 0,
        ['*', .. var suffix] => subject.EndsWith(suffix),
        [.. var prefix, '*'] => subject.StartsWith(prefix),
        _ => subject.SequenceEqual(filter),
    };

    /// <summary>An event, as an entry or else as a record of the audit trail.</summary>
    private readonly record struct KeptEvent(ulong Number, StateEntry? Entry, AuditRecord? Record);
}
