using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Grpc.Core;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;
using Ocf.Client;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Grpc;

/// <summary>
/// Serves one gRPC connection as one client of the node. Whatever the client holds, such as locks, is released when the
/// connection ends.
/// </summary>
/// <remarks>
/// The gateway is the process that translates gRPC for the node. A call reaches the node in one of two ways:
/// <see cref="ForwardRequestAsync"/> passes a request of <c>ocf.proto</c> over a direct connection, and
/// <see cref="Caller"/> makes calls through the .NET client library. Once the direct connection is open, the gRPC
/// connection is closed when the node goes away.
/// </remarks>
/// <param name="remote">Null on a Unix socket, whose clients have the rights of the gateway.</param>
internal sealed class ClientConnection(ClusterOptions options, ConnectionContext grpcConnection, RemoteClient? remote)
{
    /// <summary>
    /// The number of answers buffered for each call. A client that does not read them blocks only the calls of its own
    /// connection.
    /// </summary>
    private const int MaxBufferedAnswers = 16;

    private readonly ConcurrentDictionary<ulong, Channel<ClientTold>> _answersByCall = new();
    private readonly SemaphoreSlim _sendLock = new(1);
    private readonly Caller _caller = new(options, remote);
    private Connection? _nodeConnection;
    private ulong _lastCallNumber;

    /// <summary>
    /// Runs <paramref name="serve"/>, the rest of Kestrel's pipeline, until the connection ends. A client that sends
    /// nothing for <paramref name="timeout"/> is considered dead.
    /// </summary>
    public async Task ServeAsync(ConnectionDelegate serve, TimeSpan timeout)
    {
        // The handlers of the gRPC calls find these objects among the features of their connection.
        grpcConnection.Features.Set(this);
        grpcConnection.Features.Set(_caller);
        grpcConnection.Features.Set(new ReadBarrier(this, options.RequestTimeout));
        grpcConnection.Transport = new WatchedTransport(grpcConnection.Transport, timeout, Abort);
        // Watches and locks never end by themselves, so a stopping gateway aborts calls instead of waiting.
        await using var stopping = grpcConnection.Features.GetRequiredFeature<IConnectionLifetimeNotificationFeature>()
            .ConnectionClosedRequested.Register(Abort);
        try
        {
            await serve(grpcConnection);
        }
        finally
        {
            _nodeConnection?.Dispose();
            _caller.Abort();
        }
    }

    /// <summary>
    /// Closes all connections. Those to the node are closed first, so that the node sees a dead client. In the other
    /// order, the node would see the client cancel its calls.
    /// </summary>
    public void Abort()
    {
        _nodeConnection?.Dispose();
        _caller.Abort();
        grpcConnection.Abort();
    }

    /// <summary>
    /// Sends a request to the node and yields its answers. Cancels the call if the reader stops before the last one.
    /// </summary>
    public async IAsyncEnumerable<ClientTold> ForwardRequestAsync(
        ClientRequest request, [EnumeratorCancellation] CancellationToken cancellation)
    {
        _caller.RequireAccess(request.Needs);
        var answers = System.Threading.Channels.Channel.CreateBounded<ClientTold>(MaxBufferedAnswers);
        var callNumber = await StartCallAsync(DefaultTimeouts.Apply(request, options), answers, cancellation);
        var hasLastAnswer = false;
        try
        {
            while (!hasLastAnswer)
            {
                var response = await answers.Reader.ReadAsync(cancellation);
                hasLastAnswer = response.IsLast;
                yield return response;
            }
        }
        finally
        {
            _answersByCall.TryRemove(callNumber, out _);
            // Answers that are still in flight have no reader any more.
            answers.Writer.TryComplete();
            if (!hasLastAnswer) await CancelAsync(callNumber);
        }
    }

    /// <summary>
    /// Sends a request to the node, and returns its call number. Sends are serialised, because the node requires calls
    /// in the order of their numbers.
    /// </summary>
    private async Task<ulong> StartCallAsync(
        ClientRequest request, Channel<ClientTold> answers, CancellationToken cancellation)
    {
        await _sendLock.WaitAsync(cancellation);
        try
        {
            if (_nodeConnection is null)
            {
                var path = options.Socket ?? NodeSocket.Find();
                _nodeConnection = await (remote is null
                    ? Connection.OpenAsync(path, cancellation)
                    : Connection.OpenAsync(remote.DialAsync, path, cancellation));
                _ = ReceiveAsync(_nodeConnection);
            }

            _lastCallNumber++;
            _answersByCall[_lastCallNumber] = answers;
            await _nodeConnection.SendAsync(request, cancellation: default, _lastCallNumber);
            return _lastCallNumber;
        }
        catch (Exception fault) when (fault is NodeUnavailableException or ObjectDisposedException)
        {
            throw new RpcException(new Status(StatusCode.Unavailable, fault.Message));
        }
        catch (RequestRefusedException fault)
        {
            throw new RpcException(new Status(StatusCode.PermissionDenied, fault.Message));
        }
        finally
        {
            _sendLock.Release();
        }
    }

    private async Task CancelAsync(ulong callNumber)
    {
        await _sendLock.WaitAsync();
        try
        {
            // A null request cancels the call with that number.
            if (_nodeConnection is not null)
                await _nodeConnection.SendAsync(request: null, cancellation: default, callNumber);
        }
        catch (ObjectDisposedException)
        {
            // The call has ended with the connection.
        }
        finally
        {
            _sendLock.Release();
        }
    }

    /// <summary>
    /// Routes the node's answers to their calls. Closes the client's connection when the node's connection ends.
    /// </summary>
    private async Task ReceiveAsync(Connection node)
    {
        while (await node.ReadAnyAsync(grpcConnection.ConnectionClosed) is { } response)
        {
            if (!_answersByCall.TryGetValue(response.Call, out var answers)) continue;
            var isCallOpen = await answers.Writer.WaitToWriteAsync(grpcConnection.ConnectionClosed);
            if (isCallOpen) answers.Writer.TryWrite(response);
        }

        _caller.Abort();
        grpcConnection.Abort();
    }
}
