using Ocf.Groups;

namespace Ocf.Events;

/// <summary>
/// Handles the commands for topics (named streams of events) in the replicated state. The state passes each call on a
/// topic's key to this procedure, which applies it through the topic's <see cref="TopicLog"/>.
/// </summary>
internal sealed class TopicProcedure : StateProcedure
{
    /// <summary>True, because the event service keeps a copy of the topics' entries for its readers.</summary>
    internal override bool IsMirrored => true;

    /// <summary>Whether the key belongs to a topic. The key of a secret topic lacks the common prefix.</summary>
    internal override bool Owns(string key) =>
        key.StartsWith(Topics.KeyPrefix, StringComparison.Ordinal) || Topics.IsSecret(Topics.TopicKeyOf(key));

    /// <summary>Returns the reserved space that the entry may use. Only the cluster's own topics have any.</summary>
    internal override StateReserve? GetReserve(string key)
    {
        // A cursor is a client's read position, and must not use up the space that is reserved for events.
        if (key.Contains(Topics.CursorSeparator)) return null;
        var topicKey = Topics.TopicKeyOf(key);
        var topicName = topicKey.StartsWith(Topics.KeyPrefix) ? topicKey[Topics.KeyPrefix.Length..] : topicKey;
        return ClusterTopic.Find(topicName)?.Reserve;
    }

    internal override void OnChanged(StateEditor state, StateAuthor? author) =>
        StateChangePublisher.PublishChanges(state, author);

    internal override bool IsValidCall(StateAction call)
    {
        // The key must be that of a topic itself, not of one of its events or cursors.
        var isTopicKey = Topics.TopicKeyOf(call.Key).Length == call.Key.Length
            && call.Key.Length <= Topics.KeyPrefix.Length + Topics.MaxName;
        if (!isTopicKey) return false;

        // A call either publishes an event, or is a TopicCall, which is valid whenever it can be decoded.
        if (call.Kind != StateActionKind.Publish) return call.Data.DecodesAs<TopicCall>(_ => true);
        // A lasting event (one that must not be lost) needs a publisher, because that field carries the event's id.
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
