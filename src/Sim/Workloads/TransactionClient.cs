using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// One client of a <see cref="TransactionWorkload"/>. It works in some stores, and reports its branches (one per store)
/// to the cluster's transaction monitor. The monitor answers with orders to prepare, commit or roll back the branches,
/// which the client executes one at a time. The client may die before any step. If its node's daemon ends, it finishes
/// the orders that it has and asks for no more.
/// <para>
/// One transaction in five is a subordinate: the monitor only prepares it, and an outside coordinator, the
/// <see cref="SimSuperior"/>, decides whether it commits. <c>group</c> names the process group whose quorum the commit
/// requires, or is empty.
/// </para>
/// </summary>
internal sealed class TransactionClient(
    TransactionWorkload workload, SimNode node, RandomSource random, IReadOnlyList<SimTransactionStore> stores,
    string group)
    : ITimedClient
{
    private readonly Queue<BranchOrder> _orders = [];
    private readonly List<BranchReport> _reports = [];
    private readonly List<SimTransactionStore> _unpreparedStores = [];
    private readonly bool _isSubordinate = random.Below(5) == 0;
    private long _stepsUntilDeath = random.Below(30);
    private ClientCall _call;
    private ulong _lastCallNumber;
    private string _transactionId = "";
    private bool _hasDaemonEnded;
    private bool _isOver;

    public void Begin()
    {
        _call = node.Clients.Connect(this);
        _lastCallNumber = _call.Number;
        var timeout = TimeSpan.FromMilliseconds(random.Between(1, 20_000));
        node.Schedule(
            delay: 0,
            NodeInput.Command,
            number: 0,
            new BeginTransaction(timeout, Text: "", QuorumOf: group) { Call = _call });
    }

    public void OnAnswer(ClientAnswer answer, bool isLast)
    {
        if (_isOver || answer is not TransactionTold response) return;
        // The first answer only assigns the transaction's id. Worked means that a branch is ready to be prepared.
        if (_transactionId == "" && response.Id != "")
        {
            _transactionId = response.Id;
            _unpreparedStores.AddRange(stores);
            _reports.AddRange(stores.Select(store =>
                new BranchReport(store.Name, GetBranchId(store), BranchState.Worked)));
            workload.WakeAfterThinkTime(this, random);
            return;
        }

        // Only a subordinate transaction has the outcome Prepared.
        if (response.Outcome == TransactionOutcome.Prepared)
            workload.Superior.Decide(_transactionId, isCommit: random.Below(2) == 0);
        var mayCommit = response.Outcome == TransactionOutcome.Prepared
            || response.Orders.Any(order => order.Action is BranchAction.Commit or BranchAction.CommitAtOnce);
        // Blame reports a violation to the checker, and Told records the outcome that the client was given.
        if (mayCommit && group == TransactionWorkload.EmptyGroup)
            workload.World.Transactions.Blame($"{_transactionId} may commit, and has named a group without voters");
        workload.World.Transactions.Told(_transactionId, response.Outcome);
        workload.World.Truth.ChangedAspects |= Aspect.Operators;
        foreach (var order in response.Orders) _orders.Enqueue(order);
        if (_orders.Count == 0) End();
        else workload.WakeAfterThinkTime(this, random, multiplier: random.Below(10) == 0 ? 10 : 1);
    }

    /// <summary>Called when the node's daemon ends.</summary>
    public void OnEnded()
    {
        _hasDaemonEnded = true;
        if (_orders.Count == 0 || !node.HasPower) End();
    }

    public void OnWake()
    {
        if (_isOver) return;
        var dies = _stepsUntilDeath == 0;
        _stepsUntilDeath--;
        if (dies || !node.HasPower)
        {
            End();
            return;
        }

        if (_orders.TryDequeue(out var order))
        {
            var store = stores.Single(each => each.Name == order.Participant);
            if (order.Action != BranchAction.Rollback) _unpreparedStores.Remove(store);
            _reports.Add(store.Execute(order, random));
        }

        if (_orders.Count > 0) workload.WakeAfterThinkTime(this, random);
        else if (_hasDaemonEnded) End();
        else SendBranchReports();
    }

    private string GetBranchId(SimTransactionStore store) =>
        $"{_transactionId}{TransactionEntries.Separator}{store.Name}";

    private void SendBranchReports()
    {
        var call = _call with { Number = ++_lastCallNumber };
        var superior = _isSubordinate ? new SuperiorBranch(workload.Superior.Name, _transactionId) : null;
        node.Schedule(
            delay: 0,
            NodeInput.Command,
            number: 0,
            new ReportBranches(_call.Number, [.. _reports], superior) { Call = call });
        _reports.Clear();
    }

    /// <summary>Ends the client, normally or by its death. Branches that it has not prepared are lost.</summary>
    private void End()
    {
        if (_isOver) return;
        _isOver = true;
        // Skip this if the daemon has ended: in its next incarnation the session number belongs to another client.
        if (!_hasDaemonEnded)
        {
            node.Schedule(delay: 0, NodeInput.Command, number: 0, new CallEnded(_call));
            node.Clients.Disconnect(_call);
        }

        foreach (var store in _unpreparedStores) store.AbortUnprepared(GetBranchId(store));
        workload.OnTransactionEnded(random);
    }
}
