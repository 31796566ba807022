using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>
/// The counters of a topic (a named stream of events) in the replicated state. This entry is never deleted, so that no
/// event number is used twice.
/// </summary>
/// <param name="Last">The number of the last event.</param>
/// <param name="Kept">By priority: how many events the topic keeps.</param>
/// <param name="IsRemoved">The cluster publishes nothing there until a client opens the topic again.</param>
/// <param name="Generation">
/// How often the topic was unlinked, which gives its name to a new, empty topic. All generations share one sequence of
/// event numbers and one size limit.
/// </param>
/// <param name="Oldest">
/// A packed <see cref="OldestEvents"/>, which says where to resume the search for an event to evict. Empty until the
/// topic first evicts from among events of different priorities.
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
/// <param name="Until">When its retention is over, in seconds since 1970; zero for never.</param>
/// <param name="Generation">The topic's generation. Absent only in a request, where it means the current one.</param>
/// <param name="IsLasting">The event must not be lost, even if the replicated state is full.</param>
/// <param name="IsBinary">The text is bytes in base64.</param>
/// <param name="NeedsTopic">Only in a request: the publisher may not create the topic.</param>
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

/// <summary>The form in which a <see cref="UseTopic"/> request is stored in the replicated log.</summary>
/// <param name="Now">If above zero, the events whose retention has expired by that time are cleared.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record TopicCall(
    TopicAct Act, [Max(Topics.MaxCursor)] string Cursor, ulong? Number, long Now = 0, ulong? Generation = null);

/// <summary>
/// The timer for the end of an event's retention. It is stale once a timer for an earlier time has been set.
/// </summary>
internal sealed record RetentionDue(long At) : Alarm;
