using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Tests.Groups;

/// <summary>
/// A client on a node of a <see cref="MiniCluster"/> that runs a transaction, or looks after a store.
/// </summary>
internal sealed class TransactionUser(MiniCluster cluster, int node, params TestStore[] stores)
{
    private readonly ulong _session = StateClients.NextCall().Session;
    private ulong _last;

    private MiniNode Node => cluster.Nodes[node];

    /// <summary>What the newest request was answered; null while it was not.</summary>
    public TransactionTold? Told =>
        Node.Answers.FindLast(each => each.Call == new ClientCall(_session, _last))?.Answer as TransactionTold;

    public string Id { get; private set; } = "";

    public TransactionUser Begin(int seconds = 60, string quorumOf = "")
    {
        Ask(new BeginTransaction(TimeSpan.FromSeconds(seconds), "test", quorumOf));
        cluster.RunSeconds(1);
        Id = Told?.Id ?? "";
        return this;
    }

    public void End() => Node.Raise(new CallEnded(new ClientCall(_session, 1), HasDied: true));

    /// <summary>Reports a state of all branches, and gives the orders.</summary>
    public IReadOnlyList<BranchAction> Report(BranchState state) =>
        Report([.. stores.Select(store => new BranchReport(store.Name, BranchIn(store), state))]);

    /// <summary>Does what was ordered, and reports that.</summary>
    public IReadOnlyList<BranchAction> Obey() => Report(Done());

    /// <summary>Runs the transaction to its end, or to that of its node.</summary>
    public TransactionOutcome? Commit()
    {
        Report(BranchState.Worked);
        while (Told is { Orders.Count: > 0 }) Obey();
        return Told?.Outcome;
    }

    /// <summary>Asks what is to be done in the stores, until it is nothing.</summary>
    public void Recover()
    {
        foreach (var store in stores)
        {
            BranchReport[] done = [];
            do
            {
                var found = store.Prepared.Select(each => new BranchReport(store.Name, each, BranchState.Prepared));
                Ask(new RecoverBranches(store.Name, [.. done, .. found]));
                cluster.RunSeconds(1);
                done = Done();
            }
            while (done.Length > 0);
        }
    }

    private string BranchIn(TestStore store) => $"{Id}/{store.Name}";

    private BranchReport[] Done() =>
    [
        .. from order in Told?.Orders ?? []
           select stores.Single(store => store.Name == order.Participant).CarryOut(order),
    ];

    private IReadOnlyList<BranchAction> Report(BranchReport[] branches)
    {
        Ask(new ReportBranches(1, branches));
        cluster.RunSeconds(1);
        return [.. Told?.Orders.Select(order => order.Action) ?? []];
    }

    private void Ask(ClientRequest request) => Node.Raise(request with { Call = new ClientCall(_session, ++_last) });
}
