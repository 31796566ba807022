using Ocf.Changes;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Sim;

namespace Ocf.Testing;

/// <summary>
/// One connection between the real client library and a simulated node. Callers must hold the lock of the simulated
/// world.
/// </summary>
/// <remarks>
/// There are two ways to drive a bridge. A <see cref="TestCluster"/> runs in real time: a listening task calls
/// <see cref="EnqueueRequest"/>, and the simulation calls <see cref="Exchange"/>. A deterministic application test has
/// no such task, and polls with <see cref="ReadRequests"/> and <see cref="DeliverAnswers"/> instead.
/// </remarks>
/// <param name="world">The simulated world.</param>
/// <param name="node">The node, whose daemon must be running.</param>
/// <param name="owner">Identifies the client that has connected.</param>
internal sealed class ClientBridge(World world, SimNode node, object owner)
{
    /// <summary>
    /// The size of the receive buffer, as in a Unix socket. Without a limit, a client that does not read would never
    /// lose anything.
    /// </summary>
    private const int BufferBytes = 200 << 10;

    private const string NoClusterFileMessage =
        "a test cluster has no cluster file: give its configuration to its constructor";

    private readonly SimConnection _connection = node.Clients.OpenConnection(world, node, ClientAccess.Administer);
    private readonly Queue<ClientAsk?> _requests = new();
    private bool _isClientDisconnected;

    /// <summary>The node's end of the connection. Its peer is the client's end.</summary>
    public MemoryTransport NodeEnd { get; } = new();

    public object Owner => owner;

    /// <summary>Queues a request for <see cref="Exchange"/>. Null stands for bytes that cannot be decoded.</summary>
    public void EnqueueRequest(ClientAsk? request) => _requests.Enqueue(request);

    public void OnClientDisconnected() => _isClientDisconnected = true;

    /// <summary>
    /// Whether <see cref="DeliverAnswers"/> has something to do: an answer for which the client's buffer has room, or
    /// the end of the connection once all answers are delivered.
    /// </summary>
    public bool CanDeliver => _connection.HasAnswer ? NodeEnd.Peer.UnreadBytes < BufferBytes : _connection.HasEnded;

    /// <summary>
    /// Reads the requests that the client has written. This is the polling alternative to a listening task.
    /// </summary>
    /// <returns>An action that delivers the requests to the node, or null if there is nothing to deliver.</returns>
    public Action? ReadRequests(Codec codec)
    {
        // True only the first time that the end of the connection is noticed.
        var hasJustDisconnected = !_isClientDisconnected && NodeEnd.HasEnded;
        if (NodeEnd.UnreadBytes == 0 && !hasJustDisconnected) return null;
        var requests = new List<ClientAsk?>();
        while (NodeEnd.TryReadFrame() is { } frame)
            requests.Add(ClientFrames.TryDecode<ClientAsk>(frame, codec, out var request) ? request : null);
        _isClientDisconnected |= hasJustDisconnected;
        return () =>
        {
            foreach (var request in requests) _connection.Send(request);
            if (hasJustDisconnected) _connection.Close();
        };
    }

    /// <summary>Passes the node's answers to the client. Returns false if the connection has ended.</summary>
    public bool DeliverAnswers()
    {
        WriteAnswers();
        var isOpenOrHasAnswers = !_connection.HasEnded || _connection.HasAnswer;
        if (isOpenOrHasAnswers) return true;
        Close();
        return false;
    }

    /// <summary>
    /// Passes queued requests to the node, and its answers to the client. Returns false if the connection has ended.
    /// </summary>
    public bool Exchange()
    {
        // A frozen node must not even refuse a request, because the client would conclude that it is alive.
        if (node.IsFrozen && !_connection.HasEnded) return true;
        while (_requests.TryDequeue(out var request))
        {
            if (request?.Request is GetConfiguration or ChangeConfiguration)
                Write(new ClientTold(
                    request.Call, ClientStatus.Invalid, NoClusterFileMessage, Standing: default, IsLast: true));
            else _connection.Send(request);
        }

        WriteAnswers();
        if (!_isClientDisconnected && !_connection.HasEnded) return true;
        Close();
        return false;
    }

    private void WriteAnswers()
    {
        while (NodeEnd.Peer.UnreadBytes < BufferBytes && _connection.Read() is { } response) Write(response);
    }

    private void Close()
    {
        node.Clients.Close(_connection);
        NodeEnd.Break();
    }

    private void Write(ClientTold response) => NodeEnd.TryWrite(ClientFrames.Encode(response));
}
