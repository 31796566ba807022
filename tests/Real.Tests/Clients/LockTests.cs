using System.Diagnostics;
using Ocf.Client;
using Ocf.Locks;

namespace Ocf.Tests;

/// <summary>Locks, as programs beside a real node use them (paper 4.5).</summary>
public sealed class LockTests : IDisposable
{
    private static readonly TimeSpan Moment = TimeSpan.FromMilliseconds(200);

    private readonly LocalNode _local = new LocalNode().Start();

    private ClusterLocks Locks => new Cluster(_local.Socket).Locks;

    public void Dispose() => _local.Dispose();

    [Fact]
    public async Task One_client_writes_after_the_other_and_reads_what_that_has_left()
    {
        var first = await Locks.AcquireAsync("orders/17");
        var second = Locks.AcquireAsync("orders/17");
        await Polling.UntilAsync(() => first.Wanted.IsCancellationRequested, "the holder is told of the waiter");
        Assert.Null(await Locks.TryAcquireAsync("orders/17"));
        Assert.False(second.IsCompleted);
        Assert.True(await first.ConvertAsync(LockMode.Exclusive, "shipped"));
        await first.DisposeAsync();
        await using var hold = await second;
        Assert.Equal(("shipped", false), (hold.Value, hold.IsValueStale));
        Assert.True(hold.Token > first.Token);
    }

    [Fact]
    public async Task A_name_and_a_value_need_not_be_texts()
    {
        byte[] bytes = [0, 1, 2, 0xFF];
        await using var first = await Locks.AcquireAsync(LockName.Of(bytes));
        await first.LeaveValueAsync(LockMode.Null, bytes);
        await using var second = await Locks.AcquireAsync("base64:AAEC/w==");
        Assert.Equal(bytes, second.ValueBytes.ToArray());
    }

    [Fact]
    public async Task Readers_share_a_lock_and_one_of_them_may_become_the_writer()
    {
        await using var first = await Locks.AcquireAsync("a", LockMode.ProtectedRead);
        var second = await Locks.AcquireAsync("a", LockMode.ProtectedRead);
        Assert.False(await first.ConvertAsync(LockMode.Exclusive, wait: Moment));
        Assert.Equal(LockMode.ProtectedRead, first.Mode);
        var writing = first.ConvertAsync(LockMode.Exclusive);
        await UntilListedAsync(entry => entry.Wanted == LockMode.Exclusive, "the first conversion waits");
        await Assert.ThrowsAsync<DeadlockException>(() => second.ConvertAsync(LockMode.Exclusive));
        await second.DisposeAsync();
        Assert.True(await writing);
        Assert.Equal(LockMode.Exclusive, first.Mode);
        await Assert.ThrowsAsync<ArgumentException>(() => first.ConvertAsync(LockMode.Null, new string('x', 65)));
    }

    [Fact]
    public async Task Of_two_transactions_that_wait_for_each_other_the_one_with_the_lower_priority_is_refused()
    {
        var (one, other) = (new LockOptions { Owner = "one" }, new LockOptions { Owner = "other", Priority = 1 });
        await using var a = await Locks.AcquireAsync("a", options: one);
        var b = await Locks.AcquireAsync("b", options: other);
        var refused = Locks.AcquireAsync("b", options: one);
        var waiting = Locks.AcquireAsync("a", options: other);
        await Assert.ThrowsAsync<DeadlockException>(() => refused.WaitAsync(TimeSpan.FromSeconds(60)));
        Assert.EndsWith("because these waited for each other: one, other.", (await RunAsync("deadlocks")).Said
            .Replace("other, one", "one, other"));
        await a.DisposeAsync();
        await using var last = await waiting;
        await b.DisposeAsync();
    }

    /// <summary>Locks follow each other on one connection, on which only so many calls may be open.</summary>
    [Fact]
    public async Task A_client_may_release_while_it_waits_for_another_mode_as_often_as_it_likes()
    {
        var locks = Locks;
        await using var other = await locks.AcquireAsync("a", LockMode.ProtectedRead);
        for (var i = 0; i < 100; i++)
        {
            var hold = await locks.AcquireAsync("a", LockMode.ProtectedRead);
            var waiting = hold.ConvertAsync(LockMode.Exclusive);
            await hold.DisposeAsync();
            await Assert.ThrowsAsync<NodeUnavailableException>(() => waiting);
        }

        await using var last = await locks.AcquireAsync("a", LockMode.ProtectedRead);
        Assert.True(await last.ConvertAsync(LockMode.Null));
    }

    [Fact]
    public async Task A_client_learns_that_its_lock_is_lost_with_the_node()
    {
        await using var hold = await Locks.AcquireAsync("a");
        _local.Crash();
        await Task.Delay(Timeout.Infinite, hold.Lost).ContinueWith(_ => { }, TaskScheduler.Default);
        for (var i = 0; i < 2; i++)
            await Assert.ThrowsAsync<NodeUnavailableException>(() => hold.ConvertAsync(LockMode.Null));
    }

