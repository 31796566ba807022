using Ocf.Events;
using Ocf.Groups;

namespace Ocf.Monitoring;

/// <summary>
/// Follows one topic: picks its new events, each once, from the entries that the replicated state applies or fetches,
/// and records a gap if some were missed.
/// </summary>
internal sealed class TopicFollower(string topic, ChangeHistory history)
{
    private readonly string _topicKey = Topics.KeyOf(topic);
    private ulong _lastEventNumber;

    /// <summary>
    /// Whether the state has caught up at least once. Until then, its events are older than this incarnation.
    /// </summary>
    public bool HasCaughtUp { get; set; }

    /// <summary>Returns the events among the written entries that have not been returned before.</summary>
    public IReadOnlyList<StateEntry> ExtractNewEvents(IReadOnlyList<StateEntry> written)
    {
        List<StateEntry>? events = null;
        var newestNumber = _lastEventNumber;
        for (var i = 0; i < written.Count; i++)
        {
            var key = written[i].Key;
            if (!key.StartsWith(_topicKey, StringComparison.Ordinal)) continue;
            if (key == _topicKey)
            {
                // The topic's head entry holds the number of its newest event.
                newestNumber = Math.Max(newestNumber, written[i].Data.Unpack<TopicHead>().Last);
                continue;
            }

            var isNewEvent =
                key[_topicKey.Length] == StateTopic.Separator && StateTopic.NumberOf(key) > _lastEventNumber;
            if (!isNewEvent) continue;
            newestNumber = Math.Max(newestNumber, StateTopic.NumberOf(key));
            events ??= [];
            events.Add(written[i]);
        }

        // Events are numbered consecutively, so some were missed if the number has grown by more than were found.
        var hasGap = newestNumber - _lastEventNumber > (ulong)(events?.Count ?? 0);
        if (HasCaughtUp && hasGap)
            history.Add(new(
                ChangeKind.Gap,
                history.SelfName,
                topic,
                State: "",
                $"{history.SelfName} has missed events of the topic {topic}"));
        _lastEventNumber = newestNumber;
        return events is null ? Array.Empty<StateEntry>() : events;
    }
}
