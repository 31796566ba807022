using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// S8: a transaction commits in all stores or in none, and ends in all of them. Without quorum nothing is decided, nor
/// by one of two nodes that may lack what the other one knows: then a store has to wait. Transactions over the stores
/// of nodes are serialisable too.
/// </summary>
internal sealed class Atomicity(IExactTruth truth) : IChecker
{
    public static Exemption NoDecider { get; } = new(
        "no-decider",
        "A branch may stay prepared, or an election vacant, while no healthy node has quorum, one of a pair may not "
        + "commit alone, or only absent nodes may have the replicated state.");

    private (bool Survivor, int Revivals) _givenUp;

    public Aspect Judges => Aspect.Operators | Aspect.Fencing | Aspect.Views;

    public bool IsExercised => truth.Transactions.IsUsed;

    public string? Look()
    {
        var (ledger, quorums) = (truth.Transactions, truth.Exemptions.Quorums);
        if (_givenUp != (quorums.IsSurvivorGivenUp, quorums.Revivals)) ledger.OnHistoryGivenUp();
        _givenUp = (quorums.IsSurvivorGivenUp, quorums.Revivals);
        return ledger.Offence
            ?? (ledger.LostOutcome is { } lost && !truth.Exempts(SharedExemptions.SurvivorGivenUp) ? lost : null);
    }

    public string? Missing()
    {
        if (truth.Transactions.InDoubt is not { } doubt) return null;
        foreach (var node in truth.Cluster.MemberNodes)
            if (CanDecide(node))
                return doubt;
        return truth.Exemptions.Grant(NoDecider) ? null : doubt;
    }

    private bool CanDecide(NodeId node)
    {
        if (!truth.IsWell(node) || !truth.Quorate(node) || truth.ViewOf(node) is not { } view) return false;
        if (truth.Exemptions.Copies.WaitsForAbsent(truth, node)) return false;
        if (!truth.Exemptions.Quorums.MayBePair(truth.Cluster)) return true;
        if (view.Nodes.Count > 1) return truth.IsWell((view.Nodes - node).Lowest);

        // A node that leads the log can decide, however it has learnt that its peer is off.
        var absent = truth.Cluster.MemberNodes - truth.RemovedNodes - node;
        return (truth.AreSwitchesHealthy && absent.Those(each => truth.Fenced(each) && !truth.HasPower(each)) == absent)
            || truth.StatusOf(node, "state")?.Values
                .Any(each => each is { Name: ReplicatedState.LeaderKey, Text.Length: > 0 }) == true;
    }
}
