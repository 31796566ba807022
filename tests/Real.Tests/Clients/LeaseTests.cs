using System.Diagnostics;
using Microsoft.Extensions.Time.Testing;
using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Tests;

/// <summary>Elections with a lease. A slow machine makes these tests longer, and never fails them.</summary>
public sealed class LeaseTests : IDisposable
{
    private static readonly TimeSpan Short = TimeSpan.FromMilliseconds(400);
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(90);

    private readonly LocalNode _local = new LocalNode().Start();

    private Cluster Cluster => new(_local.Socket);

    public void Dispose() => _local.Dispose();

    [Fact]
    public async Task A_leader_that_hangs_is_replaced_after_its_own_lease_and_not_before()
    {
        using var hanging = await _local.ConnectAsync();
        await hanging.AskAsync(1, new HoldEntry("elections/e", "\nlease-ms=1200", IsExclusive: true));
        var held = Assert.IsType<HoldTold>((await hanging.ReceiveAsync())?.Answer);
        var began = Stopwatch.GetTimestamp();
        await using var next = await Cluster.LeadAsync("e", Short).WaitAsync(Limit);
        Assert.InRange(Stopwatch.GetElapsedTime(began), 3 * Short, TimeSpan.MaxValue);
        Assert.True(next.Token > held.Token);
        Assert.Equal(HoldState.Ended, Assert.IsType<HoldTold>((await hanging.ReceiveAsync())?.Answer).State);
    }

    [Fact]
    public async Task A_leader_without_a_lease_is_not_replaced()
    {
        var first = await Cluster.LeadAsync("e");
        var next = Cluster.LeadAsync("e", Short);
        await Task.Delay(3 * Short);
        Assert.False(next.IsCompleted || first.Lost.IsCancellationRequested);
        await first.DisposeAsync();
        await (await next.WaitAsync(Limit)).DisposeAsync();
    }

    [Fact]
    public async Task A_leader_that_renews_its_lease_stays()
    {
        var (lease, leader, candidate) = (TimeSpan.FromSeconds(80), new CountingClock(), new CountingClock());
        var terms = new LeaseTerms("e", lease);
        var first = await new Cluster(_local.Socket) { Time = leader }.LeadAsync("e", lease);
        var next = new Cluster(_local.Socket) { Time = candidate }.LeadAsync("e", lease);
        for (var passed = TimeSpan.Zero; passed < 3 * lease; passed += terms.BetweenRenewals)
        {
            await leader.RunOneRoundAsync(terms.BetweenRenewals);
            await candidate.RunOneRoundAsync(terms.BetweenRenewals);
            Assert.False(next.IsCompleted || first.Lost.IsCancellationRequested);
        }

        await first.DisposeAsync();
        await (await next.WaitAsync(Limit)).DisposeAsync();
    }

    [Fact]
    public async Task A_leader_that_cannot_renew_its_lease_is_told_so_without_a_word_from_its_node()
    {
        await using var lead = await Cluster.LeadAsync("e", Short).WaitAsync(Limit);
        File.Delete(_local.Socket); // The connection that holds the lead stays open.
        await Assert.ThrowsAsync<TaskCanceledException>(() => Task.Delay(Limit, lead.Lost));
    }

    [Fact]
    public async Task The_command_leaves_no_entry_of_its_lease_and_a_wrong_lease_is_refused()
    {
        await Cluster.State.SetAsync("leases/e", ""); // A leader without a lease would leave this entry.
        using var ran = await OcfProgram.RunAsync(
            90, "election", "run", "e", "--lease", "600", "--socket", _local.Socket, "--", "true");
        Assert.Equal("", ran.Error);
        Assert.Empty(await Cluster.State.ListAsync());
        await Assert.ThrowsAsync<RequestRefusedException>(() => Cluster.LeadAsync("e", TimeSpan.Zero));
    }

    private sealed class CountingClock : FakeTimeProvider
    {
        private int _timers;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var timer = base.CreateTimer(callback, state, dueTime, period);
            Interlocked.Increment(ref _timers);
            return timer;
        }

        /// <summary>Wakes the client, which has done its work when it sets its next timer.</summary>
        public Task RunOneRoundAsync(TimeSpan span)
        {
            var before = _timers;
            Advance(span);
            return Polling.UntilAsync(() => _timers > before, "the client waits again");
        }
    }
}
