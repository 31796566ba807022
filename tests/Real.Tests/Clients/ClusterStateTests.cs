using Ocf.Client;

namespace Ocf.Tests;

/// <summary>The replicated state and elections, as programs beside a real node use them.</summary>
public sealed class ClusterStateTests : IDisposable
{
    private readonly LocalNode _local = new LocalNode().Start();

    private Cluster Cluster => new(_local.Socket);

    public void Dispose() => _local.Dispose();

    [Fact]
    public async Task A_key_or_value_that_is_too_long_is_refused_and_not_cut()
    {
        var state = new Cluster(_local.Socket).State;
        await Assert.ThrowsAsync<RequestRefusedException>(() => state.SetAsync(new string('k', 256), ""));
        await Assert.ThrowsAsync<RequestRefusedException>(() => state.SetAsync("k", new string('v', 33_000)));
    }

    [Fact]
    public async Task What_is_set_is_read_and_removed()
    {
        var state = Cluster.State;
        var revision = await state.SetAsync("limits/max", "10");
        Assert.Equal(new Entry("limits/max", "10", revision, revision, ""), await state.GetAsync("limits/max"));
        Assert.False(await state.TrySetAsync("limits/max", "11", revision - 1));
        Assert.True(await state.TrySetAsync("limits/max", "11", revision));
        Assert.Equal(["11"], (await state.ListAsync("limits/")).Select(entry => entry.Value));
        await state.RemoveAsync("limits/max");
        Assert.Null(await state.GetAsync("limits/max"));
        await Assert.ThrowsAsync<RequestRefusedException>(() => state.SetAsync("", "1"));
    }

    [Fact]
    public async Task Several_entries_change_in_one_revision_or_not_at_all()
    {
        var state = Cluster.State;
        var old = await state.SetAsync("old", "1");
        var writes = new Dictionary<string, string?> { ["old"] = null, ["a"] = "1", ["b"] = "2" };
        Assert.Null(await state.TryChangeAsync(new Dictionary<string, ulong> { ["a"] = 0, ["old"] = 0 }, writes));
        Assert.Equal(["old"], (await state.ListAsync()).Select(entry => entry.Key));
        var expected = new Dictionary<string, ulong> { ["a"] = 0, ["old"] = old };
        var revision = await state.TryChangeAsync(expected, writes) ?? 0;
        Assert.Equal(
            [new("a", "1", revision, revision, ""), new("b", "2", revision, revision, "")], await state.ListAsync());
        foreach (var (count, length) in new[] { (65, 1), (3, 30_000) })
            await Assert.ThrowsAsync<RequestRefusedException>(() => state.TryChangeAsync(
                expected, Enumerable.Range(0, count).ToDictionary(i => $"{i}", string? (_) => new('v', length))));
    }

    [Theory]
    [InlineData("")]
    [InlineData("local/")]
    public async Task Clients_and_scripts_write_bytes_and_add_to_integers(string scope)
    {
        var state = Cluster.State;
        await state.SetAsync(scope + "b", new byte[] { 0, 255 });
        await state.SetAsync(scope + "n", 40);
        Assert.Equal([41, 42], (await Task.WhenAll(state.AddAsync(scope + "n"), state.AddAsync(scope + "n"))).Order());
        Assert.Equal([0, 255], (await state.GetAsync(scope + "b"))?.Bytes);
        Assert.Equal(42, (await state.GetAsync(scope + "n"))?.Integer);
        await Assert.ThrowsAsync<RequestRefusedException>(() => state.AddAsync(scope + "b"));
        await Assert.ThrowsAsync<RequestRefusedException>(() => state.SetAsync(scope + "b", new byte[25_000]));
        if (scope == "") return;
        Assert.Equal("-8\n", await RunAsync("add", "local/n", "-50"));
        await RunAsync("set", "local/b", "AAEC", "--type", "bytes");
        Assert.Equal("local/b (bytes) = AAEC\nlocal/n (integer) = -8\n", await RunAsync("list", scope, "--known"));

        async Task<string> RunAsync(params string[] words)
        {
            using var ended = await OcfProgram.RunAsync(90, ["state", .. words, "--socket", _local.Socket]);
            return ended.Output;
        }
    }

