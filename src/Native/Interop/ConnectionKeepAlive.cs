using Ocf.Client;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Native;

/// <summary>
/// Keeps a C client's connection open. A node closes a connection that sends no request, and evicts connections that
/// hold nothing. A .NET client would reconnect, but a C client would lose its session.
/// </summary>
internal static class ConnectionKeepAlive
{
    /// <summary>
    /// The call number under which <see cref="StartMembershipWatchAsync"/> sends its membership watch.
    /// </summary>
    public const ulong WatchCall = 1;

    /// <summary>
    /// Returns two requests that protect a client from eviction. A node does not evict a client that has an open call
    /// and has made a request that needs the right to use the cluster (<see cref="Hosting.ProgramCalls.IsHolding"/>).
    /// </summary>
    /// <remarks>
    /// The first request is a watch, so its call stays open. The second, <see cref="FinishLeaveStep"/>, was chosen only
    /// because it needs that right; with these arguments it changes nothing. The node refuses the second request to a
    /// read-only user, who can still use the connection.
    /// </remarks>
    /// <param name="watch">The call that stays open; by default one that rarely gets an answer.</param>
    public static ClientRequest[] CreateRequests(ClientRequest? watch = null) =>
        [watch ?? new WatchRouters(), new FinishLeaveStep(Watch: 0, Number: 0, Veto: "")];

    /// <summary>Sends both requests, with a membership watch as the call that stays open.</summary>
    public static async Task StartMembershipWatchAsync(Connection connection, CancellationToken cancellation)
    {
        var callNumber = WatchCall;
        foreach (var request in CreateRequests(new WatchMembership()))
            // The watch gets the number WatchCall, and the second request gets the next number.
            await connection.SendAsync(request, cancellation, callNumber++);
    }
}
