using Ocf.Cli;

namespace Ocf.Tests;

/// <summary>What a reader does not know of a script or a cluster is never guessed in silence.</summary>
public sealed class ScriptTests
{
    private const string Start = "pcs cluster setup shop ash elm oak\npcs property set stonith-enabled=false\n";

    [Theory]
    [InlineData("((V++))")]
    [InlineData("(( V = V + 1 ))")]
    [InlineData("((V+=1))")]
    [InlineData("let V++")]
    [InlineData("let 'V = V * 2'")]
    [InlineData("(V=2)")]
    [InlineData("(cd /; V=2)")]
    [InlineData("true | V=2")]
    [InlineData("echo $((V++))")]
    [InlineData("W=$((V += 1))")]
    [InlineData("printf -v V 2")]
    [InlineData("source other.sh")]
    [InlineData("eval V=2")]
    [InlineData("declare -i V=1; V=V+1")]
    [InlineData("V=$'a\\tb'")]
    [InlineData("raise() { V=2; }\nV=1\nraise")]
    [InlineData("pcs status && V=2")]
    public async Task A_variable_that_may_have_changed_is_unknown(string change)
    {
        var run = await ImportAsync($"{Start}V=1\n{change}\npcs resource create a Dummy fake=lun$V");
        Assert.Contains("lun$V", run.Output);
        Assert.Matches("warning: '\\$V' is not known", run.Error);
    }

    [Theory]
    [InlineData("V=$'x y'", "x y")]
    [InlineData("V=$\"x y\"", "x y")]
    [InlineData("V=1; ((W++)); systemctl start V; (echo $V)", "1")]
    [InlineData("case a in a) :;; esac; V=1", "1")]
    public async Task A_variable_that_is_followed_has_its_value(string change, string value) => Assert.Matches(
        $"fake: \"?<{value}>",
            (await ImportAsync($"{Start}{change}\npcs resource create a Dummy \"fake=<\"\"$V\"\">\"")).Output);

    [Fact]
    public async Task A_command_behind_a_query_may_not_run() => Assert.Contains(
        "read as if it ran once",
            (await ImportAsync($"{Start}pcs resource status a && pcs resource create a Dummy")).Error);

    [Fact]
    public async Task A_resource_may_be_called_status()
    {
        var run = await ImportAsync(Start + """
            pcs resource create status Dummy
            pcs resource create web Dummy
            pcs constraint order status then web
            pcs constraint location status avoids ash
            """);
        Assert.Matches("(?s)avoid.*status then web", run.Output);
    }

    [Fact]
    public void Both_names_of_a_role_mean_one_monitor()
    {
        var xml = CibFile.SelectFrom([("-", Start + """
            pcs resource create db Stateful op monitor interval=9 role=Promoted monitor interval=11 promotable
            pcs resource update db op monitor interval=7 role=Master
            """)]).Xml;
        Assert.Equal((true, false), (xml.Contains("interval=\"7\""), xml.Contains("interval=\"9\"")));
    }

    [Fact]
    public async Task An_installer_may_be_long_before_its_first_command()
    {
        var before = string.Concat(Enumerable.Repeat("echo this line prepares the machines\n", 2000));
        Assert.Contains("id: web", (await ImportAsync($"{before}{Start}pcs resource create web Dummy")).Output);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("pcmk_host_check=status", true)]
    [InlineData("pcmk_host_check=none", false)]
    [InlineData("pcmk_host_list=ash,elm,oak", false)]
    public async Task A_device_without_a_host_list_is_assumed_to_fence_all_nodes(string parameter, bool isAssumed)
    {
        var run = await ImportAsync($"{Start}pcs stonith create hyper fence_virsh ip=192.0.2.9 {parameter}");
        Assert.Equal(isAssumed, run.Error.Contains("warning: hyper is assumed to fence all nodes"));
        Assert.Equal(isAssumed, run.Error.Contains("[fencing] [assumed]"));
    }

    [Fact]
    public void A_second_multicast_ring_is_reported()
    {
        const string Ring = "interface {{\nringnumber: {0}\nbindnetaddr: 10.0.{0}.0\n}}\n";
        var corosync = $"totem {{\n{string.Format(null, Ring, 0)}{string.Format(null, Ring, 1)}}}\n";
        var remarks = CibFile.SelectFrom([("show", "node 1: ash\nnode 2: elm\n"), ("conf", corosync)]).Import().Remarks;
        Assert.Contains("10.0.1.0", Assert.Single(remarks, each => each.What.StartsWith("the ring")).What);
    }

