namespace Ocf.Monitor;

/// <summary>Runs several asynchronous loops that depend on each other, so that they all end together.</summary>
internal static class LinkedTasks
{
    /// <summary>Runs the loops until one ends, then cancels the others. Rethrows the failure of any loop.</summary>
    public static async Task RunAsync(CancellationToken stop, params Func<CancellationToken, Task>[] loops)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var running = Array.ConvertAll(loops, loop => Task.Run(() => loop(end.Token), end.Token));
        await Task.WhenAny(running);
        await end.CancelAsync();
        var all = Task.WhenAll(running);
        await all.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (all.IsFaulted) await all;
    }
}
