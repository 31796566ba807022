using Grpc.Core;

namespace Ocf.Grpc;

/// <summary>
/// Tracks the pending <c>Take</c> calls of one connection, so that the client can withdraw them. Cancelling the call is
/// not enough: the job may already be on its way, and only the client knows that no worker has seen the message.
/// </summary>
internal sealed class OpenTakes
{
    private const int MaxEarly = 256;

    private readonly Dictionary<ulong, Open> _open = [];

    /// <summary>
    /// The ids of withdrawals that arrived before their <c>Take</c>. That can happen because calls run on separate
    /// threads.
    /// </summary>
    private readonly Queue<ulong> _early = new();

    /// <param name="id">The client's id for the call, or zero if the client will not withdraw it.</param>
    /// <param name="take">Runs the call. A withdrawal cancels its token.</param>
    public async Task RunAsync(ulong id, Func<CancellationToken, Task> take)
    {
        var open = new Open(
            new CancellationTokenSource(),
            new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        lock (_open)
        {
            if (_early.Contains(id)) throw Withdrawn();
            if (id != 0 && !_open.TryAdd(id, open))
                throw Statuses.Of(StatusCode.InvalidArgument, "another take has this 'id'; choose a new one for each");
        }

        try
        {
            await take(open.Withdrawal.Token);
        }
        catch (OperationCanceledException) when (open.Withdrawal.IsCancellationRequested)
        {
            throw Withdrawn();
        }
        finally
        {
            lock (_open) _open.Remove(id);
            open.Ended.SetResult();
        }
    }

    /// <summary>
    /// Cancels a pending call and waits until it has ended, so that the client may then close its connection.
    /// </summary>
    public async Task WithdrawAsync(ulong id, CancellationToken stop)
    {
        Open? open;
        lock (_open)
        {
            if (!_open.TryGetValue(id, out open))
            {
                if (_early.Count == MaxEarly) _early.Dequeue();
                _early.Enqueue(id);
                return;
            }
        }

        await open.Withdrawal.CancelAsync();
        await open.Ended.Task.WaitAsync(stop);
    }

    private static RpcException Withdrawn() => Statuses.Of(StatusCode.Cancelled, "the client has withdrawn the take");

    private sealed record Open(CancellationTokenSource Withdrawal, TaskCompletionSource Ended);
}
