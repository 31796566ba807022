using Ocf.Client;

namespace Ocf.Tests;

/// <summary>Groups, as programs beside a real node use them.</summary>
public sealed class GroupTests : IDisposable
{
    private readonly LocalNode _local = new LocalNode().Start();

    private Cluster Cluster => new(_local.Socket);

    public void Dispose() => _local.Dispose();

    [Fact]
    public async Task Members_see_each_other_and_hear_the_same()
    {
        await using var first = await Cluster.JoinAsync("chat", "a");
        await using var heard = first.ReadAsync().GetAsyncEnumerator();
        Assert.Equal("+a", await NextAsync(heard));
        var second = await Cluster.JoinAsync("chat", "b");
        Assert.Equal("+b", await NextAsync(heard));
        await second.SendAsync("hello");
        await first.SendAsync("hi");
        Assert.Equal(["b: hello", "a: hi"], [await NextAsync(heard), await NextAsync(heard)]);
        Assert.Equal(2, (await Cluster.ListGroupsAsync())["chat"]);
        await second.DisposeAsync();
        Assert.Equal("-b", await NextAsync(heard));
        await second.DisposeAsync();
    }

    /// <summary>The kernel says which process a member is.</summary>
    [Fact]
    public async Task A_member_is_known_by_its_process_and_a_new_one_from_one_that_was_there()
    {
        await using var first = await Cluster.JoinAsync("g", "a");
        await first.SendAsync("here");
        await using var second = await Cluster.JoinAsync("g", "b");
        var members = await second.ReadAsync().OfType<GroupMembers>().FirstAsync();
        Assert.Equal((2, "a"), (members.Joined.Count, Assert.Single(members.Met).Text));
        await first.SendAsync("hello");
        var start = ulong.Parse(File.ReadAllText("/proc/self/stat").Split(") ")[^1].Split(' ')[19]);
        var sender = (await second.ReadAsync().OfType<GroupMessage>().FirstAsync()).From;
        Assert.Equal(new(Environment.ProcessId, start), sender?.Process);
    }

    [Fact]
    public async Task Scripts_list_hear_and_speak_pass_a_barrier_and_name_a_leader()
    {
        await using var group = await Cluster.JoinAsync("g", "a");
        await using var lead = await Cluster.LeadAsync("e");
        using var cat = new OcfProgram("group", "cat", "g", "--socket", _local.Socket);
        await Polling.UntilAsync(() => cat.Output.Contains("members: a on only"), "it listens");
        string[] commands = ["group list", "group send g hello", "election leader e", "barrier b 2", "barrier b 2"];
        var outputs = await Task.WhenAll(commands.Select(async command =>
        {
            using var ended = await OcfProgram.RunAsync(90, [.. command.Split(' '), "--socket", _local.Socket]);
            return ended.Output;
        }));
        Assert.Equal(
            ["g: 1 member\n", "", "only\n", "first\n", "passed\n"], [.. outputs[..3], .. outputs[3..].Order()]);
        await Polling.UntilAsync(() => cat.Output.Contains("(no member): hello"), "it hears");
    }

    /// <summary>Names that differ only in bytes that are no text are different groups.</summary>
    [Fact]
    public async Task A_name_is_any_128_bytes()
    {
        byte[] longest = [0, .. Enumerable.Repeat((byte)0xff, 127)];
        byte[][] names = [longest, longest, [.. longest[..^1], 0xfe], [0], [.. "base64:AA=="u8], [.. "chat"u8]];
        var groups = await Task.WhenAll([.. names.Select(name => Cluster.JoinAsync(name)), Cluster.JoinAsync("chat")]);
        foreach (var group in groups) await group.SendAsync("here");
        var listed = await Cluster.ListGroupsAsync();
        Assert.Equal([2, 2, 1, 1, 1, 2], names.Select(name => listed[Ocf.Groups.GroupName.Of(name)]));
        foreach (var group in groups) await group.DisposeAsync();
        await Assert.ThrowsAsync<ArgumentOutOfRangeException>(() => Cluster.JoinAsync(new byte[129]));
    }

    [Fact]
    public async Task A_message_of_16_MiB_arrives_whole_and_a_longer_one_is_refused()
    {
        await using var group = await Cluster.JoinAsync("files");
        var content = new byte[(16 << 20) + 1];
        new Random(1).NextBytes(content);
        await Assert.ThrowsAsync<ArgumentOutOfRangeException>(() => group.SendAsync(content));
        await group.SendAsync(content.AsMemory(1));
        var heard = await group.ReadAsync().OfType<GroupMessage>().FirstAsync();
        Assert.True(heard.Content.Span.SequenceEqual(content.AsSpan(1)));
    }

