using System.Text;
using Ocf.Configuration;
using Ocf.Pacemaker;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>The options of resources reach every format that follows from their table.</summary>
public sealed class ResourceOptionTests
{
    private const string Released = """
        - {id: plain, agent: "ocf:a:b"}
        - {id: unmoved, agent: "ocf:a:b", migrate-timeout: 1m}
        - {id: moved, agent: "ocf:a:b", meta: {allow-migrate: true}}
        - {id: copies, agent: "ocf:a:b", clone: {}}
        - {id: peers, agent: "ocf:a:b", clone: {interleave: true, ordered: true, notify: true}}
        - id: full
          meta: {resource-stickiness: INFINITY, target-role: Stopped, priority: -3, multiple-active: stop_only,
            is-managed: false, maintenance: true, migration-threshold: 2}
          group:
            - id: inner
              agent: "ocf:a:b"
              monitor: 1500ms
              start-timeout: 2m
              stop-timeout: 3m
              monitor-timeout: 4m
              migrate-timeout: 5m
              meta: {failure-timeout: 1h, allow-migrate: true, requires: network}
              process: {user: www, cgroup: true, at-once: 2}
              watch: {start-grace: 1s, jitter: 100ms, heartbeat-warning: 2s, heartbeat-timeout: 3s, pid-file: /a,
                cgroup: /b, port: 80, file: /c}

        """;

    private const string Members = """
        - id: site
          prefer: {n2: 10}
          meta: {resource-stickiness: 0}
          group:
            - {id: disk, agent: "ocf:a:b"}
            - {id: db, agent: "ocf:a:b", meta: {resource-stickiness: 500}}
            - {id: web, agent: "ocf:a:b", meta: {target-role: Stopped}}
            - {id: vip, agent: "ocf:a:b"}
        """;

    /// <summary>With another hash an upgraded node would not join the nodes of a release.</summary>
    [Fact]
    public void Released_options_keep_their_hash() =>
        Assert.Equal(18423765621348991183UL, SettingList.Of(Cluster(Released)).Hash);

    [Fact]
    public void A_written_file_has_the_same_settings()
    {
        var cluster = Cluster(Released + Members);
        Assert.Contains("resources.web.target-role=Stopped", Settings(cluster));
        Assert.Equal(Settings(cluster), Settings(Read(ClusterFileWriter.Write(cluster, "key"))));
    }

    [Fact]
    public void A_cib_keeps_the_options_that_Pacemaker_has()
    {
        var cluster = Cluster(Released + Members);
        var imported = ImportedCluster.Read(("cib.xml", CibWriter.Write(cluster)), null).Cluster;
        string[] others = [".process.", ".watch.", ".requires", "stickiness"];
        Assert.DoesNotContain(Settings(cluster).Except(Settings(imported)), lost => !others.Any(lost.Contains));
        Assert.Contains("resources.db.resource-stickiness=500", Settings(imported));
    }

    [Theory, InlineData(400, "n2"), InlineData(600, "n1")]
    public void The_members_before_a_stopped_one_run_and_hold_their_group(int attraction, string node)
    {
        var input = ClusterDescription.Settled(Cluster(Members), 1);
        var wish = new LocationConstraint("", ["site"], "n1", attraction, Role.Unknown, LocationConstraint.Always, []);
        var placed = Scheduler.Plan(input with { Locations = [.. input.Locations, wish] }).Resources;
        Assert.Equal([node, node, "", ""], placed.Select(each => string.Concat(each.Nodes)));
    }

    private static IEnumerable<string> Settings(ClusterConfiguration cluster) =>
        from setting in SettingList.Of(cluster).All
        where setting.Path.StartsWith("resources.", StringComparison.Ordinal)
        select $"{setting.Path}={setting.Value}";

    private static ClusterConfiguration Cluster(string resources) => Read($$$"""
        name: options
        key-file: key
        nodes: {n1: {address: 192.0.2.1}, n2: {address: 192.0.2.2}, n3: {address: 192.0.2.3}}
        properties: {fencing-enabled: false}
        resources:
        {{{resources}}}
        """);

    private static ClusterConfiguration Read(string text)
    {
        var read = ClusterFileReader.Read(Encoding.UTF8.GetBytes(text), "cluster.yaml");
        return read.Value?.Cluster ?? throw new InvalidOperationException(read.FirstError);
    }
}
