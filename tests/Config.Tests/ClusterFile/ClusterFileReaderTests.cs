using System.Text;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;
using static Ocf.Tests.FakeFacts;

namespace Ocf.Tests;

/// <summary>A node's <c>cluster.yaml</c>, with every option and every default.</summary>
public sealed class ClusterFileReaderTests
{
    private const string Good = Sample.ClusterFile;

    [Fact]
    public void Every_option_is_read()
    {
        var file = Read(Good);
        var cluster = file.Cluster;
        Assert.Equal(("demo", "/etc/ocf/cluster.key"), (cluster.Name, file.KeyFile));
        Assert.Equal(
            [new NodeConfiguration("alice", 1, "10.0.0.1", NodeConfiguration.DefaultPort), new NodeConfiguration(
                "bob", 1, "fd00::2", 6000)],
            cluster.Nodes);
        Assert.Equal(new QuorumOptions(true, true), cluster.Quorum);
        Assert.Equal(new TimingOptions(Seconds(2), Seconds(2.4), Seconds(0.02)), cluster.Timing);
        Assert.Equal(
            new ClusterProperties(true, NoQuorumPolicy.Freeze, Seconds(45), false, Seconds(5), 10), cluster.Properties);
    }

    [Fact]
    public void A_node_keeps_the_number_that_the_file_gives_it()
    {
        var cluster = Read(Good.Replace("{address: 10.0.0.1}", "{address: 10.0.0.1, number: 3}")).Cluster;
        Assert.Equal((new NodeId(3), new NodeId(1)), (cluster.FindNode("alice"), cluster.FindNode("bob")));
        Assert.Equal(["bob", "alice"], cluster.Names);
        Assert.Equal(Seconds(1.5), cluster.Fencing[0].Delays[1]);
        Assert.Equal([0, Score.MinusInfinity, 0, 100], cluster.Groups[0].Scores);
        Assert.Equal(NodeSet.Of(new NodeId(3)), cluster.Fencing[0].Targets);
    }

    [Fact]
    public void Devices_wait_and_time_out_as_they_are_told_or_as_the_cluster_is()
    {
        var devices = Read(Good).Cluster.Fencing;
        Assert.Equal(("ipmi", "fence_ipmilan", Set(0), Seconds(12)), (
            devices[0].Id, devices[0].Agent, devices[0].Targets, devices[0].Timeout));
        Assert.Equal([Seconds(0), Seconds(1.5)], devices[0].Delays);
        Assert.Equal("ip=10.0.1.1 username=admin", string.Join(
            " ", devices[0].Parameters.Select(each => $"{each.Key}={each.Value}")));
        Assert.Equal((Set(1), Seconds(45), 1), (devices[1].Targets, devices[1].Timeout, devices[1].Index));
        Assert.Equal([Seconds(0), Seconds(0)], devices[1].Delays);
    }

    [Fact]
    public void Groups_hand_their_meta_down_to_members()
    {
        var cluster = Read(Good).Cluster;
        var web = cluster.Groups[0];
        Assert.Equal(("web", Score.Infinity, true), (web.Id, web.Stickiness, web.Started));
        Assert.Equal([100, Score.MinusInfinity], web.Scores);
        var (vip, httpd) = (web.Members[0], web.Members[1]);
        Assert.Equal((3, TimeSpan.Zero, Seconds(3)), (vip.MigrationThreshold, vip.FailureTimeout, vip.Monitor));
        Assert.Equal((Seconds(20), Seconds(20), Seconds(20)), (vip.StartTimeout, vip.StopTimeout, vip.MonitorTimeout));
        Assert.Equal((3, Seconds(60), Seconds(10)), (httpd.MigrationThreshold, httpd.FailureTimeout, httpd.Monitor));
        Assert.Equal(
            (Seconds(40), Seconds(60), Seconds(5)), (httpd.StartTimeout, httpd.StopTimeout, httpd.MonitorTimeout));
        var solo = cluster.Groups[1];
        Assert.Equal((10, false, TimeSpan.Zero, 0), (
            solo.Stickiness, solo.Started, solo.Members[0].Monitor, solo.Members[0].MigrationThreshold));
        for (var i = 0; i < cluster.Resources.Count; i++) Assert.Equal(i, cluster.Resources[i].Index);
    }

