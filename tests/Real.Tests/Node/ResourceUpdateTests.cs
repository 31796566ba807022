using System.Text;
using Ocf.Changes;
using Ocf.Client;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>A change of resources is one request, and the command says what became of it.</summary>
[Slow]
public sealed class ResourceUpdateTests : ChangingCluster
{
    [Fact]
    public async Task A_killed_update_is_carried_out()
    {
        await StartGatedAsync("a", "web");
        File.WriteAllText(Folder.At("hold"), "");
        using (var update = new OcfProgram("resource", "update", "web", "state=new", "--socket", Socket))
        {
            await Polling.UntilAsync(() => Count("stopping", "web") == 1, "the stop has begun");
            update.Kill();
        }

        File.Delete(Folder.At("hold"));
        await Polling.UntilAsync(() => Running() is ["new"], "only the new instance runs");
        Assert.Equal("no difference\ndone\n", await RunAsync("resource", "update", "web", "state=new"));
    }

    [Theory]
    [InlineData("resource update web state=new", "interrupted; a change that was sent goes on")]
    [InlineData("resource restart web", "restart web: interrupted, and may be done")]
    public async Task An_interrupted_command_reports_that_the_cluster_goes_on(string command, string expected)
    {
        await StartGatedAsync("a", "web");
        File.WriteAllText(Folder.At("hold"), "");
        using var waiting = new OcfProgram([.. command.Split(' '), "--socket", Socket]);
        await Polling.UntilAsync(() => Count("stopping", "web") == 1, "the stop has begun");
        waiting.Interrupt();
        Assert.Equal(130, await waiting.EndAsync(90));
        Assert.Contains(expected, waiting.Error);
        File.Delete(Folder.At("hold"));
        await Polling.UntilAsync(() => Count("start", "web") == 2, "it has started again");
    }

    [Fact]
    public async Task A_mistyped_service_has_a_warning_and_the_answer_names_what_has_stopped_with_it()
    {
        await StartGatedAsync("a", "web");
        await RunAsync("resource", "create", "vip", "ocf:test:gated", "state=vip", "--unchecked", "--group", "site");
        using var create = await OcfProgram.RunAsync(
            90, "resource", "create", "www", "lsb:no-such-service", "--group", "site", "--socket", Socket);
        Assert.Matches("warning: create www: .*no-such-service is not installed.*stop its group", create.Error);
        Assert.Contains("'vip' has stopped too", $"{create}");
        Assert.Equal(["web"], Running());
        Assert.Contains(
            "is a systemd unit, which ignores its parameters: unit",
            await RunAsync("resource", "create", "unit", "systemd:nginx", "agent=x", "--unchecked", "--dry-run"));
    }

    [Fact]
    public async Task A_mistyped_agent_needs_force_and_is_then_reported()
    {
        var text = Text("a", "web");
        await StartAsync("a", text);
        File.WriteAllText(Folder.At("next"), text.Replace("fence_test", "fence_tset"));
        await FailsAsync(113, "on 'a', fence agent fence_tset, of device pdu", $"config apply {Folder.At("next")}");
        foreach (var agent in (string[])["lsb:no-such-service", "ocf:test:stil"])
        {
            File.WriteAllText(Folder.At("next"), text.Replace("ocf:test:still", agent));
            await FailsAsync(113, $"on 'a', 'web' could no longer run: {agent}", $"config apply {Folder.At("next")}");
        }

        Assert.Equal(0, Count("stop", "web"));
        Assert.Matches("the change is in force, but .*web", await FailToApplyAsync("--force"));
    }

    [Fact]
    public async Task A_replaced_resource_is_not_stopped_under_both_ids_at_once()
    {
        // Of two unmounts at once one would fail, and the node be fenced.
        Folder.Script("a/ocf/resource.d/test/mount", $"""
            [ "$1" != stop ] || flock -n {Folder.At("busy")} sleep 1 || touch {Folder.At("overlap")}
            exec {Folder.At("a")}/ocf/resource.d/test/still "$1"
            """);
        var text = Text("a", "disk web").Replace(":still", ":mount")
            + "constraints: [{order: disk then web}]\n";
        await StartAsync("a", text);
        await Polling.UntilAsync(() => Running().Length == 2, "both run");
        File.WriteAllText(
            Folder.At("next"),
            text.Replace("id: disk", "id: data").Replace("disk then", "data then")
                .Replace("state: disk", "state: disk, options: sync"));
        await RunAsync("config", "apply", Folder.At("next"));
        Assert.False(File.Exists(Folder.At("overlap")));
        Assert.Equal((1, 2), (Count("start", "data"), Count("start", "web")));
    }

