namespace Ocf.Real;

/// <summary>Where the nodes listen by another configuration. To dispose of it undoes its preparation.</summary>
/// <param name="Bound">At those addresses of this node at which it does not listen yet.</param>
internal sealed record NodeAddresses(EndPoints EndPoints, IReadOnlyList<NodeSocket> Bound) : IDisposable
{
    public void Dispose()
    {
        foreach (var socket in Bound) socket.Dispose();
    }
}
