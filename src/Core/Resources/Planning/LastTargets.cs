using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>Remembers the node on which each group was last placed, so that it restarts there (paper 4.4.5).</summary>
internal sealed class LastTargets(int groupCount)
{
    private NodeId?[] _nodeByGroup = new NodeId?[groupCount];

    /// <summary>By group index: the last node; null if the group has not been placed.</summary>
    public IReadOnlyList<NodeId?> NodeByGroup => _nodeByGroup;

    /// <summary>
    /// Whether the nodes chosen by the current plan should not be remembered yet. That is so after a configuration
    /// change, until all nodes have applied the change and have probed their resources. Otherwise all new resources
    /// would stay with the nodes that were quickest.
    /// </summary>
    public static bool AreProvisional(in Situation situation)
    {
        // IsRegrouping means that the nodes are applying a configuration change, or have just done so.
        if (!situation.IsRegrouping) return false;
        if (!situation.IsStateCurrent || situation.Table.HasAny(ResourceState.Unknown)) return true;
        var missingNodes = situation.Configuration.AllNodes - (situation.Members | situation.KnownOff);
        return !missingNodes.IsEmpty;
    }

    /// <summary>Carries the nodes over to the new group indexes, and forgets nodes that were removed.</summary>
    public void OnReconfigured(ClusterConfiguration previous, ClusterConfiguration next)
    {
        Invariant.That(_nodeByGroup.Length == previous.Groups.Count);
        _nodeByGroup = [.. next.Groups.Select(group => FindRememberedNode(previous.FindGroup(group.Id)))];
        for (var i = 0; i < _nodeByGroup.Length; i++)
            if (_nodeByGroup[i] is { } node && !next.AllNodes.Contains(node))
                _nodeByGroup[i] = null;

        // The index is -1 for a group that the previous configuration lacks.
        NodeId? FindRememberedNode(int previousIndex) => previousIndex >= 0 ? _nodeByGroup[previousIndex] : null;
    }

    /// <summary>
    /// Remembers the node that the plan has chosen for each group. While placements are provisional, it skips a group
    /// that is inactive and has no remembered node yet.
    /// </summary>
    public void Record(in Situation situation, Plan plan)
    {
        Invariant.That(plan.Targets.Length == _nodeByGroup.Length);
        // A placement is also provisional if this node has just learnt of a new revision, and the plan still waits for
        // nodes that were never seen.
        var isProvisional = AreProvisional(situation)
            || (situation.Configuration.Agreed.IsNew && !plan.AwaitedUnseen.IsEmpty);
        for (var i = 0; i < _nodeByGroup.Length; i++)
        {
            var shouldRemember = !isProvisional || _nodeByGroup[i] is not null
                || situation.IsActive(situation.Configuration.Groups[i]);
            if (shouldRemember) _nodeByGroup[i] = plan.Targets[i] ?? _nodeByGroup[i];
        }
    }
}
