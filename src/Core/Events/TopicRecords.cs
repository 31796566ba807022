using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>
/// The counters of a topic (a named stream of events) in the replicated state. This entry is never deleted, so that no
/// event number is used twice.
/// </summary>
/// <param name="Last">The number of the last event.</param>
/// <param name="Kept">The number of events that the topic currently stores, for each priority.</param>
/// <param name="IsRemoved">
/// Whether the topic was removed. The cluster publishes nothing to it until a client opens it again.
/// </param>
/// <param name="Generation">
/// How often the topic was unlinked. As with a file, unlinking frees the name, which then refers to a new, empty topic.
/// All generations share one sequence of event numbers and one size limit.
/// </param>
/// <param name="Oldest">
/// A serialized <see cref="OldestEvents"/>. A full topic evicts an old event, and this hint says where to resume the
/// search for that event. Empty until the topic first has to choose among events of different priorities.
/// </param>
[Wire, ReleasedAt(4)]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct TopicHead(
    ulong Last, [Max(Topics.LowestPriority + 1)] IReadOnlyList<int> Kept, bool IsRemoved = false, ulong Generation = 0,
    [Since(FeatureLevel.EvictionHints), Max(StateLimits.Overhead)] Payload Oldest = default);

/// <summary>For each priority, a lower bound on the numbers of the events that the topic still keeps.</summary>
[Wire, Since(FeatureLevel.EvictionHints)]
internal sealed partial record OldestEvents([Max(Topics.LowestPriority + 1)] IReadOnlyList<ulong> Numbers);

/// <summary>
/// The metadata that the replicated state stores with the text of an event. <see cref="EventTold"/> explains the fields
/// that a reader receives.
/// </summary>
/// <param name="At">When the event was published, in seconds since 1970; zero if unknown.</param>
/// <param name="Until">When the event expires, in seconds since 1970; zero for never.</param>
/// <param name="Generation">
/// See <see cref="TopicHead.Generation"/>. Null only in a request to publish, where it means the current generation.
/// </param>
/// <param name="IsLasting">The event must not be lost, even if the replicated state is full.</param>
/// <param name="IsBinary">The event's text is binary data in base64.</param>
/// <param name="Reference">The id of an event that this one refers to; zero for none.</param>
/// <param name="NeedsTopic">Only in a request to publish: the topic must exist, and is not created.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct EventHeader(
    [Max(Topics.MaxName)] string Subject,
    [Max(Topics.MaxName)] string Publisher,
    int Priority,
    long At,
    long Until = 0,
    NodeId? Node = null,
    ulong? Generation = null,
    bool IsLasting = false,
    bool IsBinary = false,
    ulong Reference = 0,
    bool NeedsTopic = false)
{
    /// <summary>Creates the command that publishes the text to the topic with this header.</summary>
    internal StateCommand ToPublishCommand(string topic, string text, string idempotencyKey = "") =>
        new(
            Conditions: [],
            [new StateAction(StateActionKind.Publish, Topics.KeyOf(topic), text, Data: this.Pack())],
            idempotencyKey);
}

/// <summary>
/// A client's request to open or change a topic (<see cref="UseTopic"/>), as it is stored in the replicated log.
/// </summary>
/// <param name="Act">The operation to perform.</param>
/// <param name="Cursor">The name under which the cluster stores a reader's position; empty for none.</param>
/// <param name="Number">The event to which the operation refers; null for the last one that was published.</param>
/// <param name="Now">If above zero, the events whose retention has expired by that time are cleared.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record TopicCall(
    TopicAct Act, [Max(Topics.MaxCursor)] string Cursor, ulong? Number, long Now = 0, ulong? Generation = null);

/// <summary>
/// The timer for the end of an event's retention. It is stale once a timer for an earlier time has been set.
/// </summary>
internal sealed record RetentionDue(long At) : Alarm;
