using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>This node's copy of one topic, from which its clients read.</summary>
/// <remarks>
/// A topic is a named stream of numbered events in the replicated state. Old events are dropped, so the stored numbers
/// have gaps. An event is stored as a state entry or, in the audit topic, as either an entry or an audit record. It is
/// decoded into an <see cref="EventTold"/> only when a client reads it, because on most nodes no client does.
/// <para>
/// Unlinking a topic frees its name. Later events under that name belong to a new "generation" of the topic, but
/// continue the same numbering.
/// </para>
/// </remarks>
internal sealed class TopicCopy(ComponentContext context)
{
    /// <summary>The size at which an answer is full, in characters.</summary>
    private const int MaxAnswerSize = 32 << 10;

    /// <summary>The size that each event adds to an answer besides its text.</summary>
    private const int EventOverhead = 256;

    /// <summary>The stored events, by number.</summary>
    public SortedList<ulong, StateEntry> Events { get; } = [];

    /// <summary>Further events, stored as audit records; null in any topic but <see cref="Topics.Audit"/>.</summary>
    public AuditTrail? AuditTrail { get; set; }

    /// <summary>The text of the newest of <see cref="Events"/>; null if there is none.</summary>
    public string? LastText => Events.Count == 0 ? null : Events.GetValueAtIndex(Events.Count - 1).Value;

    /// <summary>The topic's own entry in the state, with its last event number and its current generation.</summary>
    public TopicHead Head { get; set; } = new(Last: 0, Kept: []);

    /// <summary>The number of the last event.</summary>
    public ulong LastNumber => Math.Max(Head.Last, AuditTrail?.LastNumber ?? 0);

    /// <summary>Returns at most <paramref name="maxCount"/> of the newest events, oldest first.</summary>
    public IEnumerable<EventTold> GetNewest(int maxCount)
    {
        // Only the last maxCount entries of Events can be in the result, so start just before them. Audit records may
        // lie between those entries, so TakeLast trims the merged sequence to maxCount.
        var startAfter = maxCount < Events.Count ? Events.GetKeyAtIndex(Events.Count - maxCount - 1) : 0;
        return EnumerateAfter(startAfter).TakeLast(maxCount).Select(stored => ToClientEvent(stored, HeaderOf(stored)));
    }

    /// <summary>
    /// Returns the events after the client's position (<paramref name="readPosition"/>) that pass its filters, and how
    /// many events were dropped before them. The answer ends at the next gap in the numbers, and may be empty.
    /// </summary>
    public EventsTold ReadNext(ReadEvents request, TopicPlace readPosition)
    {
        var events = new List<EventTold>();
        var droppedCount = 0UL;
        var position = readPosition.After;
        var size = 0;
        using var storedEvents = EnumerateAfter(position).GetEnumerator();
        while (position < LastNumber && size < MaxAnswerSize)
        {
            // Numbers without a stored event belong to dropped events. If no stored event is left, the gap reaches to
            // the end of the topic.
            var hasEvent = storedEvents.MoveNext();
            var number = hasEvent ? storedEvents.Current.Number : LastNumber;
            Invariant.That(number > position && number <= LastNumber);
            var lastNumberOfGap = hasEvent ? number - 1 : number;
            var gap = lastNumberOfGap - position;
            // An answer can report a gap only before its first event, so a later gap is left for the next answer.
            if (gap > 0 && events.Count > 0) break;
            droppedCount += gap;
            position = number;
            if (!hasEvent) continue;
            var header = HeaderOf(storedEvents.Current);
            if (!PassesFilters(header, request, readPosition)) continue;
            var answerEvent = ToClientEvent(storedEvents.Current, header);
            events.Add(answerEvent);
            size += EventOverhead + answerEvent.Text.Length + (answerEvent.Bytes?.Bytes.Length ?? 0);
        }

        Invariant.That(droppedCount + (ulong)events.Count <= position - readPosition.After);
        return new EventsTold(droppedCount, events, position);
    }

    /// <summary>Whether an event has the priority, the generation and a subject that the reader asks for.</summary>
    private bool PassesFilters(EventHeader header, ReadEvents request, TopicPlace readPosition)
    {
        // A greater number is a lower priority. A request without a priority accepts all of them.
        if (request.Priority is { } lowestPriority && header.Priority > lowestPriority) return false;

        // Unlinking a topic gives its name to a new generation. A reader that names none reads the current one.
        var requestedGeneration = readPosition.Generation ?? Head.Generation;
        if (header.Generation != requestedGeneration) return false;
        return request.Subjects.Count == 0 || request.Subjects.Any(filter => MatchesSubject(filter, header.Subject));
    }

    /// <summary>
    /// Returns the events after a number, merging the entries and the audit records in the order of their numbers.
    /// </summary>
    private IEnumerable<StoredEvent> EnumerateAfter(ulong afterNumber)
    {
        var records = AuditTrail?.GetRecordsAfter(afterNumber) ?? [];
        var recordIndex = 0;
        // Search backwards for the first entry after afterNumber.
        var entryIndex = Events.Count;
        while (entryIndex > 0 && Events.GetKeyAtIndex(entryIndex - 1) > afterNumber) entryIndex--;
        while (entryIndex < Events.Count || recordIndex < records.Count)
        {
            var isEntryFirst = recordIndex == records.Count
                || (entryIndex < Events.Count && Events.GetKeyAtIndex(entryIndex) < records[recordIndex].Number);
            if (isEntryFirst)
            {
                yield return new StoredEvent(
                    Events.GetKeyAtIndex(entryIndex), Events.GetValueAtIndex(entryIndex), Record: null);
                entryIndex++;
            }
            else
            {
                yield return new StoredEvent(records[recordIndex].Number, Entry: null, records[recordIndex]);
                recordIndex++;
            }
        }
    }

    /// <summary>Returns an event's metadata. An audit record stores no header, so one is built for it.</summary>
    private EventHeader HeaderOf(StoredEvent stored) => stored.Record is { } record
        ? StateChangePublisher.CreateAuditHeader(record.Author, record.IsAdministrative)
            with { Node = record.Node, Generation = Head.Generation }
        : (stored.Entry?.Data ?? default).Unpack<EventHeader>();

    private EventTold ToClientEvent(StoredEvent stored, EventHeader header)
    {
        var (text, revision) = stored.Record is { } record
            ? (record.Text, record.Revision)
            : (stored.Entry?.Value ?? "", stored.Entry?.Created ?? 0);
        // A binary event stores its bytes as Base64 in the text.
        var (subject, publisher, priority, publishedAt, _, node, generation, _, isBinary, reference, _) = header;
        Invariant.That(generation is not null);
        var nodeName = node is { } origin && context.Knows(origin) ? context.Configuration.NameOf(origin) : "";
        return new EventTold(
            stored.Number, isBinary ? "" : text, subject, priority, publisher, nodeName, publishedAt, revision,
            reference,
            isBinary ? new Payload(Convert.FromBase64String(text)) : null);
    }

    /// <summary>Matches a subject against a filter, in which a '*' at either end stands for any text.</summary>
    private static bool MatchesSubject(ReadOnlySpan<char> filter, ReadOnlySpan<char> subject) => filter switch
    {
        ['*', .. var middle, '*'] => subject.IndexOf(middle) >= 0,
        ['*', .. var suffix] => subject.EndsWith(suffix),
        [.. var prefix, '*'] => subject.StartsWith(prefix),
        _ => subject.SequenceEqual(filter),
    };

    /// <summary>An event, as an entry or else as a record of the audit trail.</summary>
    private readonly record struct StoredEvent(ulong Number, StateEntry? Entry, AuditRecord? Record);
}
