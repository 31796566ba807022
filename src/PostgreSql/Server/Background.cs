namespace Ocf.PostgreSql;

/// <summary>
/// Runs blocking work on a dedicated thread, so that the thread pool stays free for the connections to the node.
/// </summary>
internal static class Background
{
    /// <param name="onCompleted">Called once the task is complete.</param>
    public static Task<T> Run<T>(Func<T> work, Action? onCompleted = null) =>
        Start(new Task<T>(work, TaskCreationOptions.LongRunning), onCompleted);

    /// <inheritdoc cref="Run{T}"/>
    public static Task Run(Action work, Action? onCompleted = null) =>
        Start(new Task(work, TaskCreationOptions.LongRunning), onCompleted);

    private static T Start<T>(T task, Action? onCompleted) where T : Task
    {
        task.Start(TaskScheduler.Default);
        if (onCompleted is not null) task.ConfigureAwait(false).GetAwaiter().OnCompleted(onCompleted);
        return task;
    }
}
