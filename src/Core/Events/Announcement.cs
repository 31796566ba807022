using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>
/// The base of component events that <see cref="EventService"/> also publishes to a topic (paper 4.8.3). A topic is a
/// named stream of text lines that clients read. It is "open" from when a client creates it until it is removed.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract record TopicNews : Event
{
    internal abstract string TopicName { get; }

    /// <summary>Returns the line to publish, or null if there is none. Called only while the topic is open.</summary>
    internal abstract Announcement? ToAnnouncement(ComponentContext node);
}

/// <summary>
/// Reports that the topic <see cref="Topics.Nodes"/> was opened (<paramref name="IsWanted"/> is true) or removed. While
/// the topic is not open, a component can skip the events that it raises only to have them published there.
/// </summary>
public sealed record NodeNewsWanted(bool IsWanted) : Event;

/// <summary>One line of <c>name=value</c> fields to publish to one of the cluster's own topics.</summary>
internal sealed record Announcement(string Topic, string Subject, string Text)
{
    /// <summary>Creates a line that begins with the name of this node.</summary>
    public static Announcement CreateFromNode(ComponentContext node, string topic, string subject, string fields) =>
        new(topic, subject, $"node={node.Configuration.NameOf(node.Self)} {fields}");

    /// <summary>
    /// Creates a line for <see cref="Topics.Nodes"/> about the state of one part of this node, such as its daemon or a
    /// resource.
    /// </summary>
    public static Announcement CreateForPart(ComponentContext node, string part, string name, string state) =>
        CreateFromNode(
            node, Topics.Nodes, part, $"part={part} name={StateTopic.Quote(name)} state={state.ToLowerInvariant()}");

    /// <summary>
    /// Returns the line up to its last equals sign. The last field of a line holds a state and the earlier fields say
    /// whose state it is, so two lines about the same thing have the same key.
    /// </summary>
    public static string KeyOf(string line) => line[..(line.LastIndexOf('=') + 1)];

    /// <summary>
    /// Returns the command that publishes the line, at the highest priority (zero) and with no publisher.
    /// </summary>
    /// <param name="date">In seconds since 1970.</param>
    public StateCommand ToCommand(long date)
    {
        // Some topics mirror the keys of the replicated state that have a certain prefix (Follows). Such a topic gets
        // its lines from changes of those keys, and never from an announcement.
        Invariant.That(ClusterTopic.Find(Topic) is { Follows: null });
        return new EventHeader(Subject, Publisher: "", Priority: 0, date).ToPublishCommand(Topic, Text);
    }
}
