using System.Text.Unicode;
using Ocf.Configuration;

namespace Ocf.Groups;

/// <summary>What a node checks before a request gets into the common order, where it would reach all nodes.</summary>
internal static class GroupRequestRules
{
    /// <summary>The request with the names of its voters put into its rules; null if it makes no sense.</summary>
    public static JoinGroup? Resolve(JoinGroup join, ClusterConfiguration configuration)
    {
        var rules = join.Rules;
        foreach (var name in join.Voters.Split(',', StringSplitOptions.RemoveEmptyEntries))
            if (configuration.FindNode(name) is { } node) rules = rules with { Voters = rules.Voters + node };
            else return null;
        if (rules is { Quorum: GroupQuorumRule.None, NeedsCluster: true })
            rules = rules with { Quorum = GroupQuorumRule.Cluster };
        return join.Group != "" && configuration.AllNodes.Contains(rules.Voters) ? join with { Rules = rules } : null;
    }

    public static bool IsValid(ActInGroup act) => act.Kind switch
    {
        // No member could read a list of members with a longer text.
        GroupItemKind.Changed => act.Content.Bytes.Length <= GroupItem.MaxName && Utf8.IsValid(act.Content.Bytes.Span),
        GroupItemKind.Replied => act is { IsPart: false, About: > 0 },
        GroupItemKind.Expelled or GroupItemKind.Allowed or GroupItemKind.Refused or GroupItemKind.StateGiven => true,
        _ => false,
    };
}
