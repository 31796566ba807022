using Ocf.Cli;
using Ocf.Configuration;
using Ocf.Pacemaker;
using Ocf.TestbedCli;

namespace Ocf.Tests;

/// <summary>Rehearsals of clusters with the mistakes and habits that real configurations have.</summary>
[Slow]
public sealed class OddClusterTests : IDisposable
{
    private const string Cib = "samples/pacemaker/drbd-pair.xml";

    private readonly string _file = Path.GetTempFileName();
    private readonly string _times = Path.GetTempFileName();

    public void Dispose()
    {
        File.Delete(_file);
        File.Delete(_times);
    }

    [Fact]
    public async Task A_service_on_a_hung_node_is_down_although_the_node_is_not_fenced()
    {
        var output = await RehearsePair("monitor: 10s");
        Assert.Matches(@"its node hangs for a minute +6\d\.\d s", output);
        Assert.DoesNotContain("What to make faster", output);
    }

    [Fact]
    public async Task A_fault_strikes_only_one_of_two_primaries() => Assert.Matches(
        @"its node is put in standby +0\.0 s", await RehearsePair("clone: {promotable: true, promoted-max: 2}"));

    [Theory]
    [InlineData("clone: {clone-max: 2}")]
    [InlineData("clone: {promotable: true, promoted-max: 2}")]
    public async Task A_fault_strikes_a_node_that_has_an_instance(string clone)
    {
        foreach (var node in (string[])["n1", "n2"])
            Assert.Matches("in standby +until repaired", await RehearsePair($"{clone}, avoid: {{{node}: INFINITY}}"));
    }

    [Fact]
    public async Task A_service_that_starts_for_minutes_is_waited_for()
    {
        await File.WriteAllTextAsync(_times, """agents: [{agent: "ocf:heartbeat:Dummy", start: 5m, stop: 15s}]""");
        await File.WriteAllTextAsync(_file, """
            name: a
            key-file: k
            nodes: {n1: {address: 10.0.0.1}, n2: {address: 10.0.0.2}, n3: {address: 10.0.0.3}}
            fencing: [{id: pdu, agent: fence_apc_snmp, targets: all}]
            resources: [{id: db, agent: "ocf:heartbeat:Dummy", start-timeout: 10m}]
            """);
        var run = await ProgramRun.Of("rehearse", _file, "--seeds", "1", "--agent-times", _times);
        Assert.Matches(@"  its node loses power +5 min \d s", run.Output);
        Assert.Matches(@"its node is put in standby +5 min 1\d s", run.Output);
        Assert.Contains("every service came back safely in 1 of 1 runs", run.Output);
        Assert.DoesNotMatch("never ran|unsafe|What to make faster", run.Output);
    }

    [Fact]
    public async Task A_fence_device_that_costs_its_timeout_is_named() => Assert.Contains(
        "Give kdump 'timeout: 30s'",
        (await ProgramRun.Of("rehearse", "tests/Shared/Vendors/redhat-apache-kdump/cib.xml", "--seeds", "1")).Output);

    [Theory]
    [InlineData("azure-netweaver", "Fencing takes longer than its delay", "'monitor: 10s'")]
    [InlineData("clusterlabs-pgsql", "; and give vip-master, vip-rep, pgsql 'on-fail: {stop: fence}'", "No tried")]
    [InlineData("lustre-zfs", "healthLNET sets pingd to 2002", "Nothing known sets")]
    public async Task The_report_fits_a_cluster_from_a_guide(string name, string present, string absent)
    {
        var folder = $"tests/Shared/Vendors/{name}";
        var run = await ProgramRun.Of("rehearse", $"{folder}/cib.xml", $"{folder}/corosync.conf", "--seeds", "1");
        Assert.Contains(present, run.Output);
        Assert.DoesNotContain(absent, run.Output);
    }

    [Fact]
    public async Task Unmonitored_and_disabled_members_are_named()
    {
        await File.WriteAllTextAsync(_file, """
            node n1
            primitive app Dummy
            primitive vip Dummy op monitor interval=100
            primitive old Dummy meta target-role=Stopped
            primitive mail Dummy
            group g app vip old mail
            property stonith-enabled=false
            """);
        var output = $"{await ProgramRun.Of("rehearse", _file, "--seeds", "1")}";
        Assert.Contains("No monitor checks whether app still runs", output);
        Assert.Matches(@"its member app dies: until repaired before, (10|\d)\.\d s after", output);
        Assert.Contains("old, mail: never started, because old is disabled", output);
    }

