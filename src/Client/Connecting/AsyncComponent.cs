using Ocf.Kernel;

namespace Ocf.Client;

/// <summary>
/// A component (paper 4.1) whose work is one <c>async</c> method. The method runs only within the steps of its node, so
/// a simulated run stays a function of its seed.
/// </summary>
/// <remarks>
/// The method may await the methods of this class, one at a time, and its own methods that do the same. Any other task
/// would end at a time that the seed does not decide. Waiting for one is an <see cref="InvariantViolation"/>.
/// </remarks>
public abstract class AsyncComponent : IComponent
{
    // The component whose Step is running on this thread, or null.
    [ThreadStatic] private static AsyncComponent? _currentComponent;

    private Effects? _effects;
    // The task of RunAsync, which the comments call "the work"; null until the node has started.
    private Task? _work;
    private PendingWait? _wait;

    /// <summary>The time of this step, on the clock of the node.</summary>
    protected Instant Now { get; private set; }

    /// <summary>
    /// Sends messages, writes records and raises events. A message sent after a write waits until the write is durable.
    /// </summary>
    /// <exception cref="InvariantViolation">The caller runs outside a step of this component.</exception>
    protected Effects Effects =>
        _currentComponent == this && _effects is { } effects ? effects : throw CreateForeignAwaitError();

    /// <inheritdoc/>
    public void Step(in Input input, Effects effects)
    {
        // Clear the synchronization context. A test framework's context would resume RunAsync later, on another thread.
        var context = SynchronizationContext.Current;
        SynchronizationContext.SetSynchronizationContext(null);
        _currentComponent = this;
        _effects = effects;
        Now = input.Now;
        try
        {
            Dispatch(input);
        }
        finally
        {
            _currentComponent = null;
            SynchronizationContext.SetSynchronizationContext(context);
        }

        if (_work is null) return;
        // Rethrow the exception of work that has failed. Unfinished work must be waiting in ReceiveAsync.
        if (_work.IsCompleted) _work.GetAwaiter().GetResult();
        else if (_wait is null) throw CreateForeignAwaitError();
    }

    /// <summary>
    /// The component's work for one incarnation of the node. A crash ends it at any await, and runs no <c>finally</c>
    /// block.
    /// </summary>
    /// <param name="started">Has the records that earlier incarnations have written.</param>
    protected abstract Task RunAsync(Started started);

    /// <summary>
    /// Handles each input that the work is not waiting for. Inputs are never queued for a later wait.
    /// </summary>
    protected virtual void OnInput(in Input input)
    {
    }

    /// <summary>Waits for the next input that satisfies a predicate.</summary>
    /// <param name="isWanted">Is called for each input, and returns true for the one that ends the wait.</param>
    /// <param name="timeout">On the clock of the node; null for none.</param>
    /// <returns>Null if the timeout has passed.</returns>
    /// <exception cref="InvariantViolation">The component waits already.</exception>
    protected Task<Input?> ReceiveAsync(Func<Input, bool> isWanted, TimeSpan? timeout = null)
    {
        var effects = Effects;
        if (_wait is not null)
            throw new InvariantViolation($"{GetType().Name} waits twice at once: let one ReceiveAsync take both");
        _wait = new PendingWait(isWanted, new WaitTimerExpired(), new TaskCompletionSource<Input?>());
        if (timeout is { } delay) effects.After(delay, _wait.Timer);
        return _wait.Result.Task;
    }

    /// <summary>Waits for the given time on the node's clock.</summary>
    /// <exception cref="InvariantViolation">The component waits already.</exception>
    protected Task DelayAsync(TimeSpan delay) => ReceiveAsync(static _ => false, delay);

    private void Dispatch(in Input input)
    {
        if (input.Event is Started started)
        {
            _work = RunAsync(started);
        }
        else if (input.Event is WaitTimerExpired)
        {
            // Ignore the timer of a wait that has already ended.
            if (_wait is { } expired && ReferenceEquals(input.Event, expired.Timer))
                CompleteWait(expired, result: null);
        }
        else if (_wait is { } wait && wait.IsWanted(input))
        {
            CompleteWait(wait, input);
        }
        else
        {
            OnInput(input);
        }
    }

    /// <summary>Ends the wait. The work resumes inside this call, and may begin its next wait there.</summary>
    private void CompleteWait(PendingWait wait, Input? result)
    {
        _wait = null;
        wait.Result.SetResult(result);
    }

    private InvariantViolation CreateForeignAwaitError() => new(
        $"{GetType().Name} awaits a task that its node does not drive, such as Task.Delay, Task.Run or I/O: await only "
        + "ReceiveAsync and DelayAsync");

    private sealed record PendingWait(
        Func<Input, bool> IsWanted, WaitTimerExpired Timer, TaskCompletionSource<Input?> Result);

    private sealed record WaitTimerExpired : Alarm;
}