    [Fact]
    public void Capacities_priorities_and_what_is_left_alone_are_read()
    {
        const string options = """
            placement-strategy: balanced
              start-failure-is-fatal: false
              maintenance-mode: true
            """;
        var text = Good
            .Replace("{address: 10.0.0.1}", "{address: 10.0.0.1, utilization: {memory: 64}}")
            .Replace("dc-deadtime: 5s", options)
            .Replace("monitor: 0s, meta: {", "utilization: {memory: 8}, meta: {priority: 7, is-managed: false, ");
        var cluster = Read(text).Cluster;
        Assert.Equal(KeyValuePair.Create("memory", 64), Assert.Single(cluster.Nodes[0].Utilization));
        Assert.Equal(KeyValuePair.Create("memory", 8), Assert.Single(cluster.Resources[^1].Utilization));
        Assert.Equal((7, false), (cluster.Groups[1].Priority, cluster.Groups[1].IsManaged));
        var properties = cluster.Properties;
        Assert.Equal(
            (PlacementStrategy.Balanced, false, true),
            (properties.PlacementStrategy, properties.StartFailureIsFatal, properties.MaintenanceMode));
    }

    [Fact]
    public void Defaults_are_filled_in()
    {
        var cluster = Read("name: d\nkey-file: k\nnodes: {n1: {address: 10.0.0.1}}\n").Cluster;
        Assert.Equal(new QuorumOptions(), cluster.Quorum);
        Assert.Equal(TimingOptions.Default, cluster.Timing);
        Assert.Equal(ClusterProperties.Default, cluster.Properties);
        Assert.Empty(cluster.Fencing);
        Assert.Empty(cluster.Groups);
    }

    [Theory]
    [InlineData("port: 6000", "port: 70000", "'port' must be from 1 to 65535, not 70000")]
    [InlineData(
        "address: 10.0.0.1",
        "address: 10.0.0.256",
        "'10.0.0.256' is not an IP address such as 10.0.0.1, nor a host name")]
    [InlineData(
        "address: 10.0.0.1",
        "address: '10.0.0.1:5405'",
        "'10.0.0.1:5405' includes a port; write that as the node's 'port'")]
    [InlineData("{address: 10.0.0.1}", "{}", "node 'alice' lacks its address; write alice: {address: 10.0.0.1}")]
    [InlineData("\"fd00::2\", port: 6000", "10.0.0.1", "node 'bob' has the address and port of another node")]
    [InlineData("votes: 1", "votes: 2", "'two-node' needs exactly two nodes with one vote each; there are 2")]
    [InlineData("token: 2s", "token: 20ms", "'token' must be at least 100ms")]
    [InlineData("join: 20ms", "join: 3s", "'join' must be shorter than 'consensus'")]
    [InlineData(
        "policy: freeze",
        "policy: freze",
        "'freze' is not a value of 'no-quorum-policy'; it is one of stop, freeze, demote, ignore, fence, suicide. "
        + "Did you mean 'freeze'?")]
    [InlineData("dc-deadtime", "fencing-action", "'fencing-action' in 'properties' is not supported yet")]
    [InlineData("bob: 1500ms", "bob: 1s..2s", "'delay' is a fixed time; write 'delay-max' for a random one")]
    [InlineData(
        "fence_ipmilan",
        "ipmilan",
        "'ipmilan' is not a fencing agent; write sim:power-switch or the name of one, such as fence_ipmilan")]
    [InlineData(
        "{failure-timeout: 1m}",
        "{is-managed: false}",
        "'is-managed' concerns a whole group; write it in the meta of the group")]
    [InlineData("target-role: Stopped", "target-role: Promoted", "'Promoted' as 'target-role' is not supported yet")]
    [InlineData(
        "target-role: Stopped", "allow-unhealthy-nodes: true",
        "'allow-unhealthy-nodes' in 'meta' of resource 'solo' is not supported yet")]
    [InlineData(
        "\"ocf:heartbeat:Dummy\"",
        "\"ocf:../..:Dummy\"",
        "'ocf:../..:Dummy' is not a resource agent; write class:provider:type, such as ocf:heartbeat:Dummy, or " +
        "systemd:name for a service")]
    [InlineData(
        "\"ocf:heartbeat:Dummy\"",
        "\"upstart:nginx\"",
        "'upstart:nginx' is not a resource agent; write class:provider:type, such as ocf:heartbeat:Dummy, or " +
        "systemd:name for a service")]
    [InlineData(
        "{ip: 10.0.1.1,", "{\"i p\": 10.0.1.1,", "'i p' cannot be a parameter's name: use letters, digits and '_'")]
    [InlineData("avoid: {bob: INFINITY}", "avoid: {bob: lots}", "'avoid' (a score) must be a whole number, not 'lots'")]
    [InlineData("name: demo\n", "", "the file lacks the key 'name'")]
    [InlineData(
        "name: demo\n",
        "name: demo\nfencing-enabled: false\n",
        "unknown key 'fencing-enabled' in the file. It belongs under 'properties'.")]
    [InlineData("key-file: /etc/ocf/cluster.key\n", "", "the file lacks the key 'key-file'")]
    public void A_mistake_is_named(string right, string wrong, string message)
    {
        Assert.Contains(right, Good);
        var result = ClusterFileReader.Read(Encoding.UTF8.GetBytes(Good.Replace(right, wrong)), "cluster.yaml");
        Assert.Null(result.Value);
        Assert.Contains(message, result.Diagnostics.Select(each => each.Message));
    }

