using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Ocf.Real;

/// <summary>The arbiter's TCP port. It authenticates nodes, and hands their requests to the arbiter.</summary>
internal sealed class ArbiterListener(RealArbiter arbiter, TlsIdentity identity, NodeLog log, TimeProvider time)
{
    /// <summary>
    /// The limit of pending handshakes. Beyond it, the listener finds the address with the most pending handshakes, and
    /// closes the oldest of them. So peers that connect and stay silent cannot lock others out.
    /// </summary>
    public const int MaxHandshakes = 128;

    /// <summary>How long an authenticated node may send nothing before its connection is closed.</summary>
    public static readonly TimeSpan MaxSilence = TimeSpan.FromSeconds(30);

    /// <summary>At most one refusal is logged per interval, because anyone can cause refusals.</summary>
    private static readonly TimeSpan RefusalInterval = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private readonly List<(string Address, ArbiterConnection Connection)> _handshakes = [];
    private long? _lastRefusal;

    /// <summary>Serves until it is cancelled.</summary>
    public async Task RunAsync(Socket listener, CancellationToken stop)
    {
        while (true)
        {
            try
            {
                var socket = await listener.AcceptAsync(stop).ConfigureAwait(false);
                var remoteAddress = (socket.RemoteEndPoint as IPEndPoint)?.Address;
                var address =
                    $"{(remoteAddress is { IsIPv4MappedToIPv6: true } ? remoteAddress.MapToIPv4() : remoteAddress)}";
                var hasSpareDescriptors = DescriptorLimit.HasRoomFor(socket);
                var connection = new ArbiterConnection(socket, time);
                BeginHandshake(connection, address);
                _ = Task.Run(() => ServeAsync(connection, address, hasSpareDescriptors, stop), CancellationToken.None);
            }
            catch (SocketException fault)
            {
                // Running out of file descriptors is temporary: they are freed when other connections end.
                LogRefusal("a connection", fault.Message);
                await Task.Delay(100, stop).ConfigureAwait(false);
            }
        }
    }

    private void BeginHandshake(ArbiterConnection connection, string address)
    {
        lock (_lock)
        {
            _handshakes.Add((address, connection));
            if (_handshakes.Count <= MaxHandshakes) return;
            var busiest = _handshakes.CountBy(each => each.Address).MaxBy(each => each.Value).Key;
            var oldest = _handshakes.Find(each => each.Address == busiest);
            _handshakes.Remove(oldest);
            oldest.Connection.Close($"more than {MaxHandshakes} connections have yet to authenticate");
        }
    }

    /// <summary>Authenticates a node, and serves its requests until the connection ends.</summary>
    /// <param name="hasSpareDescriptors">
    /// Whether the process has enough file descriptors left to keep this connection.
    /// </param>
    private async Task ServeAsync(
        ArbiterConnection connection, string address, bool hasSpareDescriptors, CancellationToken stop)
    {
        RealArbiter.Peer? attached = null;
        try
        {
            using var stopping = stop.Register(() => connection.Close("the arbiter stops"));
            var peer = await AuthenticateAsync(connection, address, hasSpareDescriptors).ConfigureAwait(false);
            attached = peer;
            // An empty frame signals acceptance. A refusal would be a frame with its reason.
            connection.Send([]);
            var peerName = $"node {peer.Caller.Node.Index} of {peer.Caller.Cluster} at {address}";
            log.Notice("connection", $"{peerName} is connected");
            var reason = await connection.RunAsync(MaxSilence, frame => arbiter.AnswerAsync(peer, frame))
                .ConfigureAwait(false);
            log.Notice("connection", $"{peerName} is disconnected: {reason}");
        }
        catch (Exception fault)
        {
            // Catch everything, so that no peer can stop the arbiter from serving the others.
            LogRefusal(
                address, ArbiterConnection.IsConnectionError(fault) ? connection.GetCloseReason(fault) : $"{fault}");
        }

        if (attached is not null) arbiter.Detach(attached);
        connection.Dispose();
    }

    private async Task<RealArbiter.Peer> AuthenticateAsync(
        ArbiterConnection connection, string address, bool hasSpareDescriptors)
    {
        try
        {
            using var deadline = connection.StartTimeout(ArbiterConnection.HandshakeTimeout);
            var authenticatedKey = await connection.AcceptAsync(identity).ConfigureAwait(false);
            var hello = ArbiterHello.Parse(await connection.ReadAsync().ConfigureAwait(false));
            if (hasSpareDescriptors && hello is not null
                && arbiter.Attach(connection, hello, authenticatedKey, address) is { } peer)
                return peer;
            var refusal = DescribeRefusal(hello, hasSpareDescriptors);
            await connection.WriteAsync(Encoding.UTF8.GetBytes(refusal)).ConfigureAwait(false);
            throw new IOException(refusal);
        }
        finally
        {
            lock (_lock) _handshakes.Remove((address, connection));
        }
    }

    private static string DescribeRefusal(ArbiterHello? hello, bool hasSpareDescriptors)
    {
        if (hello is null) return $"the arbiter speaks only {ArbiterHello.Protocol}";
        if (!hasSpareDescriptors)
            return "the arbiter keeps its last descriptors for its store; raise LimitNOFILE of its unit";
        return $"cluster {hello.Cluster} is not admitted with this key; run 'ocf arbiter request' on a node";
    }

    private void LogRefusal(string peer, string reason)
    {
        lock (_lock)
        {
            if (_lastRefusal is { } last && time.GetElapsedTime(last) < RefusalInterval) return;
            _lastRefusal = time.GetTimestamp();
        }

        log.Warning("connection", $"refused {peer}: {reason}");
    }
}
