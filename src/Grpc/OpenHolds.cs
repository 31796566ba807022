using System.Collections.Concurrent;
using System.Security.Cryptography;
using Grpc.Core;

namespace Ocf.Grpc;

/// <summary>A lock, permit, lead, key or job that the cluster has given to a client.</summary>
/// <param name="Owner">Disposing it releases the grant.</param>
/// <param name="Token">The fencing token.</param>
/// <param name="Lost">Is cancelled when the cluster no longer grants it.</param>
/// <param name="Finish">Completes a job. Null for all other grants.</param>
internal sealed record Grant(
    IAsyncDisposable Owner, ulong Token, CancellationToken Lost, Func<CancellationToken, Task>? Finish = null);

/// <summary>
/// Tracks the holds (locks, permits, leads, keys and jobs) of one connection. Each hold lasts as long as the call that
/// requested it.
/// </summary>
internal sealed class OpenHolds
{
    private readonly ConcurrentDictionary<ulong, OpenHold> _holdsById = new();

    /// <summary>
    /// Registers a grant, sends its hold to the client, and waits. Returns when the client releases the hold, and
    /// throws when it is lost.
    /// </summary>
    public async Task HoldUntilReleasedAsync(Grant grant, Func<V1.Hold, Task> send, CancellationToken callCancellation)
    {
        // Use a random id. Libraries reconnect silently, so with a counter a late Release could end a hold of the new
        // connection. The lowest bit is set because zero would mean that the field is absent.
        var id = BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))) | 1;
        var hold = new OpenHold(grant);
        _holdsById[id] = hold;
        using var cancelledOrLost = CancellationTokenSource.CreateLinkedTokenSource(callCancellation, grant.Lost);
        try
        {
            await send(new V1.Hold { Id = id, Token = grant.Token });
            await hold.Released.Task.WaitAsync(cancelledOrLost.Token);
        }
        catch (OperationCanceledException) when (grant.Lost.IsCancellationRequested)
        {
            if (!hold.Released.Task.IsCompleted) throw HoldLostError();
        }
        finally
        {
            // Not awaited: the notice of a loss must not wait for a node that hangs.
            if (_holdsById.TryRemove(id, out _)) _ = grant.Owner.DisposeAsync().AsTask();
        }
    }

    public async Task ReleaseAsync(ulong id, CancellationToken stop)
    {
        var hold = GetHold(id);
        if (hold.Grant.Lost.IsCancellationRequested) throw HoldLostError();
        if (!_holdsById.TryRemove(id, out _)) throw HoldLostError();
        await hold.EndAsync().WaitAsync(stop);
    }

    /// <summary>Marks the job with this hold id as done, and ends the hold.</summary>
    public async Task FinishAsync(ulong id, CancellationToken stop)
    {
        var finish = GetHold(id).Grant.Finish
            ?? throw Statuses.ToRpcException(StatusCode.InvalidArgument, "that hold is no job; end it with Release");
        if (!_holdsById.TryRemove(id, out var hold)) throw HoldLostError();
        try
        {
            await finish(stop);
        }
        catch (Client.RequestRefusedException refused)
        {
            throw Statuses.ToRpcException(StatusCode.Aborted, refused.Message);
        }
        finally
        {
            await hold.EndAsync();
        }
    }

    private static RpcException HoldLostError() => Statuses.ToRpcException(
        StatusCode.Aborted, "the hold is lost: its node has ended, hangs or has no majority, or it was taken away");

    private OpenHold GetHold(ulong id) => _holdsById.GetValueOrDefault(ProtoConverter.Required(id, "id"))
        ?? throw Statuses.ToRpcException(
            StatusCode.Aborted, "this connection has no such hold: it was lost or released");

    private sealed record OpenHold(Grant Grant)
    {
        public TaskCompletionSource Released { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task EndAsync()
        {
            Released.SetResult();
            return Grant.Owner.DisposeAsync().AsTask();
        }
    }
}
