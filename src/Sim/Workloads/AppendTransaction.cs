using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// One transaction of an <see cref="AppendWorkload"/>. It reads from each store in turn, and reports its branches (one
/// per store) to the cluster's transaction monitor. The monitor runs the two-phase commit: it answers with orders to
/// prepare, commit or roll back the branches. The client executes those and reports the results, until no orders are
/// left. It takes one step each time it wakes, and may die before any step.
/// </summary>
internal sealed class AppendTransaction(
    AppendWorkload workload,
    SimNode node,
    RandomSource random,
    string valueToAppend,
    IReadOnlyList<AppendTransactionPart> parts) : ITimedClient
{
    private readonly Queue<BranchOrder> _orders = [];
    private readonly List<BranchReport> _reports = [];

    // The client dies after a random number of steps, unless its transaction ends first.
    private long _stepsUntilDeath = random.Below(50);

    // The call that began the transaction. Each report of branches is a further call, with the next number.
    private ClientCall _call;
    private ulong _lastCallNumber;
    private string _transactionId = "";
    private bool _isOver;

    public void Begin()
    {
        _call = node.Clients.Connect(this);
        _lastCallNumber = _call.Number;
        var timeout = TimeSpan.FromMilliseconds(random.Between(1000, 20_000));
        node.Schedule(delay: 0, NodeInput.Command, number: 0, new BeginTransaction(timeout, Text: "") { Call = _call });
    }

    public void OnAnswer(ClientAnswer answer, bool isLast)
    {
        if (_isOver || answer is not TransactionTold response) return;
        // The first answer only assigns the transaction's id.
        if (_transactionId == "" && response.Id != "")
        {
            _transactionId = response.Id;
            workload.WakeAfterThinkTime(this, random);
            return;
        }

        // An empty id means that the transaction never began, so there is no outcome to record.
        if (_transactionId != "") workload.RecordOutcome(valueToAppend, response.Outcome);
        foreach (var order in response.Orders) _orders.Enqueue(order);
        if (_orders.Count == 0) OnEnded();
        else workload.WakeAfterThinkTime(this, random);
    }

    public void OnWake()
    {
        if (_isOver) return;
        var shouldDie = _stepsUntilDeath == 0;
        _stepsUntilDeath--;
        if (shouldDie || !node.IsRunning) OnEnded();
        else if (parts.FirstOrDefault(part => !part.HasBeenRead) is { } unread) ReadPart(unread);
        else if (_orders.TryDequeue(out var order)) ExecuteBranchOrder(order);
        else SendBranchReports();
    }

    /// <summary>The client has ended, or its node has.</summary>
    public void OnEnded()
    {
        if (_isOver) return;
        _isOver = true;
        if (node.IsRunning) node.Schedule(delay: 0, NodeInput.Command, number: 0, new CallEnded(_call));
        node.Clients.Disconnect(_call);
        workload.StartReplacementClient(random);
    }

    /// <summary>
    /// Reads from one store. After the last store, it records the transaction in the workload's history, and queues the
    /// first report of each branch.
    /// </summary>
    private void ReadPart(AppendTransactionPart part) => new SimCall(part.Store, answer =>
    {
        if (answer is not StoreTold response)
        {
            OnEnded();
            return;
        }

        part.RecordReadResult(response);
        if (parts.All(each => each.HasBeenRead))
        {
            var reads = parts.SelectMany(each => each.Reads).ToDictionary();
            workload.RecordTransaction(
                new ListTransaction(valueToAppend, reads, [.. parts.SelectMany(each => each.Appends)]));
            // Worked means that the branch has done its work, and is ready to be prepared.
            _reports.AddRange(parts.Select(each =>
                new BranchReport(
                    each.Name, $"{_transactionId}{TransactionEntries.Separator}{each.Name}", BranchState.Worked)));
        }

        workload.WakeAfterThinkTime(this, random);
    }).Send(part.ReadRequest);

    /// <summary>Sends one of the monitor's orders to its store, and queues the result for the next report.</summary>
    private void ExecuteBranchOrder(BranchOrder order)
    {
        var part = parts.Single(each => each.Name == order.Participant);

        // The store that was read is gone with its disk, so the client gives up.
        if (part.IsDiskReplaced)
        {
            OnEnded();
            return;
        }

        ClientRequest request = order.Action is BranchAction.Prepare or BranchAction.CommitAtOnce
            ? part.CreatePrepareRequest(order.Branch, valueToAppend, order.Action == BranchAction.CommitAtOnce)
            : new EndBranch(order.Branch, order.Action == BranchAction.Commit);
        new SimCall(part.Store, answer =>
        {
            var state = (answer as BranchTold)?.State ?? BranchState.Unreachable;
            _reports.Add(new BranchReport(order.Participant, order.Branch, state));

            // Tell the simulator's checkers that the state which they observe has changed.
            workload.World.Truth.ChangedAspects |= Aspect.Operators;

            // Occasionally a client hangs long enough for a node to restart.
            var hangs = random.Below(20) == 0;
            workload.WakeAfterThinkTime(this, random, multiplier: hangs ? 50 : 1);
        }).Send(request);
    }

    private void SendBranchReports()
    {
        var call = _call with { Number = ++_lastCallNumber };
        node.Schedule(
            delay: 0, NodeInput.Command, number: 0, new ReportBranches(_call.Number, [.. _reports]) { Call = call });
        _reports.Clear();
    }
}
