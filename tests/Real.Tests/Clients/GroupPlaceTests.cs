using System.Net.Sockets;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Tests;

/// <summary>Places on a shared line. The test plays the node, so that it decides when bytes move.</summary>
public sealed class GroupPlaceTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);
    private static readonly JoinGroup Join = new("g", "", IsMember: true);

    [Fact]
    public async Task A_join_that_is_cancelled_behind_a_neighbour_is_not_sent_and_keeps_no_place()
    {
        var (line, first, socket) = await OpenAsync();
        using var node = socket;
        var rest = new TaskCompletionSource();
        var asking = first.TrySendRequestAsync((_, _) => rest.Task);
        Assert.True(line.TryReserve());
        using var timeout = new CancellationTokenSource();
        var joining = new GroupMembership(line).JoinAsync(Join, timeout.Token);
        await timeout.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => joining.WaitAsync(Limit));
        rest.SetResult();

        // The line ends with its last place.
        using var written = new MemoryStream();
        await Task.WhenAll(asking, first.LeaveAsync(hasFailed: false), node.CopyToAsync(written)).WaitAsync(Limit);
        ClientAsk[] asks = [new(1, Join), new(1), new(0)];
        Assert.Equal(asks.Sum(ask => ClientFrames.Encode(ask).Length), written.Length);
    }

    /// <summary>These are far fewer answers than a place may have.</summary>
    [Fact]
    public async Task A_member_that_does_not_read_long_answers_loses_them_with_its_place()
    {
        var (_, place, socket) = await OpenAsync();
        using var node = socket;
        var from = new ProgramCall(new NodeId(0), 1, 1);
        var message = new MessageTold(from, new(new byte[GroupItem.MaxContent]), false, false, 1, 1, false, 0);
        var said = new GroupSaid([.. Enumerable.Repeat(message, 8)]);
        var frame = ClientFrames.Encode(new ClientTold(1, ClientStatus.Answered, "", default, IsLast: false, said));
        await node.WriteAsync(frame);
        Assert.NotNull(await place.ReadAsync(default).WaitAsync(Limit));
        for (var bytes = 0; bytes <= GroupMembership.MaxQueuedBytes; bytes += frame.Length - ClientFrames.HeaderLength)
            await node.WriteAsync(frame);

        using var written = new MemoryStream();
        await node.CopyToAsync(written).WaitAsync(Limit);
        ClientAsk[] asks = [new(1, Join), new(1, HasFailed: true)];
        Assert.Equal(asks.SelectMany(ClientFrames.Encode), written.ToArray());
        Assert.Null(await place.ReadAsync(default));
    }

    private static async Task<(GroupConnection Line, GroupMembership First, NetworkStream Node)> OpenAsync()
    {
        using var folder = new TemporaryFolder();
        using var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        listener.Bind(new UnixDomainSocketEndPoint(folder.At("node.sock")));
        listener.Listen();
        var line = new GroupConnection(await Connection.OpenAsync(folder.At("node.sock"), default), isShared: true);
        var first = new GroupMembership(line);
        await first.JoinAsync(Join, default);
        return (line, first, new NetworkStream(await listener.AcceptAsync(), ownsSocket: true));
    }
}
