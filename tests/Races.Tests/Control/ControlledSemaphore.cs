namespace Ocf.Tests;

/// <summary>A <see cref="SemaphoreSlim"/>. Coyote's own cannot be cancelled while it waits.</summary>
internal sealed class ControlledSemaphore(int count)
{
    private readonly List<TaskCompletionSource> _waiters = [];
    private int _taken;

    public bool Wait(int milliseconds)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(milliseconds, 0);
        if (_taken == count) return false;
        _taken++;
        return true;
    }

    public async Task ControlledWaitAsync(CancellationToken cancellation = default)
    {
        cancellation.ThrowIfCancellationRequested();
        if (Wait(0)) return;
        var turn = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _waiters.Add(turn);

        // As in the runtime, a release may still reach a waiter whose token has been cancelled.
        using var _ = ControlledCancellation.OnCancel(cancellation, () => Controlled.Queue(() =>
        {
            if (_waiters.Remove(turn)) turn.TrySetCanceled(cancellation);
        }));
        await turn.Task;
    }

    public void Release()
    {
        if (_waiters is not [var next, ..])
        {
            if (--_taken < 0) throw Iteration.Current.Fail("a semaphore was released twice");
            return;
        }

        _waiters.RemoveAt(0);
        next.SetResult();
    }
}
