using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>
/// Rules for every request that a component declares (paper 4.1), on simulated and on real nodes. A new request is
/// covered without a line here, unless it changes something and takes no key (<see cref="Repetitions"/>).
/// </summary>
public abstract class EveryRequestRules : AskedWorld
{
    private static readonly TimeSpan Long = TimeSpan.FromMinutes(10);

    public static TheoryData<string> Names => DeclaredRequests.Names;

    private static IEnumerable<ClientRequest> Empty => Names.Select(name => DeclaredRequests.Of(name.Data));

    /// <summary>
    /// A field of a later release is passed over. A request of a later release is refused with the level that the
    /// node speaks, and the connection goes on.
    /// </summary>
    [Fact]
    public async Task Is_understood_from_a_client_of_a_later_release()
    {
        await BecomeQuorateAsync();
        foreach (var request in Empty)
        {
            using var client = await ConnectAsync(ClientAccess.Administer);
            await client.SendAsync(LaterFrame(request, tag: 1 << 20));
            Assert.EndsWith($"protocol level is {ProtocolLevel.Newest}", (await client.ReceiveAsync())?.Why);
            await client.SendAsync(LaterFrame(request, (ulong)request.Tag));
            Assert.Equal((request, (1UL, ClientStatus.Answered)), (request, await StatusAsync(client)));
        }
    }

    /// <summary>
    /// The connection is readable exactly while an answer waits, so a client can take one answer or all of
    /// them without waiting. An answer stays as it is while later ones come.
    /// </summary>
    [Fact]
    public async Task Can_be_polled_for_and_taken_answer_by_answer()
    {
        await BecomeQuorateAsync();
        foreach (var request in Empty)
        {
            using var client = await ConnectAsync(ClientAccess.Administer);
            Assert.False(client.IsReadable);
            for (var call = 1UL; call <= 3; call++) await client.AskAsync(call, request);
            var taken = new List<(ClientTold Told, byte[] Bytes)>();
            while (taken.DistinctBy(each => each.Told.Call).Count() < 3)
            {
                while (!client.IsReadable) await PauseAsync();
                var told = await client.ReceiveAsync();
                Assert.NotNull(told);
                taken.Add((told, ClientFrames.Encode(told)));
            }

            if (taken.Count(each => each.Told.IsLast) == 3) Assert.False(client.IsReadable);
            Assert.All(taken, each => Assert.Equal(each.Bytes, ClientFrames.Encode(each.Told)));
        }
    }

    /// <summary>All is asked before and after a change of the view, on one connection that watches it.</summary>
    [Fact]
    public async Task Has_its_place_in_the_order_of_views()
    {
        using var client = await ConnectAloneAsync();
        var (last, view, over) = (1UL, 0UL, new HashSet<ulong>());
        await client.AskAsync(last, new WatchMembership());
        // Some requests are refused on a connection that has many open calls.
        foreach (var request in Empty.OrderBy(each => each.MaxOpen))
        {
            while ((int)last - over.Count >= request.MaxOpen) await NextAsync();
            await client.AskAsync(++last, request);
        }

        StartOtherNodes();
        ClientTold next;
        do next = await NextAsync();
        while (next is not { Call: 1, Answer: MembershipTold { IsQuorate: true, Members.Count: 3 } });
        Assert.InRange(((MembershipTold)next.Answer).View, 1UL, view);
        foreach (var request in Empty)
        {
            await client.AskAsync(++last, request);
            do next = await NextAsync();
            while (next.Call != last);
            await client.AskAsync(last, null);
        }

        async Task<ClientTold> NextAsync()
        {
            var told = await client.ReceiveAsync();
            Assert.Equal(ClientStatus.Answered, told?.Status);
            Assert.True(told!.Standing.View >= view, $"{told} comes after an answer of view {view}");
            Assert.True(told.IsLast ? over.Add(told.Call) : !over.Contains(told.Call), $"{told} follows the last one");
            view = told.Standing.View;
            return told;
        }
    }

