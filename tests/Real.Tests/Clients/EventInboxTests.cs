using System.Net.Sockets;
using System.Runtime.InteropServices;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Tests;

/// <summary>The rules of the drafts 0.1 to 0.4 of the OCF event interface, beside a real node.</summary>
public sealed class EventInboxTests : IDisposable
{
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Short = TimeSpan.FromMilliseconds(100);

    private readonly LocalNode _local = new LocalNode().Start();
    private readonly EventInbox _inbox;
    private readonly List<string> _heard = [];

    public EventInboxTests() => _inbox = new EventInbox(Cluster);

    private Cluster Cluster => new(_local.Socket);

    public void Dispose()
    {
        _inbox.Dispose();
        _local.Dispose();
    }

    [Fact]
    public async Task A_handler_runs_only_when_the_client_asks_and_is_exchanged_for_the_one_before()
    {
        var feed = await _inbox.SubscribeAsync("t", Note);
        Assert.False(IsReadable(_inbox.Descriptor, TimeSpan.Zero));
        await PublishAsync("t", "a", "b");
        Assert.True(IsReadable(_inbox.Descriptor, Long));
        Assert.Empty(_heard);
        Assert.Equal(1, _inbox.HandlePending());
        Assert.Equal(Note, feed.SetHandler(null));
        Assert.True(IsReadable(feed.Descriptor, Long));
        Assert.Equal((false, 0), (IsReadable(_inbox.Descriptor, TimeSpan.Zero), _inbox.HandlePending()));
        Assert.Null(feed.SetHandler((_, next) => _heard.Add($"other {next.Text}")));
        Assert.Equal(1, _inbox.HandlePending());
        Assert.Equal(["a", "other b"], _heard);
        Assert.False(IsReadable(_inbox.Descriptor, TimeSpan.Zero));
    }

    [Fact]
    public async Task A_cursor_passes_an_event_that_is_done_just_before_the_subscription_ends()
    {
        await PublishAsync("t", "a", "b", "c");
        foreach (var text in (string[])["a", "b", "c"])
        {
            using var feed = await _inbox.SubscribeAsync("t", wanted: new Subscription { Cursor = "c", After = 0 });
            var next = Next(feed);
            Assert.Equal(text, next.Text);
            feed.Done(next);
        }
    }

