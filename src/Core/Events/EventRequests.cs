using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>
/// A client adds an event to a topic. The answer is a <see cref="StateChanged"/> with the number of the event. If the
/// topic does not exist, an administrator's event creates it, and any other user gets a conflict.
/// </summary>
/// <param name="Subject">The text that readers' filters match, such as <c>disk/full</c>.</param>
/// <param name="Publisher">The name that the client gives itself.</param>
/// <param name="Priority">
/// From 0, the highest, to 3. A full topic drops its oldest event of the lowest priority.
/// </param>
/// <param name="Retention">The event is dropped after this time; absent to keep it while there is room.</param>
/// <param name="Once">
/// An id that keeps a retried request from taking effect twice; see <see cref="StateCommand"/>.
/// </param>
/// <param name="Patience">The timeout for the answer, at most an hour.</param>
/// <param name="Generation">Selects among topics that have had this name; see <see cref="TopicAct.Bind"/>.</param>
/// <param name="Bytes">A binary payload that the event carries instead of a text.</param>
/// <param name="Reference">The <see cref="EventTold.Id"/> of an event that this one refers to; zero for none.</param>
/// <param name="Session">
/// The client's session and the sequence number of this request, which serve instead of <c>Once</c>; else null.
/// </param>
[Wire(26, 16), Since(2), ReleasedAt(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record PublishEvent(
    [Max(Topics.MaxName)] string Topic,
    [Max(StateLimits.Value)] string Text,
    [Max(Topics.MaxName)] string Subject,
    [Max(Topics.MaxName)] string Publisher,
    int Priority,
    TimeSpan? Retention,
    [Max(StateCommand.MaxOnce)] string Once,
    TimeSpan Patience,
    ulong? Generation = null,
    [Max(StateLimits.Bytes)] Payload? Bytes = null,
    ulong Reference = 0,
    [Since(3)] SessionSequence? Session = null) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>A client opens or changes a topic. A <see cref="StateChanged"/> answers it.</summary>
/// <param name="Cursor">The name under which the cluster remembers how far a reader has come; empty for none.</param>
/// <param name="Number">The event to which the operation refers; absent for the last one that was published.</param>
/// <param name="Once">
/// An id that keeps a retried request from taking effect twice; see <see cref="StateCommand"/>.
/// </param>
/// <param name="Patience">The timeout for the answer, at most an hour.</param>
/// <param name="Generation">Selects among topics that have had this name; see <see cref="TopicAct.Bind"/>.</param>
/// <param name="Session">See <see cref="PublishEvent"/>.</param>
[Wire(26, 17), Since(2), ReleasedAt(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record UseTopic(
    [Max(Topics.MaxName)] string Topic,
    TopicAct Act,
    [Max(Topics.MaxCursor)] string Cursor,
    ulong? Number,
    [Max(StateCommand.MaxOnce)] string Once,
    TimeSpan Patience,
    ulong? Generation = null,
    [Since(3)] SessionSequence? Session = null) : ClientRequest
{
    /// <summary>
    /// The access that the request needs. Only administrators may use a secret topic, create or unlink a topic, or
    /// erase events of the cluster's own topics. Read access suffices if nothing is stored for the client.
    /// </summary>
    public override ClientAccess Needs
    {
        get
        {
            if (Topics.IsSecret(Topic) || Act is TopicAct.Create or TopicAct.Unlink) return ClientAccess.Administer;
            // IsMeant tells whether the name is one of the cluster's own.
            var isClusterTopic = ClusterEntry.IsMeant(Topic);
            var erasesEvents = Act is TopicAct.Clear or TopicAct.Remove;
            if (isClusterTopic && erasesEvents) return ClientAccess.Administer;
            var onlyLooksUp = Act is TopicAct.Open or TopicAct.Bind;
            // A cursor, a retry id and a session's sequence number would each be stored in the replicated state.
            var storesNothing = onlyLooksUp && Cursor == "" && Once == "" && Session is null;
            return storesNothing ? ClientAccess.Read : ClientAccess.Use;
        }
    }

    internal override string? AuditText =>
        Act is TopicAct.Create or TopicAct.Unlink or TopicAct.Clear or TopicAct.Remove
            ? $"event {Act.ToString().ToLowerInvariant()} {Topic}"
            : null;
}

/// <summary>The operations of a <c>UseTopic</c> request.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum TopicAct
{
    /// <summary>
    /// Answers with the event number after which to read. If a cursor is named, the answer is the cursor's position. A
    /// cursor that does not exist yet is created.
    /// </summary>
    Open,

    /// <summary>Moves the cursor forward to the event.</summary>
    Acknowledge,

    /// <summary>Removes the cursor.</summary>
    Forget,

    /// <summary>Drops the event before its retention is over.</summary>
    Clear,

    /// <summary>Drops all events and cursors. Readers stay subscribed, and the numbering continues.</summary>
    Remove,

    /// <summary>
    /// Answers with the generation of the topic that currently has the name. A topic's generation tells apart the
    /// topics that have had one name in turn, and is unrelated to the cluster's generation. A request that carries it
    /// refers to that same topic, even after <see cref="Unlink"/>. A request without a generation refers to whichever
    /// topic has the name.
    /// </summary>
    Bind,

    /// <summary>Gives the name to a new, empty topic, and drops the cursors. Bound clients keep the old one.</summary>
    Unlink,

    /// <summary>Creates the topic if it does not exist, so that non-administrators can publish to it.</summary>
    Create,
}

/// <summary>
/// A client asks for the next events of a topic, and is answered once: as soon as there are some. So a client gets
/// more only when it is ready, and the node queues nothing for a slow one.
/// </summary>
/// <param name="After">The number of the last event that the client knows.</param>
/// <param name="Subjects">
/// An event must match one of these, if there are any. A <c>*</c> at the beginning or end stands for any text.
/// </param>
/// <param name="Priority">Events of a lower priority, which is a greater number, are left out; absent for none.</param>
/// <param name="Generation">See <see cref="TopicAct.Bind"/>.</param>
/// <param name="Others">
/// More topics to read. Their events come in one order with those of this topic: by id, and then by topic.
/// </param>
[Wire(26, 18), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ReadEvents(
    [Max(Topics.MaxName)] string Topic,
    ulong After,
    [Max(ReadEvents.MaxSubjects, Topics.MaxName)] IReadOnlyList<string> Subjects,
    int? Priority = null,
    ulong? Generation = null,
    OtherTopics? Others = null) : ClientRequest
{
    public const int MaxSubjects = 16;

    public override ClientAccess Needs =>
        Places.Any(place => Topics.IsSecret(place.Topic)) ? ClientAccess.Administer : ClientAccess.Read;

    /// <summary>
    /// The client's position in each of its topics. <see cref="EventsTold.Place"/> is an index into this sequence.
    /// </summary>
    public IEnumerable<TopicPlace> Places => (Others?.Places ?? []).Prepend(new TopicPlace(Topic, After, Generation));
}

/// <summary>The further topics that a <see cref="ReadEvents"/> reads, with the client's position in each.</summary>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record OtherTopics([Max(OtherTopics.MaxTopics)] IReadOnlyList<TopicPlace> Places)
{
    public const int MaxTopics = 15;
}

/// <summary>How far a client has read a topic. The fields are those of <see cref="ReadEvents"/>.</summary>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct TopicPlace(
    [Max(Topics.MaxName)] string Topic, ulong After, ulong? Generation = null);

/// <summary>
/// The answer to <see cref="ReadEvents"/>: the next events of one topic, in the order of their numbers.
/// </summary>
/// <param name="Lost">
/// How many events before these are no longer kept. Whether they matched the filters is not known.
/// </param>
/// <param name="Last">The number after which the client goes on reading.</param>
/// <param name="IsLeaving">The answer has no events, and was sent because this node is leaving the cluster.</param>
/// <param name="Place">
/// The topic of the events: zero for the request's own topic, and from one on for its other topics.
/// </param>
[Wire(26, 19), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record EventsTold(
    ulong Lost,
    [Max(Topics.MaxEvents)] IReadOnlyList<EventTold> Events,
    ulong Last,
    bool IsLeaving = false,
    [Max(OtherTopics.MaxTopics)] int Place = 0) : ClientAnswer;

/// <summary>One event of a topic, as a reader receives it.</summary>
/// <param name="Number">The event's number, consecutive within its topic.</param>
/// <param name="Node">The node on which the event was published.</param>
/// <param name="At">When, in seconds since 1970 by the clock of that node; zero if that is not known.</param>
/// <param name="Id">
/// The revision that published the event, which orders the events of all topics. The events of one change share it.
/// </param>
/// <param name="Reference">See <see cref="PublishEvent"/>.</param>
/// <param name="Bytes">Absent if the event carries a text.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record EventTold(
    ulong Number,
    [Max(StateLimits.Value)] string Text,
    [Max(Topics.MaxName)] string Subject,
    int Priority,
    [Max(Topics.MaxName)] string Publisher,
    [Max(255)] string Node,
    long At,
    ulong Id = 0,
    ulong Reference = 0,
    [Max(StateLimits.Bytes)] Payload? Bytes = null);