    [Fact]
    public async Task A_script_of_crm_gives_the_cluster_of_its_statements()
    {
        var script = await ImportAsync("""
            #!/bin/bash
            NET=192.0.2
            systemctl start pacemaker
            sudo crm -F configure property stonith-enabled=false
            for n in 1 2; do
              crm configure primitive ip$n IPaddr2 params ip=$NET.$n op monitor interval=10s
            done
            crm configure "location home ip1 rule 50: #uname eq ash"
            crm configure <<EOF
            primitive web apache \
                params statusurl="http://$NET.1/a b"
            group site ip1 web
            commit
            EOF
            crm <<'EOF'
            configure
            primitive probe Dummy params fake=$NET
            configure location away ip2 -inf: elm
            EOF
            crm resource cleanup web
            crm status
            """);
        var text = await ImportAsync("""
            property stonith-enabled=false
            primitive ip1 IPaddr2 params ip=192.0.2.1 op monitor interval=10s
            primitive ip2 IPaddr2 params ip=192.0.2.2 op monitor interval=10s
            location home ip1 rule 50: #uname eq ash
            primitive web apache params statusurl="http://192.0.2.1/a b"
            group site ip1 web
            primitive probe Dummy params fake=$NET
            location away ip2 -inf: elm
            """);
        Assert.Equal((ExitCode.Success, text.Output), (script.ExitCode, script.Output));
        Assert.DoesNotContain("this command is left out", script.Error);
        Assert.All([script, text], run => Assert.Matches(@"so ash, elm are assumed.*\[assumed]", run.Error));
    }

    [Theory]
    [InlineData("crm configure delete a", "-:3: warning: this command is left out: Ocf does not read it")]
    [InlineData("crm resource stop a", "-:3: warning: this command is left out: Ocf does not read it")]
    [InlineData("crm configure <<E\n\nprimitiv b Dummy\nE", "-:5: warning: this command is left out: 'primitiv'")]
    [InlineData("crm configure primitive b Dummy params fake=$X", "-:3: warning: '$X' is not known")]
    [InlineData("crm configure <<E\nprimitive b Dummy\n\nprimitive c Dummy fake=$X\nE", "-:6: warning: '$X' is not")]
    public async Task What_a_script_of_crm_does_besides_is_reported(string command, string remark) => Assert.Contains(
        remark, (await ImportAsync($"#!/bin/sh\ncrm configure primitive a Dummy\n{command}\n")).Error);

    [Theory, InlineData("", " [assumed]"), InlineData("--no-default-ops", "")]
    public async Task A_timeout_that_pcs_takes_from_the_agent_is_marked_as_assumed(string option, string mark)
    {
        var run = await ImportAsync(
            $"pcs resource create db Stateful op monitor interval=10 timeout=60 promotable notify=true {option}\n");
        var remark = Assert.Single(run.Error.Split('\n'), line => line.Contains("notify timeout of db became 60s"));
        Assert.EndsWith($"[operation]{mark}", remark);
    }

    [Fact]
    public async Task A_wrapped_value_that_may_have_lost_a_blank_is_refused()
    {
        var run = await ImportAsync($"""
            Resources:
              Resource: a (class=ocf provider=heartbeat type=Dummy)
                Attributes: a-instance_attributes
                  fake="one {new string('a', 64)}
                      {new string('b', 20)} three"
            """);
        Assert.Equal(ExitCode.Usage, run.ExitCode);
        Assert.Matches("-:5:11: pcs has wrapped this value.*through a pipe", run.Error);
    }

    [Theory]
    [InlineData("pcs resource create a Dummy\nsudo -E -u root pcs resource update a fake=kept", "fake: kept")]
    [InlineData("D=${D:-\"kept\"}\npcs resource create a Dummy fake=$D", "fake: kept")]
    [InlineData("crm(live)# cd configure\ncrm(live)configure# show\nprimitive a Dummy params fake=kept", "fake: kept")]
    [InlineData("pcs resource create a Dummy clone clone-max=3", @"(?s)node3.*set it again if you add nodes")]
    [InlineData("crm configure primitive a Dummy", @"assumed to have no monitor.*\[assumed]")]
    [InlineData("pcs cluster setup --name shop ash elm", @"token.*\[assumed]")]
    [InlineData("[[ $A || $B ]]\npcs resource create a Dummy\npcs quorum expected-votes 2", @"(?s)\A(?!.*left out)")]
    public async Task What_public_scripts_do_is_read(string text, string expected)
    {
        var run = await ImportAsync(text);
        Assert.Equal(ExitCode.Success, run.ExitCode);
        Assert.Matches(expected, run.Output + run.Error);
    }

    [Fact]
    public async Task A_resource_that_a_part_does_not_show_is_no_error() => Assert.Matches(
        "warning: there is no resource 'core'.*unless",
        (await ProgramRun.Of(
            new StringReader("pcs resource create a Dummy\npcs constraint order core then a"), "doctor", "-")).Output);

    private static Task<ProgramRun> ImportAsync(string text) => ProgramRun.Of(new StringReader(text), "import", "-");
}