    [Fact]
    public async Task An_event_that_is_not_done_holds_back_its_own_subscription_only()
    {
        var (slow, other) = (await _inbox.SubscribeAsync("t"), await _inbox.SubscribeAsync("t"));
        await PublishAsync("t", "a", "b");
        var (first, foreign) = (Next(slow), Next(other));
        Assert.Throws<ArgumentException>(() => slow.Done(foreign));
        other.Done(foreign);
        Assert.Equal("b", Next(other).Text);
        Assert.Equal((null, false), (slow.Get(Short), IsReadable(slow.Descriptor, TimeSpan.Zero)));
        slow.Done(first);
        Assert.Throws<ArgumentException>(() => slow.Done(first));
        Assert.Equal("b", Next(slow).Text);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_handler_ends_its_subscription_or_the_inbox_and_the_loop_returns(bool endsInbox)
    {
        var feed = await _inbox.SubscribeAsync("t", (own, next) =>
        {
            if (next.Text == "last") (endsInbox ? _inbox : (IDisposable)own).Dispose();
            Note(own, next);
        });
        var descriptor = feed.Descriptor;
        await PublishAsync("t", "a", "last", "late");
        await Task.Run(_inbox.Run).WaitAsync(Long);
        Assert.Equal((0, true), (_inbox.HandlePending(), descriptor.IsClosed));
        Assert.Equal(["a", "last"], _heard);
        Assert.Throws<ObjectDisposedException>(() => feed.SetHandler(null));
    }

    /// <summary>EEXIST, ENOENT and EINVAL.</summary>
    [Fact]
    public async Task Events_are_fetched_or_handled_and_never_both()
    {
        var feed = await _inbox.SubscribeAsync("t");
        Assert.Null(feed.Get(TimeSpan.Zero));
        Assert.Throws<InvalidOperationException>(_inbox.Run);
        feed.SetHandler(Note);
        Assert.Throws<InvalidOperationException>(() => feed.Get(Long));
        feed.SetHandler(null);
        var waiting = Task.Run(() => feed.Get(Timeout.InfiniteTimeSpan));
        await Assert.ThrowsAsync<TimeoutException>(() => waiting.WaitAsync(Short));
        feed.Dispose();
        await Assert.ThrowsAsync<ObjectDisposedException>(() => waiting.WaitAsync(Long));
        foreach (var name in new[] { "", "a#b", "cluster/none" })
            Assert.False(
                (await Assert.ThrowsAsync<RequestRefusedException>(() => _inbox.SubscribeAsync(name))).IsForbidden);
    }

    /// <summary>The header. The own node.</summary>
    [Fact]
    public async Task An_event_has_an_id_a_reference_a_number_a_topic_and_data_of_any_kind()
    {
        var (asks, answers) = (await _inbox.SubscribeAsync("asks"), await _inbox.SubscribeAsync("answers"));
        await PublishAsync("asks", "\u00e9");
        var asked = Next(asks);
        byte[] bytes = [0, .. Enumerable.Repeat((byte)255, StateLimits.Bytes - 1)];
        await Cluster.Topic("answers").PublishAsync(new NewEvent { Bytes = bytes, Reference = asked.Id });
        var answer = Next(answers);
        Assert.Equal(("answers", 1UL, asked.Id), (answer.Topic, answer.Number, answer.Reference));
        Assert.InRange(asked.Id, 1UL, answer.Id - 1);
        Assert.Equal([[0xc3, 0xa9], bytes], new[] { asked.Data.ToArray(), answer.Data.ToArray() });
        Assert.Equal((await Cluster.GetMembershipAsync()).Node, answer.Node);
        await Assert.ThrowsAsync<RequestRefusedException>(() =>
            Cluster.Topic("answers").PublishAsync(new NewEvent("text") { Bytes = bytes }));
    }

    /// <summary>EPERM. The version needs no node. The test plays the node, because it runs as root.</summary>
    [Fact]
    public async Task A_refusal_for_want_of_rights_is_told_from_others()
    {
        Assert.Equal(ProtocolLevel.Newest, EventInbox.Version);
        using var folder = new TemporaryFolder();
        using var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        listener.Bind(new UnixDomainSocketEndPoint(folder.At("node.sock")));
        listener.Listen();
        using var inbox = new EventInbox(new Cluster(folder.At("node.sock")));
        var subscribing = inbox.SubscribeAsync("cluster/audit");
        using var node = await listener.AcceptAsync();
        await node.SendAsync(ClientFrames.Encode(new ClientTold(1, ClientStatus.Forbidden, "no", default, true)));
        Assert.True((await Assert.ThrowsAsync<RequestRefusedException>(() => subscribing)).IsForbidden);
    }

    /// <summary>A program in a poll learns that the service shuts down.</summary>
    [Fact]
    public async Task The_end_of_the_node_wakes_the_client()
    {
        await _inbox.SubscribeAsync("t", Note, new Subscription { EndsWithNode = true });
        _local.Node.Clients.Post(new Ocf.Resources.NodeLeaving(StopNow: false));
        Assert.True(IsReadable(_inbox.Descriptor, Long));
        Assert.Throws<NodeUnavailableException>(() => _inbox.HandlePending());
        Assert.False(IsReadable(_inbox.Descriptor, TimeSpan.Zero));
    }

    private static TopicEvent Next(EventFeed feed) => Assert.IsType<TopicEvent>(feed.Get(Long));

    private static bool IsReadable(SafeHandle descriptor, TimeSpan timeout)
    {
        using var polled = new Socket(new SafeSocketHandle(descriptor.DangerousGetHandle(), ownsHandle: false));
        return polled.Poll(timeout, SelectMode.SelectRead);
    }

    private void Note(EventFeed feed, TopicEvent next)
    {
        _heard.Add(next.Text);
        feed.Done(next);
    }

    private async Task PublishAsync(string topic, params string[] texts)
    {
        foreach (var text in texts) await Cluster.Topic(topic).PublishAsync(text);
    }
}
