using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Ocf.Client;

namespace Ocf.Tests;

/// <summary>An administrator changes what the cluster runs with commands, each in one place.</summary>
[Slow]
public sealed class AdministratorTests : ChangingCluster
{
    /// <summary>Another one than that of the tests that run at the same time.</summary>
    /// <summary>All commands of the pages that need a cluster, in their order.</summary>
    [Fact]
    [Needs(Need.ResourceAgents)]
    public async Task The_commands_of_the_pages_do_as_they_say()
    {
        await StartAsync("alice bob");
        var commands = PageCommands();
        Assert.NotEmpty(commands);
        var said = "";
        foreach (var command in commands) said += $"$ {command}\n{await RunAsync(command.Split(' ')[1..])}";
        Assert.Contains("+ resources.vip.params.ip: 10.0.0.100\n", said);
        Assert.Contains("colocation web with vip\norder vip then web\n", said);
        Assert.Contains("the cluster would do this:\n  stop vip on ", said);
        Assert.Equal(1, Count("stop", "vip"));
        Assert.DoesNotContain("vip", await RunAsync("config", "show"));
        Assert.False(File.Exists(Folder.At("fenced")));
    }

    [Fact]
    [Needs(Need.ResourceAgents)]
    public async Task The_cluster_says_why_a_resource_moved_and_what_a_lost_node_would_mean()
    {
        await StartAsync("alice bob");
        await RunAsync("resource", "move", "web", "bob");
        await RunAsync("node", "standby", "bob");
        await RunAsync("node", "unstandby", "bob");
        var failed = await RunAsync("simulate", "-L", "--node-fail", "bob");
        // Without two-node the survivor has no quorum.
        Assert.DoesNotMatch("Fencing bob|web: Started alice", failed);
        Assert.Contains("Revised Cluster Status", failed);
        var later = await RunAsync("simulate", "-L", "--node-down", "alice", "--over-time");
        Assert.EndsWith("* web: Started bob, never down\n", later);
        var foreseen = await TryAsync("resource", "create", "vip", "IPaddr2", "ip=10.0.0.100");
        Assert.Contains("start vip on alice\n", foreseen);
        await RunAsync("resource", "create", "vip", "IPaddr2", "ip=10.0.0.100");
        Assert.StartsWith("alice runs it", await RunAsync("why", "vip", "on", "alice"));
        var history = await RunAsync("why", "web", "--history");
        Assert.Contains("Z stop web on bob: bob is in standby\n", history);
        Assert.EndsWith("Z start web on bob: an operator moved it there\n", history);
        Assert.Contains("\"ip\": \"10.0.0.100\"", await RunAsync("config", "show", "-o", "json"));
        Assert.Contains("name=\"ip\" value=\"10.0.0.100\"", await RunAsync("config", "show", "-o", "xml"));
    }

    [Fact]
    public async Task The_status_shows_moves_and_bans_until_their_lifetime_is_over()
    {
        await StartAsync("alice bob");
        await RunAsync("resource", "move", "web", "alice", "--lifetime", "PT1H");
        await RunAsync("resource", "ban", "web", "bob");
        var status = await RunAsync("status");
        Assert.Contains("* cli-ban-web-on-bob\tprevents web from running on bob\n", status);
        Assert.Contains("* cli-prefer-web\tkeeps web on alice until 2", status);
        await RefusesAsync(64, "--lifetime needs a time from 1s", "resource ban web bob --lifetime soon");
        await RunAsync("resource", "ban", "web", "bob", "--lifetime", "1s");
        await RunAsync("resource", "move", "web", "bob", "--force");
        await UntilStatusSaysAsync("Started bob");
    }

    /// <summary>S1: bob would report web as stopped, although it runs there.</summary>
    [Fact]
    public async Task A_resource_stops_on_a_node_that_ceases_to_probe_it()
    {
        await StartAsync("alice bob");
        await RunAsync("resource", "move", "web", "bob");
        await RunAsync("constraint", "add", "location web on bob score=-INFINITY resource-discovery=never");
        Assert.False(File.Exists(Folder.At("bob/running-web")));
        Assert.True(File.Exists(Folder.At("alice/running-web")));
    }