    /// <summary>
    /// A small timeout ends the wait for quorum. A lock waits for its holder instead, because its master gets
    /// a moment more to get ready.
    /// </summary>
    [Fact]
    public async Task Ends_after_a_small_timeout()
    {
        var hasty = DeclaredRequests.Filled(TimeSpan.FromMilliseconds(1))
            .Where(request => request is AwaitSettled || request.GetType().GetProperty("Patience") is not null)
            .ToLookup(request => request is LockRequest);
        await BecomeQuorateAsync();
        using (var holder = await ConnectAsync(ClientAccess.Administer))
        {
            await holder.AskAsync(1, new TakeLock("x", LockMode.Exclusive, Long, "", ""));
            Assert.True(await holder.ReceiveAsync() is { Answer: LockTold { Outcome: LockOutcome.Granted } });
            await AssertEndAsync(await ConnectAsync(ClientAccess.Administer), hasty[true]);
        }

        await AssertEndAsync(await ConnectAloneAsync(), hasty[false]);
    }

    /// <summary>A request takes a key or says why it needs none. Its repetition gets the same answer.</summary>
    [Fact]
    public async Task Is_done_once_when_it_is_repeated()
    {
        await BecomeQuorateAsync();
        foreach (var request in DeclaredRequests.Filled(Long))
            if (Repetitions.Of(request) is Repetition.Recognised or Repetition.Idempotent or Repetition.NamesItsTarget)
                Assert.Equal((request, await AnswerAsync(request)), (request, await AnswerAsync(request)));
    }

    /// <summary>The call, the view and the quorum stand in each answer. No time is no wait.</summary>
    [Theory]
    [MemberData(nameof(Names))]
    public async Task Is_answered_with_where_the_node_stands(string name)
    {
        await BecomeQuorateAsync();
        using var client = await ConnectAsync(ClientAccess.Administer);
        await client.AskAsync(5, DeclaredRequests.Of(name));
        var told = await client.ReceiveAsync();
        Assert.Equal((5UL, ClientStatus.Answered, true), (told?.Call, told?.Status, told?.Standing.IsQuorate));
        Assert.NotEqual(0UL, told?.Standing.View);
    }

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Needs_a_number_that_no_open_call_has(string name)
    {
        using var client = await ConnectAsync(ClientAccess.Administer);
        await client.AskAsync(0, DeclaredRequests.Of(name));
        Assert.Equal((0UL, ClientStatus.Invalid), await StatusAsync(client));
        await client.AskAsync(1, new WatchMembership());
        Assert.Equal((1UL, ClientStatus.Answered), await StatusAsync(client));
        await client.AskAsync(1, DeclaredRequests.Of(name));
        while (await StatusAsync(client) is var (call, status) && status != ClientStatus.Invalid)
            Assert.Equal(1UL, call);
    }

    /// <summary>What a client held goes with it.</summary>
    [Theory]
    [MemberData(nameof(Names))]
    public async Task Leaves_nothing_behind_when_its_client_dies(string name)
    {
        var before = await CountKeptAsync();
        using (var client = await ConnectAsync(ClientAccess.Administer))
        {
            for (var call = 1UL; call <= 10; call++) await client.AskAsync(call, DeclaredRequests.Of(name));
            Assert.NotNull(await client.ReceiveAsync());
        }

        while (await CountKeptAsync() != before) await PauseAsync();
    }

    /// <summary>Requests with empty fields are often refused, so these have names.</summary>
    [Fact]
    public async Task Gives_back_what_it_holds_when_its_client_dies()
    {
        await BecomeQuorateAsync();
        var (before, holding) = (await CountKeptAsync(), new List<Type>());
        foreach (var request in DeclaredRequests.Filled(Long))
        {
            using (var client = await ConnectAsync(ClientAccess.Administer))
            {
                await client.AskAsync(1, request);
                if (await client.ReceiveAsync() is { IsLast: false } && await CountKeptAsync() > before)
                    holding.Add(request.GetType());
            }

            while (await CountKeptAsync() != before) await PauseAsync();
        }

        Assert.Superset(
            new HashSet<Type> { typeof(JoinGroup), typeof(JoinBarrier), typeof(JoinVoting), typeof(HoldEntry) },
            holding.ToHashSet());
    }

