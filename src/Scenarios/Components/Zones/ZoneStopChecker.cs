using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Checks the part of invariant L2 (no-needless-fencing) about <c>quorum-scope</c>: a node that loses the cluster's
/// quorum but keeps its zone's quorum must not stop the zone's resources for that reason.
/// </summary>
internal sealed class ZoneStopChecker(IExactTruth truth, NeedlessStopChecker needlessStopChecker)
{
    private readonly int[] _lastQuorateIncarnation = new int[truth.Cluster.Nodes.Count];

    public string? Check()
    {
        var groups = truth.Cluster.Groups;
        for (var i = 0; i < groups.Count; i++)
        {
            var group = groups[i];
            if (!group.IsScoped) continue;
            foreach (var node in truth.Cluster.MemberNodes)
            {
                if (truth.Quorate(node))
                {
                    _lastQuorateIncarnation[node.Index] = truth.LifeOf(node);
                    continue;
                }

                var isStopping = truth.Resource(group.Members[^1].Index).Stopping.Contains(node);
                if (isStopping && !MayStop(group, node))
                    return $"{truth.Cluster.NameOf(node)} stops {group.Id}, although it has its zone's quorum";
            }
        }

        return null;
    }

    /// <summary>
    /// Returns whether the node has another reason to stop the group: it has lost its storage, it may have stood down
    /// after a recovery, or <see cref="NeedlessStopChecker"/> knows a cause. For example, a stop that a coordinator has
    /// ordered may begin after the quorum has ended.
    /// </summary>
    private bool MayStop(ResourceGroup group, NodeId node) =>
        !truth.HasStorage(node) || MayHaveStoodDown(node) || needlessStopChecker.MayStop(group, node);

    /// <summary>Returns whether the cluster was recovered, and the node has had no quorum since its restart.</summary>
    private bool MayHaveStoodDown(NodeId node) =>
        _lastQuorateIncarnation[node.Index] != truth.LifeOf(node) && truth.Exemptions.Quorums.WasRecovered;
}
