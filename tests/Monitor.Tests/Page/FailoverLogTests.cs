using Ocf.Monitor;
using static Ocf.Resources.ResourceState;

namespace Ocf.Tests;

public sealed class FailoverLogTests
{
    private static readonly Snapshot Healthy = Samples.Snapshot(3, 6);
    private static readonly Snapshot Silent = Healthy with { Problem = "silent" };

    [Fact]
    public void The_services_of_a_lost_node_are_down_from_its_last_heartbeat()
    {
        var lost = Healthy.Losing("node2");
        var moved = lost.Placing("res2", "node3");
        Assert.Equal(
            ["1 res2 node2>node3 down for 5.5 s: node2 was lost", "1 res5 node2> down for 9 s so far: node2 was lost"],
            Log(Healthy, lost.At(13), moved.At(15.5), moved.At(19)));
    }

    [Theory]
    [InlineData("node2")]
    [InlineData("node3")]
    public void A_restart_or_move_between_two_snapshots_is_found_once(string target)
    {
        var after = Healthy.Placing("res2", target)
            .Ordering(10, "stop", "res2", "node2", "why").Ordering(10, "start", "res2", target, "");
        Assert.Equal([$"1 res2 node2>{target} down for 0.5 s: why"], Log(Healthy, after.At(10.5), after.At(10.7)));
    }

    [Fact]
    public void A_reason_that_is_published_late_is_added() => Assert.Equal(
        ["1 res2 node2>node2 down for 1 s: why"],
        Log(
            Healthy, Healthy.Placing("res2", "node2", Stopping).At(10), Healthy.At(11),
            Healthy.Ordering(10, "stop", "res2", "node2", "why").Ordering(11, "start", "res2", "node2", "").At(12)));

    [Fact]
    public void A_promotable_service_is_down_while_it_has_no_primary()
    {
        var clone = Healthy.WithResource("res2", each => each with { InClone = new("res2-clone", false, true) });
        Assert.Equal(
            ["1 res2 node2>node3 down for 2 s: "],
            Log(clone.Placing("res2", "node2", Promoted), clone.At(5), clone.Placing("res2", "node3", Promoted).At(7)));
    }

    [Fact]
    public void What_was_not_observed_is_an_upper_bound()
    {
        var down = Healthy.Placing("res2", "node2", Stopped).At(10);
        Assert.Equal(
            ["1 res2 node2>node2 down for at most 50 s: "],
            Log(Healthy, down, down with { Problem = "silent" }, Healthy.At(60)));
        Assert.Equal(
            ["1 res2 node2>node2 down for at most 50 s: quorum was lost"],
            Log(Healthy, down.WithDetails(each => each with { IsQuorate = false }), Healthy.At(60)));
    }

    [Fact]
    public void A_downtime_that_began_unobserved_counts_from_the_last_sighting()
    {
        var at = Samples.Now.AddSeconds(5).ToUnixTimeMilliseconds();
        var back = Healthy.WithDetails(all => all with { Fencing = [all.Fencing[0] with { At = at }] });
        Assert.Equal(
            ["1 res3 node3>node3 down for at most 60 s: node3 was fenced"],
            Log(
                Healthy, Healthy with { Problem = "silent" }, back.Placing("res3", "node3", Stopped).At(50),
                back.At(60)));
    }

    [Fact]
    public void The_old_view_of_a_thawed_node_is_no_sighting()
    {
        Snapshot[] end = [Healthy.Placing("res2", "node2", Stopped).At(29), Healthy.At(30)];
        string[] expected = ["1 res2 node2>node2 down for at most 30 s: "];
        Assert.Equal(expected, Log([Healthy, Silent, Healthy.At(23), Healthy.At(24), .. end]));
        Assert.Equal(expected, Log([Healthy, Healthy.UnheardBy("node2", "node3").At(28), .. end]));
        Assert.Equal(
            ["1 res2 node2>node2 down for 1 s: "], Log([Healthy, Silent, Healthy.At(5), Healthy.At(20), .. end]));
    }

