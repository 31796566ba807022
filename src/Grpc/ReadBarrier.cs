using Grpc.Core;
using Ocf.Groups;
using Ocf.Hosting;

namespace Ocf.Grpc;

/// <summary>
/// Makes the node catch up before a read that does not set <c>is_newest</c>. Otherwise the client could miss writes
/// that have completed on another node. A node without quorum answers from its local state, as released clients expect.
/// </summary>
internal sealed class ReadBarrier(ClientConnection connection, TimeSpan timeout)
{
    private static readonly TimeSpan QuorumCheckInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>
    /// Limits concurrent catch-ups, so that a burst of reads does not use up the 64 calls that the node allows a
    /// connection.
    /// </summary>
    private readonly SemaphoreSlim _catchUpSlots = new(8);

    public async Task PrepareAsync(ReadState read, CancellationToken cancellation)
    {
        if (read.IsNewest || read.Key.StartsWith(StateLimits.LocalPrefix, StringComparison.Ordinal)) return;
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        deadline.CancelAfter(timeout);
        await _catchUpSlots.WaitAsync(cancellation);
        try
        {
            await CatchUpAsync(deadline.Token);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw Statuses.ToRpcException(
                StatusCode.Unavailable, $"the node has not caught up in {timeout.TotalSeconds} s; see 'ocf status'");
        }
        finally
        {
            _catchUpSlots.Release();
            await deadline.CancelAsync();
        }
    }

    /// <summary>
    /// Waits for a linearizable read, which completes only once the node has caught up. Gives up if the node has no
    /// quorum, which local reads check periodically.
    /// </summary>
    private async Task CatchUpAsync(CancellationToken stop)
    {
        Task? linearizableRead = null;
        while ((await ReadEmptyKeyAsync(isNewest: false, stop)).IsQuorate)
        {
            linearizableRead ??= ReadEmptyKeyAsync(isNewest: true, stop);
            var firstCompleted = await Task.WhenAny(linearizableRead, Task.Delay(QuorumCheckInterval, stop));
            if (firstCompleted != linearizableRead) continue;
            await linearizableRead;
            return;
        }
    }

    /// <summary>Reads the empty key, only to obtain the node's status that comes with every answer.</summary>
    private async Task<Standing> ReadEmptyKeyAsync(bool isNewest, CancellationToken stop)
    {
        var read = new ReadState(Key: "", IsPrefix: false, isNewest, IsWatch: false, After: 0);
        var response = await connection.ForwardRequestAsync(read, stop).FirstAsync(stop);
        Statuses.ThrowIfRefused(response);
        return response.Standing;
    }
}
