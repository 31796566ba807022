using System.Net.Sockets;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>A cluster of one node with its local socket, for tests of what programs can do there.</summary>
internal sealed class LocalNode : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly NodeLog _log = new(Stream.Null, LogFormat.Text, "only");
    private RealNode? _node;
    private ControlServer? _server;
    private ClusterFilePort? _port;

    public string Socket => _folder.At("only.sock");

    public RealNode Node => _node ?? throw new InvalidOperationException("the node does not run");

    /// <param name="access">Which users may talk to it; none if it is null.</param>
    public LocalNode Start(AccessOptions? access = null)
    {
        var cluster = new ClusterConfiguration(
            "c", [new NodeConfiguration("only")], new QuorumOptions(), TimingOptions.Default,
            ClusterProperties.Default with { FencingEnabled = false }, [], []);
        var events = new NodeEvents(cluster, _log);
        var key = ClusterKey.FromSecret(new byte[32], "c");
        var place = new RealNodeOptions(_folder.At("data"), LoopbackCluster.AnyPort, key);
        _node = new RealNode(cluster, new NodeId(0), place, events);
        var commands = new ControlCommands(_node, events, () => new([], cluster.Agreed), _ => cluster);
        _server = new ControlServer(Socket, _node, commands, new PeerAccess(access ?? new AccessOptions()));
        GiveFile(_node);
        _node.Start();
        return this;
    }

    /// <summary>The node can then show its configuration. It finds every other file invalid.</summary>
    public void GiveFile(RealNode node)
    {
        var (path, own) = (_folder.At("cluster.yaml"), new NodeSettings(node.Configuration, "", "", new(), []));
        node.ClusterFile = _port = new ClusterFilePort(
            new NodeProcessOptions(path), (_, _) => new(null, "", "", new(), [new(true, "that is no cluster file")]),
            node, new ConfigurationFiles(path, _folder.At("data")), new(null), _log, ([], own));
    }

    public void Change(AccessOptions access) => _server?.ApplyAccess(new PeerAccess(access));

    /// <summary>The process dies.</summary>
    public void Crash()
    {
        _port?.StopAsync().Wait(); // It may be writing beside the cluster file.
        _server?.Dispose();
        _node?.Dispose();
        (_server, _node) = (null, null);
    }

    public void Dispose()
    {
        Crash();
        _log.Dispose();
        _folder.Dispose();
    }

    /// <summary>As a user who may do so much.</summary>
    /// <param name="other">A node without a socket of its own, in the place of this one.</param>
    public async Task<RawClient> ConnectWithAsync(ClientAccess? access, RealNode? other = null)
    {
        using var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        var path = new UnixDomainSocketEndPoint(_folder.At("user.sock"));
        listener.Bind(path);
        listener.Listen();
        var program = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await program.ConnectAsync(path);
        _ = ServeAsync(other ?? Node, await listener.AcceptAsync(), access);
        return new RawClient(new NetworkStream(program, ownsSocket: true));
    }

    private static async Task ServeAsync(RealNode node, Socket program, ClientAccess? access)
    {
        using (program) await node.Clients.ServeAsync(program, access, _ => { }, default);
    }

    public Task<RawClient> ConnectAsync() => ConnectAsync(Socket);

    public static async Task<RawClient> ConnectAsync(string path)
    {
        while (true)
        {
            var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            try
            {
                await socket.ConnectAsync(new UnixDomainSocketEndPoint(path));
                return new RawClient(new NetworkStream(socket, ownsSocket: true));
            }
            catch (SocketException full) when (full.SocketErrorCode == SocketError.WouldBlock)
            {
                socket.Dispose();
                await Task.Delay(1);
            }
        }
    }
}

/// <summary>A program that says whatever the test wants.</summary>
internal sealed class RawClient(NetworkStream stream) : IAskingClient
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    public bool IsReadable => stream.Socket.Poll(0, SelectMode.SelectRead);

    public Task AskAsync(ulong call, Message? request) =>
        SendAsync(ClientFrames.Encode(new ClientAsk(call, request)));

    public Task SendAsync(byte[] bytes) => stream.WriteAsync(bytes).AsTask();

    /// <summary>The next frame; null at the end of the connection.</summary>
    public async Task<ClientTold?> ReceiveAsync()
    {
        using var timeout = new CancellationTokenSource(Timeout);
        try
        {
            var header = new byte[ClientFrames.HeaderLength];
            await stream.ReadExactlyAsync(header, timeout.Token);
            var frame = new byte[ClientFrames.LengthOf(header, ClientFrames.MaxTold) ?? 0];
            await stream.ReadExactlyAsync(frame, timeout.Token);
            Assert.True(ClientFrames.TryDecode<ClientTold>(frame, Ocf.Plugins.Composition.Codec, out var told));
            return told;
        }
        catch (IOException)
        {
            return null;
        }
    }

    public void Dispose() => stream.Dispose();
}