    [Fact]
    public async Task A_dry_run_says_what_would_follow_and_changes_nothing()
    {
        await StartAsync("alice bob");
        await RunAsync("constraint", "add", "location web prefers bob=100");
        await RunAsync("constraint", "add", "location web if defined hot score=-INFINITY");
        await UntilStatusSaysAsync("Started bob");
        var (file, starts) = (await RunAsync("config", "show"), Count("start", "web"));
        Assert.EndsWith(
            "would do this:\n  stop web on bob\n  start web on alice\n",
            await TryAsync("node", "attribute", "hot", "yes", "--node", "bob"));
        Assert.Contains("would do this:\n  fence bob by pdu\n  lose its quorum", await TryAsync("fence", "bob"));
        Assert.Contains("\"kind\": \"quorum\"", await TryAsync("node", "leave", "bob", "-o", "json"));
        Assert.Contains("\"changed\": false", await TryAsync("node", "unstandby", "bob", "-o", "json"));
        await RefusesAsync(113, "this is the node itself", "fence alice --dry-run");
        Assert.Contains("- constraints.location.web if", await TryAsync("config", "rollback", "1"));
        await File.WriteAllTextAsync(Folder.At("next.yaml"), file.Replace("bob: 100", "alice: 100"));
        Assert.Contains("start web on alice", await TryAsync("config", "apply", Folder.At("next.yaml")));
        Assert.Equal("", await RunAsync("node", "attribute", "--node", "bob"));
        Assert.Equal((file, starts), (await RunAsync("config", "show"), Count("start", "web")));
        Assert.DoesNotContain(Folder.At("fenced"), Directory.GetFiles(Folder.Path));
    }

    [Fact]
    public async Task An_order_to_fence_names_the_incarnation_of_its_target()
    {
        await StartAsync("alice bob");
        // The usual agent never says that a node is off. A running agent keeps its file, because this one is renamed.
        var agent = Folder.Script("fence/next", $"""
            case $(cat) in
                *action=off*) touch {Folder.At("fenced")} ;;
                *action=status*) [ ! -e {Folder.At("fenced")} ] || exit 2 ;;
            esac
            """);
        File.Move(agent, Folder.At("fence/fence_test"), overwrite: true);
        await RunAsync("resource", "move", "web", "bob");
        var fencing = new Cluster(Socket).Fencing;
        var incarnation = await fencing.LifeOfAsync("bob");
        var refused =
            await Assert.ThrowsAsync<RequestRefusedException>(() => fencing.FenceAsync("bob", incarnation - 1, "x"));
        Assert.Equal("bob has started again", refused.Message);
        Assert.False(File.Exists(Folder.At("fenced")));
        await fencing.FenceAsync("bob", "x");
        Assert.True(File.Exists(Folder.At("fenced")));
    }

    [Fact]
    public async Task What_was_stopped_by_hand_under_maintenance_starts_when_that_ends()
    {
        await StartAsync("alice");
        await UntilStartedAsync("web");
        await RunAsync("resource", "update", "web", "meta", "maintenance=true");
        await UntilStatusSaysAsync("Started alice (unmanaged)");
        File.Delete(Folder.At("alice/running-web"));
        await RunAsync("resource", "update", "web", "meta", "maintenance=");
        await Polling.UntilAsync(() => Count("start", "web") >= 2, "web is started again");
    }

    [Fact]
    public async Task A_shell_completes_the_names_of_the_cluster()
    {
        await StartAsync("alice");
        Cli.NameCompletion.Timeout = Polling.Limit;
        foreach (var typed in (string[])
            ["resource delete @ web", "resource trace @ web", "constraint add @ order web", "fence @ alice",
                "node attribute @ --node alice"])
        {
            // The last letter is missing.
            var line = $"ocf {typed[..^1].Replace("@", $"--socket {Socket}")}";
            var offered = new StringWriter();
            await Cli.CommandLine.RunAsync(["completion", "--of", line], new Cli.Terminal(offered, TextWriter.Null));
            Assert.Contains(typed.Split(' ')[^1], offered.ToString().Split('\n'));
        }
    }

