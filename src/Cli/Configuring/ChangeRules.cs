using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Real;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>Why a change is not made.</summary>
/// <param name="CanBeForced">Whether an administrator who knows better may have it all the same.</param>
internal sealed record Objection(string Why, bool CanBeForced = false);

/// <summary>
/// Which changes of a running cluster could lose its data or its quorum. What cannot be forced could give quorum to two
/// halves at once.
/// </summary>
internal static class ChangeRules
{
    public static IReadOnlyList<Objection> Judge(ClusterFile now, ClusterFile next, NodeStatus status)
    {
        if (now.Cluster.Name != next.Cluster.Name)
            return [new Objection($"the file is that of the cluster '{next.Cluster.Name}', not '{now.Cluster.Name}'")];
        return
        [
            .. JudgeNumbers(now.Cluster, next.Cluster),
            .. JudgeRemoved(now.Cluster, next.Cluster, status),
            .. JudgeQuorum(now.Cluster, next.Cluster, status),
            .. JudgeSplits(now.Cluster, next.Cluster),
            .. JudgeFencing(now.Cluster, next.Cluster),
        ];
    }

    /// <summary>Some nodes may run a change for which this node still waits, such as a removal.</summary>
    public static IEnumerable<Objection> JudgeWaiting(
        ClusterConfiguration next, IEnumerable<KeyValuePair<ulong, ConfigurationChange?>> changes)
    {
        foreach (var (number, change) in changes)
            if (change is not null && ClusterFileReader.Read(change.File, "").Value?.Cluster is { } other
                && !other.Quorum.TwoNode && !next.Quorum.TwoNode && VoteChange.CanSplit(other, next))
                yield return new Objection(
                    $"some nodes could have quorum by change {number} while others have it by this file; " +
                    "wait until that change is in force, or roll it back first");
    }

    private static IEnumerable<Objection> JudgeNumbers(ClusterConfiguration now, ClusterConfiguration next)
    {
        foreach (var node in next.AllNodes)
        {
            var name = next.NameOf(node);
            if (now.FindNode(name) is { } known && known != node)
                yield return new Objection(
                    $"'{name}' would get another number; write 'number: {known.Index}' into its settings");
            else if (now.FindNode(name) == node && now.RemoteNodes.Contains(node) != next.RemoteNodes.Contains(node))
                yield return new Objection($"'remote' of '{name}' cannot change; remove the node, and add it anew");
            else if (now.AllNodes.Contains(node) && now.NameOf(node) != name)
                yield return new Objection(
                    $"'{name}' would get the number {node.Index} of '{now.NameOf(node)}'; give it its own 'number'");
        }
    }

    private static IEnumerable<Objection> JudgeRemoved(
        ClusterConfiguration now, ClusterConfiguration next, NodeStatus status)
    {
        foreach (var name in now.Names.Except(next.Names))
        {
            if (status.View?.Has(name) == true)
                yield return new Objection($"'{name}' is a member; first run: ocf node leave {name}");
            else if (!status.Fencing.KnownOff.Contains(name))
                yield return new Objection(
                    $"'{name}' is not known to be off and may still run resources, which would then run twice; " +
                    $"switch it off, and run: ocf fence confirm {name}",
                    CanBeForced: !now.Properties.FencingEnabled);
        }
    }

    private static IEnumerable<Objection> JudgeQuorum(
        ClusterConfiguration now, ClusterConfiguration next, NodeStatus status)
    {
        if (!status.Quorate) yield return new Objection("this node has no quorum, so nothing can be agreed on");
        if (now.Quorum.TwoNode || next.Quorum.TwoNode)
        {
            // One node alone can have quorum there, so the other one must not be left with the old rule.
            if (now.Quorum != next.Quorum && status.View?.Members.Count != now.MemberNodes.Count)
                yield return new Objection("'two-node' changes only while all nodes are members");
            // One node is no majority, so it could not show the other one later that the removed node is off.
            else if (!next.AllNodes.Contains(now.AllNodes) && status.View?.Members.Count != now.MemberNodes.Count)
                yield return new Objection("with 'two-node' a node is removed only while both members are there");
        }
        else if (VoteChange.CanSplit(now, next))
        {
            yield return new Objection(
                "some nodes could have quorum by the old votes while others have it by the new ones; " +
                "change fewer nodes or votes at a time");
        }
        else if (status is { Quorate: true, View: { } view } && WouldLoseQuorum(now, next, view.Has))
        {
            yield return new Objection(
                "the members would have no quorum by the new votes; first bring back the nodes that are away", true);
        }

        // The rule above compares two configurations. A member that still runs a third one would escape it.
        if (VoteChange.IsBetween(now, next) && status is { Quorate: true, KnowsAll: false })
            yield return new Objection("votes change only while all members run the last change; try again");
    }

    /// <summary>An added node has an empty disk, so its vote counts only where no node is missing.</summary>
    internal static bool WouldLoseQuorum(
        ClusterConfiguration now, ClusterConfiguration next, Func<string, bool> isMember)
    {
        var members = NodeSet.Empty;
        foreach (var node in now.MemberNodes & next.MemberNodes)
            if (isMember(now.NameOf(node)))
                members += node;
        return members != (now.MemberNodes & next.MemberNodes) && !new MajorityRule(next.Nodes).IsQuorate(members);
    }

    private static IEnumerable<Objection> JudgeFencing(ClusterConfiguration now, ClusterConfiguration next)
    {
        if (!next.Properties.FencingEnabled)
        {
            if (now.Properties.FencingEnabled)
                yield return new Objection("without fencing a resource can run on two nodes at once", true);
            yield break;
        }

        foreach (var node in next.AllNodes)
            if (!HasDevice(next, node) && (!now.AllNodes.Contains(node) || HasDevice(now, node)))
                yield return new Objection(
                    $"no device could fence '{next.NameOf(node)}', so nothing that it runs could be recovered", true);
    }

    private static IEnumerable<Objection> JudgeSplits(ClusterConfiguration now, ClusterConfiguration next)
    {
        // A cluster of one node must be able to grow.
        if (now.MemberNodes.Count > 1 && HasWinningSplit(now) && !HasWinningSplit(next))
            yield return new Objection(
                "no side of any split would have quorum, so the loss of one node would stop the others; " +
                "add a node, or set 'two-node: true' under 'quorum'", true);
    }

    /// <summary>Whether the others keep their quorum without some member.</summary>
    private static bool HasWinningSplit(ClusterConfiguration configuration)
    {
        var (members, rule) = (configuration.MemberNodes, new MajorityRule(configuration.Nodes));
        foreach (var node in members)
            if (rule.IsQuorate(members - node))
                return true;
        return configuration.Quorum.TwoNode || members.Count == 1;
    }

    private static bool HasDevice(ClusterConfiguration configuration, NodeId node) =>
        configuration.Fencing.Any(device => device.Targets.Contains(node));
}
