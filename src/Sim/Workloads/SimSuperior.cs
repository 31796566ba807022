using Ocf.Groups;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A transaction coordinator outside the cluster, whose branches are transactions of the cluster. MODEL: it never
/// forgets a decision, and delivers it only during recovery, through any node. It rolls back a branch whose vote it has
/// not received.
/// </summary>
internal sealed class SimSuperior(World world, string name)
{
    private readonly Dictionary<string, bool> _decisions = [];

    public string Name => name;

    /// <summary>
    /// Records a decision unless the transaction already has one, and returns the decision that holds.
    /// </summary>
    public bool Decide(string transaction, bool isCommit)
    {
        if (!_decisions.TryAdd(transaction, isCommit)) return _decisions[transaction];
        world.Transactions.Told(transaction, isCommit ? TransactionOutcome.Committed : TransactionOutcome.RolledBack);
        world.Truth.ChangedAspects |= Aspect.Operators;
        return isCommit;
    }

    /// <summary>
    /// Asks the node for this coordinator's prepared branches, and sends the decision for each. An undecided branch is
    /// rolled back.
    /// </summary>
    public void Recover(SimNode node, Action onDone) => new SimCall(node, answer =>
    {
        foreach (var branch in (answer as SubordinatesListed)?.Branches ?? [])
            new SimCall(node, _ => { }).Send(
                new DecideSubordinate(Name, branch, Decide(branch, isCommit: false), IsHeuristic: false));
        onDone();
    }).Send(new ListSubordinates(Name));
}
