using Ocf.Groups;

namespace Ocf.Events;

/// <summary>
/// Describes a topic (a named stream of events) to which the cluster itself publishes (paper 4.8.3), and the format of
/// its events.
/// </summary>
/// <param name="When">Describes what causes an event.</param>
/// <param name="Schema">A regular expression for each line of an event, whose groups name the fields.</param>
/// <param name="IsSecret">Only administrators read the topic.</param>
/// <param name="Follows">
/// A key prefix of the replicated state: each change under it is published automatically. Null if components publish
/// the topic's events themselves.
/// </param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ClusterTopic(
    string Name, string When, string Schema, bool IsSecret = false, string? Follows = null)
{
    // The schema of the topics that report each set or removed entry under a key prefix.
    private const string EntryChangeSchema =
        """change=(?<change>set|removed) key="(?<key>[^"]*)"( value="(?<value>[^"]*)")?""";

    /// <summary>
    /// All topics of the cluster. This is an array for speed, because each applied command searches it several times.
    /// </summary>
    internal static readonly ClusterTopic[] BuiltInTopics =
    [
        new(
            Topics.Membership, "each view with quorum",
            @"view=(?<view>\S+) members=(?<members>\S+)( remotes=(?<remotes>\S+))?"),
        new(Topics.Lives, "each new set of members with quorum, with their incarnations", @"lives=(?<lives>\S+)"),
        new(Topics.Liveness, "each new judgement of a node", @"node=(?<node>\S+) condition=(?<condition>\S+)"),
        new(Topics.Quorum, "each node that has quorum again", @"node=(?<node>\S+) lost=(?<lost>\d+)"),
        new(
            Topics.Nodes, "what a node finds of its daemon, resources, lease, storage, fence devices, peers and groups",
            """node=(?<node>\S+) part=(?<part>\S+) name="(?<name>[^"]*)" state=(?<state>\S+)"""),
        new(
            Topics.Configuration, "each change of the cluster file", @"change=(?<change>\d+)",
            Follows: ConfigurationChanges.Prefix),
        new(
            Topics.Resources, "actions that start, stop or move a resource",
            @"(?<at>\d+) (?<resource>\S+) (?<action>\S+) (?<node>\S+) (?<reason>.*)"),
        new(
            Topics.Fencing, "each attempt to fence",
            @"at=(?<at>\d+) target=(?<target>\S+) outcome=(?<outcome>\S+) by=(?<by>\S+) device=(?<device>\S*) "
            + @"attempt=(?<attempt>\d+) ms=(?<ms>\d+) coordinator=(?<coordinator>\S+) "
            + @"text=""(?<text>[^""]*)"" why=""(?<why>[^""]*)""",
            IsSecret: true),
        new(Topics.Groups, "members that come or go", """group="(?<group>[^"]*)" members=(?<members>\d+)"""),
        new(
            Topics.Locks, "lockspaces, recoveries and deadlocks",
            @"node=(?<node>\S+) (lockspace=""(?<lockspace>[^""]*)"" change=(?<change>opened|closed)|"
            + @"recovered=(?<view>\S+) names=(?<names>\d+) stale=(?<stale>\d+)|deadlock=""(?<deadlock>[^""]*)"")"),
        new(
            Topics.Audit, "each command of an operator, and each change of the replicated state by a client",
            @"revision=(?<revision>\d+) change=(?<change>set|removed) key=""(?<key>[^""]*)""|"
            + @"at=(?<at>\d+) node=(?<node>\S+) user=""(?<user>[^""]*)"" command=""(?<command>[^""]*)"" "
            + @"outcome=""(?<outcome>[^""]*)""",
            IsSecret: true),
        new("cluster/attributes", "attributes and tickets", EntryChangeSchema, IsSecret: true, AttributeName.Prefix),
        new("cluster/decisions", "decisions of operators", EntryChangeSchema, IsSecret: true, ClusterEntry.Decisions),
        new("cluster/transactions", "transactions", EntryChangeSchema, IsSecret: true, TransactionEntries.Prefix),
        new("cluster/elections", "leaders and candidates", EntryChangeSchema, Follows: "elections/"),
        new("cluster/votes", "voters, phases and state values", EntryChangeSchema, Follows: GroupVoting.Prefix),
        new("cluster/barriers", "parties and generations", EntryChangeSchema, Follows: GroupBarriers.KeyPrefix),
        new("cluster/queues", "workers and lengths", EntryChangeSchema, Follows: WorkQueue.Prefix),
    ];

    public static IReadOnlyList<ClusterTopic> All { get; } = [.. BuiltInTopics];

    /// <summary>
    /// The key under which the replicated state keeps the topic. A secret topic is kept under its name alone. That name
    /// begins with the prefix of the cluster's internal entries.
    /// </summary>
    internal string Key { get; } = IsSecret ? Name : Topics.KeyPrefix + Name;

    /// <summary>
    /// The space reserved for the topic: 1 MiB for fencing, and 256 KiB for any other. Each has its own reserve, so
    /// that a flood of audit events cannot evict the fencing history.
    /// </summary>
    internal StateReserve Reserve { get; } = new(Name, Name == Topics.Fencing ? 1 << 20 : 256 << 10);

    /// <summary>Returns the cluster's own topic of that name, or null if there is none.</summary>
    internal static ClusterTopic? Find(ReadOnlySpan<char> name)
    {
        if (!name.StartsWith(ClusterEntry.Prefix)) return null;
        foreach (var topic in BuiltInTopics)
            if (name.SequenceEqual(topic.Name))
                return topic;
        return null;
    }
}
