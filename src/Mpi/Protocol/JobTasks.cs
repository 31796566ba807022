namespace Ocf.Mpi;

/// <summary>
/// Runs the concurrent tasks of a job's runner or proxy. The first exception in any of them fails
/// <see cref="Completion"/>.
/// </summary>
internal sealed class JobTasks : IDisposable
{
    private readonly TaskCompletionSource _outcome = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly CancellationTokenSource _ending = new();

    public Task Completion => _outcome.Task;

    public void Start(Func<CancellationToken, Task> part) => _ = RunAsync(part);

    public void Complete() => _outcome.TrySetResult();

    /// <summary>Cancels the tasks without waiting for them, because one may be blocked on a standard stream.</summary>
    public void Dispose() => _ending.Cancel();

    private async Task RunAsync(Func<CancellationToken, Task> part)
    {
        try
        {
            await part(_ending.Token);
        }
        catch (Exception fault)
        {
            _outcome.TrySetException(fault);
        }
    }
}
