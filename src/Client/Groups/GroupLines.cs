using Ocf.Groups;

namespace Ocf.Client;

/// <summary>
/// Assigns connections to the group memberships of one <see cref="Cluster"/>. A connection costs the node about 10 kB,
/// more than a group does, so a client with many groups shares connections. The first few groups get their own, because
/// sharing costs a thread switch.
/// </summary>
internal sealed class GroupLines(INodeLink link)
{
    /// <summary>How many groups at a time get their own connection, not counting those with a handler.</summary>
    public const int MaxUnshared = 8;

    private readonly List<GroupLine> _lines = [];
    private readonly SemaphoreSlim _turn = new(1);

    /// <summary>Picks or opens a connection, and sends the join request on it.</summary>
    /// <param name="join">The request.</param>
    /// <param name="readsInPlace">Whether the member reads on its own thread, and so needs its own connection.</param>
    /// <param name="cancellation">Ends the wait for a node.</param>
    public async Task<GroupPlace> JoinAsync(JoinGroup join, bool readsInPlace, CancellationToken cancellation)
    {
        var place = await link.Node
            .RetryAsync(stop => ReservePlaceAsync(readsInPlace, stop), link.Node.WaitLimit, cancellation)
            .ConfigureAwait(false);
        await place.JoinAsync(join, cancellation).ConfigureAwait(false);
        return place;
    }

    private async Task<GroupPlace> ReservePlaceAsync(bool readsInPlace, CancellationToken cancellation)
    {
        await _turn.WaitAsync(cancellation).ConfigureAwait(false);
        try
        {
            _lines.RemoveAll(line => line.IsOver);
            var shares = !readsInPlace && _lines.Count(line => !line.IsShared) >= MaxUnshared;
            if (shares)
            {
                var roomy = _lines.FindLast(line => line.TryReserve());
                if (roomy is not null) return new GroupPlace(roomy);
            }

            var connection = await link.Node.OpenSessionAsync(cancellation).ConfigureAwait(false);
            connection.MakeRoom(GroupSender.MaxOpen * ItemsOrdered.Length);
            connection.ReadsInPlace = readsInPlace && !ClientEnvironment.IsSimulated;
            var opened = new GroupLine(connection, shares);
            if (!readsInPlace) _lines.Add(opened);
            return new GroupPlace(opened);
        }
        finally
        {
            _turn.Release();
        }
    }
}
