namespace Ocf.PostgreSql;

/// <summary>Work that blocks. It gets a thread, so the pool stays free for the connections to the node.</summary>
internal static class Background
{
    /// <param name="ended">Called once the task is complete.</param>
    public static Task<T> Run<T>(Func<T> work, Action ended)
    {
        var task = Task.Factory.StartNew(
            work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        task.ConfigureAwait(false).GetAwaiter().OnCompleted(ended);
        return task;
    }
}