    [Theory]
    [InlineData("{folder: plugins}", "'folder' must be an absolute path without '..', not 'plugins'")]
    [InlineData("{folder: /plugins, licenses: MIT}", "'licenses' must be a list, not 'MIT'")]
    public void No_plugin_is_looked_for_by_options_with_a_mistake(string plugins, string message)
    {
        var text = $"{Good}\nplugins: {plugins}\ncomponents: {{quorum: weight}}\n";
        var result = ClusterFileReader.Read(Encoding.UTF8.GetBytes(text), "cluster.yaml");
        Assert.Equal(message, Assert.Single(result.Diagnostics).Message);
    }

    [Theory]
    [InlineData("properties:\n", "properties:\n  fencing-enabled: false\n", "OCF060")]
    [InlineData("targets: [bob]", "targets: [alice]", "OCF061")]
    [InlineData("username: admin", "Action: reboot", "OCF065")]
    [InlineData("username: admin", "pcmk_host_map: alise=1", "OCF065")]
    [InlineData("targets: [bob]", "params: {plug: 1}", "OCF065")]
    [InlineData("fence_apc_snmp", "fence_aws_vpc_net, action: reboot", "OCF065")]
    [InlineData("fence_apc_snmp", "fence_heuristics_ping", "OCF065")]
    public void Danger_is_legal_but_said(string right, string wrong, string code)
    {
        var result = ClusterFileReader.Read(Encoding.UTF8.GetBytes(Good.Replace(right, wrong)), "cluster.yaml");
        Assert.NotNull(result.Value);
        var warning = Assert.Single(result.Diagnostics);
        Assert.Equal((Severity.Warning, code), (warning.Severity, warning.Code));
    }

    private static TimeSpan Seconds(double seconds) => TimeSpan.FromSeconds(seconds);

    private static Scenarios.ClusterFile Read(string text)
    {
        var result = ClusterFileReader.Read(Encoding.UTF8.GetBytes(text), "cluster.yaml");
        Assert.Equal(
            "", string.Join("\n", result.Diagnostics.Where(each => each.Code != "OCF061")));
        return result.Value ?? throw new InvalidOperationException("a file without a complaint is missing");
    }
}
