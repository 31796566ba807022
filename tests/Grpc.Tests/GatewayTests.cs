using System.Diagnostics;
using System.Net.Sockets;
using Grpc.Core;
using Grpc.Net.Client;
using Grpc.Reflection.V1Alpha;
using Ocf.Protobuf;

namespace Ocf.Grpc.Tests;

/// <summary>A node, its gateway, and clients that <c>protoc</c> has made from <c>ocf.proto</c>.</summary>
public sealed class GatewayTests : IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(5);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ocf-grpc-");
    private readonly List<Process> _processes = [];

    public GatewayTests()
    {
        var id = Environment.ProcessId;
        File.WriteAllText(At("cluster.yaml"), $$"""
            name: grpc
            key-file: key
            nodes:
              only: {address: 127.63.{{id / 250 % 250}}.{{id % 250 + 1}}}
            properties: {fencing-enabled: false}
            """);
        Start("ocf", "node", "keygen", At("key")).WaitForExit();
        Start(
            "ocf", "node", "run", "--config", At("cluster.yaml"), "--node", "only", "--data", At("data"),
            "--socket", At("node"));
        Start("ocf-grpc", "--listen", At("grpc"), "--socket", At("node"), "--request-timeout", "300");
    }

    public void Dispose()
    {
        foreach (var process in _processes)
        {
            process.Kill();
            process.WaitForExit();
            process.Dispose();
        }

        _folder.Delete(recursive: true);
    }

    [Fact]
    public async Task A_client_watches_the_members_and_keeps_state()
    {
        using var channel = await ConnectAsync();
        var node = new Node.NodeClient(channel);
        using var watch = node.WatchMembership(new WatchMembership(), deadline: DateTime.UtcNow + Timeout);
        while (await watch.ResponseStream.MoveNext() && !watch.ResponseStream.Current.Standing.IsQuorate)
            Assert.Equal("only", watch.ResponseStream.Current.MembershipTold.Node);

        foreach (var ticks in new[] { Timeout.Ticks, 0, -1 })
        {
            var write = new StateWrite { Key = "limit", Value = "100" };
            Answer[] answers =
            [
                await OnlyAsync(node.ChangeState(new ChangeState { Writes = { write }, Patience = ticks })),
                await OnlyAsync(node.PublishEvent(new PublishEvent { Topic = "alerts", Patience = ticks })),
                await OnlyAsync(node.PutInQueue(new PutInQueue { Queue = "jobs", Patience = ticks })),
            ];
            Assert.All(answers, answer => Assert.Equal(StateOutcome.Done, answer.StateChanged.Result.Outcome));
        }

        var read = await OnlyAsync(node.ReadState(new ReadState { Key = "limit" }));
        Assert.Equal("100", Assert.Single(read.StateTold.Entries).Value);
        Assert.NotEqual(0UL, read.Standing.View);
    }

    [Fact]
    public async Task What_a_client_holds_ends_with_its_connection()
    {
        using var other = await ConnectAsync();
        var waiting = new Node.NodeClient(other);
        using (var channel = await ConnectAsync())
        {
            using var hold = new Node.NodeClient(channel).TakeLock(Exclusive());
            Assert.True(await hold.ResponseStream.MoveNext());
            Assert.Equal(LockOutcome.Granted, hold.ResponseStream.Current.LockTold.Outcome);
            var refused = await OnlyAsync(waiting.TakeLock(Exclusive()));
            Assert.Equal(LockOutcome.Busy, refused.LockTold.Outcome);
        }

        while ((await FirstAsync(waiting.TakeLock(Exclusive()))).LockTold.Outcome != LockOutcome.Granted)
            await Task.Delay(20);
    }

    [Fact]
    public async Task A_request_that_is_too_long_is_refused_and_harms_no_other_call()
    {
        using var channel = await ConnectAsync();
        var node = new Node.NodeClient(channel);
        using var watch = node.WatchMembership(new WatchMembership());
        foreach (var (length, expected) in new[]
            { (10_000, StatusCode.InvalidArgument), (100_000, StatusCode.ResourceExhausted) })
        {
            var read = new ReadState { Key = new string('k', length) };
            var refused = await Assert.ThrowsAsync<RpcException>(() => OnlyAsync(node.ReadState(read)));
            Assert.Equal(expected, refused.StatusCode);
        }

        Assert.True(await watch.ResponseStream.MoveNext());
    }

    [Fact]
    public async Task The_service_describes_itself()
    {
        using var channel = await ConnectAsync();
        using var call = new ServerReflection.ServerReflectionClient(channel).ServerReflectionInfo();
        await call.RequestStream.WriteAsync(new ServerReflectionRequest { ListServices = "" });
        Assert.True(await call.ResponseStream.MoveNext());
        Assert.Equal(
            ["ocf.v1.Coordination", "ocf.Node"],
            call.ResponseStream.Current.ListServicesResponse.Service.Select(each => each.Name));
    }

    private static TakeLock Exclusive() => new() { Name = "orders", Mode = LockMode.Exclusive };

    private static async Task<Answer> OnlyAsync(AsyncServerStreamingCall<Answer> call)
    {
        using (call)
        {
            var answer = await FirstAsync(call);
            Assert.False(await call.ResponseStream.MoveNext());
            return answer;
        }
    }

    private static async Task<Answer> FirstAsync(AsyncServerStreamingCall<Answer> call)
    {
        Assert.True(await call.ResponseStream.MoveNext());
        return call.ResponseStream.Current;
    }

    private async Task<GrpcChannel> ConnectAsync()
    {
        var clock = Stopwatch.StartNew();
        while (!Accepts("grpc") || !Accepts("node"))
        {
            Assert.True(clock.Elapsed < Timeout, "the node or its gateway does not start");
            await Task.Delay(20);
        }

        return GrpcChannel.ForAddress("http://localhost", new GrpcChannelOptions
        {
            HttpHandler = new SocketsHttpHandler
            {
                ConnectCallback = async (_, cancellation) =>
                {
                    var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
                    await socket.ConnectAsync(new UnixDomainSocketEndPoint(At("grpc")), cancellation);
                    return new NetworkStream(socket, ownsSocket: true);
                },
            },
        });
    }

    /// <summary>The file of a socket exists a moment before its server listens.</summary>
    private bool Accepts(string name)
    {
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            socket.Connect(new UnixDomainSocketEndPoint(At(name)));
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    private string At(string name) => Path.Combine(_folder.FullName, name);

    private Process Start(string program, params string[] arguments)
    {
        var process = Process.Start(Path.Combine(AppContext.BaseDirectory, program), arguments);
        _processes.Add(process);
        return process;
    }
}
