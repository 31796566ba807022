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
        key.StartsWith(Topics.KeyPrefix, StringComparison.Ordinal) || Topics.IsSecret(Topics.TopicKeyOf(key));

    internal override StateReserve? GetReserve(string key)
    {
        // Cursors belong to clients.
        if (key.Contains(Topics.CursorSeparator)) return null;
        var topic = Topics.TopicKeyOf(key);
        return ClusterTopic.Find(
            topic.StartsWith(Topics.KeyPrefix) ? topic[Topics.KeyPrefix.Length..] : topic)?.Reserve;
    }

    internal override void OnChanged(StateEditor state, StateAuthor? author) =>
        StateChangePublisher.PublishChanges(state, author);

    internal override bool IsValidCall(StateAction call)
    {
        // The key must be that of a topic itself, not of one of its events or cursors.
        var isTopicKey = Topics.TopicKeyOf(call.Key).Length == call.Key.Length
            && call.Key.Length <= Topics.KeyPrefix.Length + Topics.MaxName;
        if (!isTopicKey) return false;
        if (call.Kind != StateActionKind.Publish) return call.Data.DecodesAs<TopicCall>(_ => true);
        // A lasting event needs a publisher, because that field carries its id.
        return call.Data.DecodesAs<EventHeader>(header =>
            header is { Priority: >= 0 and <= Topics.LowestPriority } and not { IsLasting: true, Publisher: "" });
    }

    internal override StateResult Execute(StateEditor state, StateAction call)
    {
        var log = new TopicLog(state, call.Key);
        return call.Kind == StateActionKind.Publish
            ? log.Publish(call.Value, call.Data.Unpack<EventHeader>())
            : log.Apply(call.Data.Unpack<TopicCall>());
    }
}
