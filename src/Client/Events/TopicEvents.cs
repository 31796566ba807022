using System.Text;

namespace Ocf.Client;

/// <summary>An event that a client or the cluster has published.</summary>
/// <param name="Number">The event's position in its topic. The numbers are consecutive.</param>
/// <param name="Text">The published text; empty if the event has binary data.</param>
/// <param name="Missed">
/// How many events between the previous one that the client received and this one are no longer stored.
/// </param>
/// <param name="Subject">The subject, which filters match.</param>
/// <param name="Priority">From 0, the highest, to 3.</param>
/// <param name="Publisher">The name that the client gave itself; empty or an id for the cluster.</param>
/// <param name="Node">The node on which the event was published.</param>
/// <param name="At">The time of publication, to the second, by the clock of that node; null if unknown.</param>
public sealed record TopicEvent(
    ulong Number, string Text, ulong Missed, string Subject, int Priority, string Publisher, string Node,
    DateTimeOffset? At)
{
    /// <summary>The name of its topic.</summary>
    public string Topic { get; init; } = "";

    /// <summary>Orders the events of all topics. Events have the same id only if one change caused them.</summary>
    public ulong Id { get; init; }

    /// <summary>See <see cref="NewEvent.Reference"/>.</summary>
    public ulong Reference { get; init; }

    /// <summary>The bytes that were published, or the text in UTF-8.</summary>
    public ReadOnlyMemory<byte> Data => Binary?.Bytes ?? Encoding.UTF8.GetBytes(Text);

    /// <summary>Whether the event has binary data instead of a text.</summary>
    public bool IsBinary => Binary is not null;

    internal Kernel.Payload? Binary { get; init; }
}

/// <summary>An event that is to be published.</summary>
/// <param name="Text">At most 32 KiB.</param>
public sealed record NewEvent(string Text = "")
{
    /// <summary>Up to 24 KiB of binary data, instead of a text.</summary>
    public ReadOnlyMemory<byte>? Bytes { get; init; }

    /// <summary>The <see cref="TopicEvent.Id"/> of an event that this one refers to; zero for none.</summary>
    public ulong Reference { get; init; }

    /// <summary>The subject that filters match, such as <c>disk/full</c>; at most 128 bytes.</summary>
    public string Subject { get; init; } = "";

    /// <summary>From 0, the highest, to 3. A full topic drops its oldest event of the lowest priority.</summary>
    public int Priority { get; init; } = Events.Topics.LowestPriority;

    /// <summary>The event is dropped after this time; null to keep it while the topic has room.</summary>
    public TimeSpan? Retention { get; init; }

    /// <summary>At most 128 bytes; by default the name of this client.</summary>
    public string Publisher { get; init; } = AppDomain.CurrentDomain.FriendlyName;
}

/// <summary>Which events of a topic a client reads.</summary>
public sealed record Subscription
{
    /// <summary>
    /// The number of the last event that the client already has. Zero reads all stored events, and null only those
    /// published from now on. With a cursor, this applies only if the cursor is new.
    /// </summary>
    public ulong? After { get; init; }

    /// <summary>
    /// A name under which the cluster stores the client's position, so that it can resume on any node. An event counts
    /// as processed when the client asks for the next one, so after a crash one event may be delivered again.
    /// </summary>
    public string Cursor { get; init; } = "";

    /// <summary>
    /// Up to 15 more topics to read. Their events are merged into one order, which is the same for every reader on
    /// every node. The other options apply to each topic.
    /// </summary>
    public IReadOnlyList<string> OtherTopics { get; init; } = [];

    /// <summary>Up to 16 subjects; none for all. A <c>*</c> at the beginning or end stands for any text.</summary>
    public IReadOnlyList<string> Subjects { get; init; } = [];

    /// <summary>The lowest priority (the greatest number) that is read; null to read all priorities.</summary>
    public int? Priority { get; init; }

    /// <summary>Whether reading ends when this node leaves the cluster, instead of resuming when it rejoins.</summary>
    public bool EndsWithNode { get; init; }
}
