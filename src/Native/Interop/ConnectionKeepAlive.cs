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
    /// Returns the two requests that make a client count as <see cref="Hosting.ProgramCalls.IsHolding"/>, which
    /// protects it from eviction. The first is a call that stays open. The second needs the right to use the cluster,
    /// but changes nothing. The node refuses the second to a read-only user, who can still use the connection.
    /// </summary>
    /// <param name="watch">The call that stays open; by default one that rarely gets an answer.</param>
    public static ClientRequest[] CreateRequests(ClientRequest? watch = null) =>
        [watch ?? new WatchRouters(), new FinishLeaveStep(Watch: 0, Number: 0, Veto: "")];

    /// <summary>Sends both requests, with a membership watch as the call that stays open.</summary>
    public static async Task StartMembershipWatchAsync(Connection connection, CancellationToken cancellation)
    {
        var call = WatchCall;
        foreach (var request in CreateRequests(new WatchMembership()))
            await connection.SendAsync(request, cancellation, call++);
    }
}
