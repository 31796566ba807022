using Grpc.Core;

namespace Ocf.Grpc;

/// <summary>
/// Tracks the pending <c>Take</c> calls of one gRPC connection, so that the client can withdraw them. A <c>Take</c>
/// waits for the next job of a queue. Cancelling the gRPC call is not enough to withdraw it: a job may already be on
/// its way to the client, and only the client knows that none of its workers has seen that job.
/// </summary>
internal sealed class OpenTakes
{
    private const int MaxEarlyWithdrawals = 256;

    private readonly Dictionary<ulong, PendingCall> _pendingById = [];

    /// <summary>
    /// The ids of withdrawals that arrived before their <c>Take</c>. That can happen because calls run on separate
    /// threads.
    /// </summary>
    private readonly Queue<ulong> _earlyWithdrawals = new();

    /// <param name="id">The client's id for the call, or zero if the client will not withdraw it.</param>
    /// <param name="runCall">Runs the call. A withdrawal cancels its token.</param>
    public async Task RunAsync(ulong id, Func<CancellationToken, Task> runCall)
    {
        var pending = new PendingCall(
            new CancellationTokenSource(),
            new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        lock (_pendingById)
        {
            if (_earlyWithdrawals.Contains(id)) throw WithdrawnError();
            if (id != 0 && !_pendingById.TryAdd(id, pending))
                throw Statuses.ToRpcException(
                    StatusCode.InvalidArgument, "another take has this 'id'; choose a new one for each");
        }

        try
        {
            await runCall(pending.Withdrawal.Token);
        }
        catch (OperationCanceledException) when (pending.Withdrawal.IsCancellationRequested)
        {
            throw WithdrawnError();
        }
        finally
        {
            lock (_pendingById) _pendingById.Remove(id);
            pending.Ended.SetResult();
        }
    }

    /// <summary>
    /// Cancels a pending call and waits until it has ended, so that the client may then close its connection.
    /// </summary>
    public async Task WithdrawAsync(ulong id, CancellationToken stop)
    {
        PendingCall? pending;
        lock (_pendingById)
        {
            if (!_pendingById.TryGetValue(id, out pending))
            {
                if (_earlyWithdrawals.Count == MaxEarlyWithdrawals) _earlyWithdrawals.Dequeue();
                _earlyWithdrawals.Enqueue(id);
                return;
            }
        }

        await pending.Withdrawal.CancelAsync();
        await pending.Ended.Task.WaitAsync(stop);
    }

    private static RpcException WithdrawnError() =>
        Statuses.ToRpcException(StatusCode.Cancelled, "the client has withdrawn the take");

    private sealed record PendingCall(CancellationTokenSource Withdrawal, TaskCompletionSource Ended);
}
