using System.Net.Sockets;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>The thread of the test is that of the poller.</summary>
public sealed class PollerTests : IDisposable
{
    private readonly Poller _poller = new();
    private readonly List<IDisposable> _owned = [];

    public void Dispose()
    {
        foreach (var each in _owned.Append(_poller)) each.Dispose();
    }

    /// <summary>Programs cannot keep a node from hearing its peers.</summary>
    [Fact]
    public void The_first_socket_is_served_however_many_others_are_ready()
    {
        var clients = Enumerable.Range(0, Poller.MaxReady + 5).Select(_ =>
        {
            var (near, far) = Pair();
            far.Send([1]);
            return new WatchedSocket(_poller, near, default).WhenReadableAsync();
        }).ToArray();
        var (network, peer) = Pair();
        var reads = 0;
        // A full turn reads it whether or not something has come.
        _poller.WatchPriority(
            network.SafeHandle, () => reads += network.Available > 0 ? network.Receive(new byte[1]) : 0);
        peer.Send([1]);
        _poller.Serve();
        Assert.Equal((1, Poller.MaxReady), (reads, clients.Count(each => each.IsCompleted)));
        _poller.Serve();
        Assert.All(clients, each => Assert.True(each.IsCompleted));
    }

    [Fact]
    public async Task No_wake_up_is_lost_that_comes_before_the_wait() => await Task.Run(() =>
    {
        for (var turn = 0; turn < 3; turn++)
        {
            _poller.Wake();
            _poller.Wait(Timeout.Infinite);
        }
    }).WaitAsync(TimeSpan.FromSeconds(60));

    [Fact]
    public void The_writer_of_a_socket_waits_on_when_its_reader_is_served()
    {
        var (near, far) = Pair();
        near.Blocking = false;
        while (near.Send(new byte[4096], SocketFlags.None, out _) > 0)
        {
        }

        using var ending = new CancellationTokenSource();
        using var watched = new WatchedSocket(_poller, near, ending.Token);
        var (readable, writable) = (watched.WhenReadableAsync(), watched.WhenWritableAsync());
        far.Send([1]);
        _poller.Serve();
        Assert.Equal((true, false), (readable.IsCompleted, writable.IsCompleted));
        while (far.Available > 0) far.Receive(new byte[4096]);
        _poller.Serve();
        Assert.True(writable.IsCompletedSuccessfully);
        readable = watched.WhenReadableAsync();
        ending.Cancel();
        Assert.True(readable.IsCanceled);
    }

    /// <summary>A session that is held up leaves its requests in the socket, and the node must still sleep.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_socket_that_nobody_awaits_stops_waking_the_poller_until_the_next_wait(bool hangsUp)
    {
        var (near, far) = Pair();
        using var watched = new WatchedSocket(_poller, near, default);
        var readable = watched.WhenReadableAsync();
        far.Send([1]);
        if (hangsUp) far.Dispose();
        for (var turn = 0; turn < 3; turn++) _poller.Serve();
        Assert.True(readable.IsCompletedSuccessfully);

        // If this wait found the socket, the turn that follows would serve the new reader.
        _poller.Wait(0);
        readable = watched.WhenReadableAsync();
        _poller.Serve();
        Assert.False(readable.IsCompleted);
        _poller.Serve();
        Assert.True(readable.IsCompletedSuccessfully);
    }

    /// <summary>A session ends in the pool, while the node's thread serves the last event of its socket.</summary>
    [Fact]
    public async Task A_socket_may_be_disposed_while_it_is_served()
    {
        var (near, far) = Pair();
        far.Send([1]);
        var sessions = Task.Run(() =>
        {
            for (var i = 0; i < 20_000; i++)
            {
                using var watched = new WatchedSocket(_poller, near, default);
                _ = watched.WhenReadableAsync();
            }
        });
        while (!sessions.IsCompleted) _poller.Serve();
        await sessions;
    }

    private (Socket Near, Socket Far) Pair()
    {
        using var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        var address = new UnixDomainSocketEndPoint($"\0{Guid.NewGuid()}");
        listener.Bind(address);
        listener.Listen();
        var far = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        far.Connect(address);
        var near = listener.Accept();
        _owned.AddRange([near, far]);
        return (near, far);
    }
}
