namespace Ocf.Monitor;

/// <summary>Runs loops that are useless without each other.</summary>
internal static class Together
{
    /// <summary>The end of one cancels the others, and a failure of any is thrown.</summary>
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
