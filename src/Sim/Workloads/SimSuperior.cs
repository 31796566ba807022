using Ocf.Groups;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates an external transaction manager (a "superior") in a two-phase commit. Each of its branches is a
/// transaction of the cluster, which is its "subordinate".
/// </summary>
/// <remarks>
/// MODEL: the superior never forgets a decision, and delivers decisions only during recovery, through any node. It
/// rolls back a branch whose vote it has not received.
/// </remarks>
internal sealed class SimSuperior(World world, string name)
{
    // By transaction id: true for a commit, and false for a rollback.
    private readonly Dictionary<string, bool> _decisions = [];

    public string Name => name;

    /// <summary>
    /// Records a decision unless the transaction already has one, and returns the decision that holds.
    /// </summary>
    public bool Decide(string transaction, bool isCommit)
    {
        if (!_decisions.TryAdd(transaction, isCommit)) return _decisions[transaction];

        // Record the new outcome in the test oracle, and flag the change so that the checkers run.
        world.Transactions.Told(transaction, isCommit ? TransactionOutcome.Committed : TransactionOutcome.RolledBack);
        world.Truth.ChangedAspects |= Aspect.Operators;
        return isCommit;
    }

    /// <summary>
    /// Asks the node for this coordinator's prepared branches, and sends the decision for each. An undecided branch is
    /// rolled back.
    /// </summary>
    public void Recover(SimNode node, Action onDone)
    {
        var listCall = new SimCall(node, answer =>
        {
            var preparedBranches = (answer as SubordinatesListed)?.Branches ?? [];
            foreach (var branch in preparedBranches) SendDecision(node, branch);
            onDone();
        });
        listCall.Send(new ListSubordinates(Name));
    }

    /// <summary>Sends a branch's decision to the node, and ignores the answer.</summary>
    private void SendDecision(SimNode node, string branch)
    {
        var call = new SimCall(node, _ => { });
        // Decide returns the earlier decision if there is one, so only an undecided branch is rolled back.
        var isCommit = Decide(branch, isCommit: false);
        call.Send(new DecideSubordinate(Name, branch, isCommit, IsHeuristic: false));
    }
}
