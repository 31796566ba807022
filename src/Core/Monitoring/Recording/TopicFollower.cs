using Ocf.Events;
using Ocf.Groups;

namespace Ocf.Monitoring;

/// <summary>
/// Follows one topic, which is a numbered series of events in the replicated state. It picks the topic's new events
/// from the entries that are written to this node's copy of that state, and records a gap if some events were missed.
/// </summary>
internal sealed class TopicFollower(string topic, ChangeHistory history)
{
    // The key of the topic's head entry. The key of an event is this key, a separator, and the event's number.
    private readonly string _topicKey = Topics.KeyOf(topic);
    private ulong _lastEventNumber;

    /// <summary>
    /// Whether this node's copy of the replicated state has caught up with the cluster at least once. Until then, the
    /// events that arrive are older than this incarnation, so missing some of them is not recorded as a gap.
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
