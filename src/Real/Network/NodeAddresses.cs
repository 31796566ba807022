namespace Ocf.Real;

/// <summary>
/// A prepared change of the nodes' addresses, with this node's new sockets already bound. Disposing of it undoes the
/// preparation.
/// </summary>
/// <param name="Bound">The sockets bound to the addresses at which this node did not listen before.</param>
/// <param name="Release">
/// Called when the change is applied or discarded. Until then the sockets at the previous addresses stay open.
/// </param>
internal sealed record NodeAddresses(EndPoints EndPoints, IReadOnlyList<NodeSocket> Bound, Action Release) : IDisposable
{
    public void Dispose()
    {
        foreach (var socket in Bound) socket.Dispose();
        Release();
    }
}
