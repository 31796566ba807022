using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>A topic to which the cluster publishes (paper 4.8.3). Their list is the registry of schemas.</summary>
/// <param name="When">For what there is an event.</param>
/// <param name="Schema">A regular expression for each line of an event, whose groups name the fields.</param>
/// <param name="IsSecret">Only administrators read the topic.</param>
/// <param name="Follows">What the keys begin with whose changes are published; null for none.</param>
public sealed record ClusterTopic(
    string Name, string When, string Schema, bool IsSecret = false, string? Follows = null)
{
    private const string Entries =
        """change=(?<change>set|removed) key="(?<key>[^"]*)"( value="(?<value>[^"]*)")?""";

    public static IReadOnlyList<ClusterTopic> All { get; } =
    [
        new(Topics.Membership, "each view with quorum", @"view=(?<view>\S+) members=(?<members>\S+)"),
        new(Topics.Liveness, "each new judgement of a node", @"node=(?<node>\S+) condition=(?<condition>\S+)"),
        new(Topics.Quorum, "each node that has quorum again", @"node=(?<node>\S+) lost=(?<lost>\d+)"),
        new(Topics.Configuration, "each change of the cluster file", @"change=(?<change>\d+)"),
        new(
            Topics.Resources, "orders to start, stop or move a resource",
            @"(?<at>\d+) (?<resource>\S+) (?<action>\S+) (?<node>\S+) (?<reason>.*)"),
        new(
            Topics.Fencing, "each attempt to fence",
            @"at=(?<at>\d+) target=(?<target>\S+) outcome=(?<outcome>\S+) by=(?<by>\S+) device=(?<device>\S*) "
            + @"attempt=(?<attempt>\d+) ms=(?<ms>\d+) coordinator=(?<coordinator>\S+) "
            + @"text=""(?<text>[^""]*)"" why=""(?<why>[^""]*)""",
            IsSecret: true),
        new(Topics.Groups, "members that come or go", """group="(?<group>[^"]*)" members=(?<members>\d+)"""),
        new(Topics.Locks, "each deadlock that is ended", @"deadlock=""(?<deadlock>[^""]*)"""),
        new(
            Topics.Audit, "each change of the replicated state by a program",
            @"revision=(?<revision>\d+) change=(?<change>set|removed) key=""(?<key>[^""]*)""", IsSecret: true),
        new("cluster/attributes", "attributes and tickets", Entries, IsSecret: true, AttributeName.Prefix),
        new("cluster/transactions", "transactions", Entries, IsSecret: true, TransactionEntries.Prefix),
        new("cluster/elections", "leaders and candidates", Entries, Follows: "elections/"),
        new("cluster/votes", "voters, phases and state values", Entries, Follows: GroupVoting.Prefix),
        new("cluster/barriers", "parties and generations", Entries, Follows: GroupBarriers.Prefix),
        new("cluster/queues", "workers and lengths", Entries, Follows: WorkQueue.Prefix),
    ];

    /// <summary>Null if the cluster has no such topic.</summary>
    internal static ClusterTopic? Find(ReadOnlySpan<char> name)
    {
        if (!name.StartsWith(ClusterEntry.Prefix)) return null;
        for (var i = 0; i < All.Count; i++)
            if (name.SequenceEqual(All[i].Name))
                return All[i];
        return null;
    }

    /// <summary>A text as a field: on one line, without quotes within, and cut between characters.</summary>
    internal static string Quote(string text, int most = StateLimits.Key)
    {
        if (text.Length > most) text = text[..(char.IsLowSurrogate(text[most]) ? most - 1 : most)] + "...";
        return $"\"{text.Replace('"', '\'').ReplaceLineEndings(" ")}\"";
    }
}

/// <summary>A component of this node has news for a topic of the cluster, if a program has opened that topic.</summary>
public sealed record Announcement(string Topic, string Subject, string Text) : Event;
