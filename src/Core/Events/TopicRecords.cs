using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>What the replicated state keeps of a topic. It stays, so that no number is used twice.</summary>
/// <param name="Last">The number of the last event.</param>
/// <param name="Kept">By priority: how many events the topic keeps.</param>
/// <param name="IsRemoved">The cluster publishes nothing there until a program opens the topic again.</param>
[Wire]
public sealed partial record TopicHead(
    ulong Last, [Max(Topics.LowestPriority + 1)] IReadOnlyList<int> Kept, bool IsRemoved = false);

/// <summary>What the replicated state keeps of an event beside its text (<see cref="EventTold"/>).</summary>
/// <param name="Until">When its retention is over, in seconds since 1970; zero for never.</param>
[Wire]
public sealed partial record EventHeader(
    [Max(Topics.MaxName)] string Subject,
    [Max(Topics.MaxName)] string Publisher,
    int Priority,
    long At,
    long Until = 0,
    NodeId Node = default);

/// <summary>A <see cref="UseTopic"/> as the log has it.</summary>
/// <param name="Now">If above zero, the events are cleared whose retention is over by that time.</param>
[Wire]
public sealed partial record TopicCall(
    TopicAct Act, [Max(Topics.MaxCursor)] string Cursor, ulong? Number, long Now = 0);

/// <summary>The retention of an event is over; stale once an earlier time is waited for.</summary>
internal sealed record RetentionDue(long At) : Alarm;