    /// <summary>A message longer than a frame arrives whole, also between others.</summary>
    [Fact]
    public async Task Long_messages_arrive_whole_and_in_order()
    {
        await using var group = await Cluster.JoinAsync("files");
        var sizes = new[] { 10, 1 << 20, 0, 40_000, 32 << 10, 5 };
        var sending = Task.WhenAll(sizes.Select((size, index) =>
            group.SendAsync(Enumerable.Repeat((byte)index, size).ToArray())));
        var heard = new List<int>();
        await foreach (var happened in group.ReadAsync())
        {
            if (happened is not GroupMessage { Content: var content }) continue;
            Assert.All(content.ToArray(), value => Assert.Equal(heard.Count, value));
            heard.Add(content.Length);
            if (heard.Count == sizes.Length) break;
        }

        await sending;
        Assert.Equal(sizes, heard);
    }

    /// <summary>
    /// A reader that waits ends when another task leaves. A message stays valid while the connection reads on.
    /// </summary>
    [Fact]
    public async Task Messages_can_be_kept_and_a_waiting_reader_ends_with_its_group()
    {
        await using var group = await Cluster.JoinAsync("chat");
        await using var heard = group.ReadAsync().OfType<GroupMessage>().GetAsyncEnumerator();
        var kept = new List<GroupMessage>();
        foreach (var text in new[] { "first", "other" })
        {
            await group.SendAsync(text);
            Assert.True(await heard.MoveNextAsync());
            kept.Add(heard.Current);
        }

        var waiting = heard.MoveNextAsync();
        await group.DisposeAsync();
        Assert.False(await waiting);
        Assert.Equal(["first", "other"], kept.Select(message => message.Text));
    }

    /// <summary>A program that joins while others speak has the same state as they have.</summary>
    [Fact]
    public async Task A_new_member_goes_on_from_the_state_of_another_one()
    {
        var isIn = new TaskCompletionSource();
        var first = SumAsync(() => { });
        await using var speaker = await Cluster.ListenAsync("sum");
        await speaker.ReadAsync().OfType<GroupMembers>().FirstAsync(told => told.Members.Count == 1);
        for (var i = 1; i <= 50; i++) await speaker.SendAsync($"{i}");
        var second = SumAsync(isIn.SetResult);
        for (var i = 51; i <= 100 || !isIn.Task.IsCompleted; i++) await speaker.SendAsync("1");
        await speaker.SendAsync("0");
        var sum = await first;
        Assert.InRange(sum, 1275 + 50, int.MaxValue);
        Assert.Equal(sum, await second);
    }

    /// <summary>The rules of a group, as programs use them.</summary>
    [Fact]
    public async Task Members_decide_which_clients_join()
    {
        var rules = new GroupOptions { AsksMembers = true, IsClosed = true };
        await using var group = await Cluster.JoinAsync("staff", rules);
        await using var news = group.ReadAsync().GetAsyncEnumerator();
        Assert.True(await news.MoveNextAsync()); // Now it is the first member, and its rules hold.
        await using var outsider = await Cluster.ListenAsync("staff");
        await using var applicant = await Cluster.JoinAsync("staff", "me");
        await using var other = await Cluster.JoinAsync("staff", new GroupOptions { AsksMembers = true });
        while (await news.MoveNextAsync())
        {
            if (news.Current is not GroupApplication { Program: var client }) continue;
            var refused = await Assert.ThrowsAsync<RequestRefusedException>(() => outsider.SendAsync("hello"));
            Assert.Equal(Groups.RefusalReason.NotAdmitted, refused.Reason);
            await group.AdmitAsync(client);
            await group.SetTextAsync("boss");
            break;
        }

        await using var heard = applicant.ReadAsync().GetAsyncEnumerator();
        Assert.Equal("++me", await NextAsync(heard));
        await group.ExpelAsync(applicant.Own ?? throw new InvalidOperationException("it is no member"));
        await Assert.ThrowsAsync<RequestRefusedException>(async () =>
        {
            while (await heard.MoveNextAsync())
            {
            }
        });
        var kept = await Assert.ThrowsAsync<RequestRefusedException>(async () => await other.ReadAsync().CountAsync());
        Assert.Equal(Groups.RefusalReason.OtherRules, kept.Reason);
    }

