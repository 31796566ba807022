using Grpc.Core;
using Ocf.Kernel;

namespace Ocf.Grpc;

/// <summary>
/// Limits the number of open calls of one gRPC connection. Most calls need a connection to the node, and the node
/// allows 1,024 connections for each access right. Without a limit, one remote client could lock the local ones out.
/// </summary>
/// <remarks>
/// A "stream" is a watch, subscription or job. A "hold" is something that the client keeps, such as a lock. Any other
/// call is a "request", except for pings, which have their own limit so that they never wait behind other calls.
/// </remarks>
internal sealed class CallLimits(ClientAccess right)
{
    // Limits for one gRPC connection.
    private const int MaxRequests = 64, MaxStreams = 64, MaxHolds = 512;

    // Limits for all connections with the same access right together.
    private const int MaxRequestsPerRight = 96, MaxStreamsPerRight = 256;

    private static readonly Dictionary<ClientAccess, (SemaphoreSlim Requests, SemaphoreSlim Streams)> LimitsByRight =
        Enum.GetValues<ClientAccess>().ToDictionary(
            each => each, _ => (new SemaphoreSlim(MaxRequestsPerRight), new SemaphoreSlim(MaxStreamsPerRight)));

    private readonly SemaphoreSlim _pings = new(MaxRequests);
    private readonly SemaphoreSlim _requests = new(MaxRequests);
    private readonly SemaphoreSlim _streams = new(MaxStreams);
    private readonly SemaphoreSlim _holds = new(MaxHolds);

    /// <summary>
    /// Runs a call within the limits. At a limit a request waits for its turn, but a stream or hold is refused, because
    /// its turn might never come.
    /// </summary>
    public async Task<T> RunAsync<T>(CallKind kind, Func<Task<T>> call, CancellationToken stop)
    {
        SemaphoreSlim[] limits = kind switch
        {
            CallKind.Ping => [_pings],
            CallKind.Stream => [_streams, LimitsByRight[right].Streams],
            CallKind.Hold => [_holds],
            _ => [_requests, LimitsByRight[right].Requests],
        };
        var acquiredCount = 0;
        try
        {
            var waitMilliseconds = IsLongLived(kind) ? 0 : Timeout.Infinite;
            foreach (var semaphore in limits)
            {
                if (!await semaphore.WaitAsync(waitMilliseconds, stop))
                    throw Statuses.ToRpcException(StatusCode.ResourceExhausted, DescribeLimit(kind));
                acquiredCount++;
            }

            return await call();
        }
        finally
        {
            foreach (var limit in limits[..acquiredCount]) limit.Release();
        }
    }

    public static bool IsLongLived(CallKind kind) => kind is CallKind.Stream or CallKind.Hold;

    private static string DescribeLimit(CallKind kind) => kind == CallKind.Hold
        ? $"a connection has or awaits at most {MaxHolds} holds; release some, or open another connection"
        : $"a connection has at most {MaxStreams} watches, subscriptions and jobs, and the clients of one right "
            + $"{MaxStreamsPerRight}; end some, or watch a common prefix";
}
