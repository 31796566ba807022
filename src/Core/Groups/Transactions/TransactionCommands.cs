using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>What the monitor asks of the replicated state.</summary>
internal static class TransactionCommands
{
    /// <summary>A transaction begins. Its entry goes with this node.</summary>
    public static ComponentCommand Begin(ulong number, string name, string text) => new(
        StateCommand.Of(new StateAction(StateActionKind.Hold, TransactionEntries.Open(name), text)),
        new Beginning(number), TransactionEntries.Domain);

    /// <summary>The first transaction of a cluster gives its domain a name.</summary>
    public static ComponentCommand NameDomain(ulong number, ulong revision, string domain) => new(
        new StateCommand(
            [new StateCondition(TransactionEntries.Domain, 0)],
            [new StateAction(StateActionKind.Set, TransactionEntries.Domain, domain)]),
        new Naming(number, revision), TransactionEntries.Domain);

    /// <summary>The transaction is to be committed in these branches, if it is still open.</summary>
    /// <param name="superior">Has the last word; null if the transaction is no branch of another.</param>
    public static ComponentCommand Decide(
        ulong number, string name, ulong revision, IReadOnlyList<BranchReport> branches, BeginTransaction begun,
        SuperiorBranch? superior)
    {
        var (open, text) = (TransactionEntries.Open(name), begun.Text);
        Invariant.That(branches.All(branch => branch.State == BranchState.Prepared));
        var commits = branches.Select(branch => new StateAction(
            StateActionKind.Set, TransactionEntries.Commit(branch.Participant, branch.Branch), text));
        var conditions = new List<StateCondition> { new(open, revision) };
        var actions = commits.Prepend(new StateAction(StateActionKind.Remove, open)).ToList();
        if (superior is not null)
        {
            var key = TransactionEntries.Subordinate(superior.Participant, superior.Branch);
            var entry = new SubordinateEntry(SubordinateState.Prepared, name, text);
            conditions.Add(new StateCondition(key, 0));
            actions.Add(new StateAction(StateActionKind.Set, key, entry.Value));
        }

        var group = begun.QuorumOf == "" ? "" : GroupVoting.Prefix + begun.QuorumOf;
        return new ComponentCommand(new StateCommand(conditions, actions, open, QuorumOf: group), new Decision(number));
    }

    /// <summary>Nothing can be decided of the transaction any more.</summary>
    public static ComponentCommand GiveUp(string name) =>
        new(StateCommand.Of(new StateAction(StateActionKind.Remove, TransactionEntries.Open(name))));

    /// <summary>Forgets decisions that were carried out, and remembers what a store has contradicted.</summary>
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

        return new StateCommand([], actions);
    }
}

/// <param name="Number">That of the transaction on its node, as in the following.</param>
internal sealed record Beginning(ulong Number);

/// <param name="Revision">That of the entry of the transaction.</param>
internal sealed record Naming(ulong Number, ulong Revision);

internal sealed record Decision(ulong Number);

internal sealed record Contradiction(ulong Number);

/// <summary>A client has waited for a decision as long as it wanted to.</summary>
internal sealed record TransactionDue(ulong Number) : Alarm;
