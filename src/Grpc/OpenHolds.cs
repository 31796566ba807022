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
    private readonly ConcurrentDictionary<ulong, Open> _open = new();

    /// <summary>
    /// Registers a grant, sends its hold to the client, and waits. Returns when the client releases the hold, and
    /// throws when it is lost.
    /// </summary>
    public async Task KeepAsync(Grant grant, Func<V1.Hold, Task> send, CancellationToken ending)
    {
        // Use a random id. Libraries reconnect silently, so with a counter a late Release could end a hold of the new
        // connection. The lowest bit is set because zero would mean that the field is absent.
        var id = BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))) | 1;
        var open = new Open(grant);
        _open[id] = open;
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ending, grant.Lost);
        try
        {
            await send(new V1.Hold { Id = id, Token = grant.Token });
            await open.Released.Task.WaitAsync(either.Token);
        }
        catch (OperationCanceledException) when (grant.Lost.IsCancellationRequested)
        {
            if (!open.Released.Task.IsCompleted) throw Lost();
        }
        finally
        {
            // Not awaited: the notice of a loss must not wait for a node that hangs.
            if (_open.TryRemove(id, out _)) _ = grant.Owner.DisposeAsync().AsTask();
        }
    }

    public async Task ReleaseAsync(ulong id, CancellationToken stop)
    {
        var open = Find(id);
        if (open.Grant.Lost.IsCancellationRequested) throw Lost();
        if (!_open.TryRemove(id, out _)) throw Lost();
        await open.EndAsync().WaitAsync(stop);
    }

    /// <summary>Marks the job with this hold id as done, and ends the hold.</summary>
    public async Task FinishAsync(ulong id, CancellationToken stop)
    {
        var finish = Find(id).Grant.Finish
            ?? throw Statuses.Of(StatusCode.InvalidArgument, "that hold is no job; end it with Release");
        if (!_open.TryRemove(id, out var open)) throw Lost();
        try
        {
            await finish(stop);
        }
        catch (Client.RequestRefusedException refused)
        {
            throw Statuses.Of(StatusCode.Aborted, refused.Message);
        }
        finally
        {
            await open.EndAsync();
        }
    }

    private static RpcException Lost() => Statuses.Of(
        StatusCode.Aborted, "the hold is lost: its node has ended, hangs or has no majority, or it was taken away");

    private Open Find(ulong id) => _open.GetValueOrDefault(Fields.Required(id, "id"))
        ?? throw Statuses.Of(StatusCode.Aborted, "this connection has no such hold: it was lost or released");

    private sealed record Open(Grant Grant)
    {
        public TaskCompletionSource Released { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task EndAsync()
        {
            Released.SetResult();
            return Grant.Owner.DisposeAsync().AsTask();
        }
    }
}
