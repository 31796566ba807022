using Ocf.Alerts;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Monitor;
using static Ocf.Monitoring.ChangeKind;

namespace Ocf.Tests;

public sealed class AlertDeliveryTests : IAsyncDisposable
{
    private const string Append =
        "echo $CRM_alert_node_sequence $CRM_alert_desc $CRM_alert_attribute_value >> $CRM_alert_recipient";

    private readonly AlertBench _bench = new();

    public ValueTask DisposeAsync() => _bench.DisposeAsync();

    [Fact]
    public async Task An_agent_gets_the_documented_variables_and_nothing_of_the_monitor()
    {
        await File.WriteAllTextAsync(_bench.At("secret"), "a=b $(c)\n", TestContext.Current.CancellationToken);
        await _bench.AssignAsync(_bench.Target("a", "env > $CRM_alert_recipient", $"key@file={_bench.At("secret")}"));
        var (ended, second) = (Samples.Change(OperationEnded, "node1", "db", "failed"), TimeSpan.FromSeconds(1));
        _bench.Observer.Add(ended with
        {
            At = ended.At + 50, Operation = new(AgentAction.Monitor, second, AgentOutcome.TimedOut, 0, 8, second, ""),
        });
        var all = (await _bench.ReceivedAsync("a", 1)).Order(StringComparer.Ordinal).ToList();
        Assert.Equal(
            [
                "desc=Timed Out", "exec_time=1000", "interval=1000", "kind=resource", "node=node1", "node_sequence=1",
                "rc=1", $"recipient={_bench.At("a")}", "rsc=db", "status=2", "target_rc=8", "task=monitor",
                "timestamp=12:00:00.050000", "timestamp_epoch=1767268800", "timestamp_usec=050000", "version=2.1.5",
            ],
            all.Where(each => each.StartsWith("CRM_alert_")).Select(each => each["CRM_alert_".Length..]));
        Assert.Contains("key=a=b $(c)", all);
        Assert.All(all, each => Assert.Matches("^(CRM_|OCF_|trap_|(HOME|LC_ALL|PATH|PWD|TZ|SHLVL|_|key)=)", each));
    }

    [Fact]
    public async Task A_hanging_agent_delays_no_other_and_is_killed_with_its_children()
    {
        const string hang = """
            [ $CRM_alert_node_sequence = 1 ] || exit 0
            exec > $CRM_alert_recipient
            trap '' TERM
            (sleep 900 & echo $!)
            setsid sleep 900 & echo $!
            wait
            """;
        await _bench.AssignAsync(_bench.Target("slow", hang), _bench.Target("a", Append));
        _bench.Add(NodeLeft, QuorumLost);
        Assert.Equal(["1 lost", "2 quorum-lost"], await _bench.ReceivedAsync("a", 2));
        await _bench.UntilAsync(() => _bench.Read("slow").Length == 2);
        _bench.Time.Advance(TimeSpan.FromSeconds(30));
        var children = await _bench.ReceivedAsync("slow", 2);
        await _bench.UntilAsync(() => !children.Any(child => Directory.Exists($"/proc/{child}/cwd")));
        Assert.Contains("alert slow#1: number 1 has failed: the agent was killed after 30 s", _bench.Log);
    }

    [Fact]
    public async Task A_full_queue_drops_its_oldest_alerts_and_their_numbers()
    {
        await _bench.AssignAsync(_bench.Target("a", $"{Append}; exec sleep 900"));
        _bench.Add(NodeLeft);
        await _bench.UntilAsync(() => _bench.Read("a").Length == 1);
        _bench.Add([.. Enumerable.Repeat(NodeJoined, AlertQueue.Capacity + 5)]);
        await _bench.UntilAsync(() => _bench.Delivery.Counts is [{ Dropped: 5, Queued: AlertQueue.Capacity + 1 }]);
        Assert.Contains("dropped", _bench.Delivery.Health[0].Fault);
        _bench.Time.Advance(TimeSpan.FromSeconds(30));
        await _bench.UntilAsync(() => _bench.Read("a") is ["1 lost", "7 member"]);
        Assert.Contains("dropped, from number 2 on", _bench.Log);
    }

    [Fact]
    public async Task A_restart_repeats_nothing_and_sends_what_has_happened_meanwhile()
    {
        var target = _bench.Target("a", Append);
        _bench.Observer.Add(Samples.Change(NodeJoined) with { At = 1 });
        _bench.Add(NodeLeft);
        await _bench.AssignAsync(target);
        await _bench.ReceivedAsync("a", 1);
        await _bench.StopAsync();
        _bench.Add(QuorumLost, Gap);
        _bench.Start();
        await _bench.AssignAsync(target);
        Assert.Equal(["1 lost", "2 quorum-lost", "4 alerts-missed"], await _bench.ReceivedAsync("a", 2));
    }