    [Fact]
    public async Task Eight_resources_stop_side_by_side()
    {
        string[] ids = [.. Enumerable.Range(1, 8).Select(i => $"vm{i}")];
        var text = await StartGatedAsync("a", string.Join(' ', ids));
        await Polling.UntilAsync(() => Running().Length == 8, "all run");
        File.WriteAllText(Folder.At("hold"), "");
        File.WriteAllText(Folder.At("next"), text.Replace("state: vm", "state: new-vm"));
        var applied = RunAsync("config", "apply", Folder.At("next"));
        await Polling.UntilAsync(() => ids.All(id => Count("stopping", id) == 1), "all stops have begun");
        File.Delete(Folder.At("hold"));
        await applied;
        Assert.Equal(ids.Select(id => $"new-{id}"), Running());
    }

    [Fact]
    public async Task An_outdated_file_is_refused_and_simultaneous_edits_add_up()
    {
        await StartGatedAsync("a", "web");
        var shown = await RunAsync("config", "show");
        Assert.StartsWith("# ocf-revision: 0\n", shown);
        await Task.WhenAll(((string[])["db", "mail"]).Select(
            id => RunAsync("resource", "create", id, "ocf:test:gated", $"state={id}", "--unchecked")));
        File.WriteAllText(Folder.At("next"), "# mine\n" + shown);
        await FailsAsync(113, "revision 0, and this node runs revision 2", $"config apply {Folder.At("next")}");
        Assert.Equal(["db", "mail", "web"], Running());
        await RunAsync("config", "apply", "--force", Folder.At("next"));
        Assert.Equal(["web"], Running());
        Assert.DoesNotContain("ocf-revision", File.ReadAllText(Folder.At("a/cluster.yaml")));
    }

    [Fact]
    public async Task Wrong_parameters_are_refused_and_a_forced_one_is_reported_and_can_be_corrected()
    {
        await StartGatedAsync("a", "web");
        await FailsAsync(64, "web: there is no parameter 'stat'", "resource update web stat=x");
        await FailsAsync(64, "that state is bad", "resource update web state=bad");
        Assert.Equal(0, Count("stopping", "web"));
        await FailsAsync(7, "'web' does not run: it has failed on a", "resource update web state=bad --force");
        Assert.EndsWith("done\n", await RunAsync("resource", "update", "web", "state=good"));
        Assert.Equal(["good"], Running());
    }

    [Theory]
    [InlineData("resource unmanage web", "resource manage web")]
    [InlineData("property set maintenance-mode=true", "property set maintenance-mode=false")]
    public async Task What_the_cluster_leaves_alone_is_updated_and_deleted_without_a_stop(string command, string undo)
    {
        await StartGatedAsync("a", "web");
        await RunAsync(command.Split(' '));
        Assert.DoesNotContain("stops", await RunAsync("resource", "update", "web", "state=new"));
        Assert.Contains("stop web", await RunAsync([.. undo.Split(' '), "--dry-run"]));
        await FailsAsync(113, "it is unmanaged", "resource restart web");
        Assert.Contains("left running as before: web", await RunAsync("resource", "delete", "web"));
        Assert.DoesNotContain("web", File.ReadAllText(Folder.At("a/cluster.yaml")));
        Assert.Equal(["web"], Running());
    }

    [Fact]
    public async Task A_deletion_that_a_failed_stop_blocks_is_not_done()
    {
        await StartGatedAsync("a", "web");
        await RunAsync("property", "set", "fencing-enabled=false", "--force");
        await RunAsync("resource", "create", "user", "ocf:test:gated", "state=stuck", "--unchecked");
        await RunAsync("constraint", "add", "order", "web", "then", "user");
        await FailsAsync(7, "'user' could not be stopped on a", "resource delete web");
        Assert.Equal(["stuck", "web"], Running());
    }

