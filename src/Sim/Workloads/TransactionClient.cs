using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// One client of a <see cref="TransactionWorkload"/>. It works in some stores, and then carries out the transaction
/// monitor's commands one store at a time. It may die before any of these steps. If its daemon ends, it finishes the
/// commands it has and asks for no more. Some transactions are only prepared, for a <see cref="SimSuperior"/>.
/// </summary>
internal sealed class TransactionClient(
    TransactionWorkload workload, SimNode node, RandomSource random, IReadOnlyList<SimStore> stores, string group)
    : IWorkingClient
{
    private readonly Queue<BranchOrder> _orders = [];
    private readonly List<BranchReport> _reports = [];
    private readonly List<SimStore> _working = [];
    private readonly bool _isSubordinate = random.Below(5) == 0;
    private long _steps = random.Below(30);
    private ClientCall _call;
    private ulong _lastCall;
    private string _id = "";
    private bool _isAlone;
    private bool _isOver;

    public void Begin()
    {
        _call = node.Clients.Connect(this);
        _lastCall = _call.Number;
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
        if (_id == "" && response.Id != "")
        {
            _id = response.Id;
            _working.AddRange(stores);
            _reports.AddRange(stores.Select(store =>
                new BranchReport(store.Name, BranchIn(store), BranchState.Worked)));
            workload.Work(this, random);
            return;
        }

        if (response.Outcome == TransactionOutcome.Prepared)
            workload.Superior.Decide(_id, isCommit: random.Below(2) == 0);
        var mayCommit = response.Outcome == TransactionOutcome.Prepared
            || response.Orders.Any(order => order.Action is BranchAction.Commit or BranchAction.CommitAtOnce);
        if (mayCommit && group == TransactionWorkload.EmptyGroup)
            workload.World.Transactions.Blame($"{_id} may commit, and has named a group without voters");
        workload.World.Transactions.Told(_id, response.Outcome);
        workload.World.Truth.Changed |= Aspect.Operators;
        foreach (var order in response.Orders) _orders.Enqueue(order);
        if (_orders.Count == 0) End();
        else workload.Work(this, random, times: random.Below(10) == 0 ? 10 : 1);
    }

    public void Ended()
    {
        _isAlone = true;
        if (_orders.Count == 0 || !node.HasPower) End();
    }

    public void OnWake()
    {
        if (_isOver) return;
        var dies = _steps == 0;
        _steps--;
        if (dies || !node.HasPower)
        {
            End();
            return;
        }

        if (_orders.TryDequeue(out var order))
        {
            var store = stores.Single(each => each.Name == order.Participant);
            if (order.Action != BranchAction.Rollback) _working.Remove(store);
            _reports.Add(store.CarryOut(order, random));
        }

        if (_orders.Count > 0) workload.Work(this, random);
        else if (_isAlone) End();
        else Report();
    }

    private string BranchIn(SimStore store) => $"{_id}{TransactionEntries.Separator}{store.Name}";

    private void Report()
    {
        var call = _call with { Number = ++_lastCall };
        var superior = _isSubordinate ? new SuperiorBranch(workload.Superior.Name, _id) : null;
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
        if (!_isAlone)
        {
            node.Schedule(delay: 0, NodeInput.Command, number: 0, new CallEnded(_call));
            node.Clients.Disconnect(_call);
        }

        foreach (var store in _working) store.Lose(BranchIn(store));
        workload.End(random);
    }
}
