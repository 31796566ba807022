namespace Ocf.Mpi;

/// <summary>
/// Runs the concurrent tasks of a job's runner or proxy. The first exception in any of them fails
/// <see cref="Completion"/>.
/// </summary>
internal sealed class JobTasks : IDisposable
{
    private readonly TaskCompletionSource _completion = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly CancellationTokenSource _cancellation = new();

    public Task Completion => _completion.Task;

    public void Start(Func<CancellationToken, Task> task) => _ = RunAsync(task);

    public void Complete() => _completion.TrySetResult();

    /// <summary>Cancels the tasks without waiting for them, because one may be blocked on a standard stream.</summary>
    public void Dispose() => _cancellation.Cancel();

    private async Task RunAsync(Func<CancellationToken, Task> task)
    {
        try
        {
            await task(_cancellation.Token);
        }
        catch (Exception fault)
        {
            _completion.TrySetException(fault);
        }
    }
}
