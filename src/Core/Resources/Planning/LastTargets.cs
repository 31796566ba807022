using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>Where each group was last placed, so that a restart stays in place (paper 4.4.5).</summary>
internal sealed class LastTargets(int groups)
{
    private NodeId?[] _all = new NodeId?[groups];

    public IReadOnlyList<NodeId?> All => _all;

    /// <summary>
    /// Whether new placements are too early to remember. After a configuration change, a group's first node is fixed
    /// only when all nodes have the change and have probed. Otherwise the quickest nodes would get all new resources.
    /// </summary>
    public static bool AreProvisional(in Situation situation) => situation.IsRegrouping
        && (!situation.KnowsState || situation.Table.HasAny(ResourceState.Unknown)
            || !(situation.Members | situation.KnownOff).Contains(situation.Configuration.AllNodes));

    public void OnReconfigured(ClusterConfiguration previous, ClusterConfiguration next)
    {
        Invariant.That(_all.Length == previous.Groups.Count);
        _all =
            [.. next.Groups.Select(group => previous.FindGroup(group.Id) is >= 0 and var known ? _all[known] : null)];
        for (var i = 0; i < _all.Length; i++)
            if (_all[i] is { } node && !next.AllNodes.Contains(node))
                _all[i] = null;
    }

    public void Record(in Situation situation, Plan plan)
    {
        Invariant.That(plan.Targets.Length == _all.Length);
        var isProvisional = AreProvisional(situation)
            || (situation.Configuration.Agreed.IsNew && !plan.AwaitedUnseen.IsEmpty);
        for (var i = 0; i < _all.Length; i++)
            if (!isProvisional || _all[i] is not null
                || situation.IsActive(situation.Configuration.Groups[i]))
                _all[i] = plan.Targets[i] ?? _all[i];
    }
}
