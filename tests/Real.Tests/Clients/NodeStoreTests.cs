using Ocf.Client;

namespace Ocf.Tests;

/// <summary>The store of a real node, and the branches that are prepared there.</summary>
public sealed class NodeStoreTests : IDisposable
{
    private readonly LocalNode _local = new LocalNode().Start();

    private ClusterTransactions Transactions => new Cluster(_local.Socket).Transactions;

    public void Dispose() => _local.Dispose();

    [Fact]
    public async Task A_transaction_that_names_a_group_commits_only_with_its_quorum()
    {
        var store = await Transactions.OpenNodeStoreAsync();
        var refused = await Assert.ThrowsAsync<TransactionRolledBackException>(CommitAsync);
        Assert.Contains("its group has no quorum", refused.Message);
        await using var group = await new Cluster(_local.Socket).JoinVotingAsync("g");
        await CommitAsync();

        async Task CommitAsync()
        {
            await using var transaction = await Transactions.WithQuorumOf("g").BeginAsync();
            var branch = await transaction.OpenAsync(store);
            Assert.Null(await branch.GetAsync("alice"));
            branch.Set("alice", "10");
            await transaction.CommitAsync();
        }
    }

    [Fact]
    public async Task What_is_committed_outlives_the_node()
    {
        var store = await Transactions.OpenNodeStoreAsync();
        await using (var transaction = await Transactions.BeginAsync())
        {
            var branch = await transaction.OpenAsync(store);
            Assert.Null(await branch.GetAsync("alice"));
            branch.Set("alice", "10");
            branch.Set("bob", "20");
            await transaction.CommitAsync();
        }

        Restart();
        await using var next = await Transactions.BeginAsync();
        var later = await next.OpenAsync(store);
        Assert.Equal(("10", "20"), (await later.GetAsync("alice"), await later.GetAsync("bob")));
    }

    [Fact]
    public async Task What_another_transaction_has_changed_meanwhile_is_not_overwritten()
    {
        var store = await Transactions.OpenNodeStoreAsync();
        await using var slow = await Transactions.BeginAsync();
        var old = await slow.OpenAsync(store);
        await old.GetAsync("alice");
        await using (var quick = await Transactions.BeginAsync())
        {
            (await quick.OpenAsync(store)).Set("alice", "1");
            await quick.CommitAsync();
        }

        old.Set("alice", "2");
        await Assert.ThrowsAsync<TransactionRolledBackException>(() => slow.CommitAsync());
        Assert.Equal("1", await ReadAsync(store, "alice"));
    }

    [Fact]
    public async Task A_commit_that_is_repeated_after_a_crash_is_done_once()
    {
        var store = await Transactions.OpenNodeStoreAsync();
        // A transaction begins only in a view, and the store takes branches from then on.
        Assert.Null(await ReadAsync(store, "alice"));
        var first = (NodeStoreBranch)await store.BeginAsync("same name", default);
        var second = (NodeStoreBranch)await store.BeginAsync("same name", default);
        first.Set("alice", "1");
        second.Set("alice", "2");
        await first.CommitAtOnceAsync(default);
        await second.CommitAtOnceAsync(default);
        Restart();
        Assert.Equal("2", await ReadAsync(store, "alice"));
        await first.CommitAtOnceAsync(default);
        Assert.Equal("2", await ReadAsync(store, "alice"));
    }

    /// <summary>The program has died, and the cluster knows of no decision.</summary>
    [Fact]
    public async Task A_branch_that_is_prepared_outlives_the_node_and_is_ended_by_any_client()
    {
        var store = await Transactions.OpenNodeStoreAsync();
        await using (var transaction = await Transactions.BeginAsync())
        {
            var branch = await transaction.OpenAsync(store);
            branch.Set("alice", "1");
            Assert.Equal(BranchVote.Prepared, await branch.PrepareAsync(default));
        }

        Restart();
        Assert.Single(await store.ListPreparedAsync(default));
        await using (await Transactions.BeginAsync())
            Assert.Equal(1, await Transactions.RecoverAsync(store));
        Assert.Empty(await store.ListPreparedAsync(default));
        Assert.Null(await ReadAsync(store, "alice"));
    }

    private async Task<string?> ReadAsync(NodeStore store, string key)
    {
        await using var transaction = await Transactions.BeginAsync();
        return await (await transaction.OpenAsync(store)).GetAsync(key);
    }

    private void Restart()
    {
        _local.Crash();
        _local.Start();
    }
}
