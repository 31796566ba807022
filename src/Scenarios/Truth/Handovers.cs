using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>The deciding votes that clean leaves may have passed on, and that no later view has taken back.</summary>
internal sealed class Handovers
{
    private readonly List<HandoverWanted> _open = [];

    /// <summary>It counts only from a quorate view of which another member has been let go, or has detached.</summary>
    public void Check(IExactTruth truth)
    {
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
            if (truth.NewlyRaised[i] is (var node, HandoverWanted wanted) && truth.Quorate(node)
                && truth.ViewOf(node) is { } view && view.Nodes - wanted.Heirs is var others
                && (others.Overlaps(truth.Detached) || !others.Those(truth.IsLetGo).IsEmpty))
                _open.Add(wanted);
    }

    /// <summary>A half that the tie-breaker of the file does not favour keeps what it has been handed.</summary>
    public void OnSettled(View view, ClusterConfiguration file)
    {
        if (file.Quorum.Witness is not null || MostVotes.Have(view.Nodes, file)
            || view.Nodes.Overlaps(MostVotes.TieBreaker(view.Nodes, file)))
            _open.RemoveAll(each => each.View.Packed < view.Id.Packed);
    }

    /// <summary>Whether the view has what an earlier one has handed over: one heir for a tie, all for lms.</summary>
    public bool Favour(View view, ClusterConfiguration file) =>
        (file.Quorum.AutoTieBreaker is not null || file.Quorum.Witness is not null)
        && _open.Exists(each => each.View.Packed < view.Id.Packed && Has(view.Nodes, each.Heirs, file));

    /// <summary>Whether no handover keeps these nodes from winning.</summary>
    public bool Allow(NodeSet nodes, ClusterConfiguration file) => _open.TrueForAll(each =>
        IsLms(file) ? nodes.Overlaps(VotersAmong(each.Heirs, file)) : Has(nodes, each.Heirs, file));

    private static bool IsLms(ClusterConfiguration file) => file.Quorum.Device is { Algorithm: DeviceAlgorithm.Lms };

    private static NodeSet VotersAmong(NodeSet nodes, ClusterConfiguration file) =>
        (nodes & file.MemberNodes).Those(node => file.Nodes[node.Index].Votes > 0);

    private static bool Has(NodeSet nodes, NodeSet heirs, ClusterConfiguration file)
    {
        var (voters, named) = (VotersAmong(heirs, file), MostVotes.TieBreaker(heirs, file) & heirs);
        return !voters.IsEmpty
            && nodes.Contains(IsLms(file) ? voters : named.IsEmpty ? NodeSet.Of(voters.Lowest) : named);
    }
}
