using Ocf.Groups;

namespace Ocf.Events;

/// <summary>Gives the calls for a topic to its <see cref="TopicLog"/>.</summary>
internal sealed class TopicProcedure : StateProcedure
{
    internal override bool IsMirrored => true;

    internal override bool Owns(string key) =>
        key.StartsWith(Topics.Prefix, StringComparison.Ordinal) || Topics.TopicOf(key) is Topics.Fencing;

    internal override StateResult Call(StateEditor state, StateAction call)
    {
        var log = new TopicLog(state, call.Key);
        return call.Kind == StateActionKind.Publish
            ? log.Publish(call.Value, call.Data.Unpack<EventHeader>())
            : log.Take(call.Data.Unpack<TopicCall>());
    }
}
