using Microsoft.Extensions.Diagnostics.HealthChecks;
using Ocf.Client;
using Ocf.Client.Hosting;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>What a .NET program sees of the cluster with <c>Ocf.Client</c>.</summary>
public sealed class ClusterTests : IDisposable
{
    private readonly LocalNode _local = new();
    private readonly CancellationTokenSource _timeout = new(TimeSpan.FromMinutes(2));

    public void Dispose()
    {
        _local.Dispose();
        _timeout.Dispose();
    }

    /// <summary>Without its node a program must not act. When the node is back, the watch goes on.</summary>
    [Fact]
    public async Task A_watch_outlives_its_node()
    {
        var told = new Cluster(_local.Socket).WatchMembershipAsync(_timeout.Token).GetAsyncEnumerator();
        await told.MoveNextAsync();
        Assert.Same(Membership.Unknown, told.Current);
        ulong view = 0;
        for (var incarnation = 0; incarnation < 3; incarnation++)
        {
            _local.Start();
            do await told.MoveNextAsync();
            while (!told.Current.IsQuorate);
            Assert.Equal("only", Assert.Single(told.Current.Members).Name);
            Assert.True(told.Current.View > view);
            view = told.Current.View;
            _local.Crash();
            await told.MoveNextAsync();
            Assert.Same(Membership.Unknown, told.Current);
        }

        await told.DisposeAsync();
    }

    /// <summary>A later program begins with the present membership, under the same number.</summary>
    [Fact]
    public async Task Numbered_memberships_go_on_in_the_next_incarnation_of_the_node()
    {
        _local.Start();
        var watch = new Cluster(_local.Socket).WatchNumberedMembershipAsync(_timeout.Token);
        await using var told = watch.GetAsyncEnumerator();
        await told.MoveNextAsync();
        Assert.Equal(1UL, told.Current.Sequence);
        _local.Crash();
        await told.MoveNextAsync();
        Assert.Equal((1UL, MembershipEvent.Evicted), (told.Current.Sequence, told.Current.Event));
        _local.Start();
        await told.MoveNextAsync();
        Assert.Equal((await new Cluster(_local.Socket).GetMembershipAsync()).Members, told.Current.Members);
        Assert.Equal((2UL, 2UL), (told.Current.Sequence, (await watch.FirstAsync()).Sequence));
    }

    [Fact]
    public async Task The_membership_can_be_asked_for_once()
    {
        _local.Start();
        Assert.Equal("only", (await new Cluster(_local.Socket).GetMembershipAsync(_timeout.Token)).Node);
    }

    [Fact]
    public async Task Without_a_node_the_exception_says_where_none_answers()
    {
        var fault = await Assert.ThrowsAsync<NodeUnavailableException>(
            () => new Cluster(_local.Socket).GetMembershipAsync(_timeout.Token));
        Assert.Contains($"{_local.Socket}: no node answers there", fault.Message);
    }

    [Fact]
    public async Task An_order_ends_when_it_is_carried_out_or_refused()
    {
        _local.Start();
        var orders = new Cluster(_local.Socket).Orders;
        await orders.StandbyAsync(cancellation: _timeout.Token);
        Assert.False((await _local.Node.AskAsync(stack => stack.Of<IManager>().Standby)).IsEmpty);
        await orders.UnstandbyAsync("only", _timeout.Token);
        Assert.True((await _local.Node.AskAsync(stack => stack.Of<IManager>().Standby)).IsEmpty);
        var refused = await Assert.ThrowsAsync<RequestRefusedException>(() => orders.MoveAsync("vip", "only"));
        Assert.Equal("there is no resource or group 'vip'", refused.Message);
    }

    [Fact]
    public async Task An_order_says_whether_it_has_changed_something()
    {
        _local.Start();
        var orders = new Cluster(_local.Socket).Orders;
        Assert.False(await orders.UnstandbyAsync(cancellation: _timeout.Token));
        Assert.True(await orders.StandbyAsync(cancellation: _timeout.Token));
        Assert.False(await orders.StandbyAsync(cancellation: _timeout.Token));
    }

    /// <summary>The program gives the order again, and the cluster knows whether it has carried it out.</summary>
    [Fact]
    public async Task An_order_outlives_the_node_that_heard_it()
    {
        _local.Start();
        var ordered = new Cluster(_local.Socket).Orders.StandbyAsync("only", _timeout.Token);
        _local.Crash();
        _local.Start();
        await ordered;
        Assert.False((await _local.Node.AskAsync(stack => stack.Of<IManager>().Standby)).IsEmpty);
    }

    [Fact]
    public async Task Work_that_needs_quorum_ends_with_it_and_begins_again()
    {
        var begun = 0;
        _local.Start();
        var working = new Cluster(_local.Socket).WhileQuorateAsync(
            async lost =>
            {
                if (++begun == 2) return;
                _local.Crash();
                await Task.Delay(Timeout.Infinite, lost).ContinueWith(_ => _local.Start(), TaskScheduler.Default);
                lost.ThrowIfCancellationRequested();
            },
            _timeout.Token);
        await working;
        Assert.Equal(2, begun);
    }

    [Fact]
    public async Task The_health_of_a_host_is_the_quorum_of_its_node()
    {
        var check = new QuorumHealthCheck(new Cluster(_local.Socket));
        var context = new HealthCheckContext
        {
            Registration = new HealthCheckRegistration("cluster-quorum", check, HealthStatus.Degraded, null),
        };
        Assert.Equal(HealthStatus.Degraded, (await check.CheckHealthAsync(context)).Status);
        _local.Start();
        while ((await check.CheckHealthAsync(context)).Status != HealthStatus.Healthy)
            await Task.Delay(10, _timeout.Token);
    }

    [Fact]
    public async Task A_caller_that_stops_is_let_go()
    {
        using var stop = new CancellationTokenSource();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(async () =>
        {
            await foreach (var _ in new Cluster(_local.Socket).WatchMembershipAsync(stop.Token))
                await stop.CancelAsync();
        });
    }
}
