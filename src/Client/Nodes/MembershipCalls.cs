using System.Runtime.CompilerServices;
using Ocf.Nodes;

namespace Ocf.Client;

/// <summary>Implements the methods of <see cref="Cluster"/> that read and watch the local node's membership.</summary>
internal static class MembershipCalls
{
    public static async Task<Membership> GetAsync(INodeLink link, CancellationToken cancellation)
    {
        using var connection = await link.ConnectAsync(cancellation).ConfigureAwait(false);
        await connection.SendAsync(new WatchMembership(), cancellation).ConfigureAwait(false);
        return await ReadMembershipAsync(connection, cancellation).ConfigureAwait(false)
            ?? throw new NodeUnavailableException(connection.WhyUnanswered);
    }

    /// <inheritdoc cref="Cluster.WatchMembershipAsync"/>
    public static async IAsyncEnumerable<Membership> WatchAsync(
        INodeLink link, [EnumeratorCancellation] CancellationToken cancellation)
    {
        Membership? lastReported = null;
        var backoff = TimeSpan.Zero;
        while (true)
        {
            await ClientEnvironment.DelayAsync(backoff, cancellation).ConfigureAwait(false);
            backoff = NodeConnector.NextRetryDelay(backoff);
            using var connection = await TryStartWatchAsync(link, cancellation).ConfigureAwait(false);
            if (connection is null)
            {
                if (lastReported != Membership.Unknown)
                {
                    lastReported = Membership.Unknown;
                    yield return lastReported;
                }

                continue;
            }

            while (await ReadMembershipAsync(connection, cancellation).ConfigureAwait(false) is { } membership)
            {
                backoff = TimeSpan.Zero;
                lastReported = membership;
                yield return membership;
            }
        }
    }

    /// <summary>
    /// Throws if no node answers within the client's wait limit. Some calls treat a missing node like one without
    /// quorum. They call this first, because otherwise a wrong socket path would go unnoticed.
    /// </summary>
    public static Task EnsureNodeAnswersAsync(INodeLink link, CancellationToken cancellation) =>
        link.Node.WaitLimit == TimeSpan.MaxValue
            ? Task.CompletedTask
            : link.Node.RetryAsync(stop => GetAsync(link, stop), link.Node.WaitLimit, cancellation);

    /// <summary>Opens a connection and requests membership updates on it. Returns null if no node answers.</summary>
    private static async Task<Connection?> TryStartWatchAsync(INodeLink link, CancellationToken cancellation)
    {
        Connection? connection = null;
        try
        {
            connection = await link.Node.OpenSessionAsync(cancellation).ConfigureAwait(false);
            await connection.SendAsync(new WatchMembership(), cancellation).ConfigureAwait(false);
            return connection;
        }
        catch (Exception fault) when (fault is NodeUnavailableException or IOException)
        {
            connection?.Dispose();
            return null;
        }
        catch (OperationCanceledException)
        {
            // Otherwise the connection's timer would keep it open, and probe the node, until the process ends.
            connection?.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Reads the next membership. Returns null if the node has ended, or if answers were lost because this client did
    /// not read in time.
    /// </summary>
    private static async Task<Membership?> ReadMembershipAsync(Connection connection, CancellationToken cancellation)
    {
        if (await connection.ReadAsync(cancellation).ConfigureAwait(false) is not { Answer: MembershipTold response })
            return null;
        return new Membership(
            response.Node, response.View, response.IsQuorate,
            [.. response.Members.Select(member => new Member(member.Name, member.Incarnation))]);
    }
}