    [Fact]
    [Needs(Need.Root)]
    public void The_cluster_file_keeps_owner_group_and_mode_and_its_revision_outlives_the_data()
    {
        const UnixFileMode mode = UnixFileMode.UserRead | UnixFileMode.GroupRead;
        var (path, data) = (Folder.At("cluster.yaml"), Directory.CreateDirectory(Folder.At("data")));
        using (var file = File.Create(path))
            Assert.Equal(0, Libc.SetOwner((int)file.SafeFileHandle.DangerousGetHandle(), 12, 34));
        if (!OperatingSystem.IsWindows()) File.SetUnixFileMode(path, mode);
        var (files, change) = (new ConfigurationFiles(path, data.FullName), new ConfigurationChange(default, "x", [1]));
        files.Commit(new(3, $"{change}"));
        Assert.Null(files.Export(new(change.File, new(3, $"{change}"))));
        Assert.Equal((12u, 34u), Libc.GetOwner(path));
        Assert.Equal(mode, new FileInfo(path).UnixFileMode);
        data.Delete(recursive: true);
        Assert.Equal(new(3, $"{change}"), files.FindRevision(File.ReadAllBytes(path)));
        Assert.Equal(new(0, ""), files.FindRevision("edited by hand"u8));
    }

    [Fact, ReleaseOnly]
    public async Task Five_thousand_resources_fit_and_reach_a_node_that_was_away()
    {
        var text = await StartGatedAsync("a b c", "web");
        foreach (var node in Nodes.Keys) Folder.Script($"{node}/ocf/resource.d/test/off", "exit 7");
        await LeaveAsync("c");
        var (client, random) = (new Cluster(Socket).Configuration, new Random(1));
        var options = new ChangeOptions { Timeout = TimeSpan.FromMinutes(5) };
        var refused = await client.ChangeAsync(With(ChangeConfiguration.MaxResources), 0, options);
        Assert.Contains("10001 resources, and 10000 is the most", Assert.Single(refused.Objections).Why);
        var file = With(5000);
        Assert.Equal(ChangeOutcome.Committed, (await client.ChangeAsync(file, 0, options)).Outcome);
        await StartNodeAsync("c", text);
        var away = await new Cluster(Folder.At("c.sock")).Configuration.WaitForAsync(1, options.Timeout);
        Assert.True(file.AsSpan().SequenceEqual(away.File), away.Obstacle);
        await UntilMembersAsync("a b c");
        await new Cluster(Socket).Orders.SettleAsync(options.Timeout);
        Assert.EndsWith("change 2 is in force\ndone\n", await RunAsync("resource", "update", "web", "state=new"));
        Assert.Contains("+ resources.vm4999.agent", await RunAsync("config", "history"));

        byte[] With(int count) => Encoding.UTF8.GetBytes(text + string.Concat(Enumerable.Range(0, count).Select(i =>
            $"  - {{id: vm{i}, agent: \"ocf:test:off\", meta: {{target-role: Stopped}}, "
            + $"params: {{uuid: u{random.GetHexString(32)}}}}}\n")));
    }

    private string[] Running() =>
        [.. Directory.GetFiles(Folder.At("a"), "running-*").Select(file => file.Split("running-")[^1]).Order()];

    private async Task FailsAsync(int code, string why, string command)
    {
        using var program = await OcfProgram.RunAsync(90, [.. command.Split(' '), "--socket", Socket]);
        Assert.True(program.ToString().Contains(why), $"{program}");
        Assert.Equal(code, await program.EndAsync(1));
    }

    /// <summary>With an agent whose stop lasts while the file "hold" exists. Returns the cluster file.</summary>
    private async Task<string> StartGatedAsync(string nodes, string resources)
    {
        foreach (var node in nodes.Split(' '))
            Folder.Script($"{node}/ocf/resource.d/test/gated", $"""
                case $1-$OCF_RESKEY_state in
                    meta-data-*) exec echo '<resource-agent name="gated"><version>1.0</version><parameters>
                        <parameter name="state"><content type="string"/></parameter></parameters>
                        <actions><action name="validate-all" timeout="9s"/></actions></resource-agent>' ;;
                    validate-all-bad | start-bad) echo 'ocf-exit-reason:that state is bad' >&2; exit 6 ;;
                    stop-stuck) exit 1 ;;
                    stop-*)
                        echo "stopping $OCF_RESOURCE_INSTANCE" >> {Folder.At("agents.log")}
                        while [ -e {Folder.At("hold")} ]; do sleep 0.1; done ;;
                esac
                exec {Folder.At(node)}/ocf/resource.d/test/still "$1"
                """);
        var text = Text(nodes, resources).Replace(":still", ":gated")
            .Replace("properties: {", "timing: {token: 10s}\nproperties: {node-action-limit: 8, ");
        await StartAsync(nodes, text);
        return text;
    }
}