    [Fact]
    public async Task A_message_names_its_view_and_only_its_sender_hears_the_reply()
    {
        await using var server = await Cluster.JoinAsync("time", new GroupOptions { SkipsOwnMessages = true });
        var members = await server.ReadAsync().OfType<GroupMembers>().FirstAsync();
        await server.SendAsync("own");
        await using var client = await Cluster.ListenAsync("time");
        await client.SendAsync("when?", GroupSend.Safe);
        var asked = Assert.IsType<GroupMessage>(await server.ReadAsync().FirstAsync());
        var view = (await Cluster.GetMembershipAsync()).View;
        Assert.Equal(("when?", true, view, view), (asked.Text, asked.IsSafe, asked.View, members.View));
        await server.ReplyAsync(asked, "now"u8.ToArray());
        var reply = await client.ReadAsync().OfType<GroupReply>().FirstAsync();
        Assert.Equal((asked.Number, "now"), (reply.Number, reply.Answer.Text));
        await client.SendAsync("thanks");
        Assert.IsType<GroupMessage>(await server.ReadAsync().FirstAsync());
    }

    [Fact]
    public async Task Each_level_is_served_as_the_service_says_and_buffers_are_one_message()
    {
        Assert.Equal(new GroupService(32 << 10, 16 << 20, 0, IsBusy: false), await Cluster.GetGroupServiceAsync());
        Assert.Equal(6, GroupService.Levels.Count);
        await using var group = await Cluster.JoinAsync("levels");
        foreach (var (asked, served) in GroupService.Levels)
        {
            await group.SendAsync(["head"u8.ToArray(), default, " body"u8.ToArray()], asked);
            var heard = await group.ReadAsync().OfType<GroupMessage>().FirstAsync();
            Assert.Equal(("head body", served == GroupSend.Safe), (heard.Text, heard.IsSafe));
        }

        await Assert.ThrowsAsync<NotSupportedException>(() => group.SendAsync("what?", (GroupSend)64));
    }

    [Fact]
    public async Task A_client_names_the_sets_of_nodes_that_have_quorum()
    {
        var sets = QuorumRule.SetsOf(["only"], up => up.Contains("only"));
        var options = new GroupOptions { Quorum = GroupQuorum.Sets, QuorumSets = sets };
        await using var group = await Cluster.JoinAsync("g", options);
        Assert.True((await group.ReadAsync().OfType<GroupQuorumChanged>().FirstAsync()).HasQuorum);
        Assert.True(group.HasQuorum);
        var apart = await Assert.ThrowsAsync<ArgumentException>(() =>
            Cluster.JoinAsync("h", options with { QuorumSets = [["a", "b"], ["b"], ["a", "c"]] }));
        Assert.StartsWith("the quorum sets [b] and [a, c] could act in two partitions", apart.Message);
    }

    [Fact]
    public async Task An_expelled_member_runs_its_script()
    {
        await using var group = await Cluster.JoinAsync("g");
        var script = OcfProgram.RunAsync(
            90, "group", "join", "g", "victim", "--on-expel", "echo deactivated", "--socket", _local.Socket);
        var joined = group.ReadAsync().OfType<GroupMembers>().SelectMany(members => members.Joined);
        await group.ExpelAsync(await joined.FirstAsync(member => member.Text == "victim"));
        using var ended = await script;
        Assert.EndsWith("deactivated\n", ended.Output);
    }

    [Fact]
    public async Task A_member_learns_that_its_node_has_ended()
    {
        await using var group = await Cluster.JoinAsync("chat");
        await group.SendAsync("hello");
        _local.Crash();
        await Assert.ThrowsAsync<NodeUnavailableException>(() => group.SendAsync("is anyone there"));
        await Assert.ThrowsAsync<NodeUnavailableException>(async () =>
        {
            await foreach (var _ in group.ReadAsync())
            {
            }
        });
    }

    /// <summary>Adds up what is said, until somebody says zero.</summary>
    private async Task<int> SumAsync(Action joined)
    {
        var sum = 0;
        var options = new GroupOptions { State = () => BitConverter.GetBytes(sum) };
        await using var group = await Cluster.JoinAsync("sum", options);
        await foreach (var happened in group.ReadAsync())
        {
            if (happened is GroupState state) sum = BitConverter.ToInt32(state.Content.Span);
            if (happened is GroupState) joined();
            if (happened is not GroupMessage message) continue;
            if (message.Text == "0") break;
            sum += int.Parse(message.Text);
        }

        return sum;
    }

    private static async Task<string> NextAsync(IAsyncEnumerator<GroupEvent> events)
    {
        Assert.True(await events.MoveNextAsync());
        return events.Current switch
        {
            GroupMembers members => string.Concat(members.Joined.Select(member => $"+{member.Text}"))
                + string.Concat(members.Gone.Select(gone => $"-{gone.Member.Text}")),
            GroupMessage message => $"{message.From?.Text}: {message.Text}",
            _ => "",
        };
    }
}
