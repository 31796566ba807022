using System.Net.Sockets;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Plugins;

namespace Ocf.Tests;

/// <summary>
/// Stands between clients and the socket of a node. It loses the answers to the first changes, and passes no retry on
/// before <see cref="Release"/>. So a test decides what happens between an attempt and its retry.
/// </summary>
internal sealed class LossyRelay : IDisposable
{
    private readonly Socket _listener = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
    private readonly TaskCompletionSource _released = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly string _node;
    private int _lost;

    public LossyRelay(string node)
    {
        _node = node;
        _listener.Bind(new UnixDomainSocketEndPoint(Path));
        _listener.Listen();
        _ = AcceptAsync();
    }

    public string Path => _node + ".relay";

    /// <summary>It refuses requests of protocol level 3 as a node of an earlier release does.</summary>
    public bool IsEarlierRelease { get; init; }

    public Task UntilLostAsync(int answers) =>
        Polling.UntilAsync(() => Volatile.Read(ref _lost) == answers, $"{answers} answers are lost", 60);

    public void Release() => _released.TrySetResult();

    public void Dispose()
    {
        Release();
        _listener.Dispose();
    }

    private static async Task<byte[]> ReadFrameAsync(Stream stream)
    {
        var header = new byte[ClientFrames.HeaderLength];
        await stream.ReadExactlyAsync(header);
        var content = new byte[ClientFrames.LengthOf(header, ClientFrames.MaxTold) ?? 0];
        await stream.ReadExactlyAsync(content);
        return [.. header, .. content];
    }

    private async Task AcceptAsync()
    {
        while (true) _ = RelayAsync(await _listener.AcceptAsync());
    }

    /// <summary>Ends with the exception of the first side that closes.</summary>
    private async Task RelayAsync(Socket accepted)
    {
        await using var client = new NetworkStream(accepted, ownsSocket: true);
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await socket.ConnectAsync(new UnixDomainSocketEndPoint(_node));
        await using var node = new NetworkStream(socket);
        while (true)
        {
            var frame = await ReadFrameAsync(client);
            ClientFrames.TryDecode<ClientAsk>(frame.AsSpan(ClientFrames.HeaderLength), Composition.Codec, out var ask);
            var opens = ask.Request is OpenClientSession;
            await node.WriteAsync(opens && IsEarlierRelease ? new byte[] { 0, 0, 0, 1, 0xff } : frame);
            var answer = await ReadFrameAsync(node);
            if (!opens && !_released.Task.IsCompleted) break;
            await client.WriteAsync(answer);
        }

        Interlocked.Increment(ref _lost);
        await _released.Task;
    }
}
