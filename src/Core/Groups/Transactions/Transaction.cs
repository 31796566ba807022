using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Coordinates the two-phase commit (X/Open DTP) of one transaction of a local client: prepare all branches, decide,
/// then commit them. While the transaction is open, it has an "open entry" in the replicated state. The decision to
/// commit is a command that fails once this entry is gone. So another client that finds a prepared branch can learn its
/// fate from the replicated state, and never has to wait for this node.
/// </summary>
/// <remarks>
/// A branch is the transaction's work in one store. Only the client reaches the stores: it reports the states of its
/// branches, and each answer orders the next action on them.
/// <list type="number">
/// <item><c>Beginning</c>: the open entry is being created. The cluster removes it if this node is lost.</item>
/// <item><c>Working</c>: the client works, and reports its branches when it wants to commit.</item>
/// <item><c>Preparing</c>: the client prepares them. Or <c>Single</c>: it commits the only branch at once.</item>
/// <item><c>Deciding</c>: the decision to commit is on its way into the replicated state.</item>
/// <item><c>Over</c>: the client commits or rolls back the branches, and reports that.</item>
/// </list>
/// If a store has ended a branch against the order (<c>Contradicted</c>), the outcome is <c>Mixed</c>, which X/Open
/// calls a heuristic outcome. A transaction may itself be a branch of an outer transaction, its "superior". It then
/// only prepares its branches, and the superior makes the final decision.
/// </remarks>
/// <param name="number">Identifies the transaction within this incarnation of the node.</param>
/// <param name="name">The transaction's name in the replicated state.</param>
internal sealed class Transaction(ulong number, BeginTransaction beginRequest, string name)
{
    // The prefix of the names of the transaction's branches; empty until the transaction is open.
    private string _branchPrefix = "";

    // The revision of the open transaction's entry, on which the decision to commit is conditional.
    private ulong _openEntryRevision;

    // The outcome so far; Open until the transaction is decided.
    private TransactionOutcome _outcome;

    // The branches that still need orders, in the states that the client last reported.
    private IReadOnlyList<BranchReport> _branches = [];

    // The client's report that is not answered yet; null if there is none.
    private ClientCall? _pendingReportCall;

    // The superior's branch that this transaction carries out; null if there is no superior.
    private SuperiorBranch? _superior;

    public TransactionPhase Phase { get; private set; }

    /// <summary>
    /// The request that began the transaction. Ending it abandons the transaction, unless the decision is already
    /// submitted.
    /// </summary>
    public ClientCall Call => beginRequest.Call;

    public string Name => name;

    public bool IsCommitted => _outcome == TransactionOutcome.Committed;

    /// <summary>Whether the client has ended the request that began the transaction.</summary>
    public bool HasClientLeft { get; private set; }

    /// <summary>
    /// Opens the transaction once its entry is in the replicated state. From now on a branch may be prepared.
    /// </summary>
    public void OnOpened(ulong revision, string domain, Effects effects)
    {
        if (Phase != TransactionPhase.Beginning) return;
        Invariant.That(_branchPrefix == "" && _branches.Count == 0);
        Phase = TransactionPhase.Working;
        _openEntryRevision = revision;
        _branchPrefix = TransactionEntries.BranchPrefixOf(domain) + name;
        effects.Answer(Call, new TransactionTold(TransactionOutcome.Open, _branchPrefix, Orders: []), isLast: false);
    }

