using System.Text.Json.Nodes;

namespace Ocf.Tests;

/// <summary>What a real node gives its agents, and what it makes of their meta-data.</summary>
[Slow]
public sealed class AgentOutcomeTests : ChangingCluster
{
    [Fact]
    public async Task An_agent_gets_every_parameter_and_the_configured_environment()
    {
        Install($"[ $1 != start ] || env > {Folder.At("environment")}");
        var text = Text("a", "web").Replace(":still", ":probe")
            .Replace("state: web", "state: web, data-dir: '/srv/a b $HOME'")
            .Replace("freeze}", "freeze, agent-environment: {TZ: Asia/Tokyo, LC_ALL: C, user: me}}");
        await StartAsync("a", text);
        var environment = File.ReadAllLines(Folder.At("environment"));
        Assert.Contains("OCF_RESKEY_data-dir=/srv/a b $HOME", environment);
        Assert.Contains("TZ=Asia/Tokyo", environment);
        Assert.Contains("user=me", environment);
        Assert.Equal("LC_ALL=C", Assert.Single(environment, line => line.StartsWith("LC_ALL=")));
        Assert.DoesNotContain(environment, line => line.StartsWith("OCF_CARRIER"));
    }

    /// <summary>SUSE/SAPHanaSR#33 shows that the advice of an agent is needed in practice.</summary>
    [Fact]
    public async Task A_new_resource_gets_the_advised_timeouts_and_an_existing_one_a_notice()
    {
        Install("""
            [ $1 != meta-data ] || { echo '<resource-agent name="probe"><version>1.1</version><parameters>
                <parameter name="state"><content type="string"/></parameter></parameters><actions>
                <action name="start" timeout="180"/><action name="stop" timeout="90s"/>
                <action name="monitor" timeout="5s"/></actions></resource-agent>'; exit; }
            """);
        await StartAsync("a", Text("a", "web").Replace(":still", ":probe"));
        await UntilStatusSaysAsync("web may take 20 s to stop, and ocf:test:probe asks for 90 s");
        var status = JsonNode.Parse(await RunAsync("status", "-o", "json"))!;
        Assert.Equal("stop-timeout-short", (string?)Assert.Single(status["notices"]!.AsArray())!["code"]);
        Assert.Equal("ok", (string?)status["health"]);
        Assert.Empty(status["findings"]!.AsArray());

        string[] create = ["resource", "create", "--agents", Folder.At("a/ocf"), "--may-exist"];
        await RunAsync([.. create, "db", "ocf:test:probe", "state=db", "op", "start", "timeout=30s"]);
        Assert.Equal(
            "id: db\nagent: \"ocf:test:probe\"\nparams:\n  state: db\nstart-timeout: 30s\nstop-timeout: 90s\n",
            await RunAsync("resource", "config", "db"));
        // The same command of an earlier release has left the default timeouts.
        Assert.StartsWith("no difference", await RunAsync([.. create, "web", "ocf:test:probe", "state=web"]));

        await RunAsync("resource", "update", "web", "op", "stop", "timeout=90s");
        Assert.DoesNotContain("Notices", await RunAsync("status"));
    }

    /// <summary>Debian's Redis agent lowers the primary's score if its first probe finds no primary.</summary>
    [Fact]
    public async Task The_first_probe_after_a_restart_gets_the_attributes_that_exist()
    {
        var answers = Folder.At("answers");
        Install($"""
            [ $1 != start ] || crm_attribute --name primary --update a
            [ $1 != monitor ] || crm_attribute --name primary --query --quiet >> {answers} 2>&1
            """);
        var text = Text("a", "web").Replace(":still", ":probe");
        await StartAsync("a", text);
        await RunAsync("node", "maintenance");
        Nodes["a"].Kill();
        await Nodes["a"].EndAsync(90);
        Nodes["a"].Dispose();
        File.Delete(answers);

        await StartNodeAsync("a", text);
        await Polling.UntilAsync(() => new FileInfo(answers) is { Exists: true, Length: > 0 }, "it is probed");
        Assert.Equal("a", File.ReadLines(answers).First());
    }

    [Fact, Needs(Need.Root)]
    public async Task A_node_that_is_refused_realtime_priority_says_so()
    {
        File.WriteAllText(Folder.At("cluster.yaml"), Text("a", "web").Replace("../key", "key"));
        (await OcfProgram.RunAsync(90, "node", "keygen", Folder.At("key"))).Dispose();
        Nodes["a"] = new OcfProgram(
            "prlimit", new DirectoryInfo(Folder.Path), "--rtprio=0", "setpriv", "--bounding-set=-sys_nice",
            OcfProgram.Tested, "node", "run", "--config=cluster.yaml", "--node=a", "--data=data", "--socket=a.sock");
        await UntilStatusSaysAsync("a has no realtime priority");
    }

    /// <summary>The agent is in bash, because dash would drop a variable with a hyphen itself.</summary>
    private void Install(string lines) => Executable.Write(
        Folder.At("a/ocf/resource.d/test/probe"), $"#!/bin/bash\n{lines}\nexec \"${{0%/*}}/still\" \"$1\"\n");
}
