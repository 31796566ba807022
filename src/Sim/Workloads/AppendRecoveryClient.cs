using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A recovery client. It finds the branches that other clients left prepared in a node's store, and commits or rolls
/// them back as its own node instructs.
/// </summary>
internal sealed class AppendRecoveryClient(AppendWorkload workload, SimNode node, SimNode store, RandomSource random)
    : ITimerTarget
{
    private readonly Queue<BranchOrder> _orders = [];
    private readonly List<BranchReport> _reports = [];

    public void Begin() => new SimCall(store, answer =>
    {
        // Ask only if branches are prepared. An unreported commit is harmless, and each query is a command of the
        // replicated state.
        if (answer is BranchesTold { Branches: { Count: > 0 } branches })
            RequestRecoveryOrders(branches.Select(branch => CreateReport(branch, BranchState.Prepared)));
        else End();
    }).Send(new ListBranches());

    public void OnWake()
    {
        if (!_orders.TryDequeue(out var order))
        {
            RequestRecoveryOrders(_reports);
            _reports.Clear();
            return;
        }

        new SimCall(store, answer =>
        {
            if (answer is BranchTold response) _reports.Add(CreateReport(order.Branch, response.State));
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
                foreach (var order in orders) _orders.Enqueue(order);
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
