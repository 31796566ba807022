using System.Text.Unicode;
using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Validates a client's request to a process group. An invalid request must be refused locally, because once it is in
/// the total order it reaches all nodes.
/// </summary>
internal static class GroupRequestValidator
{
    /// <summary>Returns the request with its node names resolved into its rules; null if it is invalid.</summary>
    public static JoinGroup? ResolveJoin(JoinGroup join, ClusterConfiguration configuration)
    {
        // A quorum set is a set of nodes that has quorum when each of its nodes has a member of the group. A client may
        // give voters and quorum sets in its rules (Rules.Voters and Rules.Own), or as text with node names
        // (join.Voters, and join.Sets as in "a,b;a,c"). Both forms are merged here.
        if (ParseNodeNames(join.Voters, configuration) is not { } voters) return null;
        var sets = new List<NodeSet>(join.Rules.Own?.Sets ?? []);
        foreach (var names in join.Sets.Split(';', StringSplitOptions.RemoveEmptyEntries))
        {
            if (ParseNodeNames(names, configuration) is not { } set) return null;
            sets.Add(set);
        }

        // Sets must be listed if the rule uses them, and only then.
        var usesSets = join.Rules.Quorum == GroupQuorumRule.Sets;
        var hasSets = sets.Count > 0;
        if (sets.Count > QuorumSets.MaxSets || hasSets != usesSets) return null;
        if (!sets.All(set => configuration.MemberNodes.Contains(set))) return null;
        // Any two sets must overlap, so that only one partition can have quorum.
        if (!sets.All(set => sets.All(set.Overlaps))) return null;

        // Sort the sets, so that clients that list the same sets in another order get equal rules.
        var quorumSets = sets.Count == 0 ? null : new QuorumSets([.. sets.Distinct().OrderBy(set => set.Bits)]);
        var rules = join.Rules with { Voters = join.Rules.Voters | voters, Own = quorumSets };

        // If the rules need a quorum but name no quorum rule, use the cluster's quorum. IsPrimaryOnly means that every
        // message needs quorum.
        var refersToQuorum = rules.NeedsCluster || rules.IsPrimaryOnly;
        if (rules.Quorum == GroupQuorumRule.None && refersToQuorum)
            rules = rules with { Quorum = GroupQuorumRule.Cluster };
        var isValid = join.Group != "" && configuration.MemberNodes.Contains(rules.Voters);
        return isValid ? join with { Rules = rules } : null;
    }

    /// <summary>Whether a client may request this kind of action, and its fields suit that kind.</summary>
    public static bool IsValid(ActInGroup act) => act.Kind switch
    {
        // A member changes the text that describes it. A longer text would make the member list unreadable for all.
        GroupItemKind.Changed => act.Content.Bytes.Length <= GroupItem.MaxName && Utf8.IsValid(act.Content.Bytes.Span),
        // A reply or a state must name the item that it answers (About). A reply cannot be sent in parts.
        GroupItemKind.Replied => act is { IsPart: false, About: > 0 },
        GroupItemKind.StateGiven => act.About > 0,
        GroupItemKind.Expelled or GroupItemKind.Allowed or GroupItemKind.Refused => true,
        _ => false,
    };

    /// <summary>Parses node names that are separated by commas. Returns null if a name is unknown.</summary>
    private static NodeSet? ParseNodeNames(string names, ClusterConfiguration configuration)
    {
        var nodes = NodeSet.Empty;
        foreach (var name in names.Split(',', StringSplitOptions.RemoveEmptyEntries))
        {
            if (configuration.FindNode(name) is not { } node) return null;
            nodes += node;
        }
        return nodes;
    }
}
