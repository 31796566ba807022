using Ocf.Client;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Native;

/// <summary>
/// Keeps a C client's connection open. A node closes a connection that sends no request, and evicts connections that
/// hold nothing. A .NET client would reconnect, but a C client would lose its session.
/// </summary>
internal static class LastingConnection
{
    public const ulong WatchCall = 1;

    /// <summary>
    /// Returns the requests that make a client count as <see cref="Hosting.ProgramCalls.IsHolding"/>: a call that stays
    /// open, and a request that needs the right to use the cluster but changes nothing. A read-only user is refused the
    /// latter, and can continue.
    /// </summary>
    /// <param name="watch">The call that stays open; by default one that rarely gets an answer.</param>
    public static ClientRequest[] Requests(ClientRequest? watch = null) =>
        [watch ?? new WatchRouters(), new FinishLeaveStep(Watch: 0, Number: 0, Veto: "")];

    /// <summary>Sends these requests, with a membership watch as the open call.</summary>
    public static async Task WatchAsync(Connection connection, CancellationToken cancellation)
    {
        var call = WatchCall;
        foreach (var request in Requests(new WatchMembership()))
            await connection.AskAsync(request, cancellation, call++);
    }
}
