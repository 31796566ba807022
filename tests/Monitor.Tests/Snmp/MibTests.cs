using Ocf.Monitor;
using Ocf.Monitoring;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>OCF-MIB as libsmi and the tools of Net-SNMP see it.</summary>
[Needs(Need.Snmp)]
public sealed class MibTests
{
    private readonly FakeObserver _observer = new(WithEveryValue(Samples.Snapshot()));

    [Fact]
    public async Task The_module_is_current_and_clean_and_all_its_objects_are_served_with_their_types()
    {
        var mib = new OcfMib(_observer, new(0, 0, TimeProvider.System), TimeProvider.System);
        var tables = Assert.IsType<MibView>(await mib.ReadAsync(default)).Tables;
        GeneratedFile.AssertCurrent($"{new MibModule(tables)}", NetSnmp.Mib);
        await ServeAsync(async snmp =>
        {
            Task<string> Libsmi(params string[] command) =>
                snmp.RunAsync("env", [$"SMIPATH={NetSnmp.BaseMibs}", .. command, "-c", "/dev/null", NetSnmp.Mib]);

            // The one check that is left out depends on the clock of this machine.
            Assert.Equal("", await Libsmi("smilint", "-l", "9", "-s", "-i", "date-in-future"));
            var readable = (await Libsmi("smidump", "-f", "tree")).Split('\n').Where(line => line.Contains(" r-n "))
                .Select(line => line.Split(' ')[^1].Split('(')[0]);
            Assert.Equal(readable, (await snmp.WalkAsync()).Keys.Select(name => name.Split('.')[0]).Distinct());

            var walk = await snmp.QueryAsync("snmpwalk", "-Os", "ocfMIB");
            Assert.Contains("ocfEndGeneration.0 = Gauge32", walk);
            Assert.DoesNotContain("Wrong Type", walk);
            var bulk = await snmp.QueryAsync("snmpbulkwalk", "-Os -Cr77", "ocfMIB");
            Assert.Equal(walk[walk.IndexOf("ocfClusterName")..], bulk[bulk.IndexOf("ocfClusterName")..]);
        });
    }

    [Fact]
    public Task Values_are_those_of_the_snapshot_and_none_is_writable() => ServeAsync(async snmp =>
    {
        var walk = (await snmp.WalkAsync()).Select(each => $"{each.Key} {each.Value}").ToHashSet();
        Assert.Empty("""
            ocfClusterName.0 sample
            ocfView.0 7 by node1
            ocfEndView.0 7 by node1
            ocfQuorate.0 true
            ocfVotesPresent.0 3
            ocfNextFailure.0 outage
            ocfNodeState."node2" online
            ocfNodeSurvival."node1" outage
            ocfNodeSurvival."node2" unknown
            ocfNodeServicesAtRisk."node1" 1
            ocfOutageCause."node1"."web" ban
            ocfLinkState."node2"."" up
            ocfLinkState."node2"."red" down
            ocfViewMembers.6.0 node1 node2
            ocfViewTime.6.0 2026-1-1,11:55:0.0,+0:0
            ocfResourceState."db" failed
            ocfInstanceState."db"."node2" stopFailed
            ocfResourceGroupNodes."web" node1
            ocfFenceOutcome.1767268501."node3".1 confirmed
            ocfMemberProcessId."workers"."node1".4294967295.4294967295 42
            ocfLockGrants.0 56
            """.Split('\n').Except(walk));
        var rows = await snmp.TableAsync("ocfNodeTable");
        Assert.Equal(["1", "?", "?"], rows.Select(row => row["ocfNodeServicesAtRisk"]));
        Assert.Contains("notWritable", await snmp.QueryAsync("snmpset", "-Ir", "ocfQuorate.0", "i", "2"));
        Assert.Contains("No Such Instance", await snmp.QueryAsync("snmpget", "-Os", "ocfNodeState.\"nobody\""));
        Assert.Contains("No Such Object", await snmp.QueryAsync("snmpget", "-Os", "ocfNodeNameKey.\"node1\""));
        Assert.StartsWith("ocfLinkPeer.", await snmp.QueryAsync("snmpgetnext", "-Os", "ocfNodeEntry.4294967295"));
    });

    [Theory, InlineData(true, "unknown"), InlineData(false, "stopped")]
    public Task A_resource_is_stopped_only_if_no_node_is_unclean(bool isUnclean, string state) =>
        ServeAsync(async snmp =>
        {
            _observer.Snapshot = Samples.Snapshot().LosingLastNode(isUnclean)
                .Having(Samples.Resource("db", "node3") with { Instances = [] });
            Assert.Equal(state, (await snmp.WalkAsync())["ocfResourceState.\"db\""]);
        });