    /// <summary>Handles the client's report on its branches, and moves to the next phase.</summary>
    public void OnBranchesReported(ReportBranches report, Effects effects)
    {
        var hasValidSuperiorName =
            report.Superior is null || TransactionEntries.IsParticipant(report.Superior.Participant);
        if (_pendingReportCall is not null || !hasValidSuperiorName || !IsValidReport(report.Branches))
        {
            effects.Answer(report.Call, new TransactionTold(TransactionOutcome.Invalid, _branchPrefix, Orders: []));
            return;
        }

        _pendingReportCall = report.Call;
        if (Phase == TransactionPhase.Over)
        {
            OnCompletionReport(report.Branches, effects);
            return;
        }

        _branches = report.Branches;
        if (Phase == TransactionPhase.Working) _superior = report.Superior;
        var hasFailedBranch = _branches.Any(branch => branch.State is BranchState.Refused or BranchState.Unreachable);
        if (Phase == TransactionPhase.Single) EndOnePhaseCommit(_branches[0].State, effects);
        else if (hasFailedBranch) RollBack(TransactionOutcome.RolledBack, effects);
        else if (Phase == TransactionPhase.Working) BeginCommit(effects);
        else SubmitCommitDecision(effects);

        // The report has been answered, unless the answer waits for a command of the replicated state.
        Invariant.That(
            _pendingReportCall is null || Phase == TransactionPhase.Deciding || _outcome == TransactionOutcome.Mixed);
    }

    /// <summary>Refuses the transaction, because its entry could not be created, or not in time.</summary>
    public void OnOpenFailed(Effects effects)
    {
        Invariant.That(Phase == TransactionPhase.Beginning);
        CloseOpenEntry(effects);
        effects.Answer(Call, new TransactionTold(TransactionOutcome.Unavailable, Id: "", Orders: []));
    }

    /// <summary>Handles the result of the command that decides the transaction.</summary>
    public void OnDecided(StateOutcome outcome, Effects effects)
    {
        Invariant.That(Phase == TransactionPhase.Deciding);
        switch (outcome)
        {
            case StateOutcome.Done when _superior is not null:
                // The decision is stored but suspended, so the branches stay prepared until the superior decides.
                Phase = TransactionPhase.Over;
                _outcome = TransactionOutcome.Prepared;
                AnswerReport(action: null, effects);
                break;
            case StateOutcome.Done:
                Phase = TransactionPhase.Over;
                _outcome = TransactionOutcome.Committed;
                AnswerReport(BranchAction.Commit, effects);
                break;
            case StateOutcome.Unknown:
                EndWithOutcome(TransactionOutcome.Unknown, effects);
                break;
            case StateOutcome.NoGroupQuorum:
                RollBack(TransactionOutcome.NoGroupQuorum, effects);
                break;
            default:
                RollBack(TransactionOutcome.RolledBack, effects);
                break;
        }
    }

    /// <summary>Handles the expiry of the client's timeout.</summary>
    public void OnTimeout(Effects effects)
    {
        Invariant.That(Phase != TransactionPhase.Beginning);
        if (Phase is TransactionPhase.Working or TransactionPhase.Preparing)
        {
            RollBack(TransactionOutcome.TimedOut, effects);
        }
        else if (Phase == TransactionPhase.Deciding)
        {
            // The submitted decision may still succeed, so the transaction cannot be rolled back.
            _outcome = TransactionOutcome.Unknown;
            AnswerReport(action: null, effects);
        }
        else if (_outcome == TransactionOutcome.Mixed)
        {
            // The heuristic outcome was not stored in time; see StoreHeuristicOutcome.
            AnswerReport(action: null, effects);
        }
    }

    /// <summary>
    /// Answers the client, now that the heuristic outcome that it reported is in the replicated state.
    /// </summary>
    public void OnHeuristicOutcomeStored(Effects effects)
    {
        Invariant.That(_outcome == TransactionOutcome.Mixed);
        AnswerReport(action: null, effects);
    }

    /// <summary>Handles the end of any client request, whether it was cancelled or its client has died.</summary>
    public void OnCallEnded(ClientCall call, Effects effects)
    {
        if (call == _pendingReportCall) _pendingReportCall = null;
        if (call != Call) return;
        HasClientLeft = true;
        if (Phase is not (TransactionPhase.Deciding or TransactionPhase.Over)) CloseOpenEntry(effects);
        Invariant.That(Phase is TransactionPhase.Deciding or TransactionPhase.Over);
    }

