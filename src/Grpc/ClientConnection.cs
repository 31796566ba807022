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
/// Serves one gRPC connection as one client of the node. The client's holds are released when the connection ends. A
/// connection that has used <c>ocf.proto</c> is closed when the node goes away.
/// </summary>
/// <param name="remote">Null on a Unix socket, whose clients have the rights of the gateway.</param>
internal sealed class ClientConnection(ClusterOptions options, ConnectionContext client, RemoteClient? remote)
{
    /// <summary>
    /// The number of answers buffered for each call. A client that does not read them blocks only the calls of its own
    /// connection.
    /// </summary>
    private const int MaxWaiting = 16;

    private readonly ConcurrentDictionary<ulong, Channel<ClientTold>> _calls = new();
    private readonly SemaphoreSlim _turn = new(1);
    private readonly Caller _caller = new(options, remote);
    private Connection? _node;
    private ulong _last;

    /// <summary>
    /// Runs <paramref name="serve"/>, the rest of Kestrel's pipeline, until the connection ends. A client that sends
    /// nothing for <paramref name="timeout"/> is considered dead.
    /// </summary>
    public async Task ServeAsync(ConnectionDelegate serve, TimeSpan timeout)
    {
        client.Features.Set(this);
        client.Features.Set(_caller);
        client.Features.Set(new CurrentReads(this, options.RequestTimeout));
        client.Transport = new WatchedTransport(client.Transport, timeout, Abort);
        // Watches and locks never end by themselves, so a stopping gateway aborts calls instead of waiting.
        await using var stopping = client.Features.GetRequiredFeature<IConnectionLifetimeNotificationFeature>()
            .ConnectionClosedRequested.Register(Abort);
        try
        {
            await serve(client);
        }
        finally
        {
            _node?.Dispose();
            _caller.Abort();
        }
    }

    /// <summary>
    /// Closes the connections to the node before the client's, so that the node sees the client die, and not cancel its
    /// calls.
    /// </summary>
    public void Abort()
    {
        _node?.Dispose();
        _caller.Abort();
        client.Abort();
    }

    /// <summary>
    /// Sends a request to the node and yields its answers. Cancels the call if the reader stops before the last one.
    /// </summary>
    public async IAsyncEnumerable<ClientTold> AskAsync(
        ClientRequest request, [EnumeratorCancellation] CancellationToken ending)
    {
        _caller.Demand(request.Needs);
        var answers = System.Threading.Channels.Channel.CreateBounded<ClientTold>(MaxWaiting);
        var call = await OpenAsync(DefaultTimeouts.Apply(request, options), answers, ending);
        var isOver = false;
        try
        {
            while (!isOver)
            {
                var response = await answers.Reader.ReadAsync(ending);
                isOver = response.IsLast;
                yield return response;
            }
        }
        finally
        {
            _calls.TryRemove(call, out _);
            // Answers that are still in flight have no reader any more.
            answers.Writer.TryComplete();
            if (!isOver) await CancelAsync(call);
        }
    }

    /// <summary>
    /// Sends a request to the node, and returns its call number. Sends are serialised, because the node requires calls
    /// in the order of their numbers.
    /// </summary>
    private async Task<ulong> OpenAsync(
        ClientRequest request, Channel<ClientTold> answers, CancellationToken ending)
    {
        await _turn.WaitAsync(ending);
        try
        {
            if (_node is null)
            {
                var path = options.Socket ?? NodeSocket.Find();
                _node = await (remote is null
                    ? Connection.OpenAsync(path, ending)
                    : Connection.OpenAsync(remote.DialAsync, path, ending));
                _ = ReceiveAsync(_node);
            }

            _last++;
            _calls[_last] = answers;
            await _node.AskAsync(request, cancellation: default, _last);
            return _last;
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
            _turn.Release();
        }
    }

    private async Task CancelAsync(ulong call)
    {
        await _turn.WaitAsync();
        try
        {
            if (_node is not null) await _node.AskAsync(request: null, cancellation: default, call);
        }
        catch (ObjectDisposedException)
        {
            // The call has ended with the connection.
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>
    /// Routes the node's answers to their calls. Closes the client's connection when the node's connection ends.
    /// </summary>
    private async Task ReceiveAsync(Connection node)
    {
        while (await node.ReadAnyAsync(client.ConnectionClosed) is { } response)
        {
            if (!_calls.TryGetValue(response.Call, out var answers)) continue;
            var isCallOpen = await answers.Writer.WaitToWriteAsync(client.ConnectionClosed);
            if (isCallOpen) answers.Writer.TryWrite(response);
        }

        _caller.Abort();
        client.Abort();
    }
}