    [Fact]
    [Needs(Need.ResourceAgents)]
    public async Task What_is_wrong_changes_nothing()
    {
        await StartAsync("alice");
        await RefusesAsync(105, "there is no resource or group 'wbe'. Did you mean 'web'?", "resource delete wbe");
        await RefusesAsync(108, "there is a resource 'web' already", "resource create web ocf:test:still --unchecked");
        await RefusesAsync(64, "did you mean 'ip'?", "resource create vip IPaddr2 pi=10.0.0.100");
        await RefusesAsync(64, "Did you mean 'fencing-enabled'?", "property set stonith-enabled=false");
        await RefusesAsync(113, "only with --force: without fencing", "property set fencing-enabled=false");
        await RefusesAsync(105, "no resource needs the ticket 'site-a'; to have one: ocf", "ticket grant site-a");
        await RunAsync("constraint", "add", "ticket web needs site-a loss-policy=freeze");
        await RefusesAsync(105, "'site-b'; those that are needed: site-a", "ticket grant site-b");
        Assert.Equal("grant site-a: done\n", await RunAsync("ticket", "grant", "site-a"));
        Assert.Equal("ticket web needs site-a loss-policy=freeze\n", await RunAsync("constraint", "list"));
    }

    [Fact]
    public async Task A_change_is_checked_for_the_errors_of_the_doctor()
    {
        await StartAsync("alice");
        var address = Regex.Match(await RunAsync("config", "show"), @"address: ([\d.]+)").Groups[1].Value;
        var own = $"resource create vip ocf:heartbeat:IPaddr2 ip={address} --unchecked";
        await RefusesAsync(113, $"refused: 'vip' manages {address}, the address of the node alice", own);
        Assert.Matches("""refusals": \[\s*"'vip' manages""", await TryAsync([.. own.Split(' '), "-o", "json"]));
        const string warning = "warning: 'web' is banned from every node";
        string[] ban = ["constraint", "add", "location", "web", "avoids", "alice"];
        Assert.Contains(warning, await SaidAsync(0, [.. ban, "--dry-run"]));
        Assert.Contains(warning, await SaidAsync(0, ban));
        Assert.DoesNotContain(warning, await SaidAsync(0, "property", "set", "resource-stickiness=7"));
        Assert.Matches(@"\(ocf config show\):\d+:\d+: error: 'web' is banned", await SaidAsync(78, "doctor"));
    }

    [Fact]
    public async Task A_resource_is_started_by_hand_only_while_the_cluster_leaves_it_alone()
    {
        await StartAsync("alice");
        await RefusesAsync(113, "first run: ocf resource unmanage web", "resource debug-start web --agents " + Agents);
        await RunAsync("resource", "unmanage", "web");
        await RefusesAsync(113, "'web' is started on alice", "resource debug-start web --agents " + Agents);
        await RunAsync("resource", "manage", "web");
        await RunAsync("resource", "disable", "web");
        await RunAsync("resource", "unmanage", "web");
        var starts = Count("start", "web");
        Assert.Contains("would start it", await RunAsync("resource", "debug-start", "web", "--dry-run"));
        Assert.Equal(starts, Count("start", "web"));
        var said = await RunAsync("resource", "debug-start", "web", "--agents", Agents);
        Assert.Contains("start web: done; to let the cluster go on with it: ocf resource refresh web && ", said);
        await RunAsync("resource", "refresh", "web");
        await UntilStatusSaysAsync("* web\t(ocf:test:still):\t Started alice");
    }

