using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Coordinates the two-phase commit (X/Open DTP) of one transaction of a local client: prepare all branches, decide,
/// then commit them. The decision is a command of the replicated state, which fails once the open transaction's entry
/// is gone. So a client that finds a prepared branch never has to wait for this node.
/// </summary>
/// <param name="number">Identifies the transaction within this incarnation of the node.</param>
/// <param name="name">The transaction's name in the replicated state.</param>
internal sealed class Transaction(ulong number, BeginTransaction begun, string name)
{
    // The prefix of the names of the transaction's branches; empty until the transaction is open.
    private string _id = "";

    // The revision of the open transaction's entry, on which the decision to commit is conditional.
    private ulong _revision;
    private TransactionOutcome _outcome;
    private IReadOnlyList<BranchReport> _branches = [];

    // The client's report that is not answered yet; null if there is none.
    private ClientCall? _asks;
    private SuperiorBranch? _superior;

    public TransactionPhase Phase { get; private set; }

    /// <summary>
    /// The request that began the transaction. Ending it abandons the transaction, unless the decision is already
    /// submitted.
    /// </summary>
    public ClientCall Call => begun.Call;

    public string Name => name;

    public bool IsCommitted => _outcome == TransactionOutcome.Committed;

    /// <summary>Whether the client has ended the request that began the transaction.</summary>
    public bool IsLeft { get; private set; }

    /// <summary>
    /// Opens the transaction once its entry is in the replicated state. From now on a branch may be prepared.
    /// </summary>
    public void OnHeld(ulong revision, string domain, Effects effects)
    {
        if (Phase != TransactionPhase.Beginning) return;
        Invariant.That(_id == "" && _branches.Count == 0);
        Phase = TransactionPhase.Working;
        _revision = revision;
        _id = TransactionEntries.BranchPrefixOf(domain) + name;
        effects.Answer(Call, new TransactionTold(TransactionOutcome.Open, _id, Orders: []), isLast: false);
    }

    /// <summary>Handles the client's report on its branches, and moves to the next phase.</summary>
    public void OnReport(ReportBranches report, Effects effects)
    {
        var isNamed = report.Superior is null || TransactionEntries.IsParticipant(report.Superior.Participant);
        if (_asks is not null || !isNamed || !CanReport(report.Branches))
        {
            effects.Answer(report.Call, new TransactionTold(TransactionOutcome.Invalid, _id, Orders: []));
            return;
        }

        _asks = report.Call;
        if (Phase == TransactionPhase.Over)
        {
            Finish(report.Branches, effects);
            return;
        }

        _branches = report.Branches;
        if (Phase == TransactionPhase.Working) _superior = report.Superior;
        var isSound = _branches.All(each => each.State is not (BranchState.Refused or BranchState.Unreachable));
        if (Phase == TransactionPhase.Single) EndSingle(_branches[0].State, effects);
        else if (!isSound) RollBack(TransactionOutcome.RolledBack, effects);
        else if (Phase == TransactionPhase.Working) Prepare(effects);
        else Decide(effects);
        Invariant.That(_asks is null || Phase == TransactionPhase.Deciding || _outcome == TransactionOutcome.Mixed);
    }

    /// <summary>Refuses the transaction, because its entry could not be created, or not in time.</summary>
    public void OnNotHeld(Effects effects)
    {
        Invariant.That(Phase == TransactionPhase.Beginning);
        GiveUp(effects);
        effects.Answer(Call, new TransactionTold(TransactionOutcome.Unavailable, Id: "", Orders: []));
    }

