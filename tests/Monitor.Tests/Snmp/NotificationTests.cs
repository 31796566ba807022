using System.Text.RegularExpressions;
using Microsoft.Extensions.Time.Testing;
using Ocf.Monitor;
using Ocf.Monitoring;
using static Ocf.Tests.RunningSubagent;

namespace Ocf.Tests;

/// <summary>From a change to snmptrapd.</summary>
[Needs(Need.Snmp)]
public sealed class NotificationTests : IDisposable
{
    private readonly FakeObserver _observer = new(Samples.Snapshot());
    private readonly FakeTimeProvider _time = new(DateTimeOffset.UtcNow);
    private readonly string _state = Directory.CreateTempSubdirectory("ocf-snmp-").FullName;

    public void Dispose() => Directory.Delete(_state, recursive: true);

    [Fact]
    public async Task Each_change_gives_a_logged_trap_with_the_variables_that_the_module_declares()
    {
        await using var snmp = await NetSnmp.StartAsync();
        await using var subagent = new RunningSubagent(snmp.AgentX, _observer);
        _observer.Add(Recent(ChangeKind.QuorumLost) with { At = 1 });
        _observer.Add(Recent(ChangeKind.OperationEnded, "vip", "ok"));
        foreach (var kind in Enum.GetValues<ChangeKind>()) _observer.Add(Recent(kind, "pdu", "failed"));
        _observer.Add(Recent(ChangeKind.LinkChanged, "red", "up"));
        var last = await snmp.TrapAsync(trap => trap.Name == "ocfLinkUp");

        Assert.Equal(
            [ChangeKind.ActionOrdered, ChangeKind.AttributeChanged],
            Enum.GetValues<ChangeKind>().Where(kind => NotificationType.All.All(type => type.Kind != kind)));
        Assert.Equal(
            NotificationType.All.Where(type => type.Kind is not null).Select(type => type.Name).Order(),
            snmp.Traps.Skip(1).Select(trap => trap.Name).Order());
        AssertNoGap(snmp);
        var declared = Regex.Match(await snmp.RunAsync("snmptranslate", "-Td", "OCF-MIB::ocfLinkUp"), "{ (.*) }");
        Assert.Equal(declared.Groups[1].Value.Split(", "), last.Values.Keys.Skip(2));
        string[] names = ["ClusterName", "LocalNode", "LogNode", "LogSubject", "LogState", "LogEpoch", "LogChange"];
        Assert.Equal(
            ["sample", "node1", "node2", "red", "up", "7", $"{_observer.LastSequence}"],
            names.Select(name => last[$"ocf{name}"]));
        Assert.Equal(
            snmp.Traps.Select(trap => string.Join(',', trap.Values.Skip(5))),
            (await snmp.TableAsync("ocfLogTable")).Select(row => string.Join(',', row)));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task What_happens_while_snmpd_is_down_arrives_after_its_restart(bool isTcp)
    {
        await using var snmp = await NetSnmp.StartAsync(isTcp);
        await using var subagent = new RunningSubagent(snmp.AgentX, _observer);
        await snmp.TrapAsync(trap => trap.Name == "ocfMonitorStarted");
        await snmp.KillAsync();
        _observer.Add(Recent(ChangeKind.QuorumLost));
        await subagent.LoggedAsync("start snmpd with 'master agentx'");
        await snmp.RestartAsync();

        Assert.Equal(2, (await snmp.TrapAsync(trap => trap.Name == "ocfQuorumLost")).Sequence);
        Assert.Equal("true", (await snmp.WalkAsync("ocfCluster"))["ocfQuorate.0"]);
    }

    [Fact]
    public async Task What_happens_while_snmpd_hangs_arrives_when_it_goes_on()
    {
        await using var snmp = await NetSnmp.StartAsync();
        await using var subagent = new RunningSubagent(snmp.AgentX, _observer, time: _time);
        await snmp.TrapAsync(trap => trap.Name == "ocfMonitorStarted");
        await snmp.SignalAsync("STOP");
        _observer.Add(Recent(ChangeKind.NodeLeft));
        _observer.Add(Recent(ChangeKind.QuorumLost));
        await snmp.UntilAsync(() => After(20, subagent.Log.Any(line => line.Contains("it does not answer"))));
        await snmp.SignalAsync("CONT");

        await snmp.UntilAsync(() => After(0.1, snmp.Traps.Any(trap => trap.Name == "ocfQuorumLost")));
        AssertNoGap(snmp);
    }

    [Fact]
    public async Task A_restarted_monitor_goes_on_where_it_stopped()
    {
        await using var snmp = await NetSnmp.StartAsync();
        foreach (var kind in new[] { ChangeKind.NodeLeft, ChangeKind.NodeJoined })
        {
            await using (new RunningSubagent(snmp.AgentX, _observer, _state, _time))
            {
                _observer.Add(Recent(kind));
                await snmp.TrapAsync(trap => trap.Name == $"ocf{kind}");
            }

            _observer.Add(Recent(ChangeKind.QuorumLost));
            _time.Advance(TimeSpan.FromHours(1));
        }

        await snmp.TrapAsync(trap => trap.Sequence == 7);
        Assert.Equal(
            "MonitorStarted NodeLeft MonitorStopped MonitorStarted QuorumLost NodeJoined MonitorStopped",
            string.Join(' ', snmp.Traps.Select(trap => trap.Name[3..])));
        AssertNoGap(snmp);
    }

    [Fact]
    public async Task A_second_monitor_says_why_it_waits_and_then_takes_over()
    {
        await using var snmp = await NetSnmp.StartAsync();
        await using var first = new RunningSubagent(snmp.AgentX, _observer);
        await first.LoggedAsync("serving");
        await using var second = new RunningSubagent(snmp.AgentX, new FakeObserver(Samples.Snapshot(nodes: 5)));
        await second.LoggedAsync("another subagent serves 1.3.6.1.4.1.32473.2002");
        Assert.Equal("3", (await snmp.WalkAsync("ocfCluster"))["ocfNodesOnline.0"]);

        await first.DisposeAsync();
        await second.LoggedAsync("serving");
        Assert.Equal("5", (await snmp.WalkAsync("ocfCluster"))["ocfNodesOnline.0"]);
    }

    [Fact]
    public async Task The_manual_configures_version_3_and_informs_that_outlast_a_restart_of_the_receiver()
    {
        var manual = await File.ReadAllTextAsync(Path.Combine(NetSnmp.Root, "docs/operate/snmp.md"));
        string Block(string title) => Regex.Match(manual, $"# {title}\n([^`]+)").Groups[1].Value;
        var agent = Regex.Replace(Block("snmpd.conf, on each node"), "(?m)^(trapsess .*) -r .*", "$1 -r 200 -t 1 SINK");
        Assert.Contains("SINK", agent);
        await using var snmp = await NetSnmp.StartAsync(false, agent, Block("snmptrapd.conf, on the manager"));
        await using var subagent = new RunningSubagent(snmp.AgentX, _observer);
        await snmp.TrapAsync(trap => trap.Name == "ocfMonitorStarted");
        await snmp.KillReceiverAsync();
        _observer.Add(Recent(ChangeKind.QuorumLost));
        var get = "-v3 -t120 -l authPriv -u nms -a SHA-256 -A AUTH-SECRET -x AES -X PRIV-SECRET -OQv "
            + $"{snmp.Address} ocfSentNotifications.0";
        string sent;
        do sent = await snmp.RunAsync("snmpget", get.Split(' '));
        while (sent is "0\n" or "1\n");

        Assert.Equal("2\n", sent);
        await snmp.StartReceiverAsync();
        Assert.Equal(2, (await snmp.TrapAsync(trap => trap.Name == "ocfQuorumLost")).Sequence);
    }

    [Theory, InlineData("sample", "node1"), InlineData("", "")]
    public async Task The_first_trap_waits_a_minute_for_the_name_of_its_sender(string cluster, string node)
    {
        _observer.Snapshot = Snapshot.None;
        await using var snmp = await NetSnmp.StartAsync();
        await using var subagent = new RunningSubagent(snmp.AgentX, _observer, time: _time);
        await subagent.LoggedAsync("serving");
        Assert.Equal("1", (await snmp.WalkAsync())["ocfQueuedNotifications.0"]);
        if (node != "") _observer.Snapshot = Samples.Snapshot();

        await snmp.UntilAsync(() => After(2, snmp.Traps.Count > 0));
        var first = await snmp.TrapAsync(trap => trap.Name == "ocfMonitorStarted");
        Assert.Equal((cluster, node), (first["ocfClusterName"], first["ocfLocalNode"]));
    }

    private static void AssertNoGap(NetSnmp snmp) =>
        Assert.All(snmp.Traps, (trap, index) => Assert.Equal(index + 1, trap.Sequence));

    private bool After(double seconds, bool isDone)
    {
        if (!isDone) _time.Advance(TimeSpan.FromSeconds(seconds));
        return isDone;
    }
}