    /// <summary>
    /// Whether the report names this transaction's branches, in states that are possible in the current phase.
    /// </summary>
    private bool IsValidReport(IReadOnlyList<BranchReport> branches)
    {
        Invariant.That(_pendingReportCall is null);
        var reportedNames = branches.Select(branch => (branch.Participant, branch.Branch)).ToArray();
        var expectedNames = _branches.Select(branch => (branch.Participant, branch.Branch)).ToArray();
        return Phase switch
        {
            TransactionPhase.Working =>
                reportedNames.Distinct().Count() == reportedNames.Length
                && branches.All(branch => IsResultOfWork(branch.State) && IsOwnBranch(branch)),
            TransactionPhase.Preparing =>
                reportedNames.SequenceEqual(expectedNames) && branches.All(branch => IsResultOfPrepare(branch.State)),
            TransactionPhase.Single =>
                reportedNames.SequenceEqual(expectedNames) && IsResultOfOnePhaseCommit(branches[0].State),
            TransactionPhase.Over => branches.All(IsOwnBranch),
            _ => false,
        };
    }

    private static bool IsResultOfWork(BranchState state) => state is BranchState.Worked or BranchState.Refused;

    private static bool IsResultOfPrepare(BranchState state) =>
        state is BranchState.Prepared or BranchState.ReadOnly or BranchState.Refused or BranchState.Unreachable;

    private static bool IsResultOfOnePhaseCommit(BranchState state) =>
        state is BranchState.Done or BranchState.Refused or BranchState.Contradicted or BranchState.Unreachable;

    private bool IsOwnBranch(BranchReport branch) =>
        TransactionEntries.IsParticipant(branch.Participant)
        && branch.Branch.StartsWith(_branchPrefix + TransactionEntries.Separator, StringComparison.Ordinal);

    /// <summary>Begins the first phase, or commits in one phase if a single branch allows that.</summary>
    private void BeginCommit(Effects effects)
    {
        Invariant.That(
            Phase == TransactionPhase.Working && _branches.All(branch => branch.State == BranchState.Worked));
        if (_branches.Count == 0)
        {
            EndWithOutcome(TransactionOutcome.Committed, effects);
            return;
        }

        // The client may name a voting group that must have quorum at the commit. That rules out a one-phase commit,
        // because only a decision in the log is ordered with the changes of that group.
        var needsGroupQuorum = beginRequest.QuorumOf != "";
        var isOnePhase = _branches.Count == 1 && _superior is null && !needsGroupQuorum;
        Phase = isOnePhase ? TransactionPhase.Single : TransactionPhase.Preparing;
        AnswerReport(isOnePhase ? BranchAction.CommitAtOnce : BranchAction.Prepare, effects);
    }

    /// <summary>Submits the decision to commit, now that every branch is prepared or read-only.</summary>
    private void SubmitCommitDecision(Effects effects)
    {
        Invariant.That(Phase == TransactionPhase.Preparing && _openEntryRevision > 0);
        _branches = [.. _branches.Where(branch => branch.State != BranchState.ReadOnly)];
        if (_branches.Count == 0)
        {
            EndWithOutcome(TransactionOutcome.Committed, effects);
            return;
        }

        Invariant.That(_branches.All(branch => branch.State == BranchState.Prepared));
        Phase = TransactionPhase.Deciding;
        effects.Raise(TransactionCommands.CreateCommitDecision(
            number, name, _openEntryRevision, _branches, beginRequest, _superior));
    }

    /// <summary>Ends the transaction with the result of its one-phase commit.</summary>
    private void EndOnePhaseCommit(BranchState state, Effects effects)
    {
        Invariant.That(Phase == TransactionPhase.Single && _branches.Count == 1 && _superior is null);
        if (state == BranchState.Contradicted)
        {
            CloseOpenEntry(effects);
            StoreHeuristicOutcome(_branches, effects);
            return;
        }

        var outcome = state switch
        {
            BranchState.Done => TransactionOutcome.Committed,
            BranchState.Refused => TransactionOutcome.RolledBack,
            _ => TransactionOutcome.Unknown,
        };
        EndWithOutcome(outcome, effects);
    }

    private void RollBack(TransactionOutcome outcome, Effects effects)
    {
        Invariant.That(!IsCommitted && Phase != TransactionPhase.Single);
        CloseOpenEntry(effects);
        _outcome = outcome;

        // Read-only and refused branches have ended already.
        _branches = [.. _branches.Where(branch => branch.State is not (BranchState.ReadOnly or BranchState.Refused))];
        AnswerReport(BranchAction.Rollback, effects);
    }

