using Grpc.Core;
using Ocf.Kernel;

namespace Ocf.Grpc;

/// <summary>
/// Limits the number of open calls of one gRPC connection. Most calls need a connection to the node, and the node
/// allows 1,024 connections for each access right. Without a limit, one remote client could lock the local ones out.
/// </summary>
internal sealed class CallLimits(ClientAccess right)
{
    // Limits for one gRPC connection.
    private const int Requests = 64, Streams = 64, Holds = 512;

    // Limits for all connections with the same access right together.
    private const int RequestsOfRight = 96, StreamsOfRight = 256;

    private static readonly Dictionary<ClientAccess, (SemaphoreSlim Requests, SemaphoreSlim Streams)> Shared =
        Enum.GetValues<ClientAccess>().ToDictionary(
            each => each, _ => (new SemaphoreSlim(RequestsOfRight), new SemaphoreSlim(StreamsOfRight)));

    private readonly SemaphoreSlim _pings = new(Requests);
    private readonly SemaphoreSlim _requests = new(Requests);
    private readonly SemaphoreSlim _streams = new(Streams);
    private readonly SemaphoreSlim _holds = new(Holds);

    /// <summary>
    /// Runs a call within the limits. At a limit a request waits for its turn, but a stream or hold is refused, because
    /// its turn might never come.
    /// </summary>
    public async Task<T> RunAsync<T>(CallKind kind, Func<Task<T>> call, CancellationToken stop)
    {
        SemaphoreSlim[] limits = kind switch
        {
            CallKind.Ping => [_pings],
            CallKind.Stream => [_streams, Shared[right].Streams],
            CallKind.Hold => [_holds],
            _ => [_requests, Shared[right].Requests],
        };
        var taken = 0;
        try
        {
            var waitMilliseconds = Lasts(kind) ? 0 : Timeout.Infinite;
            foreach (var semaphore in limits)
            {
                if (!await semaphore.WaitAsync(waitMilliseconds, stop))
                    throw Statuses.Of(StatusCode.ResourceExhausted, WhyFull(kind));
                taken++;
            }

            return await call();
        }
        finally
        {
            foreach (var limit in limits[..taken]) limit.Release();
        }
    }

    public static bool Lasts(CallKind kind) => kind is CallKind.Stream or CallKind.Hold;

    private static string WhyFull(CallKind kind) => kind == CallKind.Hold
        ? $"a connection has or awaits at most {Holds} holds; release some, or open another connection"
        : $"a connection has at most {Streams} watches, subscriptions and jobs, and the clients of one right "
            + $"{StreamsOfRight}; end some, or watch a common prefix";
}
