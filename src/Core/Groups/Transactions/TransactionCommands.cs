using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Builds the commands that the transaction monitor submits to the replicated state. A branch is a transaction's work
/// in one store. The domain is a name that distinguishes this cluster's branches from others in the same store.
/// </summary>
/// <remarks>
/// A transaction's progress is stored as entries of the replicated state:
/// <list type="number">
/// <item>Beginning it creates its open entry.</item>
/// <item>The decision to commit replaces the open entry with one commit entry for each branch. An abort only removes
/// the open entry.</item>
/// <item>Each commit entry is removed once the store has finished that branch.</item>
/// </list>
/// The third argument of a <see cref="ComponentCommand"/> is the key of the entries to read back with its result.
/// </remarks>
internal static class TransactionCommands
{
    /// <summary>
    /// Returns the command that creates the entry of an open transaction, and also reads the domain's entry. The new
    /// entry is removed if this node is lost.
    /// </summary>
    public static ComponentCommand CreateBegin(ulong number, string name, string text) => new(
        StateCommand.Of(new StateAction(StateActionKind.Hold, TransactionEntries.GetOpenKey(name), text)),
        new BeginTag(number), TransactionEntries.Domain);

    /// <summary>
    /// Returns the command that stores the domain's name unless one exists (revision zero means "no entry"), and reads
    /// the stored name back. The first transaction of a cluster submits it.
    /// </summary>
    public static ComponentCommand CreateDomainNaming(ulong number, ulong openEntryRevision, string domain) => new(
        new StateCommand(
            [new StateCondition(TransactionEntries.Domain, Revision: 0)],
            [new StateAction(StateActionKind.Set, TransactionEntries.Domain, domain)]),
        new NameDomainTag(number, openEntryRevision), TransactionEntries.Domain);

    /// <summary>Records the decision to commit the branches, on condition that the transaction is still open.</summary>
    /// <param name="superior">
    /// The branch of an outer transaction, whose coordinator makes the final decision; null if there is none.
    /// </param>
    public static ComponentCommand CreateCommitDecision(
        ulong number, string name, ulong openEntryRevision, IReadOnlyList<BranchReport> branches,
        BeginTransaction beginRequest,
        SuperiorBranch? superior)
    {
        var openKey = TransactionEntries.GetOpenKey(name);
        var text = beginRequest.Text;
        Invariant.That(branches.All(branch => branch.State == BranchState.Prepared));
        var commitEntryWrites = branches.Select(branch => new StateAction(
            StateActionKind.Set, TransactionEntries.GetCommitKey(branch.Participant, branch.Branch), text));
        var conditions = new List<StateCondition> { new(openKey, openEntryRevision) };
        var actions = commitEntryWrites.Prepend(new StateAction(StateActionKind.Remove, openKey)).ToList();
        if (superior is not null)
        {
            // Also create the subordinate entry, which suspends the decision until the outer coordinator decides.
            // Revision zero demands that the entry does not exist yet.
            var key = TransactionEntries.GetSubordinateKey(superior.Participant, superior.Branch);
            var entry = new SubordinateEntry(SubordinateState.Prepared, name, text);
            conditions.Add(new StateCondition(key, Revision: 0));
            actions.Add(new StateAction(StateActionKind.Set, key, entry.Value));
        }

        // The client may name a voting group that must have quorum for the decision to take effect.
        var quorumGroupKey = beginRequest.QuorumOf == "" ? "" : GroupVoting.Prefix + beginRequest.QuorumOf;

        // The open entry's key also serves as the command's idempotency key.
        return new ComponentCommand(
            new StateCommand(conditions, actions, openKey, QuorumOf: quorumGroupKey), new CommitDecisionTag(number));
    }

    /// <summary>Removes the entry of an open transaction, so that it can no longer be committed.</summary>
    public static ComponentCommand CreateAbort(string name) =>
        new(StateCommand.Of(new StateAction(StateActionKind.Remove, TransactionEntries.GetOpenKey(name))));

    /// <summary>
    /// Removes the commit entries of the finished branches, and records each branch that its store has ended against
    /// the decision (a heuristic outcome).
    /// </summary>
    public static StateCommand CreateBranchCleanup(IReadOnlyList<BranchReport> branches, string text)
    {
        var actions = new List<StateAction>();
        foreach (var (participant, branch, state) in branches)
        {
            if (state is not (BranchState.Done or BranchState.Contradicted)) continue;
            actions.Add(new StateAction(StateActionKind.Remove, TransactionEntries.GetCommitKey(participant, branch)));
            if (state == BranchState.Contradicted)
                actions.Add(new StateAction(
                    StateActionKind.Set, TransactionEntries.GetContradictedKey(participant, branch), text));
        }

        return new StateCommand(Conditions: [], actions);
    }
}

/// <summary>
/// Tags the command that opens a transaction. A tag is the <c>Purpose</c> of a <see cref="ComponentCommand"/>, and
/// tells the monitor which command a result belongs to.
/// </summary>
/// <param name="Number">The number of the transaction on its node, as in the records below.</param>
internal sealed record BeginTag(ulong Number);

/// <summary>Tags the command that names the domain.</summary>
/// <param name="Revision">The revision of the transaction's entry.</param>
internal sealed record NameDomainTag(ulong Number, ulong Revision);

/// <summary>Tags the command that records the decision to commit.</summary>
internal sealed record CommitDecisionTag(ulong Number);

/// <summary>
/// Tags the command that records a heuristic outcome: a store has ended a branch against the decision.
/// </summary>
internal sealed record HeuristicOutcomeTag(ulong Number);

/// <summary>The timer for a transaction's timeout.</summary>
internal sealed record TransactionDue(ulong Number) : Alarm;