    /// <summary>Ends the transaction with an outcome that needs no further action on its branches.</summary>
    private void EndWithOutcome(TransactionOutcome outcome, Effects effects)
    {
        Invariant.That(outcome != TransactionOutcome.Committed || _branches.Count <= 1);
        CloseOpenEntry(effects);
        _outcome = outcome;
        AnswerReport(action: null, effects);
    }

    /// <summary>Removes the open transaction's entry, so that no decision to commit can succeed any more.</summary>
    private void CloseOpenEntry(Effects effects)
    {
        Invariant.That(Phase != TransactionPhase.Over);
        Phase = TransactionPhase.Over;
        effects.Raise(TransactionCommands.CreateAbort(name));
    }

    /// <summary>Handles the client's report on carrying out the decision.</summary>
    private void OnCompletionReport(IReadOnlyList<BranchReport> branches, Effects effects)
    {
        Invariant.That(Phase == TransactionPhase.Over && _pendingReportCall is not null);
        if (branches.Any(branch => branch.State == BranchState.Contradicted))
        {
            StoreHeuristicOutcome(branches, effects);
            return;
        }

        var command = TransactionCommands.CreateBranchCleanup(branches, beginRequest.Text);
        if (command.Actions.Count > 0) effects.Raise(new ComponentCommand(command));

        // If the transaction was rolled back while no report was pending, as after a timeout, the client has not yet
        // been ordered to roll back. So order a rollback of the branches that are still active.
        var isRolledBack = _outcome is TransactionOutcome.RolledBack or TransactionOutcome.TimedOut
            or TransactionOutcome.NoGroupQuorum;
        _branches = [.. branches.Where(branch => branch.State is BranchState.Worked or BranchState.Prepared)];
        AnswerReport(isRolledBack ? BranchAction.Rollback : null, effects);
    }

    /// <summary>
    /// Stores a heuristic outcome in the replicated state. The client is answered only afterwards, because this node
    /// might be lost first. Without quorum, the client waits no longer than its timeout.
    /// </summary>
    private void StoreHeuristicOutcome(IReadOnlyList<BranchReport> branches, Effects effects)
    {
        Invariant.That(Phase == TransactionPhase.Over);
        _outcome = TransactionOutcome.Mixed;
        var command = TransactionCommands.CreateBranchCleanup(branches, beginRequest.Text);
        effects.Raise(new ComponentCommand(command, new HeuristicOutcomeTag(number)));
        effects.After(beginRequest.Patience, new TransactionDue(number));
    }

    /// <summary>Answers the client's pending report with the outcome so far.</summary>
    /// <param name="action">What the client has to do with each branch; null for nothing.</param>
    private void AnswerReport(BranchAction? action, Effects effects)
    {
        Invariant.That(action != BranchAction.Commit || _superior is null); // The superior decides.

        // A committed transaction never orders a rollback, and no other orders a commit.
        Invariant.That(action != (IsCommitted ? BranchAction.Rollback : BranchAction.Commit));
        if (_pendingReportCall is not { } call) return;
        _pendingReportCall = null;
        BranchOrder[] orders = action is { } branchAction
            ? [.. _branches.Select(branch => new BranchOrder(branch.Participant, branch.Branch, branchAction))]
            : [];
        effects.Answer(call, new TransactionTold(_outcome, _branchPrefix, orders));
    }
}

/// <summary>The phase of a transaction's two-phase commit.</summary>
internal enum TransactionPhase
{
    /// <summary>The transaction's entry is not yet in the replicated state.</summary>
    Beginning,

    /// <summary>The client works in the stores, and has not reported its branches yet.</summary>
    Working,

    /// <summary>The only branch is being committed in one phase.</summary>
    Single,

    /// <summary>The client has been told to prepare the branches.</summary>
    Preparing,

    /// <summary>The decision to commit has been submitted to the replicated state.</summary>
    Deciding,

    /// <summary>The transaction is decided or abandoned, and only the outcome remains to be carried out.</summary>
    Over,
}
