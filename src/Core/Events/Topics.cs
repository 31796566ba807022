using Ocf.Groups;

namespace Ocf.Events;

/// <remarks>
/// A topic is a named log of events that clients publish and read. A cursor is a reader's stored position in a topic.
/// The constants from <see cref="Membership"/> to <see cref="Audit"/> name the topics that the cluster itself writes.
/// </remarks>
/// <summary>The names and bounds of topics, and the keys under which the replicated state keeps them.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Topics
{
    /// <summary>The longest name of a topic, and the longest subject or publisher, in bytes.</summary>
    public const int MaxName = 128;

    /// <summary>The longest name of a cursor, in bytes.</summary>
    public const int MaxCursor = 64;

    /// <summary>The most events that a topic keeps. It keeps fewer while the state is more than half full.</summary>
    public const int MaxEvents = 1000;

    /// <summary>Priorities go from zero, the highest, to this one.</summary>
    public const int LowestPriority = 3;

    /// <summary>The topic that reports each view with quorum, once a client has opened it.</summary>
    public const string Membership = ClusterEntry.Prefix + "membership";

    /// <summary>
    /// The topic that reports each new set of members with quorum, with their incarnations ("lives"). An event's number
    /// is the sequence number of the set that it reports.
    /// </summary>
    public const string Lives = ClusterEntry.Prefix + "lives";

    /// <summary>The topic that reports the liveness of the nodes, as the coordinator sees it.</summary>
    public const string Liveness = ClusterEntry.Prefix + "liveness";

    /// <summary>The topic that reports each node that has regained quorum.</summary>
    public const string Quorum = ClusterEntry.Prefix + "quorum";

    /// <summary>The topic on which each node reports the state of its own parts, once a client has opened it.</summary>
    public const string Nodes = ClusterEntry.Prefix + "nodes";

    /// <summary>The topic that reports each change of the cluster file, once a client has opened it.</summary>
    public const string Configuration = ClusterEntry.Prefix + "configuration";

    /// <summary>
    /// The topic that reports each attempt to fence. Only administrators read it, because it quotes the devices'
    /// output.
    /// </summary>
    public const string Fencing = ClusterEntry.Prefix + "fencing";

    /// <summary>
    /// The topic that reports the resource manager's actions, in lines "SECONDS RESOURCE ACTION NODE REASON".
    /// </summary>
    public const string Resources = ClusterEntry.Prefix + "resources";

    /// <summary>The topic that reports a group's size after each change, once a client has opened it.</summary>
    public const string Groups = ClusterEntry.Prefix + "groups";

    /// <summary>The topic that reports lockspaces, recoveries and deadlocks, once a client has opened it.</summary>
    public const string Locks = ClusterEntry.Prefix + "locks";

    /// <summary>The topic that reports which user gave a command or changed entries, where and when.</summary>
    public const string Audit = AuditTrail.Topic;

    public static readonly TimeSpan MaxRetention = TimeSpan.FromDays(3650);

    /// <summary>What the keys of all topics begin with, except those that only administrators read.</summary>
    internal const string KeyPrefix = "events/";

    /// <summary>The separator between the key of a topic and the name of a cursor.</summary>
    internal const char CursorSeparator = '@';

    /// <summary>Whether only administrators may read the topic.</summary>
    internal static bool IsSecret(ReadOnlySpan<char> topic) => ClusterTopic.Find(topic) is { IsSecret: true };

    /// <summary>Returns the key under which the replicated state keeps the topic.</summary>
    internal static string KeyOf(string topic) => ClusterTopic.Find(topic)?.Key ?? KeyPrefix + topic;

    /// <summary>Returns the key of the topic to which the entry of an event or cursor belongs.</summary>
    internal static ReadOnlySpan<char> TopicKeyOf(ReadOnlySpan<char> key)
    {
        var end = key.IndexOfAny(StateTopic.Separator, CursorSeparator);
        return end >= 0 ? key[..end] : key;
    }

    /// <summary>Returns the reason why the name of a topic is invalid, or null if it is valid.</summary>
    internal static string? FindNameError(string topic)
    {
        var containsSeparator = TopicKeyOf(topic).Length < topic.Length;
        if (topic == "" || containsSeparator) return "a topic has a name without '#' and '@'";

        // A name with the cluster's reserved prefix must be that of one of the cluster's own topics.
        var hasReservedPrefix = ClusterEntry.IsMeant(topic);
        return hasReservedPrefix && ClusterTopic.Find(topic) is null
            ? $"the topics of the cluster are {string.Join(", ", ClusterTopic.All.Select(each => each.Name))}"
            : null;
    }
}
