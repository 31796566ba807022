using System.Runtime.CompilerServices;
using Ocf.Nodes;

namespace Ocf.Client;

/// <summary>Reads and follows the membership of the node on this machine.</summary>
internal static class MembershipCalls
{
    public static async Task<Membership> GetAsync(INodeLink link, CancellationToken cancellation)
    {
        using var connection = await link.ConnectAsync(cancellation).ConfigureAwait(false);
        await connection.AskAsync(new WatchMembership(), cancellation).ConfigureAwait(false);
        return await ReadAsync(connection, cancellation).ConfigureAwait(false)
            ?? throw new NodeUnavailableException(connection.WhyUnanswered);
    }

    /// <inheritdoc cref="Cluster.WatchMembershipAsync"/>
    public static async IAsyncEnumerable<Membership> WatchAsync(
        INodeLink link, [EnumeratorCancellation] CancellationToken cancellation)
    {
        Membership? last = null;
        var pause = TimeSpan.Zero;
        while (true)
        {
            await ClientEnvironment.DelayAsync(pause, cancellation).ConfigureAwait(false);
            pause = NodeConnector.Longer(pause);
            using var connection = await TryWatchAsync(link, cancellation).ConfigureAwait(false);
            if (connection is null)
            {
                if (last != Membership.Unknown) yield return last = Membership.Unknown;
                continue;
            }

            while (await ReadAsync(connection, cancellation).ConfigureAwait(false) is { } membership)
            {
                pause = TimeSpan.Zero;
                yield return last = membership;
            }
        }
    }

    /// <summary>
    /// Throws if no node answers within the wait limit. For calls that treat a missing node as one without quorum, and
    /// so would hide a wrong socket path.
    /// </summary>
    public static Task EnsureNodeAsync(INodeLink link, CancellationToken cancellation) =>
        link.Node.WaitLimit == TimeSpan.MaxValue
            ? Task.CompletedTask
            : link.Node.RetryAsync(stop => GetAsync(link, stop), link.Node.WaitLimit, cancellation);

    /// <summary>Null if no node answers.</summary>
    private static async Task<Connection?> TryWatchAsync(INodeLink link, CancellationToken cancellation)
    {
        Connection? connection = null;
        try
        {
            connection = await link.Node.OpenSessionAsync(cancellation).ConfigureAwait(false);
            await connection.AskAsync(new WatchMembership(), cancellation).ConfigureAwait(false);
            return connection;
        }
        catch (Exception fault) when (fault is NodeUnavailableException or IOException)
        {
            connection?.Dispose();
            return null;
        }
        catch (OperationCanceledException)
        {
            // Otherwise its timer would keep the connection open, and probe the node, until the process ends.
            connection?.Dispose();
            throw;
        }
    }

    /// <summary>Null if the node ended, or this program did not read for so long that answers were lost.</summary>
    private static async Task<Membership?> ReadAsync(Connection connection, CancellationToken cancellation) =>
        await connection.ReadAsync(cancellation).ConfigureAwait(false) is { Answer: MembershipTold response }
            ? new Membership(
                response.Node, response.View, response.IsQuorate,
                [.. response.Members.Select(member => new Member(member.Name, member.Incarnation))])
            : null;
}
