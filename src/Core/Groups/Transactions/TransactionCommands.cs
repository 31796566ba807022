using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Builds the commands that the transaction monitor submits to the replicated state.</summary>
internal static class TransactionCommands
{
    /// <summary>Creates the entry of an open transaction, which is removed if this node is lost.</summary>
    public static ComponentCommand Begin(ulong number, string name, string text) => new(
        StateCommand.Of(new StateAction(StateActionKind.Hold, TransactionEntries.Open(name), text)),
        new Beginning(number), TransactionEntries.Domain);

    /// <summary>
    /// Names the cluster's transaction domain unless it has a name. The first transaction of a cluster does this.
    /// </summary>
    public static ComponentCommand NameDomain(ulong number, ulong revision, string domain) => new(
        new StateCommand(
            [new StateCondition(TransactionEntries.Domain, Revision: 0)],
            [new StateAction(StateActionKind.Set, TransactionEntries.Domain, domain)]),
        new Naming(number, revision), TransactionEntries.Domain);

    /// <summary>Records the decision to commit the branches, on condition that the transaction is still open.</summary>
    /// <param name="superior">
    /// The superior that makes the final decision; null if the transaction is not a branch of another.
    /// </param>
    public static ComponentCommand Decide(
        ulong number, string name, ulong revision, IReadOnlyList<BranchReport> branches, BeginTransaction begun,
        SuperiorBranch? superior)
    {
        var open = TransactionEntries.Open(name);
        var text = begun.Text;
        Invariant.That(branches.All(branch => branch.State == BranchState.Prepared));
        var commits = branches.Select(branch => new StateAction(
            StateActionKind.Set, TransactionEntries.Commit(branch.Participant, branch.Branch), text));
        var conditions = new List<StateCondition> { new(open, revision) };
        var actions = commits.Prepend(new StateAction(StateActionKind.Remove, open)).ToList();
        if (superior is not null)
        {
            var key = TransactionEntries.Subordinate(superior.Participant, superior.Branch);
            var entry = new SubordinateEntry(SubordinateState.Prepared, name, text);
            conditions.Add(new StateCondition(key, Revision: 0));
            actions.Add(new StateAction(StateActionKind.Set, key, entry.Value));
        }

        var group = begun.QuorumOf == "" ? "" : GroupVoting.Prefix + begun.QuorumOf;

        // The open entry's key also serves as the command's idempotency key.
        return new ComponentCommand(new StateCommand(conditions, actions, open, QuorumOf: group), new Decision(number));
    }

    /// <summary>Removes the entry of an open transaction, so that it can no longer be committed.</summary>
    public static ComponentCommand GiveUp(string name) =>
        new(StateCommand.Of(new StateAction(StateActionKind.Remove, TransactionEntries.Open(name))));

    /// <summary>
    /// Removes the commit entries of the finished branches, and records each branch that its store has ended against
    /// the decision (a heuristic outcome).
    /// </summary>
    public static StateCommand Finish(IReadOnlyList<BranchReport> branches, string text)
    {
        var actions = new List<StateAction>();
        foreach (var (participant, branch, state) in branches)
        {
            if (state is not (BranchState.Done or BranchState.Contradicted)) continue;
            actions.Add(new StateAction(StateActionKind.Remove, TransactionEntries.Commit(participant, branch)));
            if (state == BranchState.Contradicted)
                actions.Add(new StateAction(
                    StateActionKind.Set, TransactionEntries.Contradicted(participant, branch), text));
        }

        return new StateCommand(Conditions: [], actions);
    }
}

/// <summary>
/// Tags the command that opens a transaction. A tag is the <c>Purpose</c> of a <see cref="ComponentCommand"/>, and
/// tells the monitor which command a result belongs to.
/// </summary>
/// <param name="Number">The number of the transaction on its node, as in the records below.</param>
internal sealed record Beginning(ulong Number);

/// <summary>Tags the command that names the domain.</summary>
/// <param name="Revision">The revision of the transaction's entry.</param>
internal sealed record Naming(ulong Number, ulong Revision);

/// <summary>Tags the command that records the decision to commit.</summary>
internal sealed record Decision(ulong Number);

/// <summary>
/// Tags the command that records a heuristic outcome: a store has ended a branch against the decision.
/// </summary>
internal sealed record Contradiction(ulong Number);

/// <summary>The timer for a transaction's timeout.</summary>
internal sealed record TransactionDue(ulong Number) : Alarm;