    /// <summary>A node keeps no changes of its local entries through a restart.</summary>
    [Fact]
    public async Task A_watch_from_a_revision_gets_each_change_or_an_error()
    {
        var state = Cluster.State;
        var known = await state.SetAsync("local/a", "1");
        var last = await state.SetAsync("local/b", "2");
        await using var watch = state.WatchAsync("local/", known).GetAsyncEnumerator();
        Assert.True(await watch.MoveNextAsync());
        Assert.Equal((false, "local/b"), (watch.Current.IsWhole, watch.Current.Entries.Single().Key));
        _local.Crash();
        _local.Start();
        await state.SetAsync("local/c", "3");
        _local.Crash();
        _local.Start();
        var gap = await Assert.ThrowsAsync<RevisionCompactedException>(async () => await watch.MoveNextAsync());
        Assert.Equal(last, gap.Revision);
        var anew = await state.WatchAsync("local/", known, resynchronise: true).FirstAsync();
        Assert.Equal((true, 3), (anew.IsWhole, anew.Entries.Count));
        string[] words = ["state", "watch", "local/", "--after", $"{known}", "--socket", _local.Socket];
        using var resynced = new OcfProgram([.. words, "--resync"]);
        using var script = new OcfProgram(words);
        Assert.Equal((110, ""), (await script.EndAsync(90), script.Output));
        Assert.Contains("add --resync", script.Error);
        await Polling.UntilAsync(() => resynced.Output.Contains("local/c"), "all entries are printed", 90);
        Assert.StartsWith("3: changes are missing; all entries follow\n3: local/a = 1\n", resynced.Output);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_watch_at_revision_zero_goes_on_after_a_restart(bool resynchronise)
    {
        await using var watch = Cluster.State.WatchAsync("local/", 0, resynchronise).GetAsyncEnumerator();
        Assert.True(await watch.MoveNextAsync());
        _local.Crash();
        _local.Start();
        var next = watch.MoveNextAsync();
        while (!next.IsCompleted
               && await _local.Node.AskAsync(stack => stack.Of<Ocf.Groups.ReplicatedState>().Programs) == 0)
            await Task.Delay(10);
        await Cluster.State.SetAsync("local/a", "1");
        Assert.True(await next);
        Assert.Equal(["local/a"], watch.Current.Entries.Select(entry => entry.Key));
    }

    [Fact]
    public async Task A_resynchronised_watch_goes_on_from_the_revision_of_the_node()
    {
        var state = Cluster.State;
        var ahead = await state.SetAsync("local/a", "1") + 1;
        await using var watch = state.WatchAsync("local/", ahead, resynchronise: true).GetAsyncEnumerator();
        Assert.True(await watch.MoveNextAsync());
        _local.Crash();
        _local.Start();
        await state.SetAsync("local/b", "2");
        await state.SetAsync("local/c", "3");
        Assert.True(await watch.MoveNextAsync());
        Assert.Equal(["local/b"], watch.Current.Entries.Select(entry => entry.Key));
    }

    /// <summary>The node dies again and again while programs write, and every write is done once.</summary>
    [Fact]
    public async Task No_write_is_lost_or_done_twice_while_the_node_is_killed()
    {
        // The cluster remembers 1,000 keys, and a writer may come back after all others have finished.
        const int writers = 10, writes = 90;
        var done = 0;
        var writing = Task.WhenAll(Enumerable.Range(0, writers).Select(writer => Task.Run(async () =>
        {
            for (var i = 0; i < writes; i++)
            {
                var known = await Cluster.State.GetAsync($"count/{writer}");
                var value = int.Parse(known?.Value ?? "0") + 1;
                Assert.True(await Cluster.State.TrySetAsync($"count/{writer}", $"{value}", known?.Revision ?? 0));
                Interlocked.Increment(ref done);
            }
        })));
        for (var incarnation = 1; incarnation <= 3; incarnation++)
        {
            while (done < 200 * incarnation && !writing.IsCompleted) await Task.Delay(1);
            _local.Crash();
            _local.Start();
        }

        await writing;
        var counts = await Cluster.State.ListAsync("count/");
        Assert.Equal(Enumerable.Repeat(writes, writers), counts.Select(entry => int.Parse(entry.Value)));
    }

    [Fact]
    public async Task One_client_leads_after_the_other()
    {
        var first = await Cluster.LeadAsync("jobs");
        var second = Cluster.LeadAsync("jobs");
        await Task.Delay(200);
        Assert.False(second.IsCompleted);
        await first.DisposeAsync();
        await using var lead = await second;
        Assert.True(lead.Token > first.Token);
        _local.Crash();
        await Task.Delay(Timeout.Infinite, lead.Lost).ContinueWith(_ => { }, TaskScheduler.Default);
    }
}
