using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Records the primary partitions that groups with dynamic voting have attempted and formed, and derives which nodes
/// must have group quorum.
/// </summary>
/// <remarks>
/// A primary is a numbered set of nodes that had group quorum together. The nodes first record an attempt to form it,
/// and then form it. An interrupted attempt may have succeeded elsewhere, so the next primary needs a majority of the
/// last formed primary, and also of each attempt since.
/// </remarks>
internal sealed class PrimaryHistory(IExactTruth truth)
{
    // By group: all primaries that were attempted, and the formed one with the highest number.
    private readonly Dictionary<string, List<GroupPrimary>> _attemptsByGroup = [];
    private readonly Dictionary<string, GroupPrimary> _lastFormedByGroup = [];

    // The last primary that each node saw formed, with the node's incarnation and disk at that time.
    private readonly Dictionary<(string Group, NodeId Node), (ulong Number, int Incarnation, int Disk)>
        _lastSeenByNode = [];

    // The nodes that have joined others with an empty disk, and so cannot know what they have forgotten.
    private NodeSet _newcomers;

    /// <summary>Records the views and primaries of the latest step.</summary>
    /// <returns>True if a view or a primary is new.</returns>
    public bool Update()
    {
        var hasChanged = truth.NewlyInstalled.Count > 0;
        for (var i = 0; i < truth.NewlyInstalled.Count; i++)
        {
            var view = truth.NewlyInstalled[i].View;
            var isFoundingView = view.Newcomers == view.Nodes;
            if (!isFoundingView) _newcomers |= view.Newcomers;
        }
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
        {
            var (node, raised) = truth.NewlyRaised[i];
            if (raised is GroupPrimaryTried attempt) Record(attempt);
            else if (raised is GroupPrimaryFormed formed) Record(node, formed);
            hasChanged |= raised is GroupPrimaryTried or GroupPrimaryFormed;
        }

        return hasChanged;
    }

    /// <summary>
    /// Returns true if the members on these nodes must have quorum, false if they must not, and null if either is
    /// correct.
    /// </summary>
    public bool? GetExpectedQuorum(string group, NodeSet nodes)
    {
        if (MustFormPrimary(group, nodes)) return true;

        // Nodes that include the whole last primary may still have its quorum. Any other set of nodes must not.
        var containsLastPrimary = _lastFormedByGroup.TryGetValue(group, out var last) && nodes.Contains(last.Nodes);
        return containsLastPrimary ? null : false;
    }

    private void Record(GroupPrimaryTried attempt)
    {
        if (!_attemptsByGroup.TryGetValue(attempt.Group, out var attempts))
        {
            attempts = [];
            _attemptsByGroup.Add(attempt.Group, attempts);
        }
        if (!attempts.Contains(attempt.Primary)) attempts.Add(attempt.Primary);
    }

    private void Record(NodeId node, GroupPrimaryFormed formed)
    {
        _lastSeenByNode[(formed.Group, node)] = (formed.Primary.Number, truth.LifeOf(node), DiskOf(node));
        var last = _lastFormedByGroup.GetValueOrDefault(formed.Group);
        // A group that starts afresh after a removal may use a lower number.
        if (formed.Primary.Number > last.Number || RemovedPrimaryExemption.Covers(truth, last))
            _lastFormedByGroup[formed.Group] = formed.Primary;
    }

    /// <summary>
    /// Returns whether these nodes must form a primary. They must if those that still remember are a majority of the
    /// last primary that any of them has seen, and of each attempt since.
    /// </summary>
    private bool MustFormPrimary(string group, NodeSet nodes)
    {
        // A node's disk is replaced when it is wiped, and the node then forgets all primaries and attempts.
        // An intact node still has its first disk, so it has forgotten nothing. A remembering node still has the disk
        // on which it last saw a primary formed.
        var highestKnownNumber = 0UL;
        var intactNodes = NodeSet.Empty;
        var rememberingNodes = NodeSet.Empty;
        var isNodeListUnchanged = (truth.AddedNodes | truth.RemovedNodes).IsEmpty;
        foreach (var node in nodes)
        {
            if (isNodeListUnchanged && !_newcomers.Contains(node) && DiskOf(node) == 0) intactNodes += node;
            if (!_lastSeenByNode.TryGetValue((group, node), out var seen)) continue;
            if (seen.Disk == DiskOf(node)) rememberingNodes += node;
            // Only a primary that the node has seen in its current incarnation counts as known.
            if (seen.Incarnation == truth.LifeOf(node)) highestKnownNumber = Math.Max(highestKnownNumber, seen.Number);
        }

        var voters = truth.Cluster.MemberNodes;
        // If these nodes know no primary, they must form the first, which needs a majority of the configured nodes.
        if (highestKnownNumber == 0)
        {
            // If all configured nodes are present, all of them count. Otherwise only the intact ones do.
            var firstVoters = nodes == voters ? nodes : intactNodes;
            if (!isNodeListUnchanged || !IsMajority(firstVoters, voters)) return false;
        }

        // The attempts include the last known primary itself, because each primary is attempted before it is formed.
        var attempts = _attemptsByGroup.GetValueOrDefault(group) ?? [];
        return attempts
            .Where(attempt => attempt.Number >= highestKnownNumber)
            .All(attempt => IsMajority(intactNodes | rememberingNodes, attempt.Nodes));
    }

    /// <summary>
    /// Returns whether <paramref name="subset"/> is a majority of <paramref name="voters"/>; the lowest node breaks a
    /// tie. This does not use Core's rule, because that rule is under test.
    /// </summary>
    private static bool IsMajority(NodeSet subset, NodeSet voters)
    {
        var tieBreaker = subset.Contains(voters.Lowest) ? 1 : 0;
        return 2 * (subset & voters).Count + tieBreaker > voters.Count;
    }

    /// <summary>Returns the number of the node's current disk, counted from zero; -1 if it has no view.</summary>
    private int DiskOf(NodeId node) =>
        truth.ViewOf(node) is { } view ? truth.DiskOf(node, view.IncarnationOf(node)) : -1;
}