    [Fact]
    public void A_thawed_node_cannot_date_a_last_heartbeat() => Assert.Contains(
        "1 res2 node2> down for at most 30 s so far: node2 was lost",
        Log(Healthy, Silent, Healthy.Losing("node2").At(30)));

    [Fact]
    public void A_node_without_quorum_cannot_tell_who_was_lost() => Assert.Contains(
        "1 res2 node2> down for at most 3 s so far: node1 lost quorum and contact with node2",
        Log(Healthy, Healthy.Losing("node2").WithDetails(each => each with { IsQuorate = false }).At(30)));

    [Theory, InlineData(5, "node3 was fenced"), InlineData(65, "cause unknown, last seen on node3")]
    public async Task A_node_that_returns_learns_of_fencing_late(int fencedAt, string cause)
    {
        var at = Samples.Now.AddSeconds(fencedAt).ToUnixTimeMilliseconds();
        var told = Healthy.WithDetails(all => all with { Fencing = [all.Fencing[0] with { At = at }] });
        var page = await RenderAsync(Healthy, Silent, Healthy.Placing("res3", "node3", Stopped).At(50), told.At(70));
        Assert.Contains(cause, page);
        Assert.Contains("not observed, after", page);
    }

    [Fact]
    public async Task A_node_without_a_view_knows_nothing_of_the_others()
    {
        var starting = Healthy.Losing("node2", false).Losing("node1", false).Losing("node3", false)
            .WithDetails(each => each with { View = null });
        var page = await RenderAsync(Healthy, Silent, starting.At(10), Healthy.Placing("res2", "node3").At(60));
        Assert.DoesNotContain("offline", page);
    }

    [Fact]
    public void First_starts_probes_disabling_and_live_migrations_are_no_failovers()
    {
        var stopped = Healthy.Placing("res2", "node2", Stopped);
        Assert.Empty(Log(stopped, Healthy.At(1)));
        Assert.Empty(Log(Healthy, Healthy.Placing("res2", "node2", Unknown).At(1), Healthy.At(2)));
        Assert.Empty(Log(Healthy, stopped.WithResource("res2", each => each with { IsDisabled = true }), stopped));
        var ordered = Healthy.Ordering(5, "migrate_to", "res2", "node2", "");
        Assert.Empty(Log(
            Healthy, ordered.Placing("res2", "node2", Departing).At(9), ordered.Placing("res2", "node3").At(10)));
    }

    [Fact]
    public void A_member_that_has_not_reported_has_lost_nothing()
    {
        var status = Healthy.Losing("node2").Status;
        status = status with { Nodes = [.. status.Nodes.Select(node => node with { IsMember = true })] };
        Assert.Empty(Log(Healthy, Healthy with { Status = status }, Healthy.At(2)));
    }

    [Fact]
    public void Only_the_newest_are_kept()
    {
        var log = Log([.. Enumerable.Range(0, 31).Select(i => Healthy.Placing("res1", $"node{i % 2 + 1}").At(i))]);
        Assert.Equal(FailoverLog.Capacity, log.Length);
        Assert.StartsWith("30 ", log[0]);
    }

    private static async Task<string> RenderAsync(params Snapshot[] snapshots)
    {
        var observer = new FakeObserver(Healthy);
        var recorder = new HistoryRecorder(observer, TimeProvider.System);
        foreach (var snapshot in snapshots)
        {
            observer.Snapshot = snapshot;
            await recorder.ReadAsync(CancellationToken.None);
        }

        var (last, history) = await recorder.ReadAsync(CancellationToken.None);
        await using var page = new StringWriter();
        await new FailoverSection(history, last.TakenAt).Render().WriteAsync(page, CancellationToken.None);
        return page.ToString();
    }

    private static string[] Log(params Snapshot[] snapshots)
    {
        var log = new FailoverLog();
        foreach (var snapshot in snapshots) log.Observe(snapshot);
        return
        [
            .. from failover in log.Failovers
               from each in failover.Downtimes
               select $"{failover.Number} {each.Service} {each.Source}>{each.Target} {each.Summary}: {each.Cause}",
        ];
    }
}
