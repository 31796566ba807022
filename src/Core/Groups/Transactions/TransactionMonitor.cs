using System.Globalization;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// The transaction monitor (paper 4.3.6): transactions over any stores that can prepare, with two-phase commit and
/// presumed abort. It tells clients what to do with the branches, and clients reach the stores.
/// </summary>
/// <remarks>
/// Decisions are stored in the replicated state, and this node persists nothing of its own. So the loss of a client,
/// its node or a store does no harm: any client that can reach the store asks its own node how to finish the branches.
/// <para>
/// A branch is a transaction's work in one store, and a participant is the name of a store or of a superior
/// coordinator. The domain is a name that tells this cluster's branches from others in the same store.
/// </para>
/// <para>
/// This folder implements two-phase commit. <c>TransactionMonitor</c> runs a <c>Transaction</c> for each one that a
/// local client begins, and <c>SubordinateTransactions</c> handles those with a superior coordinator.
/// <c>BranchRecovery</c> settles the branches that a failure leaves behind. <c>TransactionalStore</c> is a local store
/// that can take part.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class TransactionMonitor(NodeId self) : IComponent, IDescribed, IReported, IBacklog
{
    /// <summary>The maximum number of transactions on one node. More are refused, and can be begun later.</summary>
    private const int MaxTransactions = 1000;

    internal static readonly Gauge OpenGauge = new("transactions", "transactions of programs here");
    internal static readonly Gauge CommitsGauge = new("transactions", "committed for programs here");

    // The transactions of local clients, by their numbers.
    private readonly SortedDictionary<ulong, Transaction> _transactions = [];
    private readonly InDoubtTransactions _inDoubt = new();
    private ulong _incarnation;
    private ulong _lastTransactionNumber;
    private long _committedCount;

    // True unless this node has lost quorum, or the cluster's protocol level is too low for transactions.
    private bool _acceptsRequests;

    public static ComponentKind Kind { get; } = new("transactions", "replicated", Family: 14)
    {
        Create = node => new TransactionMonitor(node.Self),
        Messages =
        [
            BeginTransaction.Wire, ReportBranches.Wire, RecoverBranches.Wire, TransactionTold.Wire,
            DecideSubordinate.Wire, ListSubordinates.Wire, SubordinatesListed.Wire,
        ],
        Hears = [typeof(QuorumDecided), typeof(ComponentCommandDone), typeof(ClusterEntriesChanged), typeof(CallEnded)],
        Raises = [typeof(ComponentCommand)],
        Commands =
        [
            typeof(BeginTransaction), typeof(ReportBranches), typeof(RecoverBranches), typeof(DecideSubordinate),
            typeof(ListSubordinates), typeof(CallEnded),
        ],
    };

    /// <summary>How many transactions clients on this node have under way.</summary>
    public int Count => _transactions.Count;

    public IEnumerable<StatusValue> Status =>
    [
        OpenGauge.CreateValue(Count),
        CommitsGauge.CreateValue(_committedCount),
        .. _inDoubt.Status,
    ];

    internal IReadOnlyList<InDoubtTransaction> InDoubt => _inDoubt.All;

    public bool IsStale(Alarm alarm) => alarm is TransactionDue due && !_transactions.ContainsKey(due.Number);

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case BeginTransaction begin:
                Begin(begin, effects);
                break;
            case ReportBranches report:
                OnReport(report, effects);
                break;
            case RecoverBranches recover:
                OnRecover(recover, effects);
                break;
            case DecideSubordinate decide:
                OnSubordinateRequest(decide, decide.Participant, effects);
                break;
            case ListSubordinates list:
                OnSubordinateRequest(list, list.Participant, effects);
                break;
            case ComponentCommandDone done:
                OnCommandDone(done, effects);
                break;
            case TransactionDue due:
                OnTimeout(due.Number, effects);
                break;
            case CallEnded ended:
                OnCallEnded(ended.Call, effects);
                break;
            case ClusterEntriesChanged changed:
                _inDoubt.OnEntriesChanged(changed);
                break;
            case QuorumDecided decided:
                _acceptsRequests = !decided.IsLost && decided.View.Level >= FeatureLevel.Transactions;
                break;
            case Started started:
                _incarnation = started.Incarnation;
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }

        Invariant.That(_transactions.Count <= MaxTransactions);
    }

    public void Describe(StateText state)
    {
        state.Add("transactions committed", _committedCount.ToString(CultureInfo.InvariantCulture));
        foreach (var transaction in _transactions.Values)
            state.Add($"transaction {transaction.Name}", transaction.Phase.ToString());
    }

    private void OnReport(ReportBranches report, Effects effects)
    {
        // A report names its transaction by the number of the same client's call that began it.
        var transaction = FindTransactionByBeginCall(report.Call with { Number = report.Transaction });
        if (transaction is not null) transaction.OnBranchesReported(report, effects);
        else Refuse(report, TransactionOutcome.Invalid, effects);
    }

    /// <summary>
    /// Records the branches that the client has finished, and reads the transaction entries. The client is answered
    /// from them once the command is applied.
    /// </summary>
    private void OnRecover(RecoverBranches recover, Effects effects)
    {
        if (!TryAdmit(recover, recover.Participant, effects)) return;
        var cleanupCommand = TransactionCommands.CreateBranchCleanup(recover.Branches, text: "");
        effects.Raise(new ComponentCommand(cleanupCommand, recover, TransactionEntries.Prefix));
    }

    /// <summary>Reads the transaction entries. The request is carried out once they have arrived.</summary>
    private void OnSubordinateRequest(ClientRequest request, string participant, Effects effects)
    {
        if (!TryAdmit(request, participant, effects)) return;
        effects.Raise(SubordinateTransactions.CreateReadCommand(request));
    }

    private void OnTimeout(ulong number, Effects effects)
    {
        if (!_transactions.TryGetValue(number, out var transaction)) return;
        if (transaction.Phase == TransactionPhase.Beginning) OnOpenFailed(number, effects);
        else transaction.OnTimeout(effects);
    }

    private void OnCallEnded(ClientCall call, Effects effects)
    {
        foreach (var (number, transaction) in _transactions.ToArray())
        {
            transaction.OnCallEnded(call, effects);
            RemoveIfFinished(number, transaction);
        }
    }

    private Transaction? FindTransactionByBeginCall(ClientCall beginCall) => _transactions.Values.FirstOrDefault(
        transaction => transaction.Call.Session == beginCall.Session && transaction.Call.Number == beginCall.Number);

    private static void Refuse(ClientRequest request, TransactionOutcome outcome, Effects effects) =>
        effects.Answer(request.Call, new TransactionTold(outcome, Id: "", Orders: []));

    /// <summary>Refuses the request if the participant's name is invalid, or this node has no quorum.</summary>
    /// <returns>False if the request is refused.</returns>
    private bool TryAdmit(ClientRequest request, string participant, Effects effects)
    {
        var isValid = TransactionEntries.IsParticipant(participant);
        if (isValid && _acceptsRequests) return true;
        Refuse(request, isValid ? TransactionOutcome.Unavailable : TransactionOutcome.Invalid, effects);
        return false;
    }

    private void Begin(BeginTransaction begin, Effects effects)
    {
        Invariant.That(_incarnation > 0);
        var isTimeoutValid = begin.Patience > TimeSpan.Zero && begin.Patience <= BeginTransaction.MaxPatience;
        // QuorumOf names a voting group that must have quorum when the transaction is decided.
        var isGroupNameValid = !begin.QuorumOf.Contains(StateTopic.Separator);
        var isValid = isTimeoutValid && isGroupNameValid;
        if (!isValid || !_acceptsRequests || _transactions.Count >= MaxTransactions)
        {
            Refuse(begin, isValid ? TransactionOutcome.Unavailable : TransactionOutcome.Invalid, effects);
            return;
        }

        var number = ++_lastTransactionNumber;
        var name = TransactionEntries.FormatTransactionName(new ProgramCall(self, _incarnation, number));
        _transactions.Add(number, new Transaction(number, begin, name));
        effects.Raise(TransactionCommands.CreateBegin(number, name, begin.Text));
        effects.After(begin.Patience, new TransactionDue(number));
    }

    /// <summary>
    /// Continues the work for which a command was submitted to the replicated state. <c>Purpose</c> is the tag or
    /// client request that was attached to the command, and <c>Seen</c> has the entries that the command asked to read.
    /// </summary>
    private void OnCommandDone(ComponentCommandDone done, Effects effects)
    {
        var (outcome, revision, _) = done.Result;
        switch (done.Purpose)
        {
            // The command that begins a transaction also reads the entry that holds the domain's name.
            case BeginTag beginTag when outcome == StateOutcome.Done && done.Seen is [var domain]:
                OnOpened(beginTag.Number, revision, domain.Value, effects);
                break;
            case BeginTag beginTag when outcome == StateOutcome.Done:
                // The domain has no name yet, so this is the cluster's first transaction. Propose this node's
                // incarnation, in hexadecimal, as the name. If another node is faster, the result has that node's name.
                var name = string.Create(CultureInfo.InvariantCulture, $"{_incarnation:x}");
                effects.Raise(TransactionCommands.CreateDomainNaming(beginTag.Number, revision, name));
                break;
            case BeginTag beginTag:
                OnOpenFailed(beginTag.Number, effects);
                break;
            case NameDomainTag namingTag when done.Seen is [var agreedDomain]:
                OnOpened(namingTag.Number, namingTag.Revision, agreedDomain.Value, effects);
                break;
            case CommitDecisionTag decision:
                var transaction = _transactions[decision.Number];
                Invariant.That(!transaction.IsCommitted);
                transaction.OnDecided(outcome, effects);
                if (transaction.IsCommitted) _committedCount++;
                RemoveIfFinished(decision.Number, transaction);
                break;
            // A heuristic outcome is a branch that its store has ended against the decision.
            case HeuristicOutcomeTag heuristicTag
                when _transactions.TryGetValue(heuristicTag.Number, out var reportingTransaction):
                reportingTransaction.OnHeuristicOutcomeStored(effects);
                break;
            case DecideSubordinate decide:
                SubordinateTransactions.ApplyDecision(decide, done, effects);
                break;
            case ListSubordinates list:
                effects.Answer(list.Call, SubordinateTransactions.ListWaitingBranches(list, done.Seen));
                break;
            case RecoverBranches recover:
                var orders = BranchRecovery.DecideOutcomes(recover, done.Seen);
                effects.Answer(recover.Call, new TransactionTold(TransactionOutcome.Open, Id: "", orders));
                break;
        }
    }

    /// <summary>Tells a transaction that its entry now exists in the replicated state, at that revision.</summary>
    private void OnOpened(ulong number, ulong revision, string domain, Effects effects)
    {
        Invariant.That(revision > 0);
        Invariant.That(number <= _lastTransactionNumber);
        if (_transactions.TryGetValue(number, out var transaction)) transaction.OnOpened(revision, domain, effects);
    }

    private void OnOpenFailed(ulong number, Effects effects)
    {
        Invariant.That(number <= _lastTransactionNumber);
        if (_transactions.Remove(number, out var transaction)) transaction.OnOpenFailed(effects);
    }

    private void RemoveIfFinished(ulong number, Transaction transaction)
    {
        Invariant.That(_transactions[number] == transaction);
        if (transaction is { HasClientLeft: true, Phase: TransactionPhase.Over }) _transactions.Remove(number);
    }
}
