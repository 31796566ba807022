using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>This node's copies of all topics, and the programs that wait for their next events.</summary>
internal sealed class TopicReaders(ComponentContext context)
{
    private readonly SortedDictionary<string, TopicCopy> _topics = new(StringComparer.Ordinal);
    private readonly List<(string Key, ReadEvents Read)> _waiting = [];

    // By the end of their retention and their revision: the topics of the events that have a retention.
    private readonly SortedDictionary<(long Until, ulong Revision), string> _retained = [];

    // Most entries belong to the same topic as the one before.
    private string _lastKey = "";

    public int Count => _waiting.Count;

    /// <summary>When the next retention is over, in seconds since 1970; null if no event has one.</summary>
    public long? NextEnd => _retained.Count == 0 ? null : _retained.Keys.First().Until;

    /// <summary>The keys of the topics with events whose retention is over.</summary>
    public IEnumerable<string> Overdue(long now) =>
        _retained.TakeWhile(each => each.Key.Until <= now).Select(each => each.Value).Distinct();

    public bool IsOpen(string topic) => _topics.GetValueOrDefault(Topics.KeyOf(topic)) is { Head.IsRemoved: false };

    public IReadOnlyList<EventTold> EventsOf(string topic) =>
        [.. _topics.GetValueOrDefault(Topics.KeyOf(topic))?.Events.Values.Select(each => each.Told) ?? []];

    public void Read(ReadEvents read, Effects effects)
    {
        var key = Topics.KeyOf(read.Topic);
        var told = _topics.GetValueOrDefault(key)?.Next(read);
        Invariant.That(told is null || told.Last >= read.After);
        if (told is { Lost: > 0 } or { Events.Count: > 0 }) effects.Answer(read.Call, told);
        else _waiting.Add((key, read with { After = told?.Last ?? read.After }));
    }

    public void End(ClientCall call) => _waiting.RemoveAll(each => each.Read.Call == call);

    /// <summary>This node leaves the cluster, and no program is left waiting.</summary>
    public void Dismiss(Effects effects)
    {
        foreach (var (_, read) in _waiting) effects.Answer(read.Call, new EventsTold(0, [], read.After, true));
        _waiting.Clear();
    }

    public void OnChanged(MirroredEntriesChanged changed, Effects effects)
    {
        Invariant.That(!changed.IsWhole || changed.Removed.Count == 0);
        if (changed.IsWhole)
        {
            _topics.Clear();
            _retained.Clear();
        }

        // A command with several events may have dropped the first one for the next.
        foreach (var entry in changed.Written) Copy(entry, isThere: true);
        foreach (var entry in changed.Removed) Copy(entry, isThere: false);
        if (_waiting.Count == 0) return;
        var woken = _waiting.FindAll(HasNews);
        _waiting.RemoveAll(HasNews);
        foreach (var (_, read) in woken) Read(read, effects);
        Invariant.That(!_waiting.Exists(HasNews));
    }

    private bool HasNews((string Key, ReadEvents Read) waiting) =>
        _topics.GetValueOrDefault(waiting.Key)?.Head.Last > waiting.Read.After;

    private void Copy(StateEntry entry, bool isThere)
    {
        if (entry.Key.Contains(Topics.Cursor)) return;
        if (!Topics.TopicOf(entry.Key).SequenceEqual(_lastKey)) _lastKey = Topics.TopicOf(entry.Key).ToString();
        var key = _lastKey;
        if (!_topics.TryGetValue(key, out var topic)) _topics.Add(key, topic = new TopicCopy());
        if (key == entry.Key)
        {
            Invariant.That(isThere);
            var head = entry.Data.Unpack<TopicHead>();
            Invariant.That(head.Last >= topic.Head.Last); // The number of an event is never used again.
            topic.Head = head;
            return;
        }

        var (subject, publisher, priority, at, until, node, generation, _, isBinary, reference) =
            entry.Data.Unpack<EventHeader>();
        var number = StateTopic.NumberOf(entry.Key);
        if (isThere)
        {
            var name = node is { } known && context.Knows(known) ? context.Configuration.NameOf(known) : "";
            var told = new EventTold(
                number, isBinary ? "" : entry.Value, subject, priority, publisher, name, at, entry.Created, reference,
                isBinary ? new Payload(Convert.FromBase64String(entry.Value)) : null);
            topic.Events[number] = (told, generation);
            if (until > 0) _retained.Add((until, entry.Created), key);
        }
        else
        {
            topic.Events.Remove(number);
            _retained.Remove((until, entry.Created));
        }
    }
}
