using Ocf.Groups;

namespace Ocf.Events;

/// <summary>
/// The procedure of the replicated state that owns the topics' keys, and passes each call to the topic's
/// <see cref="TopicLog"/>.
/// </summary>
internal sealed class TopicProcedure : StateProcedure
{
    internal override bool IsMirrored => true;

    internal override bool Owns(string key) =>
        key.StartsWith(Topics.Prefix, StringComparison.Ordinal) || Topics.IsSecret(Topics.TopicOf(key));

    internal override StateReserve? ReserveOf(string key)
    {
        // Cursors belong to clients.
        if (key.Contains(Topics.Cursor)) return null;
        var topic = Topics.TopicOf(key);
        return ClusterTopic.Find(topic.StartsWith(Topics.Prefix) ? topic[Topics.Prefix.Length..] : topic)?.Reserve;
    }

    internal override void OnChanged(StateEditor state, StateAuthor? author) => StateChronicle.Note(state, author);

    internal override bool Accepts(StateAction call)
    {
        // The key must be that of a topic itself, not of one of its events or cursors.
        var isTopicKey = Topics.TopicOf(call.Key).Length == call.Key.Length
            && call.Key.Length <= Topics.Prefix.Length + Topics.MaxName;
        if (!isTopicKey) return false;
        if (call.Kind != StateActionKind.Publish) return call.Data.Holds<TopicCall>(_ => true);
        // A lasting event needs a publisher, because that field carries its id.
        return call.Data.Holds<EventHeader>(header =>
            header is { Priority: >= 0 and <= Topics.LowestPriority } and not { IsLasting: true, Publisher: "" });
    }

    internal override StateResult Call(StateEditor state, StateAction call)
    {
        var log = new TopicLog(state, call.Key);
        return call.Kind == StateActionKind.Publish
            ? log.Publish(call.Value, call.Data.Unpack<EventHeader>())
            : log.Apply(call.Data.Unpack<TopicCall>());
    }
}
