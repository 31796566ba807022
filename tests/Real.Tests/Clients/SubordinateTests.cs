using Ocf.Client;

namespace Ocf.Tests;

/// <summary>A transaction of a cluster is a branch of a superior transaction.</summary>
public sealed class SubordinateTests : IDisposable
{
    private readonly LocalNode _local = new LocalNode().Start();

    private ClusterTransactions Transactions => new Cluster(_local.Socket).Transactions;

    public void Dispose() => _local.Dispose();

    /// <summary>The root is another cluster. Below it are two levels in this one.</summary>
    [Theory]
    [InlineData(XaCode.Ok, XaCode.Ok, "1")]
    [InlineData(XaCode.RolledBack, XaCode.Ok, null)]
    [InlineData(XaCode.Ok, XaCode.RolledBack, null)]
    public async Task A_tree_commits_only_if_all_its_leaves_can(XaCode above, XaCode below, string? value)
    {
        using var other = new LocalNode().Start();
        var top = new ScriptedResource("prepare", above);
        await using (var root = await new Cluster(other.Socket).Transactions.BeginAsync())
        {
            await root.OpenAsync(top.As("top"));
            var middle = await root.OpenAsync(Transactions.AsStore("site"));
            await middle.OpenAsync(new ScriptedResource("prepare", below).As("middle"));
            await WriteAsync(await middle.OpenAsync(Transactions.AsStore("inner")), "alice");
            await Assert.ThrowsAsync<InvalidOperationException>(() => middle.CommitAsync());
            if (value is null) await Assert.ThrowsAsync<TransactionRolledBackException>(() => root.CommitAsync());
            else await root.CommitAsync();
        }

        Assert.Equal((value, value is not null), (await ReadAsync("alice"), top.Calls.Contains("commit")));
        Assert.Empty(await (await Transactions.OpenNodeStoreAsync()).ListPreparedAsync(default));
        Assert.DoesNotContain(await Transactions.ListAsync(), each => each.Progress != TransactionProgress.Open);
    }

    /// <summary>The program is gone after its vote. An administrator may decide first.</summary>
    [Fact]
    public async Task A_prepared_subordinate_waits_for_its_superior()
    {
        var (site, store) = (Transactions.AsStore("site"), await Transactions.OpenNodeStoreAsync());
        foreach (var forced in new bool?[] { null, true, false })
        foreach (var isCommit in new[] { true, false })
        {
            var name = $"{forced}-{isCommit}";
            var branch = await site.BeginAsync(name);
            var id = branch.Transaction.Id;
            await WriteAsync(branch.Transaction, name);
            Assert.Equal(BranchVote.Prepared, await branch.PrepareAsync(default));
            await branch.DisposeAsync();
            Assert.Equal(0, await Transactions.RecoverAsync(store));
            Assert.False(await Transactions.ResolveAsync(id));
            if (forced is { } byHand) Assert.True(await Transactions.ForceAsync(id, byHand));
            Assert.Equal([name], await site.ListPreparedAsync(default));
            for (var again = 0; again < 2; again++)
                Assert.Equal(
                    forced != !isCommit,
                    await (isCommit ? site.CommitAsync(name, default) : site.RollbackAsync(name, default)));
            Assert.Equal(1, await Transactions.RecoverAsync(store));
            Assert.Equal(forced ?? isCommit ? "1" : null, await ReadAsync(name));
            Assert.Equal(forced == !isCommit, await Transactions.ResolveAsync(id));
        }
    }

    private async Task WriteAsync(ClusterTransaction transaction, string key) =>
        (await transaction.OpenAsync(await Transactions.OpenNodeStoreAsync())).Set(key, "1");

    private async Task<string?> ReadAsync(string key)
    {
        await using var transaction = await Transactions.BeginAsync();
        return await (await transaction.OpenAsync(await Transactions.OpenNodeStoreAsync())).GetAsync(key);
    }
}
