using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>Remembers the node on which each group was last placed, so that it restarts there (paper 4.4.5).</summary>
internal sealed class LastTargets(int groups)
{
    private NodeId?[] _all = new NodeId?[groups];

    /// <summary>By group index: the last node; null if the group has not been placed.</summary>
    public IReadOnlyList<NodeId?> All => _all;

    /// <summary>
    /// Whether new placements are too early to remember. After a configuration change, a group's first node is fixed
    /// only when all nodes have the change and have probed. Otherwise the quickest nodes would get all new resources.
    /// </summary>
    public static bool AreProvisional(in Situation situation) => situation.IsRegrouping
        && (!situation.KnowsState || situation.Table.HasAny(ResourceState.Unknown)
            || !(situation.Members | situation.KnownOff).Contains(situation.Configuration.AllNodes));

    /// <summary>Carries the nodes over to the new group indexes, and forgets nodes that were removed.</summary>
    public void OnReconfigured(ClusterConfiguration previous, ClusterConfiguration next)
    {
        Invariant.That(_all.Length == previous.Groups.Count);
        _all =
            [.. next.Groups.Select(group => previous.FindGroup(group.Id) is >= 0 and var known ? _all[known] : null)];
        for (var i = 0; i < _all.Length; i++)
            if (_all[i] is { } node && !next.AllNodes.Contains(node))
                _all[i] = null;
    }

    /// <summary>Remembers the plan's targets, except a provisional first target of a group that is inactive.</summary>
    public void Record(in Situation situation, Plan plan)
    {
        Invariant.That(plan.Targets.Length == _all.Length);
        var isProvisional = AreProvisional(situation)
            || (situation.Configuration.Agreed.IsNew && !plan.AwaitedUnseen.IsEmpty);
        for (var i = 0; i < _all.Length; i++)
        {
            var isFinal = !isProvisional || _all[i] is not null
                || situation.IsActive(situation.Configuration.Groups[i]);
            if (isFinal) _all[i] = plan.Targets[i] ?? _all[i];
        }
    }
}