    /// <summary>Handles the result of the command that decides the transaction.</summary>
    public void OnDecided(StateOutcome outcome, Effects effects)
    {
        Invariant.That(Phase == TransactionPhase.Deciding);
        switch (outcome)
        {
            case StateOutcome.Done when _superior is not null:
                Phase = TransactionPhase.Over;
                _outcome = TransactionOutcome.Prepared;
                Send(action: null, effects);
                break;
            case StateOutcome.Done:
                Phase = TransactionPhase.Over;
                _outcome = TransactionOutcome.Committed;
                Send(BranchAction.Commit, effects);
                break;
            case StateOutcome.Unknown:
                End(TransactionOutcome.Unknown, effects);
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
    public void OnDue(Effects effects)
    {
        Invariant.That(Phase != TransactionPhase.Beginning);
        if (Phase is TransactionPhase.Working or TransactionPhase.Preparing)
        {
            RollBack(TransactionOutcome.TimedOut, effects);
        }
        else if (Phase == TransactionPhase.Deciding)
        {
            _outcome = TransactionOutcome.Unknown;
            Send(action: null, effects);
        }
        else if (_outcome == TransactionOutcome.Mixed)
        {
            Send(action: null, effects);
        }
    }

    /// <summary>
    /// Answers the client, now that the heuristic outcome that it reported is in the replicated state.
    /// </summary>
    public void OnContradictionKept(Effects effects)
    {
        Invariant.That(_outcome == TransactionOutcome.Mixed);
        Send(action: null, effects);
    }

    /// <summary>Handles the end of any client request, whether it was cancelled or its client has died.</summary>
    public void OnCallEnded(ClientCall call, Effects effects)
    {
        if (call == _asks) _asks = null;
        if (call != Call) return;
        IsLeft = true;
        if (Phase is not (TransactionPhase.Deciding or TransactionPhase.Over)) GiveUp(effects);
        Invariant.That(Phase is TransactionPhase.Deciding or TransactionPhase.Over);
    }

    /// <summary>
    /// Whether the report names this transaction's branches, in states that are possible in the current phase.
    /// </summary>
    private bool CanReport(IReadOnlyList<BranchReport> branches)
    {
        Invariant.That(_asks is null);
        var names = branches.Select(each => (each.Participant, each.Branch)).ToArray();
        var known = _branches.Select(each => (each.Participant, each.Branch)).ToArray();
        return Phase switch
        {
            TransactionPhase.Working => names.Distinct().Count() == names.Length && branches.All(each =>
                each.State is BranchState.Worked or BranchState.Refused && IsOwn(each)),
            TransactionPhase.Preparing => names.SequenceEqual(known) && branches.All(each => each.State
                is BranchState.Prepared or BranchState.ReadOnly or BranchState.Refused or BranchState.Unreachable),
            TransactionPhase.Single => names.SequenceEqual(known) && branches[0].State
                is BranchState.Done or BranchState.Refused or BranchState.Contradicted or BranchState.Unreachable,
            TransactionPhase.Over => branches.All(IsOwn),
            _ => false,
        };
    }

    private bool IsOwn(BranchReport branch) =>
        TransactionEntries.IsParticipant(branch.Participant)
        && branch.Branch.StartsWith(_id + TransactionEntries.Separator, StringComparison.Ordinal);

    /// <summary>Begins the first phase, or commits in one phase if a single branch allows that.</summary>
    private void Prepare(Effects effects)
    {
        Invariant.That(Phase == TransactionPhase.Working && _branches.All(each => each.State == BranchState.Worked));
        if (_branches.Count == 0)
        {
            End(TransactionOutcome.Committed, effects);
            return;
        }

        // A group's quorum rules out a one-phase commit: only a decision in the log is ordered with the group's
        // changes.
        var isSingle = _branches.Count == 1 && _superior is null && begun.QuorumOf == "";
        Phase = isSingle ? TransactionPhase.Single : TransactionPhase.Preparing;
        Send(isSingle ? BranchAction.CommitAtOnce : BranchAction.Prepare, effects);
    }

    /// <summary>Submits the decision to commit, now that every branch is prepared or read-only.</summary>
    private void Decide(Effects effects)
    {
        Invariant.That(Phase == TransactionPhase.Preparing && _revision > 0);
        _branches = [.. _branches.Where(each => each.State != BranchState.ReadOnly)];
        if (_branches.Count == 0)
        {
            End(TransactionOutcome.Committed, effects);
            return;
        }

        Invariant.That(_branches.All(each => each.State == BranchState.Prepared));
        Phase = TransactionPhase.Deciding;
        effects.Raise(TransactionCommands.Decide(number, name, _revision, _branches, begun, _superior));
    }

    /// <summary>Ends the transaction with the result of its one-phase commit.</summary>
    private void EndSingle(BranchState state, Effects effects)
    {
        Invariant.That(Phase == TransactionPhase.Single && _branches.Count == 1 && _superior is null);
        if (state == BranchState.Contradicted)
        {
            GiveUp(effects);
            KeepContradiction(_branches, effects);
            return;
        }

        var outcome = state switch
        {
            BranchState.Done => TransactionOutcome.Committed,
            BranchState.Refused => TransactionOutcome.RolledBack,
            _ => TransactionOutcome.Unknown,
        };
        End(outcome, effects);
    }

    private void RollBack(TransactionOutcome outcome, Effects effects)
    {
        Invariant.That(!IsCommitted && Phase != TransactionPhase.Single);
        GiveUp(effects);
        _outcome = outcome;
        _branches = [.. _branches.Where(each => each.State is not (BranchState.ReadOnly or BranchState.Refused))];
        Send(BranchAction.Rollback, effects);
    }

    /// <summary>Ends the transaction with an outcome that needs no further action on its branches.</summary>
    private void End(TransactionOutcome outcome, Effects effects)
    {
        Invariant.That(outcome != TransactionOutcome.Committed || _branches.Count <= 1);
        GiveUp(effects);
        _outcome = outcome;
        Send(action: null, effects);
    }

    /// <summary>Removes the open transaction's entry, so that no decision to commit can succeed any more.</summary>
    private void GiveUp(Effects effects)
    {
        Invariant.That(Phase != TransactionPhase.Over);
        Phase = TransactionPhase.Over;
        effects.Raise(TransactionCommands.GiveUp(name));
    }

    /// <summary>Handles the client's report on carrying out the decision.</summary>
    private void Finish(IReadOnlyList<BranchReport> branches, Effects effects)
    {
        Invariant.That(Phase == TransactionPhase.Over && _asks is not null);
        if (branches.Any(each => each.State == BranchState.Contradicted))
        {
            KeepContradiction(branches, effects);
            return;
        }

        var command = TransactionCommands.Finish(branches, begun.Text);
        if (command.Actions.Count > 0) effects.Raise(new ComponentCommand(command));
        // A client that reports late may not know yet that all branches must be rolled back.
        var isLost = _outcome is TransactionOutcome.RolledBack or TransactionOutcome.TimedOut
            or TransactionOutcome.NoGroupQuorum;
        _branches = [.. branches.Where(each => each.State is BranchState.Worked or BranchState.Prepared)];
        Send(isLost ? BranchAction.Rollback : null, effects);
    }

    /// <summary>
    /// Stores a heuristic outcome in the replicated state. The client is answered only afterwards, because this node
    /// might be lost first. Without quorum, the client waits no longer than its timeout.
    /// </summary>
    private void KeepContradiction(IReadOnlyList<BranchReport> branches, Effects effects)
    {
        Invariant.That(Phase == TransactionPhase.Over);
        _outcome = TransactionOutcome.Mixed;
        var command = TransactionCommands.Finish(branches, begun.Text);
        effects.Raise(new ComponentCommand(command, new Contradiction(number)));
        effects.After(begun.Patience, new TransactionDue(number));
    }

    /// <summary>Answers the client's pending report with the outcome so far.</summary>
    /// <param name="action">What the client has to do with each branch; null for nothing.</param>
    private void Send(BranchAction? action, Effects effects)
    {
        Invariant.That(action != BranchAction.Commit || _superior is null); // The superior decides.
        Invariant.That(action != (IsCommitted ? BranchAction.Rollback : BranchAction.Commit));
        if (_asks is not { } call) return;
        _asks = null;
        BranchOrder[] orders = action is { } wanted
            ? [.. _branches.Select(each => new BranchOrder(each.Participant, each.Branch, wanted))]
            : [];
        effects.Answer(call, new TransactionTold(_outcome, _id, orders));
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
