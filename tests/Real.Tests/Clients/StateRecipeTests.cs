using Ocf.Client;

namespace Ocf.Tests;

/// <summary>What users of etcd and ZooKeeper expect, in programs and scripts beside a real node.</summary>
public sealed class StateRecipeTests : IDisposable
{
    private readonly LocalNode _local = new LocalNode().Start();

    private Cluster Cluster => new(_local.Socket);

    public void Dispose() => _local.Dispose();

    [Fact]
    public async Task An_entry_ends_with_its_time_or_its_client()
    {
        IClusterState state = Cluster.State;
        var revision = await state.SetAsync("a", "1", TimeSpan.FromMilliseconds(50));
        Assert.Equal(["a"], (await state.WatchAsync("a", revision).FirstAsync()).Removed);
        await using (await state.HoldAsync("b", "2"))
        {
            Assert.Equal("only", (await state.GetAsync("b"))?.Holder);
            await Assert.ThrowsAsync<RequestRefusedException>(() => state.HoldAsync("b", "3"));
        }

        Assert.Null(await state.GetAsync("b"));
        await state.SetAsync("c", "this has no time to live", default);
    }

    [Fact]
    public async Task A_try_that_fails_leaves_no_place_at_a_semaphore()
    {
        var semaphore = Cluster.Locks.Semaphore("s", 2);
        var (first, second) = (await semaphore.AcquireAsync(), await semaphore.AcquireAsync());
        Assert.Null(await semaphore.TryAcquireAsync());
        Assert.Null(await semaphore.TryAcquireAsync(TimeSpan.FromMilliseconds(20)));
        await using (var space = await Cluster.Locks.OpenSpaceAsync("other"))
            await (await space.Semaphore("s", 1).AcquireAsync()).DisposeAsync();
        var third = semaphore.TryAcquireAsync(TimeSpan.FromMinutes(2));
        await first.DisposeAsync();
        Assert.True((await third)?.Token > second.Token);
        _local.Crash();
        await Polling.UntilAsync(() => second.Lost.IsCancellationRequested, "the permit is lost");
    }

    [Fact]
    public async Task A_try_does_not_wait_longer_for_a_node_that_is_down()
    {
        var locks = new Cluster(new ClusterOptions { Socket = _local.Socket, RequestTimeout = TimeSpan.FromHours(1) })
            .Locks;
        var hold = await locks.AcquireAsync("a");
        _local.Crash();
        await Polling.UntilAsync(() => hold.Lost.IsCancellationRequested, "the lock is lost");
        Assert.Null(await locks.TryAcquireAsync("a", wait: TimeSpan.FromMilliseconds(10)));
        Assert.Null(await locks.Semaphore("a", 1).TryAcquireAsync(TimeSpan.FromMilliseconds(10)));
    }

    [Fact, Slow]
    public async Task A_worker_with_a_mistyped_command_costs_no_attempt()
    {
        await Cluster.Queue("q").PutAsync("job");
        Assert.Equal((64, ""), await RunAsync("queue work q ./missing"));
        Assert.Contains("attempts=0", (await RunAsync("queue list q")).Item2, StringComparison.Ordinal);
    }

    /// <summary>The cancellations fall before, into and after the moment at which the node sends the message.</summary>
    [Fact, Slow]
    public async Task A_take_that_is_cancelled_uses_no_attempt()
    {
        var queue = Cluster.Queue("q");
        await queue.PutAsync("job", Groups.QueueOrder.Strict, maxAttempts: 1);
        for (var (round, spins) = (0, 1000); round < 200; round++)
        {
            await using var worker = await queue.JoinAsync();
            using var stop = new CancellationTokenSource();
            var take = worker.TakeAsync(stop.Token);
            Thread.SpinWait(spins);
            await stop.CancelAsync();
            var isCancelled = await Xunit.Record.ExceptionAsync(() => take) is OperationCanceledException;
            if (!isCancelled) worker.ReturnUndeliveredMessage();
            spins = Math.Clamp(isCancelled ? spins * 5 / 4 : spins * 4 / 5, 10, 500_000);
        }

        await using var last = await queue.JoinAsync();
        Assert.Equal(1UL, (await last.TakeAsync().WaitAsync(Polling.Limit)).Attempt);
    }

    [Fact]
    public async Task A_script_compares_and_sets()
    {
        var revision = await Cluster.State.SetAsync("k", "1");
        Assert.Equal((0, $"{revision} 1\n"), await RunAsync("state get k --revision"));
        Assert.Equal((1, ""), await RunAsync("state set k 2 --if-absent"));
        Assert.Equal((64, ""), await RunAsync("state set k --if-vaule=2"));
        Assert.Equal((0, ""), await RunAsync($"state set k 2 --if-revision {revision} --ttl 1h"));
        Assert.Equal((1, ""), await RunAsync("state remove k --if-value 1"));
        Assert.Equal((0, ""), await RunAsync("state remove k --if-value 2"));
        Assert.Equal((0, "held\n"), await RunAsync("state hold k 3 echo held"));
        Assert.Equal((0, "in\n"), await RunAsync("semaphore run s --limit 1 echo in"));
    }

    [Fact, Slow]
    public async Task An_operator_lists_and_removes_a_failed_message()
    {
        var queue = Cluster.Queue("q");
        var bad = await queue.PutAsync("two\nlines", priority: 0, maxAttempts: 1);
        for (var i = 0; i < 3; i++) await queue.PutAsync(new string('x', 30_000));
        await using var worker = await queue.JoinAsync();
        for (var i = 0; i < 2; i++) await worker.TakeAsync();
        Assert.Equal(
            (0, $"{bad} failed attempts=1 priority=0 \"two\\nlines\"\n"), await RunAsync("queue list q --failed"));
        Assert.Contains("messages have failed in the queue 'q'", (await RunAsync("status -o oneline")).Item2);
        Assert.Equal((0, "1\n"), await RunAsync("queue remove q --failed"));
        Assert.Equal((105, ""), await RunAsync($"queue retry q {bad}"));
        Assert.Equal(["only", "", ""], (await queue.ListAsync()).Select(item => item.Node));
    }

    private async Task<(int, string)> RunAsync(string line)
    {
        using var ended = new OcfProgram([.. line.Split(' '), "--socket", _local.Socket]);
        return (await ended.EndAsync(90), ended.Output);
    }
}
