using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Where a <c>quorum-scope</c> has been a reason to stop a group, for L2 and L5.</summary>
internal sealed class LostScopes(IExactTruth truth)
{
    private readonly NodeSet[] _lostOn = new NodeSet[truth.Cluster.Groups.Count];

    public bool WasLost(ResourceGroup group, NodeId node) => _lostOn[group.Index].Contains(node);

    public void Look()
    {
        var groups = truth.Cluster.Groups;
        for (var i = 0; i < groups.Count; i++)
            foreach (var node in groups[i].IsScoped ? truth.Resource(groups[i].Members[0].Index).MayRunOn : default)
                if (truth.ViewOf(node) is { } view
                    && !ZoneVotes.Admitted(groups[i], view.Nodes, truth.Quorate(node), truth.FileOn(node))
                        .Contains(node))
                    _lostOn[i] += node;
    }
}
