using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Checks the part of L2 about <c>quorum-scope</c>: a node that loses the cluster's quorum but keeps its zone's must
/// not stop the zone's resources for that reason.
/// </summary>
internal sealed class ZoneStopChecker(IExactTruth truth, NeedlessStopChecker stops)
{
    // By node: its last incarnation with quorum. A later one may have stood down after a recovery.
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
    /// Returns whether the node has another reason to stop the group. A stop that a coordinator has ordered may begin
    /// after the quorum has ended.
    /// </summary>
    private bool MayStop(ResourceGroup group, NodeId node) =>
        !truth.HasStorage(node)
        || (_lastQuorateIncarnation[node.Index] != truth.LifeOf(node) && truth.Exemptions.Quorums.WasRecovered)
        || stops.MayStop(group, node);
}
