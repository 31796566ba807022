using System.Threading.Channels;
using Ocf.Client;
using static Ocf.Client.SafLockMode;

namespace Ocf.Tests;

/// <summary>The lock service of the Service Availability Forum.</summary>
public sealed class SafLockTests : IDisposable
{
    private readonly LocalNode _local = new LocalNode().Start();

    public void Dispose() => _local.Dispose();

    [Fact]
    public async Task Each_lock_that_blocks_a_request_is_told_so()
    {
        Assert.Null(await new SafLockService(new Cluster(_local.Socket)).OpenAsync("disk", create: false));
        var (one, other) = (await OpenAsync(), await OpenAsync());
        using var told = new SemaphoreSlim(0);
        var readers = await Task.WhenAll(
            Enumerable.Range(0, 3).Select(_ => one.LockAsync(ProtectedRead, onWaiter: (_, _) => told.Release())));
        Assert.Equal(SafLockStatus.NotQueued, (await other.LockAsync(Exclusive, SafLockFlags.NoQueue)).Status);
        var writing = other.LockAsync(Exclusive);
        Assert.Equal(SafLockStatus.DuplicateExclusive, (await other.LockAsync(Exclusive)).Status);
        foreach (var _ in readers) Assert.True(await told.WaitAsync(TimeSpan.FromMinutes(2)));
        foreach (var reader in readers) await reader.DisposeAsync();
        await (await writing).DisposeAsync();
        Assert.Equal((SafLockStatus.Granted, 0), ((await other.LockAsync(Exclusive)).Status, told.CurrentCount));
        Assert.Equal(SafLockStatus.Deadlock, (await other.LockAsync(ProtectedRead)).Status);
    }

    [Fact]
    public async Task A_holder_hears_the_signal_of_each_waiter()
    {
        var signals = Channel.CreateUnbounded<(SafLockMode, ulong)>();
        var holder = await (await OpenAsync()).LockAsync(
            Exclusive, onWaiter: (mode, signal) => signals.Writer.TryWrite((mode, signal)));
        var (other, waiting) = (await OpenAsync(), new List<Task<SafLock>>());
        foreach (var signal in new[] { 7UL, ulong.MaxValue })
        {
            waiting.Add(other.LockAsync(ProtectedRead, waiterSignal: signal));
            var heard = await signals.Reader.ReadAsync().AsTask().WaitAsync(TimeSpan.FromSeconds(60));
            Assert.Equal((ProtectedRead, signal), heard);
        }

        await holder.DisposeAsync();
        Assert.All(await Task.WhenAll(waiting), each => Assert.Equal(SafLockStatus.Granted, each.Status));
    }

    [Fact]
    public async Task An_orphan_refuses_requests_until_it_is_purged()
    {
        var (one, other, third) = (await OpenAsync(), await OpenAsync(), await OpenAsync());
        await one.LockAsync(ProtectedRead, SafLockFlags.Orphan, (_, _) => one.DisposeAsync().AsTask());
        Assert.Equal(SafLockStatus.Orphaned, (await other.LockAsync(Exclusive)).Status);
        var reader = await third.LockAsync(ProtectedRead, SafLockFlags.Orphan);
        await other.PurgeAsync();
        Assert.Equal(SafLockStatus.NotQueued, (await other.LockAsync(Exclusive, SafLockFlags.NoQueue)).Status);
        await reader.DisposeAsync();
        Assert.Equal(SafLockStatus.Granted, (await other.LockAsync(Exclusive)).Status);
    }

    [Fact]
    public async Task A_resource_has_so_many_locks_and_no_more()
    {
        var resource = await OpenAsync();
        var all = await Task.WhenAll(
            Enumerable.Range(0, Locks.LockLimits.OnName + 1).Select(_ => resource.LockAsync(ProtectedRead)));
        Assert.Single(all, each => each.Status == SafLockStatus.NoMore);
    }

    private async Task<SafResource> OpenAsync() =>
        (await new SafLockService(new Cluster(_local.Socket)).OpenAsync("disk", create: true))!;
}
