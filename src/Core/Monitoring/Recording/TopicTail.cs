using Ocf.Events;
using Ocf.Groups;

namespace Ocf.Monitoring;

/// <summary>
/// Follows one topic: picks its new events, each once, from the entries that the replicated state applies or fetches,
/// and records a gap if some were missed.
/// </summary>
internal sealed class TopicTail(string topic, ChangeHistory history)
{
    private readonly string _key = Topics.KeyOf(topic);
    private ulong _last;

    /// <summary>
    /// Whether the state has caught up at least once. Until then, its events are older than this incarnation.
    /// </summary>
    public bool WasCurrent { get; set; }

    /// <summary>Returns the events among the written entries that have not been returned before.</summary>
    public IReadOnlyList<StateEntry> NewIn(IReadOnlyList<StateEntry> written)
    {
        List<StateEntry>? events = null;
        var last = _last;
        for (var i = 0; i < written.Count; i++)
        {
            var key = written[i].Key;
            if (!key.StartsWith(_key, StringComparison.Ordinal)) continue;
            if (key == _key)
            {
                // The topic's head entry holds the number of its newest event.
                last = Math.Max(last, written[i].Data.Unpack<TopicHead>().Last);
                continue;
            }

            var isNewEvent = key[_key.Length] == StateTopic.Separator && StateTopic.NumberOf(key) > _last;
            if (!isNewEvent) continue;
            last = Math.Max(last, StateTopic.NumberOf(key));
            events ??= [];
            events.Add(written[i]);
        }

        // Events are numbered consecutively, so some were missed if the number has grown by more than were found.
        var hasGap = last - _last > (ulong)(events?.Count ?? 0);
        if (WasCurrent && hasGap)
            history.Add(new(
                ChangeKind.Gap,
                history.Self,
                topic,
                State: "",
                $"{history.Self} has missed events of the topic {topic}"));
        _last = last;
        return events is null ? Array.Empty<StateEntry>() : events;
    }
}
