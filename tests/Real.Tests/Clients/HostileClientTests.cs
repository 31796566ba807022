using System.Globalization;
using Ocf.Generator.Tests;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Nodes;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>Whatever a client on its machine does, the node works, and the administrator gets in.</summary>
public sealed class HostileClientTests : IDisposable
{
    private readonly LocalNode _local = new LocalNode().Start();

    public void Dispose() => _local.Dispose();

    [Fact]
    public async Task Bytes_that_are_no_request_are_refused_with_a_reason()
    {
        using var client = await _local.ConnectAsync();
        await client.SendAsync([0, 0, 0, 3, 255, 255, 255]);
        var told = await client.ReceiveAsync();
        Assert.Equal(ClientStatus.Invalid, told?.Status);
        Assert.Contains("no request that this release knows", told?.Why);
        await AssertIsHealthyAsync();
    }

    [Fact]
    public async Task What_nodes_say_to_each_other_is_no_request()
    {
        using var client = await _local.ConnectAsync();
        await client.AskAsync(1, new Goodbye(1));
        Assert.Equal((ClientStatus.Invalid, "that is no request of a client"), await OutcomeAsync(client));
        await AssertIsHealthyAsync();
    }

    [Fact]
    public async Task A_request_that_is_too_long_ends_the_connection()
    {
        using var client = await _local.ConnectAsync();
        await client.SendAsync([0, 255, 255, 255]);
        Assert.Equal(ClientStatus.Invalid, (await client.ReceiveAsync())?.Status);
        Assert.Null(await client.ReceiveAsync());
        await AssertIsHealthyAsync();
    }

    [Fact]
    public async Task A_client_has_so_many_calls_and_no_more()
    {
        using var client = await _local.ConnectAsync();
        for (var call = 1UL; call <= ProgramCalls.MaxOpen + 1; call++)
            await client.AskAsync(call, new WatchMembership());
        while (await OutcomeAsync(client) is var (status, why))
            if (status == ClientStatus.TryAgain)
            {
                Assert.Contains("64 calls", why);
                break;
            }

        await AssertIsHealthyAsync();
    }

    /// <summary>Nothing grows, and the client learns that it has to ask again.</summary>
    [Fact]
    public async Task A_client_that_does_not_read_loses_answers_and_is_told_so()
    {
        using var client = await _local.ConnectAsync();
        const ulong last = 20_000;
        for (var call = 1UL; call < last; call++)
        {
            await client.AskAsync(call, new WatchMembership());
            if (call > 50) await client.AskAsync(call - 50, null);
        }

        await client.AskAsync(last, new WatchMembership());
        await AssertIsHealthyAsync();
        for (ClientTold? told = null; told is not { Call: last }; told = await client.ReceiveAsync())
            Assert.True(told?.Status is null or ClientStatus.Answered or ClientStatus.Lost);
    }

    /// <summary>A timeout that was not reached is forgotten, and one that is due still comes.</summary>
    [Fact]
    public async Task Requests_that_are_over_leave_no_timers()
    {
        using var client = await _local.ConnectAsync();
        var take = new TakeLock("x", LockMode.Exclusive, TimeSpan.FromHours(1), "", "");
        await client.AskAsync(1, take);
        Assert.True(await client.ReceiveAsync() is { Answer: LockTold { Outcome: LockOutcome.Granted } });
        using var waiter = await _local.ConnectAsync();
        await waiter.AskAsync(1, take with { Patience = TimeSpan.FromSeconds(2) });
        for (var call = 2UL; call < 5000; call++)
        {
            await client.AskAsync(call, take);
            await client.AskAsync(call, null);
        }

        Assert.True(await waiter.ReceiveAsync() is { Answer: LockTold { Outcome: LockOutcome.TimedOut } });
        Assert.InRange(await _local.Node.AskAsync(_ => _local.Node.Clock.Count), 1, 1200);
    }

    /// <summary>The node may still be answering the cancelled call.</summary>
    [Fact]
    public async Task The_number_of_a_cancelled_call_is_not_used_again()
    {
        using var client = await _local.ConnectAsync();
        await client.AskAsync(7, new WatchMembership());
        await client.AskAsync(7, null);
        await client.AskAsync(7, new ListGroups(""));
        var outcome = await OutcomeAsync(client);
        // The watch may have been answered before it ended.
        if (outcome.Item1 == ClientStatus.Answered) outcome = await OutcomeAsync(client);
        Assert.Equal(
            (ClientStatus.Invalid, "the number of a call is above 7 here, and no other open call has it"), outcome);
        await client.AskAsync(8, new WatchMembership());
        Assert.Equal(ClientStatus.Answered, (await OutcomeAsync(client)).Item1);
    }

    [Fact]
    public async Task A_thousand_connections_do_not_keep_the_administrator_out()
    {
        var clients = new List<RawClient>();
        for (var i = 0; i < 1000; i++)
        {
            clients.Add(await _local.ConnectAsync());
            try
            {
                await clients[^1].AskAsync(1, new WatchMembership());
            }
            catch (IOException)
            {
                // Sent away already: a later one has taken its place.
            }
        }

        await AssertIsHealthyAsync();
        foreach (var client in clients) client.Dispose();
    }

    /// <summary><c>OCF_INPUTS</c> says how many requests to try, if not the usual number.</summary>
    [Fact]
    public async Task Mutated_requests_harm_nobody()
    {
        const int together = 100;
        const int ofOneClient = 5000;
        var inputs = Environment.GetEnvironmentVariable("OCF_INPUTS") ?? (Sweep.IsRelease ? "10000000" : "50000");
        var left = int.Parse(inputs, CultureInfo.InvariantCulture);
        var dice = new FuzzRandom(1);
        ClientRequest[] requests = [.. DeclaredRequests.Names.Select(name => DeclaredRequests.Of(name.Data))];
        var last = 0UL;
        byte[] Sample()
        {
            var ask = new ClientAsk(++last, requests[dice.Below(requests.Length)]);
            return ClientFrames.Encode(ask)[ClientFrames.HeaderLength..];
        }

        byte[] Mutated()
        {
            var content = Mutation.Of(Sample(), Sample(), dice);
            byte[] frame = [0, 0, (byte)(content.Length >> 8), (byte)(content.Length & 255), .. content];
            // Now and then nothing is right after it, until the node ends the connection.
            return dice.Below(10_000) == 0 ? Mutation.Of(frame, frame, dice) : frame;
        }

        while (left > 0)
        {
            using var client = await _local.ConnectWithAsync(ClientAccess.Use);
            _ = Task.Run(async () =>
            {
                while (await client.ReceiveAsync() is not null)
                {
                }
            });
            try
            {
                for (var sent = 0; sent < ofOneClient; sent += together, left -= together)
                    await client.SendAsync([.. Enumerable.Range(0, together).SelectMany(_ => Mutated())]);
            }
            catch (IOException)
            {
                // The node has ended the connection, after a frame that was too long.
            }

            await AssertIsHealthyAsync();
        }
    }

    private static async Task<(ClientStatus, string)> OutcomeAsync(RawClient client)
    {
        var told = await client.ReceiveAsync();
        Assert.NotNull(told);
        return (told.Status, told.Why);
    }

    private async Task AssertIsHealthyAsync()
    {
        using var administrator = await ControlClient.ConnectAsync(_local.Socket, CancellationToken.None);
        Assert.NotNull(administrator);
        var answer = await administrator.AskAsync(new ControlRequest("status")).WaitAsync(TimeSpan.FromMinutes(2));
        Assert.Equal("only", answer.Status?.Node);
    }
}
