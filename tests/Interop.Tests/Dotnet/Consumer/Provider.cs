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
            Assert.Equal(lost, held.HandleLostToken);
            await using var next = Assert.IsType<OcfDistributedLockHandle>(await other.TryAcquireLockAsync(name));
            Assert.True(next.FencingToken > ((OcfDistributedLockHandle)held).FencingToken);
        }

        using (one.AcquireSemaphore("#", 2))
        using (await other.AcquireSemaphoreAsync("#", 2))
            Assert.Null(one.TryAcquireSemaphore("#", 2));
        OnlyStrictChecksThrow(one);
        await ForgottenHandlesKeepTheirLocksAsync(other);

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

    private static void OnlyStrictChecksThrow(OcfDistributedSynchronizationProvider usual)
    {
        var strict = new OcfDistributedSynchronizationProvider(Nodes.At(1).Locks) { StrictChecks = true };
        var year = TimeSpan.FromDays(365);
        usual.AcquireLock("x", year).Dispose();
        Assert.Throws<ArgumentOutOfRangeException>(() => usual.AcquireLockAsync("x", -year).IsCompleted);
        Assert.Throws<ArgumentOutOfRangeException>(() => strict.AcquireLockAsync("x", year).IsCompleted);
        var handle = strict.AcquireLock("x");
        handle.Dispose();
        Assert.Throws<ObjectDisposedException>(() => handle.HandleLostToken);
    }

    private static async Task ForgottenHandlesKeepTheirLocksAsync(OcfDistributedSynchronizationProvider other)
    {
        await Task.Run(() =>
        {
            var usual = new OcfDistributedSynchronizationProvider(Nodes.At(1).Locks);
            usual.AcquireLock("kept");
            usual.AcquireSemaphore("kept", 1);
            new OcfDistributedSynchronizationProvider(Nodes.At(1).Locks) { ReleaseOnCollection = true }
                .AcquireLock("freed");
        });
        while (other.TryAcquireLock("freed", TimeSpan.FromMilliseconds(100)) is null) GC.Collect();
        GC.Collect();
        GC.WaitForPendingFinalizers();
        Assert.Null(other.TryAcquireLock("kept", TimeSpan.FromSeconds(1)) ?? other.TryAcquireSemaphore("kept", 1));
    }
}
