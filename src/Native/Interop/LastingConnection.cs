using Ocf.Client;
using Ocf.Nodes;

namespace Ocf.Native;

/// <summary>
/// A node closes a connection that never asks, and evicts those that hold nothing. A .NET client reconnects, but a C
/// program would lose its session.
/// </summary>
internal static class LastingConnection
{
    public const ulong WatchCall = 1;

    /// <summary>Watches the membership, as a client that is <see cref="Hosting.ProgramCalls.IsHolding"/>.</summary>
    public static async Task WatchAsync(Connection connection, CancellationToken cancellation)
    {
        await connection.AskAsync(new WatchMembership(), cancellation, WatchCall);
        // This needs the right to use the cluster, and changes nothing. A read-only user is refused, and can go on.
        await connection.AskAsync(new FinishLeaveStep(0, 0, ""), cancellation, WatchCall + 1);
    }
}
