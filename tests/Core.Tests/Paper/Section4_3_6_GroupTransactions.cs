using Ocf.Groups;
using Ocf.Tests.Groups;

namespace Ocf.Tests.Paper;

/// <summary>Paper 4.3.6: "distributed transactions with two-phase commit".</summary>
public sealed class Section4_3_6_GroupTransactions
{
    private readonly MiniCluster _cluster = new MiniCluster(3).BootAll();
    private readonly TestStore _orders = new("orders");
    private readonly TestStore _stock = new("stock");

    public Section4_3_6_GroupTransactions() => _cluster.RunSeconds(10);

    /// <summary>Nothing is committed before all have prepared, and nothing is left in the state.</summary>
    [Fact]
    public void A_transaction_commits_in_two_phases()
    {
        var user = Begun(0);
        Assert.Equal([BranchAction.Prepare, BranchAction.Prepare], user.Report(BranchState.Worked));
        Assert.Equal([BranchAction.Commit, BranchAction.Commit], user.Obey());
        Assert.Equal(2, Entries(TransactionEntries.CommitPrefix));
        Assert.Empty(user.Obey());
        Assert.Equal(TransactionOutcome.Committed, user.Told?.Outcome);
        AssertClean(1);
    }

    /// <summary>What changes nothing has no second phase, and a single store needs no first one.</summary>
    [Fact]
    public void A_store_that_only_reads_hears_of_no_decision()
    {
        _stock.Vote = BranchState.ReadOnly;
        var user = Begun(0);
        user.Report(BranchState.Worked);
        Assert.Equal([BranchAction.Commit], user.Obey());
        Assert.Empty(user.Obey());
        var single = new TransactionUser(_cluster, 1, _orders).Begin();
        Assert.Equal([BranchAction.CommitAtOnce], single.Report(BranchState.Worked));
        Assert.Empty(single.Obey());
        Assert.Equal(TransactionOutcome.Committed, single.Told?.Outcome);
        AssertClean(2);
    }

    [Fact]
    public void One_store_that_refuses_rolls_all_back()
    {
        _stock.Vote = BranchState.Refused;
        Assert.Equal(TransactionOutcome.RolledBack, Begun(0).Commit());
        AssertClean(0);
    }

    /// <summary>A client that comes too late hears that all is rolled back.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_transaction_that_takes_too_long_is_rolled_back(bool isPrepared)
    {
        var user = new TransactionUser(_cluster, 0, _orders, _stock).Begin(seconds: 5);
        if (isPrepared) user.Report(BranchState.Worked);
        _cluster.RunSeconds(10);
        var orders = isPrepared ? user.Obey() : user.Report(BranchState.Worked);
        Assert.Equal([BranchAction.Rollback, BranchAction.Rollback], orders);
        Assert.Empty(user.Obey());
        Assert.Equal(TransactionOutcome.TimedOut, user.Told?.Outcome);
        AssertClean(0);
    }

    /// <summary>A report that does not follow from the orders changes nothing.</summary>
    [Fact]
    public void Reports_come_in_their_order()
    {
        var user = Begun(0);
        user.Report(BranchState.Prepared);
        Assert.Equal(TransactionOutcome.Invalid, user.Told?.Outcome);
        Assert.Equal(TransactionOutcome.Committed, user.Commit());
        AssertClean(1);
    }

    /// <summary>Open transactions and the branches of others are left alone.</summary>
    [Fact]
    public void A_look_at_a_store_touches_only_what_was_left_behind()
    {
        var open = Begun(0);
        open.Report(BranchState.Worked);
        var votes = open.Told?.Orders.Select(_orders.CarryOut).Count();
        Assert.Equal(2, votes);
        _orders.Prepared.UnionWith(["backup", "ocf-other-0.1.1/orders"]);
        var all = _orders.Prepared.ToArray();
        new TransactionUser(_cluster, 1, _orders).Recover();
        Assert.Equal(all, _orders.Prepared);
        open.End();
        _cluster.RunSeconds(1);
        new TransactionUser(_cluster, 1, _orders).Recover();
        Assert.Equal(["backup", "ocf-other-0.1.1/orders"], _orders.Prepared);
    }

    /// <summary>What a store has ended by itself is told, and remembered.</summary>
    [Fact]
    public void A_contradiction_is_kept()
    {
        var user = Begun(0);
        user.Report(BranchState.Worked);
        user.Obey();
        user.Report(BranchState.Contradicted);
        Assert.Equal(TransactionOutcome.Mixed, user.Told?.Outcome);
        Assert.Equal(0, Entries(TransactionEntries.CommitPrefix));
        Assert.Equal(2, Entries(TransactionEntries.ContradictedPrefix));
    }

    /// <summary>A contradiction that is told before most nodes have it would be lost with this node.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_contradiction_is_told_once_it_is_agreed_or_the_timeout_is_over(bool isSingle)
    {
        var user = isSingle ? new TransactionUser(_cluster, 0, _orders).Begin() : Begun(0);
        user.Report(BranchState.Worked);
        if (!isSingle) user.Obey();
        _cluster.Isolate(0);
        user.Report(BranchState.Contradicted);
        Assert.Null(user.Told);
        _cluster.RunSeconds(60);
        Assert.Equal(TransactionOutcome.Mixed, user.Told?.Outcome);
    }

    /// <summary>The decision would count as a repetition: it would be told, and not written.</summary>
    [Fact]
    public void No_client_can_use_the_key_by_which_a_decision_is_made_once()
    {
        var user = Begun(0);
        var once = TransactionEntries.GetOpenKey(user.Id.Split('-')[^1]);
        new TestClient(_cluster, 1).Ask(new ChangeState([], [new StateWrite("k", "")], once, TimeSpan.FromSeconds(1)));
        user.Report(BranchState.Worked);
        Assert.Equal([BranchAction.Commit, BranchAction.Commit], user.Obey());
        Assert.Equal(2, Entries(TransactionEntries.CommitPrefix));
    }

    /// <summary>Each node dies after each of its effects, while one of them commits.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void Whenever_a_node_dies_the_transaction_ends_in_the_same_way_everywhere(int victim)
    {
        var outcomes = new HashSet<int>();
        for (var i = 1; i <= 60; i++)
        {
            var cluster = new MiniCluster(3).BootAll();
            cluster.RunSeconds(10);
            TestStore[] stores = [new("a"), new("b")];
            var user = new TransactionUser(cluster, 0, stores);
            cluster.Nodes[victim].CrashAfterEffect(cluster.Nodes[victim].Effects + i * 3, () => { });
            var outcome = user.Begin().Commit();
            cluster.RunSeconds(10);
            new TransactionUser(cluster, (victim + 1) % 3, stores).Recover();
            Assert.All(stores, store => Assert.Empty(store.Prepared));
            Assert.Equal(stores[0].Committed.Count, stores[1].Committed.Count);
            if (outcome is TransactionOutcome.Committed) Assert.Single(stores[0].Committed);
            outcomes.Add(stores[0].Committed.Count);
        }

        if (victim == 0) Assert.Equal(2, outcomes.Count);
    }

    private TransactionUser Begun(int node) => new TransactionUser(_cluster, node, _orders, _stock).Begin();

    private int Entries(string prefix) => _cluster.Nodes[2].Read(prefix).Split(' ').Count(text => text != "");

    private void AssertClean(int committed)
    {
        Assert.Equal(0, Entries(TransactionEntries.CommitPrefix) + Entries(TransactionEntries.OpenPrefix));
        Assert.Empty(_orders.Prepared.Concat(_stock.Prepared));
        Assert.Equal(committed, _orders.Committed.Count);
    }
}