    /// <summary>Only parameters that the agent can apply while the resource runs spare it a stop.</summary>
    [Fact]
    public async Task A_changed_parameter_need_not_stop_the_resource()
    {
        Folder.Script("alice/ocf/resource.d/test/live", $"""
            [ "$1" = reload-agent ] && echo "$OCF_RESKEY_level" > {Folder.At("level")}
            [ "$1" != meta-data ] && exec {Folder.At("alice/ocf/resource.d/test/still")} "$1"
            cat << END
            <?xml version="1.0"?>
            <resource-agent name="live" version="1.0"><version>1.1</version>
            <longdesc lang="en">x</longdesc><shortdesc lang="en">x</shortdesc>
            <parameters>
            <parameter name="state"><longdesc lang="en">x</longdesc><shortdesc lang="en">x</shortdesc>
            <content type="string"/></parameter>
            <parameter name="level" reloadable="1"><longdesc lang="en">x</longdesc><shortdesc lang="en">x</shortdesc>
            <content type="string"/></parameter>
            </parameters>
            <actions><action name="start" timeout="9s"/><action name="stop" timeout="9s"/>
            <action name="monitor" timeout="9s" interval="9s"/><action name="reload-agent" timeout="9s"/>
            <action name="meta-data" timeout="9s"/></actions>
            </resource-agent>
            END
            """);
        var text = Text("alice", "web").Replace("prefer: {a: 100}, ", "");
        await StartAsync("alice", text.Replace(":still", ":live"));
        var said = await RunAsync("resource", "update", "web", "level=7");
        Assert.Contains("reloads while it runs: web\n", said);
        Assert.Equal("7\n", await File.ReadAllTextAsync(Folder.At("level")));
        Assert.Equal((0, 1), (Count("stop", "web"), Count("reload-agent", "web")));
        said = await RunAsync("resource", "update", "web", "level=8", "state=other");
        Assert.Contains("stops while it changes: web\n", said);
        Assert.Equal((1, 1), (Count("stop", "web"), Count("reload-agent", "web")));
    }

    /// <summary>Debian's <c>pgsql</c> does so, in these words, if its data is newer than that of the primary.</summary>
    [Fact]
    public async Task An_agent_bans_its_resource_from_its_node()
    {
        await StartAsync("alice");
        Folder.Script("alice/ocf/resource.d/test/shy", $"""
            [ "$1" != start ] || until "$HA_SBIN_DIR/crm_resource" -B -r $OCF_RESOURCE_INSTANCE -N alice -Q; do :; done
            OCF_RESKEY_state=shy exec {Folder.At("alice/ocf/resource.d/test/still")} "$1"
            """);
        await RunAsync("resource", "create", "shy", "ocf:test:shy", "--unchecked");
        await UntilStatusSaysAsync("prevents shy from running on alice");
        await UntilStatusSaysAsync("* shy\t(ocf:test:shy):\t Stopped");
        Assert.Equal((1, 1), (Count("start", "shy"), Count("stop", "shy")));
    }

    private string Agents => Folder.At("alice/ocf");

    private async Task StartAsync(string nodes)
    {
        foreach (var node in nodes.Split(' '))
            foreach (var agent in new[] { "IPaddr2", "nginx" })
                Folder.Script(
                    $"{node}/ocf/resource.d/heartbeat/{agent}",
                    $"OCF_RESKEY_state=$OCF_RESOURCE_INSTANCE exec {Folder.At(node)}/ocf/resource.d/test/still $1");
        await base.StartAsync(nodes, Text(nodes, "web").Replace("prefer: {a: 100}, ", ""));
    }

    private Task<string> TryAsync(params string[] command) => RunAsync([.. command, "--dry-run"]);

    /// <summary>Both outputs of a command that ends with that code.</summary>
    private async Task<string> SaidAsync(int code, params string[] command)
    {
        using var program = await OcfProgram.RunAsync(90, [.. command, "--socket", Socket]);
        Assert.Equal(code, await program.EndAsync(1));
        return program.ToString();
    }

    private async Task RefusesAsync(int code, string why, string command)
    {
        var before = await RunAsync("config", "show");
        using var program = await OcfProgram.RunAsync(90, [.. command.Split(' '), "--socket", Socket]);
        Assert.Equal(code, await program.EndAsync(1));
        Assert.Contains(why, program.ToString());
        Assert.Equal(before, await RunAsync("config", "show"));
    }

    private static string[] PageCommands([CallerFilePath] string file = "") =>
    [
        .. from folder in new[] { "operate", "reference" }
           from page in Directory.GetFiles(Path.GetFullPath($"{file}/../../../../docs/{folder}"))
           from line in File.ReadLines(page)
           where line.Split(' ') is ["./ocf", "resource" or "constraint" or "property" or "ticket", ..]
           select line,
    ];
}