    [Theory, InlineData(0, 0), InlineData(7, 1)]
    public async Task A_gap_counts_as_dropped_only_if_changes_are_known_to_be_missing(int missing, int dropped)
    {
        await _bench.AssignAsync(_bench.Target("a", Append));
        _bench.Observer.Add(Samples.Change(Gap) with { Count = missing });
        Assert.Equal(["2 alerts-missed"], await _bench.ReceivedAsync("a", 1));
        Assert.Equal(dropped, _bench.Delivery.Counts[0].Dropped);
    }

    [Fact]
    public async Task A_test_shows_what_an_agent_printed_before_its_timeout()
    {
        // More than a pipe holds, so the first line has been read when the file appears.
        var script = $"echo trying $key; head -c 2000000 /dev/zero; {Append}; exec sleep 900";
        await _bench.AssignAsync(_bench.Target("a", script, "key=secret"));
        var test = _bench.Delivery.TestAsync("a", default);
        await _bench.UntilAsync(() => _bench.Read("a").Length == 1);
        _bench.Time.Advance(TimeSpan.FromSeconds(30));
        var (_, fault, output) = Assert.Single(await test);
        Assert.Equal(("the agent was killed after 30 s", "trying ***"), (fault, output));
    }

    [Fact]
    public async Task A_lost_feed_skips_a_number_and_replays_nothing()
    {
        var target = _bench.Target("a", Append);
        await _bench.AssignAsync(target);
        _bench.Add(NodeLeft);
        await _bench.ReceivedAsync("a", 1);
        await _bench.StopAsync();
        var later = Samples.Now.AddDays(1);
        File.SetLastWriteTimeUtc(Directory.GetFiles(_bench.At("alerts")).Single(), later.UtcDateTime);
        _bench.Time.SetUtcNow(later);
        _bench.Observer = new FakeObserver(Samples.Snapshot());
        _bench.Start();
        _bench.Add(NodeLeft);
        _bench.Observer.Add(Samples.Change(NodeJoined) with { At = later.ToUnixTimeMilliseconds() });
        await _bench.AssignAsync(target);
        Assert.Equal(["1 lost", "3 member"], await _bench.ReceivedAsync("a", 1));
    }

    [Fact]
    public async Task What_another_monitor_has_sent_is_not_sent_again()
    {
        var target = _bench.Target("a", Append);
        await _bench.AssignAsync(target);
        await _bench.Delivery.AssignAsync(null);
        _bench.Add(NodeLeft);
        await _bench.AssignAsync(target);
        _bench.Add(NodeJoined);
        Assert.Equal(["1 member"], await _bench.ReceivedAsync("a", 1));
    }

    [Fact]
    public async Task Only_the_coordinator_reports_the_selected_attributes()
    {
        var target = _bench.Target("a", Append);
        await _bench.AssignAsync(target with { Kinds = [AlertKind.Attributes], Attributes = ["x"] });
        _bench.Add(NodeLeft, FenceConfirmed, OperationEnded);
        foreach (var coordinator in new[] { "node2", "node1" })
        {
            _bench.Observer.Add(Samples.Change(ViewInstalled, coordinator));
            _bench.Observer.Add(Samples.Change(AttributeChanged, subject: "y"));
            _bench.Observer.Add(Samples.Change(AttributeChanged, subject: "x") with { Value = coordinator });
        }

        Assert.Equal(["1 node1"], await _bench.ReceivedAsync("a", 1));
    }

    [Fact]
    public async Task A_test_names_each_fault_without_secrets()
    {
        var target = _bench.Target("a", "echo bad key ${options#-A } >&2; exit 3", "options=-A hunter2");
        await _bench.AssignAsync(
            target, target with { Id = "b", Path = _bench.At("none") },
            target with { Id = "c", Parameters = [$"key@file={_bench.At("lost")}"] });
        var results = await _bench.Delivery.TestAsync("", TestContext.Current.CancellationToken);
        Assert.Equal(new AlertResult("a#1", "the agent exited with 3", "bad key ***"), results[0]);
        Assert.Contains("is missing", results[1].Fault);
        Assert.Contains(_bench.At("lost"), results[2].Fault);
        Assert.DoesNotContain("hunter2", _bench.Log);
        Assert.Equal(results.Select(each => each with { Output = "" }), _bench.Delivery.Health);
    }
}
