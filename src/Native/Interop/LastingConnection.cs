using Ocf.Client;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Native;

/// <summary>
/// A node closes a connection that never asks, and evicts those that hold nothing. A .NET client reconnects, but a C
/// program would lose its session.
/// </summary>
internal static class LastingConnection
{
    public const ulong WatchCall = 1;

    /// <summary>
    /// What makes a client <see cref="Hosting.ProgramCalls.IsHolding"/>: an open call, and a request that needs the
    /// right to use the cluster but changes nothing. A read-only user is refused the latter, and can go on.
    /// </summary>
    /// <param name="watch">The open call; by default one that seldom has news.</param>
    public static ClientRequest[] Requests(ClientRequest? watch = null) =>
        [watch ?? new WatchRouters(), new FinishLeaveStep(0, 0, "")];

    /// <summary>Watches the membership.</summary>
    public static async Task WatchAsync(Connection connection, CancellationToken cancellation)
    {
        var call = WatchCall;
        foreach (var request in Requests(new WatchMembership()))
            await connection.AskAsync(request, cancellation, call++);
    }
}
