using Medallion.Threading;
using Ocf.Client.DistributedLock;

internal static class Provider
{
    public static async Task LocksExcludeAcrossNodes()
    {
        OcfDistributedSynchronizationProvider one = new(Nodes.At(1).Locks), other = new(Nodes.At(2).Locks);
        foreach (var name in new[] { "x", "", "a\0b", new string('é', 500) })
        {
            var held = one.AcquireLock(name, TimeSpan.MaxValue);
            Assert.Null(other.TryAcquireLock(name));
            Assert.Throws<TimeoutException>(() => other.AcquireReadLock(name, TimeSpan.FromMilliseconds(50)));
            using var stop = new CancellationTokenSource(50);
            Assert.ThrowsAny<OperationCanceledException>(() => other.AcquireLock(name, null, stop.Token));
            other.AcquireLock(name + "2").Dispose();
            var lost = held.HandleLostToken;
            held.Dispose();
            Assert.False(lost.IsCancellationRequested);
            Assert.Throws<ObjectDisposedException>(() => held.HandleLostToken);
            await using var next = Assert.IsType<OcfDistributedLockHandle>(await other.TryAcquireLockAsync(name));
            Assert.True(next.FencingToken > ((OcfDistributedLockHandle)held).FencingToken);
        }

        using (one.AcquireSemaphore("#", 2))
        using (await other.AcquireSemaphoreAsync("#", 2))
            Assert.Null(one.TryAcquireSemaphore("#", 2));
        foreach (var seconds in new[] { -2, int.MaxValue })
            Assert.Throws<ArgumentOutOfRangeException>(
                () => one.AcquireLockAsync("x", TimeSpan.FromSeconds(seconds)).IsCompleted);
        await Task.Run(() => { one.AcquireLock("forgotten"); });
        while (other.TryAcquireLock("forgotten", TimeSpan.FromMilliseconds(100)) is null) GC.Collect();

        var upgradeable = await one.AcquireUpgradeableReadLockAsync("x");
        await using (await other.AcquireReadLockAsync("x"))
        await using (await one.AcquireReadLockAsync("x"))
        {
            Assert.Null(other.TryAcquireUpgradeableReadLock("x") ?? other.TryAcquireWriteLock("x"));
            Assert.False(upgradeable.TryUpgradeToWriteLock());
        }

        Assert.True(upgradeable.TryUpgradeToWriteLock());
        Assert.Throws<InvalidOperationException>(() => upgradeable.UpgradeToWriteLock());
        Assert.Null(other.TryAcquireReadLock("x"));
        await Nodes.SignalAsync("KILL");
        await Nodes.UntilAsync(upgradeable.HandleLostToken);
        await upgradeable.DisposeAsync();
    }
}
