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
/// This folder implements two-phase commit. <c>TransactionMonitor</c> runs a <c>Transaction</c> for each one that a
/// local client begins, and <c>Subordinates</c> handles those with a superior coordinator. <c>BranchRecovery</c>
/// settles the branches that a failure leaves behind. <c>TransactionalStore</c> is a local store that can take part.
/// </para>
/// </remarks>
public sealed class TransactionMonitor(NodeId self) : IComponent, IDescribed, IReported, IBacklog
{
    /// <summary>The most transactions of clients on one node. More are refused, and can be begun later.</summary>
    private const int MaxTransactions = 1000;

    internal static readonly Gauge OpenGauge = new("transactions", "transactions of programs here");
    internal static readonly Gauge CommitsGauge = new("transactions", "committed for programs here");

    private readonly SortedDictionary<ulong, Transaction> _transactions = [];
    private readonly DoubtfulTransactions _doubtful = new();
    private ulong _incarnation;
    private ulong _last;
    private long _committed;
    private bool _isQuorate;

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
        OpenGauge.Of(Count),
        CommitsGauge.Of(_committed),
        .. _doubtful.Status,
    ];

    internal IReadOnlyList<DoubtfulTransaction> InDoubt => _doubtful.All;

    public bool IsStale(Alarm alarm) => alarm is TransactionDue due && !_transactions.ContainsKey(due.Number);

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case BeginTransaction begin:
                Begin(begin, effects);
                break;
            case ReportBranches report:
                if (Find(report.Call with { Number = report.Transaction }) is { } reported)
                    reported.OnReport(report, effects);
                else
                    Refuse(report, TransactionOutcome.Invalid, effects);
                break;
            case RecoverBranches recover when Admit(recover, recover.Participant, effects):
                var finished = TransactionCommands.Finish(recover.Branches, text: "");
                effects.Raise(new ComponentCommand(finished, recover, TransactionEntries.Prefix));
                break;
            case DecideSubordinate decide when Admit(decide, decide.Participant, effects):
                effects.Raise(Subordinates.Check(decide));
                break;
            case ListSubordinates list when Admit(list, list.Participant, effects):
                effects.Raise(Subordinates.Check(list));
                break;
            case ComponentCommandDone done:
                OnDone(done, effects);
                break;
            case TransactionDue due when _transactions.TryGetValue(due.Number, out var late):
                if (late.Phase == TransactionPhase.Beginning) OnNotHeld(due.Number, effects);
                else late.OnDue(effects);
                break;
            case CallEnded ended:
                foreach (var (number, transaction) in _transactions.ToArray())
                {
                    transaction.OnCallEnded(ended.Call, effects);
                    ForgetIfOver(number, transaction);
                }

                break;
            case ClusterEntriesChanged changed:
                _doubtful.OnChanged(changed);
                break;
            case QuorumDecided decided:
                _isQuorate = !decided.IsLost && decided.View.Level >= FeatureLevel.Transactions;
                break;
            case Started started:
                _incarnation = started.Incarnation;
                break;
        }

        Invariant.That(_transactions.Count <= MaxTransactions);
    }

    public void Describe(StateText state)
    {
        state.Add("transactions committed", _committed.ToString(CultureInfo.InvariantCulture));
        foreach (var transaction in _transactions.Values)
            state.Add($"transaction {transaction.Name}", transaction.Phase.ToString());
    }

    private Transaction? Find(ClientCall begun) => _transactions.Values.FirstOrDefault(
        each => each.Call.Session == begun.Session && each.Call.Number == begun.Number);

    private static void Refuse(ClientRequest asked, TransactionOutcome outcome, Effects effects) =>
        effects.Answer(asked.Call, new TransactionTold(outcome, Id: "", Orders: []));

    /// <returns>False if the request is refused.</returns>
    private bool Admit(ClientRequest asked, string participant, Effects effects)
    {
        var isSound = TransactionEntries.IsParticipant(participant);
        if (isSound && _isQuorate) return true;
        Refuse(asked, isSound ? TransactionOutcome.Unavailable : TransactionOutcome.Invalid, effects);
        return false;
    }

    private void Begin(BeginTransaction begin, Effects effects)
    {
        Invariant.That(_incarnation > 0);
        var isSound = begin.Patience > TimeSpan.Zero && begin.Patience <= BeginTransaction.MaxPatience
            && !begin.QuorumOf.Contains(StateTopic.Separator);
        if (!isSound || !_isQuorate || _transactions.Count >= MaxTransactions)
        {
            Refuse(begin, isSound ? TransactionOutcome.Unavailable : TransactionOutcome.Invalid, effects);
            return;
        }

        var number = ++_last;
        var name = TransactionEntries.NameOf(new ProgramCall(self, _incarnation, number));
        _transactions.Add(number, new Transaction(number, begin, name));
        effects.Raise(TransactionCommands.Begin(number, name, begin.Text));
        effects.After(begin.Patience, new TransactionDue(number));
    }

    private void OnDone(ComponentCommandDone done, Effects effects)
    {
        var (outcome, revision, _) = done.Result;
        switch (done.Purpose)
        {
            case Beginning begun when outcome == StateOutcome.Done && done.Seen is [var domain]:
                OnHeld(begun.Number, revision, domain.Value, effects);
                break;
            case Beginning begun when outcome == StateOutcome.Done:
                var name = string.Create(CultureInfo.InvariantCulture, $"{_incarnation:x}");
                effects.Raise(TransactionCommands.NameDomain(begun.Number, revision, name));
                break;
            case Beginning begun:
                OnNotHeld(begun.Number, effects);
                break;
            case Naming naming when done.Seen is [var agreed]:
                OnHeld(naming.Number, naming.Revision, agreed.Value, effects);
                break;
            case Decision decision:
                var decided = _transactions[decision.Number];
                Invariant.That(!decided.IsCommitted);
                decided.OnDecided(outcome, effects);
                if (decided.IsCommitted) _committed++;
                ForgetIfOver(decision.Number, decided);
                break;
            case Contradiction kept when _transactions.TryGetValue(kept.Number, out var mixed):
                mixed.OnContradictionKept(effects);
                break;
            case DecideSubordinate decide:
                Subordinates.Decide(decide, done, effects);
                break;
            case ListSubordinates list:
                effects.Answer(list.Call, Subordinates.List(list, done.Seen));
                break;
            case RecoverBranches recover:
                var orders = BranchRecovery.Judge(recover, done.Seen);
                effects.Answer(recover.Call, new TransactionTold(TransactionOutcome.Open, Id: "", orders));
                break;
        }
    }

    private void OnHeld(ulong number, ulong revision, string domain, Effects effects)
    {
        Invariant.That(revision > 0);
        Invariant.That(number <= _last);
        if (_transactions.TryGetValue(number, out var begun)) begun.OnHeld(revision, domain, effects);
    }

    private void OnNotHeld(ulong number, Effects effects)
    {
        Invariant.That(number <= _last);
        if (_transactions.Remove(number, out var refused)) refused.OnNotHeld(effects);
    }

    private void ForgetIfOver(ulong number, Transaction transaction)
    {
        Invariant.That(_transactions[number] == transaction);
        if (transaction is { IsLeft: true, Phase: TransactionPhase.Over }) _transactions.Remove(number);
    }
}
