using Ocf.Groups;

namespace Ocf.Client;

/// <summary>
/// Assigns connections to the group memberships of one <see cref="Cluster"/>. A connection costs the node about 10 kB,
/// more than a group does, so a client with many groups shares connections. The first few groups get their own, because
/// sharing costs a thread switch.
/// </summary>
internal sealed class GroupConnectionPool(INodeLink link)
{
    /// <summary>
    /// How many groups at a time get their own connection, not counting those that read on a dedicated thread.
    /// </summary>
    public const int MaxUnshared = 8;

    private readonly List<GroupConnection> _connections = [];
    private readonly SemaphoreSlim _connectLock = new(1);

    /// <summary>Picks or opens a connection, and sends the join request on it.</summary>
    /// <param name="join">The request.</param>
    /// <param name="hasDedicatedThread">
    /// Whether the member reads on its own thread, and so needs its own connection.
    /// </param>
    /// <param name="cancellation">Ends the wait for a node.</param>
    public async Task<GroupMembership> JoinAsync(
        JoinGroup join, bool hasDedicatedThread, CancellationToken cancellation)
    {
        var membership = await link.Node
            .RetryAsync(stop => ReserveMembershipAsync(hasDedicatedThread, stop), link.Node.WaitLimit, cancellation)
            .ConfigureAwait(false);
        await membership.JoinAsync(join, cancellation).ConfigureAwait(false);
        return membership;
    }

    private async Task<GroupMembership> ReserveMembershipAsync(bool hasDedicatedThread, CancellationToken cancellation)
    {
        await _connectLock.WaitAsync(cancellation).ConfigureAwait(false);
        try
        {
            _connections.RemoveAll(candidate => candidate.IsClosed);
            var shouldShare =
                !hasDedicatedThread && _connections.Count(candidate => !candidate.IsShared) >= MaxUnshared;
            if (shouldShare)
            {
                // TryReserve claims room for one more membership. If no connection has room, open another one.
                var reserved = _connections.FindLast(candidate => candidate.TryReserve());
                if (reserved is not null) return new GroupMembership(reserved);
            }

            var connection = await link.Node.OpenSessionAsync(cancellation).ConfigureAwait(false);
            // The send buffer must hold a batch of the maximum size for each open request.
            connection.SetSendBufferSize(GroupSender.MaxOpenRequests * ItemsOrdered.Length);
            connection.BlocksOnRead = hasDedicatedThread && !ClientEnvironment.IsSimulated;
            var opened = new GroupConnection(connection, shouldShare);
            if (!hasDedicatedThread) _connections.Add(opened);
            return new GroupMembership(opened);
        }
        finally
        {
            _connectLock.Release();
        }
    }
}
