using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>A component's event that is also published to one of the cluster's topics (paper 4.8.3).</summary>
public abstract record TopicNews : Event
{
    internal abstract string TopicName { get; }

    /// <summary>Returns the line to publish, or null if there is none. Called only while the topic is open.</summary>
    internal abstract Announcement? Announce(ComponentContext node);
}

/// <summary>
/// Reports that <see cref="Topics.Nodes"/> was opened or removed. A component that would raise many events for it
/// raises none while the topic is closed.
/// </summary>
public sealed record NodeNewsWanted(bool IsWanted) : Event;

/// <summary>A line for a topic of the cluster.</summary>
internal sealed record Announcement(string Topic, string Subject, string Text)
{
    /// <summary>A line that begins with the name of this node.</summary>
    public static Announcement By(ComponentContext node, string topic, string subject, string fields) =>
        new(topic, subject, $"node={node.Configuration.NameOf(node.Self)} {fields}");

    /// <summary>A line of <see cref="Topics.Nodes"/>.</summary>
    public static Announcement OfPart(ComponentContext node, string part, string name, string state) =>
        By(node, Topics.Nodes, part, $"part={part} name={StateTopic.Quote(name)} state={state.ToLowerInvariant()}");

    /// <summary>
    /// Returns the line without the value of its last field. That part identifies the subject, and the last field is
    /// its state.
    /// </summary>
    public static string KeyOf(string line) => line[..(line.LastIndexOf('=') + 1)];

    /// <param name="date">In seconds since 1970.</param>
    public StateCommand ToCommand(long date)
    {
        Invariant.That(ClusterTopic.Find(Topic) is { Follows: null });
        return new EventHeader(Subject, Publisher: "", Priority: 0, date).Publishing(Topic, Text);
    }
}
