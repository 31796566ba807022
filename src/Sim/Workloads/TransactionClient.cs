using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// One simulated client of a <see cref="TransactionWorkload"/>, which runs one distributed transaction.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>The client begins a transaction at the cluster's transaction monitor, and is given its id.</item>
/// <item>It reports one branch, that is, one part of the transaction, for each of its stores.</item>
/// <item>The monitor answers with orders to prepare, commit or roll back the branches.</item>
/// <item>The client executes one order each time it wakes, and reports the results after the last one.</item>
/// <item>The last two steps repeat until an answer has no orders.</item>
/// </list>
/// The client may die before any step. If its node's daemon ends, it finishes the orders that it has and asks for no
/// more. One transaction in five is a subordinate: the monitor only prepares it, and an outside coordinator, the
/// <see cref="SimSuperior"/>, decides whether it commits. <c>group</c> names the process group whose quorum the commit
/// requires; an empty string means none.
/// </remarks>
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
    private ClientCall _beginCall;
    private ulong _lastCallNumber;
    private string _transactionId = "";
    private bool _hasDaemonEnded;
    private bool _hasEnded;

    public void Begin()
    {
        _beginCall = node.Clients.Connect(this);
        _lastCallNumber = _beginCall.Number;
        var timeout = TimeSpan.FromMilliseconds(random.Between(1, 20_000));
        node.Schedule(
            delay: 0,
            NodeInput.Command,
            number: 0,
            new BeginTransaction(timeout, Text: "", QuorumOf: group) { Call = _beginCall });
    }

    public void OnAnswer(ClientAnswer answer, bool isLast)
    {
        if (_hasEnded || answer is not TransactionTold response) return;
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
        // No client ever joins EmptyGroup, so that group has no quorum, and a commit is a violation.
        if (mayCommit && group == TransactionWorkload.EmptyGroup)
            workload.World.Transactions.Blame($"{_transactionId} may commit, and has named a group without voters");
        // Record the outcome that the client was given, and have the invariants checked again.
        workload.World.Transactions.Told(_transactionId, response.Outcome);
        workload.World.Truth.ChangedAspects |= Aspect.Operators;

        foreach (var order in response.Orders) _orders.Enqueue(order);
        if (_orders.Count == 0)
        {
            End();
            return;
        }

        // One time in ten, the client is ten times slower than normal.
        var slowdown = random.Below(10) == 0 ? 10 : 1;
        workload.WakeAfterThinkTime(this, random, multiplier: slowdown);
    }

    /// <summary>Called when the node's daemon ends.</summary>
    public void OnEnded()
    {
        _hasDaemonEnded = true;
        if (_orders.Count == 0 || !node.HasPower) End();
    }

    public void OnWake()
    {
        if (_hasEnded) return;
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
        // Each report is a new call, and names the transaction by the number of the call that began it.
        var call = _beginCall with { Number = ++_lastCallNumber };
        var superior = _isSubordinate ? new SuperiorBranch(workload.Superior.Name, _transactionId) : null;
        node.Schedule(
            delay: 0,
            NodeInput.Command,
            number: 0,
            new ReportBranches(_beginCall.Number, [.. _reports], superior) { Call = call });
        _reports.Clear();
    }

    /// <summary>Ends the client, normally or by its death. Branches that it has not prepared are lost.</summary>
    private void End()
    {
        if (_hasEnded) return;
        _hasEnded = true;
        // Skip this if the daemon has ended: in its next incarnation the session number belongs to another client.
        if (!_hasDaemonEnded)
        {
            node.Schedule(delay: 0, NodeInput.Command, number: 0, new CallEnded(_beginCall));
            node.Clients.Disconnect(_beginCall);
        }

        foreach (var store in _unpreparedStores) store.AbortUnprepared(GetBranchId(store));
        workload.OnTransactionEnded(random);
    }
}
