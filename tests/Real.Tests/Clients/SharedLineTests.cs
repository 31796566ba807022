using Ocf.Client;
using Ocf.Groups;
using Ocf.Hosting;

namespace Ocf.Tests;

/// <summary>Groups of one program that share a connection do not notice each other.</summary>
public sealed class SharedLineTests : IAsyncLifetime
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    private readonly LocalNode _local = new LocalNode().Start();
    private readonly List<Group> _joined = [];

    private Cluster Cluster => field ??= new Cluster(_local.Socket);

    public async ValueTask InitializeAsync() => await JoinAsync(GroupConnectionPool.MaxUnshared, () => Cluster);

    public async ValueTask DisposeAsync()
    {
        foreach (var group in _joined) await group.DisposeAsync();
        _local.Dispose();
    }

    /// <summary>Together they have more parts than a connection may have open calls.</summary>
    [Fact]
    public async Task Long_messages_of_all_groups_arrive_whole_while_other_groups_come_and_go()
    {
        var groups = await JoinAsync(ProgramCalls.OwnRooms - 1, () => Cluster);
        var sending = Task.WhenAll(groups.Select((group, i) => group.SendAsync(ContentOf(i))));
        do
        {
            await using var passing = await Cluster.JoinAsync("passing");
            _ = passing.SendAsync(ContentOf(0));
            await passing.ReadAsync().FirstAsync();
        }
        while (!sending.IsCompleted);

        await sending;
        foreach (var (i, group) in groups.Index())
        {
            var heard = await group.ReadAsync().OfType<GroupMessage>().FirstAsync();
            Assert.True(heard.Content.Span.SequenceEqual(ContentOf(i)));
        }

        static byte[] ContentOf(int sender)
        {
            var content = new byte[500_000];
            new Random(sender).NextBytes(content);
            return content;
        }
    }

    /// <summary>The node has answers to write when the line is closed, and has not read the last frame.</summary>
    [Fact]
    public async Task A_member_that_leaves_behind_many_requests_has_not_died()
    {
        await using var staying = await Cluster.JoinAsync("g");
        await staying.ReadAsync().FirstAsync().AsTask().WaitAsync(Limit);
        var place = new GroupMembership(new GroupConnection(await Cluster.ConnectAsync(default), isShared: true));
        await place.JoinAsync(new JoinGroup("g", "", IsMember: true), default);
        await place.ReadAsync(default).WaitAsync(Limit);
        var asks = Enumerable.Range(100, 5000).Select(call => new ClientAsk((ulong)call, new AskGroupService()));
        byte[] frames = [.. asks.SelectMany(ClientFrames.Encode)];
        await place.TrySendRequestAsync((connection, _) => connection.SendAsync([frames]));
        await place.LeaveAsync(hasFailed: false);
        var gone = staying.ReadAsync().OfType<GroupMembers>().SelectMany(told => told.Gone).FirstAsync().AsTask();
        Assert.Equal(GoneBecause.Left, (await gone.WaitAsync(Limit)).Because);
    }

    /// <summary>All groups by name, and the members of each.</summary>
    [Fact]
    public async Task A_client_lists_the_members_of_one_group_or_of_all()
    {
        await using var second = await Cluster.JoinAsync("g1");
        await second.ReadAsync().FirstAsync();
        foreach (var (name, count) in await Cluster.ListGroupsAsync())
            Assert.Equal(count, (await Cluster.ListMembersAsync(name)).Count);
        Assert.Equal(_joined[0].Own, Assert.Single(await Cluster.ListMembersAsync("g0")));
        Assert.Empty(await Cluster.ListMembersAsync("none"));
        Assert.Equal(-1, ((IList<GroupMember?>)await Cluster.ListMembersAsync("g0")).IndexOf(null));
    }

    [Fact]
    public async Task A_member_that_does_not_read_dies_alone()
    {
        await using var deaf = await Cluster.JoinAsync("flood", "deaf");
        await using var speaker = await Cluster.JoinAsync("flood");
        var gone = speaker.ReadAsync().OfType<GroupMembers>().SelectMany(told => told.Gone).FirstAsync().AsTask();
        await Task.WhenAll(Enumerable.Range(0, 4096).Select(_ => speaker.SendAsync("fills its events")));
        for (var sent = 0; sent < 3 * ProgramCalls.MaxWaiting && !gone.IsCompleted; sent++)
            await speaker.SendAsync("one more answer").WaitAsync(Limit);
        var (member, because) = await gone.WaitAsync(Limit);
        Assert.Equal(("deaf", GoneBecause.Died), (member.Text, because));
        await Assert.ThrowsAsync<NodeUnavailableException>(() => deaf.ReadAsync().CountAsync().AsTask());
        await speaker.SendAsync("goes on").WaitAsync(Limit);
    }

    [Fact]
    public async Task All_members_learn_that_their_node_has_ended_and_can_join_again()
    {
        var groups = await JoinAsync(2, () => Cluster);
        _local.Crash();
        foreach (var group in groups)
        {
            await Assert.ThrowsAsync<NodeUnavailableException>(() => group.SendAsync("hello").WaitAsync(Limit));
            await Assert.ThrowsAsync<NodeUnavailableException>(() => group.ReadAsync().CountAsync().AsTask());
        }

        _local.Start();
        await JoinAsync(2, () => Cluster);
    }

    [Fact]
    public async Task A_node_takes_more_than_1024_clients_of_an_administrator() =>
        await JoinAsync(1100, () => new Cluster(_local.Socket));

    private async Task<Group[]> JoinAsync(int count, Func<Cluster> through)
    {
        for (var i = 0; i < count; i++)
        {
            _joined.Add(await through().JoinAsync($"g{_joined.Count}"));
            await _joined[^1].ReadAsync().FirstAsync().AsTask().WaitAsync(Limit);
        }

        return [.. _joined[^count..]];
    }
}
