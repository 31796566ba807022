namespace Ocf.Testing;

/// <summary>
/// A task scheduler that runs each task on a new thread, to keep Coyote's engine off the thread pool. The engine blocks
/// in its task for a whole search, and the application needs the pool's only worker.
/// </summary>
internal sealed class ThreadPerTaskScheduler : TaskScheduler
{
    public static T Run<T>(Func<T> work) => Task.Factory
        .StartNew(work, CancellationToken.None, TaskCreationOptions.None, new ThreadPerTaskScheduler())
        .GetAwaiter().GetResult();

    protected override void QueueTask(Task task) =>
        new Thread(() => TryExecuteTask(task)) { IsBackground = true }.Start();

    protected override bool TryExecuteTaskInline(Task task, bool taskWasPreviouslyQueued) => false;

    protected override IEnumerable<Task> GetScheduledTasks() => [];
}
