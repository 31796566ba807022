using Ocf.Client;

namespace Ocf.Tests;

/// <summary>The client library retries changes that real nodes have made, and whose answers were lost.</summary>
public sealed class RetryTests : ChangingCluster
{
    [Fact]
    public async Task A_node_is_killed_with_changes_in_flight_and_returns_after_1100_others()
    {
        var text = await StartAsync("a b c");
        var other = new Cluster(Folder.At("b.sock")).State;
        using var relay = new LossyRelay(Socket);
        var client = new Cluster(new ClusterOptions { Socket = relay.Path, RequestTimeout = 3 * Polling.Limit });
        var sums = Task.WhenAll(Enumerable.Range(0, 20).Select(_ => client.State.AddAsync("counter")));
        var (set, local) = (client.State.TrySetAsync("claim", "mine", 0), client.State.AddAsync("local/counter"));
        var (published, put) = (client.Topic("t").PublishAsync("once"), client.Queue("q").PutAsync("once"));
        await relay.UntilLostAsync(24);

        Nodes["a"].Kill();
        relay.Release();
        await Parallel.ForAsync(
            0, 1100, new ParallelOptions { MaxDegreeOfParallelism = 50 },
            async (_, stop) => await new Cluster(Folder.At("b.sock")).State.AddAsync("others", 1, stop));
        Nodes["a"].Dispose();
        await StartNodeAsync("a", text);

        Assert.Equal(Enumerable.Range(1, 20).Select(sum => (long)sum), (await sums).Order());
        Assert.Equal((true, 1L, 1UL), (await set, await local, await published));
        Assert.Equal(await put, Assert.Single(await other.ListAsync("queued/q")).Revision);
        Assert.Single(await other.ListAsync("events/t#"));
        Assert.Equal("20", (await other.GetAsync("counter"))?.Value);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_outcome_is_unknown_with_an_expired_session_or_an_earlier_release(bool isEarlierRelease)
    {
        await StartAsync("a", sessions: 1);
        using var relay = new LossyRelay(Socket) { IsEarlierRelease = isEarlierRelease };
        var state = new Cluster(relay.Path).State;
        var added = state.AddAsync("counter");
        await relay.UntilLostAsync(1);
        await new Cluster(Socket).State.SetAsync("other", "");
        relay.Release();

        await Assert.ThrowsAsync<OutcomeUnknownException>(() => added);
        Assert.Equal(2, await state.AddAsync("counter"));
        // A session that expires between two changes costs no result.
        await new Cluster(Socket).State.SetAsync("other", "");
        Assert.Equal(3, await state.AddAsync("counter"));
    }

    [Fact]
    public async Task A_retried_command_whose_key_is_forgotten_does_not_undo_later_ones()
    {
        await StartAsync("a");
        using var relay = new LossyRelay(Socket);
        var standby = new Cluster(relay.Path).Orders.StandbyAsync();
        await relay.UntilLostAsync(1);
        var orders = new Cluster(Socket).Orders;
        for (var i = 0; i < 100; i++) await orders.UnstandbyAsync();
        relay.Release();

        await Assert.ThrowsAsync<OutcomeUnknownException>(() => standby);
        Assert.False(await orders.UnstandbyAsync());
    }

    private async Task<string> StartAsync(string nodes, int sessions = 16_384)
    {
        var text = Text(nodes, "web").Replace("freeze", $"freeze, client-sessions: {sessions}");
        await StartAsync(nodes, text);
        return text;
    }
}
