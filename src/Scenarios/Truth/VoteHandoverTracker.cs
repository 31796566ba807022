using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Tracks handovers of the deciding vote, for <see cref="QuorumOracle"/>. When nodes leave cleanly, their view may hand
/// the vote that breaks a tie to the nodes that stay, which are called heirs. The handover holds until a later view
/// cancels it.
/// </summary>
/// <remarks>
/// For example, n1 and n2 have one vote each, and n1 wins ties. If n1 shuts down, it makes n2 its heir, so n2 keeps
/// quorum alone. "lms" is the arbiter's last-man-standing algorithm.
/// </remarks>
internal sealed class VoteHandoverTracker
{
    private readonly List<HandoverWanted> _activeHandovers = [];

    /// <summary>
    /// Records the handovers that nodes have just requested. A handover counts only if it comes from a quorate view in
    /// which a member other than the heirs was allowed to leave or has detached.
    /// </summary>
    public void Update(IExactTruth truth)
    {
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
        {
            if (truth.NewlyRaised[i] is not (var node, HandoverWanted handover)) continue;
            if (!truth.Quorate(node) || truth.ViewOf(node) is not { } view) continue;
            var nonHeirs = view.Nodes - handover.Heirs;
            var isAnyLeaving = nonHeirs.Overlaps(truth.Detached) || !nonHeirs.Where(truth.IsLetGo).IsEmpty;
            if (isAnyLeaving) _activeHandovers.Add(handover);
        }
    }

    /// <summary>
    /// Discards the handovers from before a settled view, if the view does not need them: the cluster has a witness,
    /// the view has a majority, or the view contains the node that <c>auto-tie-breaker</c> names.
    /// </summary>
    public void OnSettled(View view, ClusterConfiguration file)
    {
        var cancelsHandovers = file.Quorum.Witness is not null || VoteMajority.IsHeldBy(view.Nodes, file)
            || view.Nodes.Overlaps(VoteMajority.FindAutoTieBreaker(view.Nodes, file));
        if (cancelsHandovers) _activeHandovers.RemoveAll(each => each.View.Packed < view.Id.Packed);
    }

    /// <summary>
    /// Returns whether the view holds a vote that an earlier view handed over; see <see cref="HoldsVoteOfHeirs"/>.
    /// </summary>
    public bool HoldsHandedOverVote(View view, ClusterConfiguration file) =>
        (file.Quorum.AutoTieBreaker is not null || file.Quorum.Witness is not null)
        && _activeHandovers.Exists(
            each => each.View.Packed < view.Id.Packed && HoldsVoteOfHeirs(view.Nodes, each.Heirs, file));

    /// <summary>
    /// Returns whether no handover keeps these nodes from winning. Under the lms algorithm, they need one voting heir
    /// of each handover, so that no other partition has all the heirs. Otherwise they must hold each handed-over vote.
    /// </summary>
    public bool AllowsNodesToWin(NodeSet nodes, ClusterConfiguration file) => _activeHandovers.TrueForAll(each =>
        IsLms(file) ? nodes.Overlaps(GetVoters(each.Heirs, file)) : HoldsVoteOfHeirs(nodes, each.Heirs, file));

    private static bool IsLms(ClusterConfiguration file) => file.Quorum.Device is { Algorithm: DeviceAlgorithm.Lms };

    private static NodeSet GetVoters(NodeSet nodes, ClusterConfiguration file) =>
        (nodes & file.MemberNodes).Where(node => file.Nodes[node.Index].Votes > 0);

    /// <summary>
    /// Returns whether the nodes hold the vote that was handed to the heirs. Under the lms algorithm they need all
    /// voting heirs. Otherwise they need the heir that <c>auto-tie-breaker</c> names, or else the lowest voting heir.
    /// </summary>
    private static bool HoldsVoteOfHeirs(NodeSet nodes, NodeSet heirs, ClusterConfiguration file)
    {
        var voters = GetVoters(heirs, file);
        var tieBreakerHeirs = VoteMajority.FindAutoTieBreaker(heirs, file) & heirs;
        if (voters.IsEmpty) return false;
        if (IsLms(file)) return nodes.Contains(voters);
        return nodes.Contains(tieBreakerHeirs.IsEmpty ? NodeSet.Of(voters.Lowest) : tieBreakerHeirs);
    }
}