    [Fact]
    public async Task A_command_runs_with_a_lock_and_others_see_why_they_wait()
    {
        using var folder = new TemporaryFolder();
        var isOver = folder.At("over");
        var script = $"until [ -e {isOver} ]; do sleep 0.1; done; echo $OCF_TOKEN; exit 7";
        var running = RunAsync("run", "nightly", "--", "sh", "-c", script);
        await UntilListedAsync(entry => entry.Mode == LockMode.Exclusive, "the command has its lock");
        var (code, said) = await RunAsync("list");
        Assert.Equal(0, code);
        Assert.Matches(@"^nightly: sh \(process \d+\) on only has exclusive, token \d+$", said);
        Assert.Equal(124, (await RunAsync("run", "nightly", "--wait", "0", "--", "true")).Code);
        Assert.StartsWith("sh (process", (await RunAsync("explain", "nightly")).Said);
        await File.WriteAllTextAsync(isOver, "");
        (code, said) = await running;
        Assert.Equal(7, code);
        Assert.True(ulong.Parse(said) > 0);
        Assert.Equal((0, "No client has or wants 'nightly'."), await RunAsync("explain", "nightly"));
    }

    /// <summary>A node sends silent clients away when it has too many, but none that has a lock.</summary>
    [Fact]
    public async Task The_oldest_lock_outlives_a_crowd_of_clients()
    {
        var holds = new List<LockHold>();
        for (var i = 0; i < 200; i++) holds.Add(await Locks.AcquireAsync($"crowd/{i}"));
        Assert.Equal(holds.Count, (await Locks.ListAsync()).Entries.Count);
        Assert.DoesNotContain(holds, hold => hold.Lost.IsCancellationRequested);
    }

    /// <summary>All that wait are granted in one step, and no answer is lost.</summary>
    [Fact]
    public async Task A_client_has_thousands_of_locks()
    {
        var (first, second) = (await Locks.OpenSpaceAsync("shop"), await Locks.OpenSpaceAsync("shop"));
        var names = Enumerable.Range(0, 3000).Select(i => $"orders/{i}").ToArray();
        var held = await Task.WhenAll(names.Select(name => first.AcquireAsync(name)));
        var waiting = Task.WhenAll(names.Select(name => second.TryAcquireAsync(name, wait: TimeSpan.FromHours(1))));
        while (!held.All(hold => hold.Wanted.IsCancellationRequested)) await Task.Delay(10);
        await Assert.ThrowsAsync<RequestRefusedException>(() => first.ReleaseAsync());
        await first.ReleaseAsync(ReleaseScope.All);
        Assert.All(await waiting, Assert.NotNull);
        Assert.All(held, hold => Assert.True(hold.Lost.IsCancellationRequested));
    }

    [Fact]
    public async Task An_orphan_is_listed_and_then_adopted_or_purged()
    {
        var space = await Locks.OpenSpaceAsync("shop", new LockspaceOptions { IsRestricted = true });
        var options = new LockOptions { Flags = LockFlags.Persistent, Program = "till" };
        var kept = await space.AcquireAsync("stock", options: options);
        var orders = await space.AcquireAsync("orders", LockMode.ConcurrentWrite);
        await space.AcquireAsync("17", options: options with { Parent = orders });
        await space.DisposeAsync();
        Assert.Matches(
            @"shop:orders > 17: till on only has exclusive, token \d+, orphan", (await RunAsync("list")).Said);
        await using var again = await Locks.TryOpenSpaceAsync("shop", asAdministrator: true);
        Assert.Equal(kept.Token, (await again!.TryAdoptAsync("stock"))?.Token);
        Assert.Equal((0, "2 orphans released"), await RunAsync("purge", "--space", "shop"));
        Assert.Equal("stock", (await Locks.ListAsync()).Entries.Single().Name);
    }

    /// <summary>A notified holder converts, and a cancelled conversion keeps its mode.</summary>
    [Fact]
    public async Task A_holder_gives_way_when_it_is_notified()
    {
        var options = new LockOptions { OnBlocking = (hold, _) => hold.ConvertAsync(LockMode.ProtectedRead) };
        await using var cached = await Locks.AcquireAsync("a", options: options);
        await using var reader = await Locks.AcquireAsync("a", LockMode.ProtectedRead);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => reader.ConvertAsync(LockMode.Exclusive, cancellation: new CancellationToken(canceled: true)));
        Assert.Equal(LockMode.ProtectedRead, reader.Mode);
    }

    [Fact]
    public async Task A_holder_gets_another_callback_with_a_conversion_and_releases_with_a_value()
    {
        await using var writer = await Locks.AcquireAsync("a", LockMode.Null, new() { OnBlocking = (_, _) => { } });
        writer.OnBlocking = (hold, _) => hold.ReleaseAsync("flushed"u8.ToArray());
        await writer.ConvertAsync(LockMode.Exclusive);
        await using var reader = await Locks.TryAcquireAsync("a", LockMode.ProtectedRead, TimeSpan.FromSeconds(60));
        Assert.Equal("flushed", reader?.Value);
        await Assert.ThrowsAsync<RequestRefusedException>(() => reader!.ReleaseAsync("mine"u8.ToArray()));
    }

    private Task UntilListedAsync(Func<LockEntry, bool> isMeant, string what) =>
        Polling.UntilAsync(async () => (await Locks.ListAsync()).Entries.Any(isMeant), what, seconds: 60);

    private async Task<(int Code, string Said)> RunAsync(string verb, params string[] arguments)
    {
        var start = new ProcessStartInfo(
            OcfProgram.Tested, ["lock", verb, "--socket", _local.Socket, .. arguments])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var program = Process.Start(start);
        Assert.NotNull(program);
        var said = await program.StandardOutput.ReadToEndAsync().WaitAsync(TimeSpan.FromSeconds(60));
        await program.WaitForExitAsync();
        return (program.ExitCode, said.Trim());
    }
}
