using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A simulated client that recovers the transactions which other clients left unfinished in a store. A branch is the
/// part of a transaction that runs in one store.
/// </summary>
/// <remarks>
/// The client reports the store's prepared branches to its node, which answers with an order to commit or roll back
/// each. The client executes one order per step, and then reports the results and asks again. It ends when the node has
/// no more orders, or after a random number of steps, which simulates a crash.
/// </remarks>
internal sealed class StoreRecoveryClient(
    TransactionWorkload workload, SimNode node, RandomSource random, SimTransactionStore store)
    : ITimedClient
{
    private readonly Queue<BranchOrder> _orders = [];
    private readonly List<BranchReport> _reports = [];
    private long _stepsUntilCrash = random.Below(30);
    private ClientCall _call;
    private bool _hasEnded;

    /// <summary>Whether the workload starts another client when this one ends.</summary>
    public bool HasSuccessor { get; init; } = true;

    public void Begin()
    {
        _call = node.Clients.Connect(this);
        RequestRecoveryOrders();
    }

    public void OnAnswer(ClientAnswer answer, bool isLast)
    {
        if (_hasEnded || answer is not TransactionTold response) return;
        foreach (var order in response.Orders) _orders.Enqueue(order);
        if (_orders.Count == 0) OnEnded();
        else workload.WakeAfterThinkTime(this, random);
    }

    public void OnWake()
    {
        if (_hasEnded) return;
        // Do not crash once the workload's time is over and only recovery goes on (IsSettling). Clients that always
        // crash within 30 steps would never finish a longer list of branches.
        var shouldCrash = _stepsUntilCrash == 0 && !workload.IsSettling;
        _stepsUntilCrash--;
        if (shouldCrash || !node.IsRunning)
        {
            OnEnded();
            return;
        }

        _reports.Add(store.Execute(_orders.Dequeue(), random));
        if (_orders.Count > 0) workload.WakeAfterThinkTime(this, random);
        else RequestRecoveryOrders();
    }

    public void OnEnded()
    {
        if (_hasEnded) return;
        _hasEnded = true;
        node.Clients.Disconnect(_call);
        if (HasSuccessor) workload.StartReplacementClient(random);
    }

    /// <summary>Sends the node the results so far and the branches that are still prepared, in a new call.</summary>
    private void RequestRecoveryOrders()
    {
        _call = _call with { Number = _call.Number + 1 };
        var prepared =
            store.PreparedBranches.Select(branch => new BranchReport(store.Name, branch, BranchState.Prepared));
        node.Schedule(delay: 0, NodeInput.Command, number: 0, new RecoverBranches(
            store.Name, [.. _reports.Concat(prepared).Take(TransactionLimits.Branches)]) { Call = _call });
        _reports.Clear();
    }
}
