using System.Collections.Concurrent;
using Ocf.Client;

namespace Ocf.Tests;

/// <summary>A member that takes its events on a thread of its own.</summary>
public sealed class GroupHandlerTests : IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);

    private readonly LocalNode _local = new LocalNode().Start();

    private Cluster Cluster => new(_local.Socket);

    public void Dispose() => _local.Dispose();

    [Fact]
    public async Task A_handler_hears_in_order_on_one_thread_and_may_send()
    {
        var heard = new ConcurrentQueue<(int Number, Thread Thread)>();
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var group = await Cluster.JoinAsync("count", new GroupOptions { Handler = Count });
        var reading = group.ReadAsync().CountAsync().AsTask();
        await group.SendAsync("0");
        await done.Task.WaitAsync(Timeout);
        await group.DisposeAsync().AsTask().WaitAsync(Timeout);
        Assert.Equal(0, await reading.WaitAsync(Timeout));
        Assert.Equal(Enumerable.Range(0, 100), heard.Select(each => each.Number));
        Assert.Single(heard.Select(each => each.Thread).Distinct());

        void Count(Group own, GroupEvent happened)
        {
            if (happened is not GroupMessage message) return;
            heard.Enqueue((int.Parse(message.Text), Thread.CurrentThread));
            if (heard.Count == 100) done.SetResult();
            else _ = own.SendAsync($"{heard.Count}".PadRight(heard.Count * 1000));
        }
    }

    [Fact]
    public async Task A_handler_and_other_threads_send_more_than_may_wait_and_each_keeps_its_order()
    {
        const int Each = 10_000;
        var heard = new List<int>();
        var bursts = new TaskCompletionSource<Task>(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var group = await Cluster.JoinAsync("flood", new GroupOptions { Handler = Receive });
        var others = Enumerable.Range(1, 2).Select(sender => Task.Run(() => Burst(group, sender))).ToList();
        await Task.WhenAll([bursts.Task.Unwrap(), .. others]).WaitAsync(Timeout);
        await group.SendAsync(BitConverter.GetBytes(-1)).WaitAsync(Timeout);
        lock (heard)
            foreach (var sender in Enumerable.Range(0, 3))
                Assert.Equal(
                    Enumerable.Range(sender * Each, Each), heard.Where(each => each >= 0 && each / Each == sender));

        static Task Burst(Group own, int sender) => Task.WhenAll(
            Enumerable.Range(sender * Each, Each).Select(number => own.SendAsync(BitConverter.GetBytes(number))));

        void Receive(Group own, GroupEvent happened)
        {
            if (happened is GroupMembers) bursts.SetResult(Burst(own, 0));
            if (happened is not GroupMessage message) return;
            lock (heard) heard.Add(BitConverter.ToInt32(message.Content.Span));
        }
    }

    [Fact]
    public async Task To_leave_frees_a_handler_that_waits_for_its_own_message()
    {
        var sending = new TaskCompletionSource<Task>(TaskCreationOptions.RunContinuationsAsynchronously);
        var group = await Cluster.JoinAsync("stuck", new GroupOptions { Handler = Wait });
        var sent = await sending.Task.WaitAsync(Timeout);
        await group.DisposeAsync().AsTask().WaitAsync(Timeout);
        await Assert.ThrowsAsync<NodeUnavailableException>(() => sent);

        void Wait(Group own, GroupEvent happened)
        {
            var message = own.SendAsync("never heard");
            sending.SetResult(message);
            message.Wait();
        }
    }

    [Fact]
    public async Task A_member_with_a_handler_gives_its_state()
    {
        await using var first = await Cluster.JoinAsync(
            "sum", new GroupOptions { Handler = (_, _) => { }, State = () => new byte[] { 7 } });
        await first.SendAsync("here");
        await using var second = await Cluster.JoinAsync("sum", new GroupOptions { State = () => default });
        var state = await second.ReadAsync().OfType<GroupState>().FirstAsync().AsTask().WaitAsync(Timeout);
        Assert.Equal([7], state.Content.ToArray());
    }

    [Fact]
    public async Task A_handler_that_throws_ends_its_member()
    {
        await using var other = await Cluster.JoinAsync("chat");
        await other.SendAsync("here");
        await using var failing = await Cluster.JoinAsync(
            "chat", new GroupOptions { Handler = (_, _) => throw new FormatException() });
        await Assert.ThrowsAsync<FormatException>(() => failing.ReadAsync().CountAsync().AsTask().WaitAsync(Timeout));
        var gone = other.ReadAsync().OfType<GroupMembers>().SelectMany(members => members.Gone);
        Assert.Equal(GoneBecause.Died, (await gone.FirstAsync().AsTask().WaitAsync(Timeout)).Because);
    }
}