    [Fact]
    public Task Long_and_foreign_names_keep_their_indices_when_rows_come_and_go() => ServeAsync(async snmp =>
    {
        var node = new string('ö', 127);
        string[] ids = ["数据库", new('x', 48), new string('x', 62) + "1", new string('x', 62) + "2"];
        async Task<string[]> WalkAsync(IEnumerable<string> names)
        {
            var instance = new InstanceSummary(node, ResourceState.Failed, 1, "a\nb" + new string('€', 400));
            Show([.. names.Select(id => Samples.Resource(id, node) with { Instances = [instance] })]);
            return (await snmp.QueryAsync("snmpwalk", "-On", "ocfInstanceTable")).Split('\n');
        }

        var before = await WalkAsync(ids);
        var rows = await snmp.TableAsync("ocfInstanceTable");
        Assert.Equal(ids.Order(), rows.Select(row => row["ocfInstanceResource"]).Order());
        Assert.Equal(node, rows[0]["ocfInstanceNode"]);
        Assert.Equal($"a b{new string('€', 331)}...", rows[0]["ocfInstanceReason"]);
        Assert.Empty(before.Except(await WalkAsync(ids.Append("a").Reverse())));
    });

    [Fact]
    public Task The_generation_shows_a_change_but_not_a_measurement() => ServeAsync(async snmp =>
    {
        Task<string> GetAsync(string name) => snmp.QueryAsync("snmpget", "-OQv", name);
        var (first, original) = (await GetAsync("ocfGeneration.0"), _observer.Snapshot);
        _observer.Snapshot = original with { Peers = [original.Peers[0] with { Missed = 1 }] };
        Assert.Equal(first, await GetAsync("ocfEndGeneration.0"));

        Show([Samples.Resource("vip", "node3")]);
        Assert.Equal("node3\n", await GetAsync("ocfResourceNodes.\"vip\""));
        _observer.Snapshot = original;
        Assert.NotEqual(first, await GetAsync("ocfEndGeneration.0"));
    });

    [Fact]
    public Task Nothing_of_the_cluster_is_served_while_the_node_does_not_answer() => ServeAsync(async snmp =>
    {
        Assert.Equal("true", (await snmp.WalkAsync())["ocfAnswering.0"]);
        _observer.Snapshot = _observer.Snapshot with { Problem = "it is frozen" };
        var walk = await snmp.WalkAsync();
        Assert.Equal(("false", "it is frozen"), (walk["ocfAnswering.0"], walk["ocfProblem.0"]));
        Assert.Equal(
            ["ocfMonitorRun.0", "ocfEndGeneration.0"],
            walk.Keys.SkipWhile(name => name != "ocfMonitorRun.0").Where(name => !name.StartsWith("ocfLog")));
    });

    [Fact]
    public Task A_request_for_too_much_is_refused_and_the_session_goes_on() => ServeAsync(async snmp =>
    {
        Show([Samples.Resource("a", "node1") with { Obstacle = new('x', 1000) }]);
        string[] names = [.. Enumerable.Repeat("ocfResourceObstacle.\"a\"", 100)];
        Assert.Contains("Error in packet", await snmp.QueryAsync("snmpget", "-Cf", names));
        Assert.Equal("true\n", await snmp.QueryAsync("snmpget", "-OQv", "ocfQuorate.0"));
    });

    private static Snapshot WithEveryValue(Snapshot sample) => sample with
    {
        Status = sample.Status with
        {
            Resources =
            [
                Samples.Resource("vip", "node1") with { Group = "web" },
                Samples.Resource("db", "node2", ResourceState.StopFailed),
            ],
        },
        Peers = [sample.Peers[0] with { Networks = [new("red", NetworkCondition.Down, null, 20, default, false)] }],
        Quorum = Assert.IsType<QuorumReport>(sample.Quorum) with
        {
            Zones = [new("east", true, LossEffect.LosesQuorum)],
            Witness = new(false, "arbiter", true, true, ""),
        },
        Inventory = Assert.IsType<Inventory>(sample.Inventory) with
        {
            Groups = [new("workers", 1, true, [new("node1", ulong.MaxValue, 42)])],
        },
        Survival = [new("node1", SurvivalVerdict.Outage, "", [new(OutageCause.Ban, "a ban", "clear", 1, ["web"], [])])],
    };

    private void Show(ResourceSummary[] resources) =>
        _observer.Snapshot = _observer.Snapshot with
        {
            Status = _observer.Snapshot.Status with { Resources = resources },
        };

    private async Task ServeAsync(Func<NetSnmp, Task> test)
    {
        await using var snmp = await NetSnmp.StartAsync();
        await using var subagent = new RunningSubagent(snmp.AgentX, _observer);
        await subagent.LoggedAsync("serving");
        await test(snmp);
    }
}