    [Fact]
    public void An_unsafe_pair_is_told_its_loss_and_tries_wait_for_all()
    {
        var pair = ImportedCluster.Read((Cib, File.ReadAllText(Path.Combine(ProgramRun.Root, Cib))), null).Cluster;
        var cluster = RehearsedCluster.Prepare(
            pair with { Quorum = QuorumOptions.Exactly(twoNode: true, waitForAll: false) }, new(new(), new(), []));
        Assert.True(cluster.TryApply(new Remedies(cluster).ProposeForRandomFaults(null).First())?.Cluster.Quorum.Waits);
        var agreement = Scenarios.StateTestbed.StateAgreement;
        Assert.Contains("can be lost", RehearsalRow.Explain(new(agreement, null), cluster));
    }

    [Fact]
    public async Task No_fault_is_blamed_for_a_service_that_never_ran()
    {
        var output = await RehearsePair("avoid: {n1: INFINITY, n2: INFINITY}");
        Assert.Matches("all nodes lose power for 10 s +it never ran", output);
        Assert.DoesNotContain("until repaired", output);
        var json = await ProgramRun.Of("rehearse", _file, "--seeds", "7", "-o", "json");
        Assert.Matches("\"worstSeed\": 7,\\s+\"cure\": \"Remove the ban of web", json.Output);
    }

    [Theory]
    [InlineData("monitor: 0s", "Give web 'monitor: 10s'")]
    [InlineData(
        "monitor: 0s, clone: {promotable: true}, watch: {monitors: [{interval: 9s, role: Unpromoted}]}", "No monitor")]
    [InlineData("on-fail: {monitor: ignore}", "Its 'on-fail' forbids a recovery")]
    public async Task The_setting_that_leaves_a_service_dead_is_named(string setting, string advice)
    {
        var output = await RehearsePair(setting);
        Assert.Contains(advice, output);
        Assert.DoesNotContain("unsafe", output);
    }

    [Theory]
    [InlineData("pcmk-1.example.org", false)]
    [InlineData("10.0.0.010", true)]
    public async Task A_node_needs_no_IP_address(string address, bool warns)
    {
        var run = await RehearseCorosync("10.0.0.1", address);
        Assert.Equal(warns, run.Error.Contains($"{_file}:9: warning: the IP address of pcmk-1 is not known"));
        Assert.Contains("is down when", run.Output);
    }

    [Fact]
    public async Task A_node_without_a_name_is_known_by_its_number() =>
        Assert.Contains("\nmycluster: 2 nodes", (await RehearseCorosync("name: pcmk-1", "")).Output);

    [Fact]
    public async Task A_setting_that_Ocf_refuses_is_named()
    {
        var run = await RehearseCorosync("token: 3000", "token: 10");
        Assert.Equal(ExitCode.Usage, run.ExitCode);
        Assert.Matches("ocf: .*token.*ocf import", run.Error);
    }

    /// <summary>Without <c>two-node</c> neither node can fence the other.</summary>
    private async Task<string> RehearsePair(string options)
    {
        await File.WriteAllTextAsync(_file, $$$"""
            name: a
            key-file: k
            nodes: {n1: {address: 10.0.0.1}, n2: {address: 10.0.0.2}}
            fencing: [{id: pdu, agent: fence_apc_snmp, targets: all}]
            resources: [{id: web, {{{options}}}, agent: "ocf:heartbeat:Dummy"}]
            """);
        return $"{await ProgramRun.Of("rehearse", _file, "--seeds", "1")}";
    }

    private async Task<ProgramRun> RehearseCorosync(string usual, string odd)
    {
        var text = await File.ReadAllTextAsync(Path.Combine(ProgramRun.Root, Path.ChangeExtension(Cib, "conf")));
        await File.WriteAllTextAsync(_file, text.Replace(usual, odd));
        return await ProgramRun.Of("rehearse", Cib, _file, "--seeds", "1");
    }
}
