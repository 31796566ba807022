using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A recovery client. It resolves the branches that other clients left prepared in a store, until none is left or it
/// dies.
/// </summary>
internal sealed class StoreKeeper(TransactionWorkload workload, SimNode node, RandomSource random, SimStore store)
    : IWorkingClient
{
    private readonly Queue<BranchOrder> _orders = [];
    private readonly List<BranchReport> _reports = [];
    private long _steps = random.Below(30);
    private ClientCall _call;
    private bool _isOver;

    /// <summary>Whether the workload starts another client when this one ends.</summary>
    public bool HasSuccessor { get; init; } = true;

    public void Begin()
    {
        _call = node.Clients.Connect(this);
        Ask();
    }

    public void OnAnswer(ClientAnswer answer, bool isLast)
    {
        if (_isOver || answer is not TransactionTold response) return;
        foreach (var order in response.Orders) _orders.Enqueue(order);
        if (_orders.Count == 0) Ended();
        else workload.Work(this, random);
    }

    public void OnWake()
    {
        if (_isOver) return;
        // Do not die while settling: clients that always die within 30 steps would never finish a longer list of
        // branches.
        var dies = _steps == 0 && !workload.IsSettling;
        _steps--;
        if (dies || !node.IsRunning)
        {
            Ended();
            return;
        }

        _reports.Add(store.CarryOut(_orders.Dequeue(), random));
        if (_orders.Count > 0) workload.Work(this, random);
        else Ask();
    }

    public void Ended()
    {
        if (_isOver) return;
        _isOver = true;
        node.Clients.Disconnect(_call);
        if (HasSuccessor) workload.BeginAnother(random);
    }

    private void Ask()
    {
        _call = _call with { Number = _call.Number + 1 };
        var found = store.Prepared.Select(branch => new BranchReport(store.Name, branch, BranchState.Prepared));
        node.Schedule(delay: 0, NodeInput.Command, number: 0, new RecoverBranches(
            store.Name, [.. _reports.Concat(found).Take(TransactionLimits.Branches)]) { Call = _call });
        _reports.Clear();
    }
}
