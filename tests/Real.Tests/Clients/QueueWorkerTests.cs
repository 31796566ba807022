using System.Net.Sockets;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Hosting;

namespace Ocf.Tests;

/// <summary>A worker beside a node of an earlier release, which the test plays.</summary>
public sealed class QueueWorkerTests
{
    [Fact]
    public async Task It_goes_on_after_a_cancelled_take_whose_return_the_node_cannot_read()
    {
        using var folder = new TemporaryFolder();
        using var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        listener.Bind(new UnixDomainSocketEndPoint(folder.At("socket")));
        listener.Listen();
        var joining = new Cluster(folder.At("socket")).Queue("q").JoinAsync();
        using var node = await listener.AcceptAsync();
        await SendAsync(new(1, ClientStatus.Answered, "", default, IsLast: false, new QueueTold(0)));
        await using var worker = await joining;
        using var stop = new CancellationTokenSource();
        var first = worker.TakeAsync(stop.Token);
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);

        var (second, message) = (worker.TakeAsync(), new QueuedMessage(7, "job", 3, 1, 8));
        await SendAsync(new(0, ClientStatus.Invalid, "these bytes are no request", default, IsLast: true));
        await SendAsync(new(4, ClientStatus.Answered, "", default, IsLast: true, message));
        Assert.Equal(message, await second.WaitAsync(Polling.Limit));

        async Task SendAsync(ClientTold told) => await node.SendAsync(ClientFrames.Encode(told));
    }
}