    /// <summary>An answer without quorum says so.</summary>
    [Fact]
    public async Task Is_answered_as_without_quorum_on_a_node_that_is_alone()
    {
        using var client = await ConnectAloneAsync();
        var last = 0UL;
        // Some requests are refused on a connection that has many open calls.
        foreach (var request in Empty.OrderBy(each => each.MaxOpen)) await client.AskAsync(++last, request);
        await client.AskAsync(++last, new WatchMembership());
        ClientTold? told;
        do Assert.False((told = await client.ReceiveAsync())?.Standing.IsQuorate);
        while (told?.Call != last);
    }

    /// <summary>The client learns that it has no node any more.</summary>
    [Theory]
    [MemberData(nameof(Names))]
    public async Task Ends_with_the_node(string name)
    {
        using var client = await ConnectAsync(ClientAccess.Administer);
        await client.AskAsync(1, DeclaredRequests.Of(name));
        KillNode();
        while (await client.ReceiveAsync() is { } told) Assert.Equal(1UL, told.Call);
    }

    /// <summary>A user without the access that the request needs is refused, and the node does nothing.</summary>
    [Theory]
    [MemberData(nameof(Names))]
    public async Task Is_refused_to_users_who_may_not(string name)
    {
        var request = DeclaredRequests.Of(name);
        using var client = await ConnectAsync(request.Needs == ClientAccess.Read ? null : request.Needs - 1);
        await client.AskAsync(1, request);
        Assert.Equal((1UL, ClientStatus.Forbidden), await StatusAsync(client));
    }

    /// <summary>Nothing grows, and the client learns of each call that it is answered, refused or lost.</summary>
    [Theory]
    [MemberData(nameof(Names))]
    public async Task Is_lost_if_its_client_does_not_read(string name)
    {
        // A busy node writes many answers at once, and then the kernel's buffer can hold thousands of short ones.
        Assert.True(await CountLostAsync(name, calls: 3000) > 0 || await CountLostAsync(name, calls: 100_000) > 0);
    }

    /// <summary>Sends that many calls without reading, and then reads until it knows of each.</summary>
    private async Task<int> CountLostAsync(string name, int calls)
    {
        using var client = await ConnectAsync(ClientAccess.Administer);
        for (var call = 1UL; call <= (ulong)calls; call++)
        {
            await client.AskAsync(call, DeclaredRequests.Of(name));
            // As a real node does. Calls about locks that are open together all have room for their answers.
            if (call % ProgramCalls.MaxOpen == 0) LetNodeWork();
        }

        LetNodeWork();
        var (known, lost) = (new HashSet<ulong>(), 0);
        while (known.Count < calls)
        {
            var told = await client.ReceiveAsync();
            Assert.NotNull(told);
            known.Add(told.Call);
            if (told.Status == ClientStatus.Lost) lost++;
        }

        return lost;
    }

    /// <summary>The frame of call 1, with a field in its request that this release does not know.</summary>
    private static byte[] LaterFrame(ClientRequest request, ulong tag)
    {
        var writer = new WireWriter();
        writer.UInt(1 << 3);
        writer.UInt(1);
        var part = writer.Begin(2 << 3 | 2);
        writer.UInt(tag);
        request.Encode(writer);
        writer.UInt(1000 << 3);
        writer.UInt(7);
        writer.EndAlways(part);
        return [0, 0, 0, (byte)writer.Length, .. writer.Written];
    }

    private async Task AssertEndAsync(IAskingClient client, IEnumerable<ClientRequest> requests)
    {
        using var ending = client;
        Assert.NotEmpty(requests);
        foreach (var request in requests)
        {
            var began = Now;
            await client.AskAsync(1, request);
            var told = await client.ReceiveAsync();
            Assert.Equal((request, ClientStatus.Answered, true), (request, told?.Status, told?.IsLast));
            Assert.True(Now - began < Promptly, $"{request} is answered after {Now - began}");
        }
    }

    private async Task<Message> AnswerAsync(ClientRequest request)
    {
        using var client = await ConnectAsync(ClientAccess.Administer);
        await client.AskAsync(1, request);
        return Assert.IsAssignableFrom<ClientAnswer>((await client.ReceiveAsync())?.Answer);
    }

    private static async Task<(ulong, ClientStatus)?> StatusAsync(IAskingClient client) =>
        await client.ReceiveAsync() is { } told ? (told.Call, told.Status) : null;
}
