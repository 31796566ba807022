using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// One transaction of an <see cref="AppendWorkload"/>. It reads from each store in turn, and then carries out the
/// commands of the transaction monitor. Its client may die before any of these steps.
/// </summary>
internal sealed class AppendTransaction(
    AppendWorkload workload,
    SimNode node,
    RandomSource random,
    string value,
    IReadOnlyList<AppendPart> parts) : IWorkingClient
{
    private readonly Queue<BranchOrder> _orders = [];
    private readonly List<BranchReport> _reports = [];
    private long _steps = random.Below(50);
    private ClientCall _call;
    private ulong _lastCall;
    private string _id = "";
    private bool _isOver;

    public void Begin()
    {
        _call = node.Clients.Connect(this);
        _lastCall = _call.Number;
        var timeout = TimeSpan.FromMilliseconds(random.Between(1000, 20_000));
        node.Schedule(delay: 0, NodeInput.Command, number: 0, new BeginTransaction(timeout, Text: "") { Call = _call });
    }

    public void OnAnswer(ClientAnswer answer, bool isLast)
    {
        if (_isOver || answer is not TransactionTold response) return;
        if (_id == "" && response.Id != "")
        {
            _id = response.Id;
            // Work schedules the next call of OnWake after a random time.
            workload.Work(this, random);
            return;
        }

        if (_id != "") workload.Ends(value, response.Outcome);
        foreach (var order in response.Orders) _orders.Enqueue(order);
        if (_orders.Count == 0) Ended();
        else workload.Work(this, random);
    }

    public void OnWake()
    {
        if (_isOver) return;
        var dies = _steps == 0;
        _steps--;
        if (dies || !node.IsRunning) Ended();
        else if (parts.FirstOrDefault(part => !part.IsRead) is { } unread) Read(unread);
        else if (_orders.TryDequeue(out var order)) CarryOut(order);
        else Report();
    }

    /// <summary>The client has ended, or its node has.</summary>
    public void Ended()
    {
        if (_isOver) return;
        _isOver = true;
        if (node.IsRunning) node.Schedule(delay: 0, NodeInput.Command, number: 0, new CallEnded(_call));
        node.Clients.Disconnect(_call);
        workload.BeginAnother(random);
    }

    private void Read(AppendPart part) => new SimCall(part.Store, answer =>
    {
        if (answer is not StoreTold response)
        {
            Ended();
            return;
        }

        part.Learn(response);
        if (parts.All(each => each.IsRead))
        {
            var reads = parts.SelectMany(each => each.Reads).ToDictionary();
            workload.Begins(new ListTransaction(value, reads, [.. parts.SelectMany(each => each.Appends)]));
            _reports.AddRange(parts.Select(each =>
                new BranchReport(each.Name, $"{_id}{TransactionEntries.Separator}{each.Name}", BranchState.Worked)));
        }

        workload.Work(this, random);
    }).Ask(part.Question);

    private void CarryOut(BranchOrder order)
    {
        var part = parts.Single(each => each.Name == order.Participant);
        if (part.IsGone)
        {
            Ended();
            return;
        }

        ClientRequest request = order.Action is BranchAction.Prepare or BranchAction.CommitAtOnce
            ? part.Prepare(order.Branch, value, order.Action == BranchAction.CommitAtOnce)
            : new EndBranch(order.Branch, order.Action == BranchAction.Commit);
        new SimCall(part.Store, answer =>
        {
            var state = (answer as BranchTold)?.State ?? BranchState.Unreachable;
            _reports.Add(new BranchReport(order.Participant, order.Branch, state));
            workload.World.Truth.Changed |= Aspect.Operators;
            // Occasionally a client hangs long enough for a node to restart.
            workload.Work(this, random, times: random.Below(20) == 0 ? 50 : 1);
        }).Ask(request);
    }

    private void Report()
    {
        var call = _call with { Number = ++_lastCall };
        node.Schedule(
            delay: 0, NodeInput.Command, number: 0, new ReportBranches(_call.Number, [.. _reports]) { Call = call });
        _reports.Clear();
    }
}
