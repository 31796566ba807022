using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Checks the part of invariant L2 (no-needless-fencing) about <c>quorum-scope</c>: a node that loses the cluster's
/// quorum but keeps its zone's quorum must not stop the zone's resources for that reason.
/// </summary>
internal sealed class ZoneStopChecker(IExactTruth truth, NeedlessStopChecker needlessStopChecker)
{
    // By node: the last incarnation in which a check has found the node with the cluster's quorum.
    private readonly int[] _lastQuorateIncarnation = new int[truth.Cluster.Nodes.Count];

    /// <summary>Returns a description of the first violation, or null if there is none.</summary>
    public string? Check()
    {
        var groups = truth.Cluster.Groups;
        for (var i = 0; i < groups.Count; i++)
        {
            var group = groups[i];
            if (!group.IsScoped) continue; // Only a group with a quorum-scope may outlast the cluster's quorum.
            foreach (var node in truth.Cluster.MemberNodes)
            {
                if (truth.Quorate(node))
                {
                    _lastQuorateIncarnation[node.Index] = truth.LifeOf(node);
                    continue;
                }

                // The node lacks the cluster's quorum. A group's stop begins with its last member.
                var isStopping = truth.Resource(group.Members[^1].Index).Stopping.Contains(node);
                if (isStopping && !MayStop(group, node))
                    return $"{truth.Cluster.NameOf(node)} stops {group.Id}, although it has its zone's quorum";
            }
        }

        return null;
    }

    /// <summary>
    /// Returns whether the node has another reason to stop the group. It has one if it has lost its storage, or may
    /// have stood down after a recovery. <see cref="NeedlessStopChecker"/> knows the remaining reasons, such as a stop
    /// that the coordinator ordered earlier and that begins only after the quorum has ended.
    /// </summary>
    private bool MayStop(ResourceGroup group, NodeId node) =>
        !truth.HasStorage(node) || MayHaveStoodDown(node) || needlessStopChecker.MayStop(group, node);

    /// <summary>Returns whether the cluster was recovered, and the node has had no quorum since its restart.</summary>
    private bool MayHaveStoodDown(NodeId node) =>
        _lastQuorateIncarnation[node.Index] != truth.LifeOf(node) && truth.Exemptions.Quorums.WasRecovered;
}
