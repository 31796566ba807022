using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A simulated client that recovers interrupted two-phase commits. A branch is the part of a transaction that runs in
/// one store, and a client that has died may leave its branches prepared but undecided.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>The client lists the prepared branches on the node <c>store</c>.</item>
/// <item>It reports them to its own node, which answers with orders to commit or roll back.</item>
/// <item>It carries out one order each time it wakes.</item>
/// <item>It reports the results, which may bring further orders. It ends when it gets none.</item>
/// </list>
/// </remarks>
internal sealed class AppendRecoveryClient(AppendWorkload workload, SimNode node, SimNode store, RandomSource random)
    : ITimerTarget
{
    private readonly Queue<BranchOrder> _pendingOrders = [];
    private readonly List<BranchReport> _completedOrderReports = [];

    public void Begin() => new SimCall(store, answer =>
    {
        // Ask for orders only if a branch is prepared, because each request costs a command of the replicated state.
        // If a branch was committed and that was never reported, no harm is done.
        if (answer is BranchesTold { Branches: { Count: > 0 } branches })
            RequestRecoveryOrders(branches.Select(branch => CreateReport(branch, BranchState.Prepared)));
        else End();
    }).Send(new ListBranches());

    public void OnWake()
    {
        if (!_pendingOrders.TryDequeue(out var order))
        {
            // All orders have been carried out, so report their results.
            RequestRecoveryOrders(_completedOrderReports);
            _completedOrderReports.Clear();
            return;
        }

        new SimCall(store, answer =>
        {
            if (answer is BranchTold response) _completedOrderReports.Add(CreateReport(order.Branch, response.State));
            // Make the checkers that watch clients and operators run again.
            workload.World.Truth.ChangedAspects |= Aspect.Operators;
            workload.WakeAfterThinkTime(this, random);
        }).Send(new EndBranch(order.Branch, order.Action == BranchAction.Commit));
    }

    private void RequestRecoveryOrders(IEnumerable<BranchReport> reports)
    {
        var recover = new RecoverBranches(
            AppendWorkload.GetStoreName(store), [.. reports.Take(TransactionLimits.Branches)]);
        new SimCall(node, answer =>
        {
            if (answer is TransactionTold { Orders: { Count: > 0 } orders })
            {
                foreach (var order in orders) _pendingOrders.Enqueue(order);
                workload.WakeAfterThinkTime(this, random);
            }
            else
            {
                End();
            }
        }).Send(recover);
    }

    private BranchReport CreateReport(string branch, BranchState state) =>
        new(AppendWorkload.GetStoreName(store), branch, state);

    private void End() => workload.StartReplacementClient(random);
}
