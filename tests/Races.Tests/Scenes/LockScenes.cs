using Ocf.Client;
using Ocf.Locks;

namespace Ocf.Tests;

/// <summary>Locks: none leaks, and each is free when its disposal ends.</summary>
internal static class LockScenes
{
    private const string Name = "disk";

    public static Scene[] All =>
    [
        new("lock: cancel against grant", CancelAgainstGrantAsync, "granted", "cancelled"),
        new("lock: cancel against conversion", CancelAgainstConversionAsync, "converted", "cancelled"),
        new("lock: dispose against loss", DisposeAgainstLossAsync, "lost first", "disposed first"),
        new("lock: two disposals", TwoDisposalsAsync),
        new("lock: dispose against child", DisposeAgainstChildAsync, "child first", "disposed first"),
        new("lock: acquire against idle close", AcquireAgainstIdleCloseAsync),
        new("lock: frozen node", FrozenNodeAsync, "lost", "kept"),
    ];

    private static async Task CancelAgainstGrantAsync(Stage stage)
    {
        var (locks, cancel) = (stage.NewClient().Locks, new CancellationTokenSource());
        var first = stage.Choose(2) == 0 ? await locks.AcquireAsync(Name) : null;
        await stage.Together(
            stage.Sometime(async () => await (first?.DisposeAsync() ?? default)),
            stage.Cancels(cancel),
            async () =>
            {
                try
                {
                    await using var hold = await locks.AcquireAsync(Name, cancellation: cancel.Token);
                    stage.Check(first?.Lost.IsCancellationRequested != false, "two clients have the lock");
                    stage.Saw("granted");
                }
                catch (OperationCanceledException)
                {
                    stage.Saw("cancelled");
                }
            });
        stage.Check(await CanTakeAsync(locks), "the lock has leaked");
    }

    private static async Task CancelAgainstConversionAsync(Stage stage)
    {
        var (locks, cancel) = (stage.NewClient().Locks, new CancellationTokenSource());
        await using var hold = await locks.AcquireAsync(Name, LockMode.ProtectedRead);
        var reader = await locks.AcquireAsync(Name, LockMode.ProtectedRead);
        var isConverted = false;
        await stage.Together(
            stage.Sometime(async () => await reader.DisposeAsync()),
            stage.Cancels(cancel),
            async () =>
            {
                try
                {
                    isConverted = await hold.ConvertAsync(LockMode.Exclusive, cancellation: cancel.Token);
                    stage.Saw(isConverted ? "converted" : "refused");
                }
                catch (OperationCanceledException)
                {
                    stage.Saw("cancelled");
                }
            });
        stage.Check(hold.Mode == LockMode.Exclusive == isConverted, "the lock shows another mode than the call");
        stage.Check(await CanTakeAsync(locks, LockMode.ProtectedRead) != isConverted, "the node has another mode");
    }

    private static async Task DisposeAgainstLossAsync(Stage stage)
    {
        var locks = stage.NewClient().Locks;
        var hold = await locks.AcquireAsync(Name);
        await stage.Together(
            stage.LosesNode(),
            stage.Sometime(async () =>
            {
                stage.Saw(hold.Lost.IsCancellationRequested ? "lost first" : "disposed first");
                await hold.DisposeAsync();
                stage.Check(hold.Lost.IsCancellationRequested, "a disposed lock is not lost");
            }),
            stage.Sometime(async () => await (await locks.AcquireAsync("other")).DisposeAsync()));
        await (await locks.AcquireAsync(Name)).DisposeAsync();
    }

    /// <summary>As when a supervisor releases the lock of a worker, whose own <c>await using</c> then ends.</summary>
    private static async Task TwoDisposalsAsync(Stage stage)
    {
        var (hold, others) = (await stage.NewClient().Locks.AcquireAsync(Name), stage.NewClient().Locks);
        await stage.Together(DisposeAsync, stage.Sometime(DisposeAsync));

        async Task DisposeAsync()
        {
            await hold.DisposeAsync();
            stage.Check(await CanTakeAsync(others, LockMode.ProtectedRead), "the lock is held after its disposal");
        }
    }

    /// <summary>The node refuses to release a lock alone that has just got a child.</summary>
    private static async Task DisposeAgainstChildAsync(Stage stage)
    {
        var (locks, others) = (stage.NewClient().Locks, stage.NewClient().Locks);
        var hold = await locks.AcquireAsync(Name);
        await stage.Together(
            stage.Sometime(async () =>
            {
                await hold.DisposeAsync();
                stage.Check(await CanTakeAsync(others), "the lock is held after its disposal");
            }),
            stage.Sometime(async () =>
            {
                try
                {
                    await locks.AcquireAsync("child", options: hold.AsParent());
                    stage.Saw("child first");
                }
                catch (Exception gone) when (gone is RequestRefusedException or NodeUnavailableException)
                {
                    stage.Saw("disposed first");
                }
            }));
    }

    private static async Task AcquireAgainstIdleCloseAsync(Stage stage)
    {
        var (locks, closing) = (stage.NewClient().Locks, Task.Delay(2000));
        await CanTakeAsync(locks);
        await closing;
        await stage.Together(TakeAsync, stage.Sometime(TakeAsync));

        async Task TakeAsync() => stage.Check(await CanTakeAsync(locks, LockMode.ProtectedRead), "a free lock is busy");
    }

    /// <summary>The node runs again at about the time when the client gives it up.</summary>
    private static async Task FrozenNodeAsync(Stage stage)
    {
        var locks = stage.NewClient().Locks;
        var hold = await locks.AcquireAsync(Name);
        await stage.Together(
            stage.Sometime(async () =>
            {
                stage.Node.Freeze(true);
                await Task.Delay(3000 + 750 * stage.Choose(3));
                await stage.Sometime(() => Task.CompletedTask)();
                stage.Node.Freeze(false);
                await Task.Delay(100);
                stage.Saw(hold.Lost.IsCancellationRequested ? "lost" : "kept");
                await hold.DisposeAsync();
            }),
            async () =>
            {
                await using var next = await locks.AcquireAsync(Name);
                stage.Check(hold.Lost.IsCancellationRequested, "two clients have the lock");
            });
    }

    private static async Task<bool> CanTakeAsync(ClusterLocks locks, LockMode mode = LockMode.Exclusive)
    {
        await using var hold = await locks.TryAcquireAsync(Name, mode);
        return hold is not null;
    }
}
