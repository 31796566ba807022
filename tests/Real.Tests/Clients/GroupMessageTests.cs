using System.Text;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Tests;

/// <summary>The keys of messages, and what a .NET program beside a real node learns about a message.</summary>
public sealed class GroupMessageTests : IDisposable
{
    private readonly LocalNode _local = new LocalNode().Start();

    private Cluster Cluster => new(_local.Socket);

    public void Dispose() => _local.Dispose();

    /// <summary>The first sender ends without reading its answer, and later ones repeat messages.</summary>
    [Fact]
    public async Task A_message_with_a_key_is_heard_once_however_often_it_is_sent()
    {
        await using var hearer = await Cluster.JoinAsync("g");
        await hearer.ReadAsync().FirstAsync();
        var key = await MessageKey.CreateAsync(Cluster, "a");
        using (var lost = await _local.ConnectAsync())
        {
            var say = new SayInGroup("g", 0, [new Payload("a"u8.ToArray())], false, false);
            await lost.AskAsync(1, say with { Once = key.Text, Node = key.Node, Life = key.Life });
            Assert.Equal("a", (await hearer.ReadAsync().OfType<GroupMessage>().FirstAsync()).Text);
        }

        for (var attempt = 0; attempt < 2; attempt++)
        {
            await using var sender = await Cluster.JoinAsync("g");
            await Task.WhenAll(
                sender.SendAsync("plain"), SendAsync(sender, key), SendAsync(sender, key with { Text = "b" }),
                sender.SendAsync("end"));
        }

        var heard = hearer.ReadAsync().OfType<GroupMessage>().Select(message => message.Text);
        Assert.Equal(["plain", "b", "end", "plain", "end"], await heard.Take(5).ToArrayAsync());
    }

    /// <summary>Only the incarnation that has ended knew whether the message was heard.</summary>
    [Fact]
    public async Task A_key_of_an_earlier_incarnation_of_the_node_says_nothing()
    {
        var key = await MessageKey.CreateAsync(Cluster, "a");
        _local.Crash();
        _local.Start();
        await using var group = await Cluster.JoinAsync("g");
        await Assert.ThrowsAsync<OutcomeUnknownException>(() => SendAsync(group, key));
        await Assert.ThrowsAsync<ArgumentException>(() => SendAsync(group, key with { Text = "" }));
        await SendAsync(group, await MessageKey.CreateAsync(Cluster, "b"));
        Assert.Equal("b", (await group.ReadAsync().OfType<GroupMessage>().FirstAsync()).Text);
    }

    /// <summary>Of a member, a listener, and a program without a place.</summary>
    [Fact]
    public async Task A_message_names_its_group_node_process_view_number_and_level()
    {
        await using var hearer = await Cluster.JoinAsync("g", new GroupOptions { WantsViews = true });
        var view = await hearer.ReadAsync().OfType<GroupView>().FirstAsync();
        Assert.Equal(((await Cluster.GetMembershipAsync()).View, "only"), (view.View, Assert.Single(view.Nodes)));
        await hearer.SendAsync("member", GroupSend.Fifo);
        await hearer.SendAsync("member", GroupSend.Safe);
        await using var listener = await Cluster.ListenAsync("g");
        await listener.SendAsync("listener");
        using var outsider = await _local.ConnectAsync();
        await outsider.AskAsync(1, new SayInGroup("g", 0, [default], false, false));
        var heard = await hearer.ReadAsync().OfType<GroupMessage>().Take(4).ToArrayAsync();
        Assert.All(heard, message => Assert.Equal(
            ("g", "only", Environment.ProcessId, view.View),
            (message.Group, message.Sender?.Node, message.Sender?.Process?.Id, message.View)));
        Assert.Equal([hearer.Own, hearer.Own, null, null], heard.Select(message => message.From));
        Assert.Equal((GroupSend.Agreed, GroupSend.Safe), (heard[0].Level, heard[1].Level));
        Assert.True(heard[0].Number < heard[1].Number);
    }

    [Fact]
    public void A_message_that_follows_the_expulsion_of_its_sender_still_names_the_sender()
    {
        var (reader, id) = (new GroupReader("g", skipsOwn: false), new ProgramCall(new NodeId(1), 1, 1));
        reader.Read(new GroupChanged(7, [new(id, "b", "", WasThere: true)], []));
        reader.Read(new GroupChanged(7, [], [new(id, GoneReason.Expelled)]));
        var heard = reader.Read(new GroupSaid([new MessageTold(id, default, false, false, 2, 7, false, 0)]));
        Assert.True(Assert.Single(heard) is GroupMessage { From: null, Sender.Node: "b" });
    }

    private static Task SendAsync(Group group, MessageKey key) =>
        group.SendAsync(Encoding.UTF8.GetBytes(key.Text), key);
}
