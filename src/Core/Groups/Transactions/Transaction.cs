using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// A transaction of a client on this node, in the two phases of X/Open DTP: all branches are prepared, then it is
/// decided, then they are committed. The decision is that of the replicated state, which refuses it once the entry of
/// the open transaction is gone. So nobody who finds a prepared branch has to wait for this node.
/// </summary>
/// <param name="number">Tells it from all others of this incarnation of the node.</param>
/// <param name="name">What it is called in the state.</param>
internal sealed class Transaction(ulong number, BeginTransaction begun, string name)
{
    private string _id = "";
    private ulong _revision;
    private TransactionOutcome _outcome;
    private IReadOnlyList<BranchReport> _branches = [];
    private ClientCall? _asks;
    private SuperiorBranch? _superior;

    public TransactionPhase Phase { get; private set; }

    /// <summary>The request that began it, and with which it ends.</summary>
    public ClientCall Call => begun.Call;

    public string Name => name;

    public bool IsCommitted => _outcome == TransactionOutcome.Committed;

    /// <summary>The client has ended its request, and will hear nothing more.</summary>
    public bool IsLeft { get; private set; }

    /// <summary>The state holds the entry: from now on a branch may be prepared.</summary>
    public void OnHeld(ulong revision, string domain, Effects effects)
    {
        if (Phase != TransactionPhase.Beginning) return;
        Invariant.That(_id == "" && _branches.Count == 0);
        (Phase, _revision) = (TransactionPhase.Working, revision);
        _id = TransactionEntries.BranchPrefixOf(domain) + name;
        effects.Answer(Call, new TransactionTold(TransactionOutcome.Open, _id, []), isLast: false);
    }

    public void OnReport(ReportBranches report, Effects effects)
    {
        var isNamed = report.Superior is null || TransactionEntries.IsParticipant(report.Superior.Participant);
        if (_asks is not null || !isNamed || !CanReport(report.Branches))
        {
            effects.Answer(report.Call, new TransactionTold(TransactionOutcome.Invalid, _id, []));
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

    /// <summary>The state does not hold the entry, or not in time.</summary>
    public void OnNotHeld(Effects effects)
    {
        Invariant.That(Phase == TransactionPhase.Beginning);
        GiveUp(effects);
        effects.Answer(Call, new TransactionTold(TransactionOutcome.Unavailable, "", []));
    }

    /// <summary>The state has decided.</summary>
    public void OnDecided(StateOutcome outcome, Effects effects)
    {
        Invariant.That(Phase == TransactionPhase.Deciding);
        switch (outcome)
        {
            case StateOutcome.Done when _superior is not null:
                (Phase, _outcome) = (TransactionPhase.Over, TransactionOutcome.Prepared);
                Send(null, effects);
                break;
            case StateOutcome.Done:
                (Phase, _outcome) = (TransactionPhase.Over, TransactionOutcome.Committed);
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

    /// <summary>Its client wanted it to be decided by now.</summary>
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
            Send(null, effects);
        }
        else if (_outcome == TransactionOutcome.Mixed)
        {
            Send(null, effects);
        }
    }

    /// <summary>The state has the contradiction that the client reported.</summary>
    public void OnContradictionKept(Effects effects)
    {
        Invariant.That(_outcome == TransactionOutcome.Mixed);
        Send(null, effects);
    }

    /// <summary>A request of the client has ended, and perhaps the client with it.</summary>
    public void OnCallEnded(ClientCall call, Effects effects)
    {
        if (call == _asks) _asks = null;
        if (call != Call) return;
        IsLeft = true;
        if (Phase is not (TransactionPhase.Deciding or TransactionPhase.Over)) GiveUp(effects);
        Invariant.That(Phase is TransactionPhase.Deciding or TransactionPhase.Over);
    }

    /// <summary>Whether these are its branches, in states that they can have by now.</summary>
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

    private void Prepare(Effects effects)
    {
        Invariant.That(Phase == TransactionPhase.Working && _branches.All(each => each.State == BranchState.Worked));
        if (_branches.Count == 0)
        {
            End(TransactionOutcome.Committed, effects);
            return;
        }

        // Only a decision in the log is ordered with the changes of a group.
        var isSingle = _branches.Count == 1 && _superior is null && begun.QuorumOf == "";
        Phase = isSingle ? TransactionPhase.Single : TransactionPhase.Preparing;
        Send(isSingle ? BranchAction.CommitAtOnce : BranchAction.Prepare, effects);
    }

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

    private void End(TransactionOutcome outcome, Effects effects)
    {
        Invariant.That(outcome != TransactionOutcome.Committed || _branches.Count <= 1);
        GiveUp(effects);
        _outcome = outcome;
        Send(null, effects);
    }

    /// <summary>Nothing can be decided any more.</summary>
    private void GiveUp(Effects effects)
    {
        Invariant.That(Phase != TransactionPhase.Over);
        Phase = TransactionPhase.Over;
        effects.Raise(TransactionCommands.GiveUp(name));
    }

    /// <summary>The client has carried out what was decided, or knows why it could not.</summary>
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
        // A client that was late has yet to hear that all is to be rolled back.
        var isLost = _outcome is TransactionOutcome.RolledBack or TransactionOutcome.TimedOut
            or TransactionOutcome.NoGroupQuorum;
        _branches = [.. branches.Where(each => each.State is BranchState.Worked or BranchState.Prepared)];
        Send(isLost ? BranchAction.Rollback : null, effects);
    }

    /// <summary>
    /// The client hears of a contradiction only when the state has it, because this node may be lost before. Without
    /// quorum the client waits no longer than its timeout.
    /// </summary>
    private void KeepContradiction(IReadOnlyList<BranchReport> branches, Effects effects)
    {
        Invariant.That(Phase == TransactionPhase.Over);
        _outcome = TransactionOutcome.Mixed;
        var command = TransactionCommands.Finish(branches, begun.Text);
        effects.Raise(new ComponentCommand(command, new Contradiction(number)));
        effects.After(begun.Patience, new TransactionDue(number));
    }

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

/// <summary>How far a transaction has come.</summary>
internal enum TransactionPhase
{
    /// <summary>The state does not hold its entry yet.</summary>
    Beginning,

    Working,

    /// <summary>Its only branch is committed at once.</summary>
    Single,

    Preparing,
    Deciding,

    /// <summary>It is decided, or given up. What remains is to carry that out.</summary>
    Over,
}
