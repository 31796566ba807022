using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Handles subordinate transactions for <see cref="TransactionMonitor"/> (paper 4.3.6; interposition in X/Open). A
/// subordinate transaction is a branch of an outer transaction, whose coordinator is called the superior.
/// <para>
/// A subordinate writes its decision to commit as usual, together with a <c>SubordinateEntry</c> that suspends the
/// decision. If the superior commits, that entry is removed, and the decision takes effect. If the superior rolls back,
/// the decision is removed too, and branches without a decision are rolled back (presumed abort).
/// </para>
/// </summary>
/// <remarks>
/// The <c>SubordinateEntry</c> begins in the state <c>Prepared</c>. If the superior does not decide,
/// an administrator may, which is a "heuristic" decision and sets the state to <c>Committed</c> or <c>RolledBack</c>.
/// When the superior decides later, the entry is removed if the two agree, and otherwise becomes <c>Contradicted</c>.
/// </remarks>
internal static class SubordinateTransactions
{
    /// <summary>
    /// Returns an empty command that reads the transaction entries, so that the request can be answered.
    /// </summary>
    public static ComponentCommand CreateReadCommand(ClientRequest request) =>
        new(StateCommand.Nothing, request, TransactionEntries.Prefix);

    /// <summary>The names of the transactions whose decision is suspended.</summary>
    public static IEnumerable<string> GetInDoubtNames(IReadOnlyList<StateEntry> entries) =>
        entries.Select(entry => SubordinateEntry.Read(entry.Key, entry.Value)).OfType<SubordinateEntry>()
            .Where(subordinate => subordinate.State == SubordinateState.Prepared)
            .Select(subordinate => subordinate.Name);

    /// <summary>
    /// Lists a superior's waiting branches. Heuristic decisions are included, so that the superior learns whether they
    /// were wrong.
    /// </summary>
    public static SubordinatesListed ListWaitingBranches(ListSubordinates request, IReadOnlyList<StateEntry> entries)
    {
        var prefix = TransactionEntries.GetSubordinateKey(request.Participant, branch: "");
        var branches =
            from entry in entries
            where entry.Key.StartsWith(prefix, StringComparison.Ordinal)
            where SubordinateEntry.Read(entry.Key, entry.Value) is { State: not SubordinateState.Contradicted }
            select entry.Key[prefix.Length..];
        return new SubordinatesListed([.. branches.Take(SubordinatesListed.Most)]);
    }

    /// <summary>
    /// Applies a decision of the superior or an administrator, given the transaction entries that the previous command
    /// has read (<c>previousCommand.Seen</c>). Answers the client if the state already reflects an outcome. Otherwise
    /// submits a change that is conditional on the entry's revision, and is called again with the result. That repeats
    /// at most three times, because an entry changes no more often.
    /// </summary>
    public static void ApplyDecision(DecideSubordinate request, ComponentCommandDone previousCommand, Effects effects)
    {
        var key = TransactionEntries.GetSubordinateKey(request.Participant, request.Branch);
        var entry = previousCommand.Seen.FirstOrDefault(candidate => candidate.Key == key);
        var subordinate = entry is null ? null : SubordinateEntry.Read(key, entry.Value);
        var requestedState = request.IsCommit ? SubordinateState.Committed : SubordinateState.RolledBack;
        var requestedOutcome = request.IsCommit ? TransactionOutcome.Committed : TransactionOutcome.RolledBack;

        // After a conflict or an unknown result, the entries that were read still show how to go on.
        var canContinue =
            previousCommand.Result.Outcome is StateOutcome.Done or StateOutcome.Conflict or StateOutcome.Unknown;

        // The outcome is null if the entry must be changed first.
        TransactionOutcome? outcome = subordinate?.State switch
        {
            _ when !canContinue => TransactionOutcome.Unavailable,
            // Nobody has decided yet, so the decision must be written.
            SubordinateState.Prepared => null,
            // An administrator's request succeeds only if the entry already records that same decision.
            var state when request.IsHeuristic =>
                state == requestedState ? requestedOutcome : TransactionOutcome.Invalid,
            // Without an entry, the same decision has been carried out before, or the transaction was rolled back.
            null => requestedOutcome,
            SubordinateState.Contradicted => TransactionOutcome.Mixed,
            // An administrator has decided before the superior, so the entry must be removed or marked as contradicted.
            _ => null,
        };
        if (outcome is { } answer)
        {
            effects.Answer(request.Call, new TransactionTold(answer, Id: "", Orders: []));
            return;
        }

        Invariant.That(entry is not null && subordinate is not null);
        var isPrepared = subordinate.State == SubordinateState.Prepared;

        // The entry stays to record an administrator's decision, or that the superior has contradicted that decision.
        var contradictsAdministrator = !isPrepared && subordinate.State != requestedState;
        var updated = subordinate with { State = request.IsHeuristic ? requestedState : SubordinateState.Contradicted };
        var entryAction = request.IsHeuristic || contradictsAdministrator
            ? new StateAction(StateActionKind.Set, key, updated.Value)
            : new StateAction(StateActionKind.Remove, key);
        var rollsBack = isPrepared && !request.IsCommit;
        StateAction[] actions =
            [entryAction, .. rollsBack ? RevokeCommitDecision(subordinate.Name, previousCommand.Seen) : []];
        var entryIsUnchanged = new StateCondition(key, entry.Changed);
        effects.Raise(CreateReadCommand(request) with { Command = new([entryIsUnchanged], actions) });
    }

    /// <summary>Returns the actions that remove a transaction's decision to commit from all its branches.</summary>
    private static IEnumerable<StateAction> RevokeCommitDecision(string name, IReadOnlyList<StateEntry> entries)
    {
        // The decision consists of one commit entry for each branch, with the key PREFIX/PARTICIPANT/BRANCH. A branch's
        // name contains the transaction's name, and the domain, which identifies this cluster.
        var domain = entries.FirstOrDefault(entry => entry.Key == TransactionEntries.Domain)?.Value ?? "";
        return
            from entry in entries
            where entry.Key.StartsWith(TransactionEntries.CommitPrefix, StringComparison.Ordinal)
            let branch = entry.Key[TransactionEntries.CommitPrefix.Length..].Split(TransactionEntries.Separator, 2)[^1]
            where TransactionEntries.ParseTransactionName(branch, domain) == name
            select new StateAction(StateActionKind.Remove, entry.Key);
    }
}
