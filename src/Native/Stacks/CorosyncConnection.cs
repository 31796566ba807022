namespace Ocf.Native;

/// <summary>
/// A handle of one of Corosync's own libraries, with a dedicated thread that makes all its calls. Those calls have no
/// timeout, so a frozen daemon would otherwise block the client's thread.
/// </summary>
internal abstract class CorosyncConnection
{
    /// <summary><c>CS_DISPATCH_ONE_NONBLOCKING</c>, so that a flood of events does not starve the calls.</summary>
    protected const int DispatchOne = 4;

    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(5);

    [ThreadStatic] private static CorosyncConnection? _current;

    private readonly Mailbox _calls = new();
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>
    /// A task that faults with the reason when the connection ends, after the last callback. It never succeeds.
    /// </summary>
    public Task Ended => _ended.Task;

    /// <summary>The connection that owns the current thread. Static callbacks use it to find their instance.</summary>
    protected static CorosyncConnection? Current => _current;

    protected ulong Handle { get; private set; }

    /// <summary>Starts the thread, which connects and then dispatches events until it is cancelled.</summary>
    public void Start(CancellationToken cancellation) =>
        new Thread(() => Run(cancellation)) { IsBackground = true, Name = "ocf-corosync" }.Start();

    /// <summary>Runs a call on the connection's thread. Throws if the connection ends first.</summary>
    protected async Task<T> CallAsync<T>(Func<T> call, CancellationToken cancellation)
    {
        var task = new Task<T>(call, TaskCreationOptions.RunContinuationsAsynchronously);
        _calls.Post(() => Volatile.Read(ref task)?.RunSynchronously());
        try
        {
            var firstCompleted = await Task.WhenAny(task, Ended).WaitAsync(cancellation);
            await firstCompleted;
            return await task;
        }
        finally
        {
            // Clear the variable that the queued callback reads. A call that has timed out is then not made later, and
            // its message can be garbage collected.
            Volatile.Write(ref task, null);
        }
    }

    /// <summary>
    /// Repeats a call while Corosync refuses it, as it does under flow control and while it forms a membership.
    /// </summary>
    protected async Task RetryAsync(Func<int> call, CancellationToken cancellation)
    {
        var result = await CallAsync(call, cancellation);
        while (result == CorosyncImports.TryAgain)
        {
            await Task.Delay(RetryPause, cancellation);
            result = await CallAsync(call, cancellation);
        }

        CorosyncImports.ThrowOnError(result);
    }

    protected abstract int Initialize(out ulong handle);

    protected abstract int GetFd(out int fd);

    protected abstract int Dispatch();

    protected abstract void Close();

    private void Run(CancellationToken cancellation)
    {
        _current = this;
        try
        {
            using var calls = _calls;
            Connect(cancellation);
            RunEventLoop(cancellation);
        }
        catch (Exception exception)
        {
            _ended.SetException(exception);
        }
    }

    private void Connect(CancellationToken cancellation)
    {
        var result = Initialize(out var handle);
        while (result == CorosyncImports.TryAgain)
        {
            Task.Delay(RetryPause).Wait(cancellation);
            result = Initialize(out handle);
        }

        CorosyncImports.ThrowOnError(result);
        Handle = handle;
    }

    /// <summary>Alternates between the queued calls and Corosync's events. Ends only by an exception.</summary>
    private void RunEventLoop(CancellationToken cancellation)
    {
        try
        {
            using var wakeOnCancellation =
                cancellation.Register(() => _calls.Post(cancellation.ThrowIfCancellationRequested));
            CorosyncImports.ThrowOnError(GetFd(out var fd));
            while (true)
            {
                _calls.Dispatch(0);
                var result = Dispatch();
                if (result == CorosyncImports.TryAgain) Libc.WaitUntilEitherReadable(fd, _calls.Fd);
                else CorosyncImports.ThrowOnError(result);
            }
        }
        finally
        {
            Close();
        }
    }
}
