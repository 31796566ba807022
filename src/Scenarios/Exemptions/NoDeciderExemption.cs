using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Exempts an undecided transaction or a vacant election while no node is allowed to commit.</summary>
/// <remarks>
/// Deciding a transaction or an election needs a commit to the replicated state. A "branch" is one participant's part
/// of a two-phase transaction, and stays "prepared" until the outcome is committed. A "pair" is a <c>two-node</c>
/// cluster, in which one node may commit alone only once its peer is known off.
/// </remarks>
internal static class NoDeciderExemption
{
    public static Exemption Definition { get; } = new(
        "no-decider",
        "A branch may stay prepared, or an election vacant, while no healthy node has quorum, one of a pair may not "
        + "commit alone, or only absent nodes may have the replicated state.");

    /// <summary>Excuses, for invariant S8 (atomic-transactions), a transaction branch that stays prepared.</summary>
    public static bool ExcusesUndecidedTransaction(IExactTruth truth) =>
        truth.Cluster.MemberNodes.Where(node => CanDecideTransaction(truth, node)).IsEmpty && truth.Exempts(Definition);

    /// <summary>
    /// Excuses, for invariant L3 (operators-answered), an election that stays vacant for a client on that node.
    /// </summary>
    public static bool ExcusesVacancy(IExactTruth truth, NodeId node) =>
        !CanCommit(truth, node) && truth.Exempts(Definition);

    /// <summary>Returns whether the node's partition must be able to commit to the replicated state.</summary>
    private static bool CanCommit(IExactTruth truth, NodeId node)
    {
        if (!truth.Quorate(node) || truth.ViewOf(node) is not { } view) return false;
        if (VoteMajority.IsHeldBy(view.Nodes, truth.Cluster)) return true;

        // The view has quorum without a majority. If a rule other than two-node gave it quorum, such as a witness, it
        // must commit, unless only an absent node may have the last commits.
        // ExpectedWinners is null unless the cluster has zones or such another rule.
        var runHistory = truth.Exemptions;
        var isQuorateByOtherRule = runHistory.Quorums.ExpectedWinners is { MayBeTwoNode: false };
        return isQuorateByOtherRule && !runHistory.ReplicaLag.MayWaitForAbsentNode(truth, node);
    }

    /// <summary>Returns whether the node must be able to commit the outcome of a prepared transaction.</summary>
    private static bool CanDecideTransaction(IExactTruth truth, NodeId node)
    {
        if (!truth.IsWell(node) || !truth.Quorate(node) || truth.ViewOf(node) is not { } view) return false;
        if (truth.Exemptions.ReplicaLag.MayWaitForAbsentNode(truth, node)) return false;
        if (!truth.Exemptions.Quorums.MayUseTwoNodeRule(truth.Cluster)) return true;

        // The cluster may be a pair. If the peer is in the view, it takes part in each commit, and must be healthy.
        if (view.Nodes.Count > 1)
        {
            var peer = (view.Nodes - node).Lowest;
            return truth.IsWell(peer);
        }

        // The node is alone, and may commit only once it knows that its peer is off. It must know that if the peer has
        // been fenced and has no power, while all power switches work.
        var absent = truth.Cluster.MemberNodes - truth.RemovedNodes - node;
        var isPeerOff = truth.AreSwitchesHealthy
            && absent.Where(each => truth.Fenced(each) && !truth.HasPower(each)) == absent;
        if (isPeerOff) return true;

        // The node may also have learnt in another way that the peer is off. The sign is that the status of its
        // component "state" names a leader of the replicated log.
        var stateStatus = truth.StatusOf(node, "state");
        return stateStatus?.Values.Any(each => each is { Name: ReplicatedState.LeaderKey, Text.Length: > 0 }) == true;
    }
}
