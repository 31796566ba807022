using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>
/// Paper 4.4.3, the FenceAgentAPI: options on standard input, exit codes, and a timeout proves nothing.
/// </summary>
public sealed class FenceRunnerTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly ChildRunner _children = new();
    private TimeSpan _timeout = TimeSpan.FromSeconds(90);

    public void Dispose()
    {
        _children.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData(PowerAction.Off, 0, PowerOutcome.Off)]
    [InlineData(PowerAction.Off, 1, PowerOutcome.Failed)]
    [InlineData(PowerAction.Off, 2, PowerOutcome.Failed)]
    [InlineData(PowerAction.On, 0, PowerOutcome.On)]
    [InlineData(PowerAction.On, 1, PowerOutcome.Failed)]
    [InlineData(PowerAction.Status, 0, PowerOutcome.On)]
    [InlineData(PowerAction.Status, 2, PowerOutcome.Off)]
    [InlineData(PowerAction.Status, 1, PowerOutcome.Failed)]
    public async Task Exit_codes_mean_what_the_standard_says(PowerAction action, int code, PowerOutcome outcome) =>
        Assert.Equal(outcome, (await Ask(action, $"cat > /dev/null; exit {code}")).Outcome);

    [Theory]
    [InlineData(PowerAction.Check, "echo 'Status: OFF'; echo 'WARNING: old option' >&2", PowerOutcome.Off, false)]
    [InlineData(PowerAction.Check, ":", PowerOutcome.Off, true)]
    [InlineData(PowerAction.Check, "echo 'no such plug' >&2", PowerOutcome.Failed, false)]
    [InlineData(PowerAction.Status, "echo 'plug 3 is off' >&2", PowerOutcome.Off, true)]
    [InlineData(PowerAction.Status, "echo 'ERROR: Failed: Cannot open file' >&2", PowerOutcome.Failed, false)]
    [InlineData(PowerAction.Status, "echo 'Usage: fence_test ...'", PowerOutcome.Failed, false)]
    [InlineData(PowerAction.Status, "if", PowerOutcome.Failed, false)]
    public async Task Exit_code_2_is_judged_with_what_the_agent_prints(
        PowerAction action, string prints, PowerOutcome outcome, bool isBare)
    {
        var reply = await Ask(action, $"cat > /dev/null; {prints}; exit 2");
        Assert.Equal((outcome, isBare), (reply.Outcome, reply.IsBareExitCode));
    }

    [Fact]
    public async Task The_agent_reads_its_action_options_and_plug()
    {
        var seen = _folder.At("seen");
        await Ask(PowerAction.Off, $"cat > {seen}; exit 0", ("ip", "192.0.2.1"), ("pcmk_host_map", "alice:1;bob:2"));
        var lines = File.ReadAllLines(seen);
        Assert.Equal("action=off", lines[0]);
        Assert.Contains("ip=192.0.2.1", lines);
        Assert.Contains("plug=2", lines);
        Assert.DoesNotContain(lines, line => line.StartsWith("pcmk_"));
    }

    [Fact]
    public async Task No_answer_in_time_is_unknown_never_off()
    {
        _timeout = TimeSpan.FromSeconds(1);
        Assert.Equal(PowerOutcome.Unknown, (await Ask(PowerAction.Off, "sleep 600")).Outcome);
    }

    [Fact]
    public async Task A_killed_agent_leaves_the_state_unknown() =>
        Assert.Equal(PowerOutcome.Unknown, (await Ask(PowerAction.Status, "kill -9 $$")).Outcome);

    [Fact]
    public async Task An_agent_that_is_not_there_fails_with_its_path()
    {
        var reply = await AskAgent(PowerAction.Off, "/nowhere/fence_x");
        Assert.Equal(PowerOutcome.Failed, reply.Outcome);
        Assert.Contains("/nowhere/fence_x", reply.Reason);
    }

    /// <summary>A file that cannot reset the machine must not pass for its watchdog.</summary>
    [Theory]
    [InlineData("/nowhere/watchdog", "Could not find")]
    [InlineData("/dev/null", "it cannot be set to 90 s")]
    public async Task What_is_no_watchdog_is_refused(string file, string why)
    {
        var reply = await AskAgent(PowerAction.KeepOn, FencingDevice.WatchdogAgent, ("device", file));
        Assert.Equal(PowerOutcome.Failed, reply.Outcome);
        Assert.Contains(why, reply.Reason);
    }

    [Fact]
    public async Task No_parameter_changes_the_action_of_a_check()
    {
        var body = Described("""
            <parameters><parameter name="op"><getopt mixed="-o, --action=X"/></parameter>
            <parameter name="port"/></parameters>
            """);
        await Ask(PowerAction.Check, body, ("action", "reboot"), ("op", "off"), ("ip", "1\naction=on"));
        Assert.Equal(["action=status", "nodename=bob", "port=bob"], File.ReadAllLines(_folder.At("seen")));
    }

    [Theory]
    [InlineData("""<action name="off"/><action name="monitor"/>""", "monitor", true, true)]
    [InlineData("""<action name="off"/><action name="status"/><action name="on"/>""", "status", false, false)]
    [InlineData("""<action name="metadata"/>""", "status", false, false)]
    [InlineData("<broken", "status", false, false)]
    public async Task Abilities_come_from_the_meta_data(string actions, string check, bool isStateless, bool forbidsOn)
    {
        var agent = _folder.Script("fence_test", Described($"<actions>{actions}</actions>"));
        var reply = await AskAgent(PowerAction.Off, agent);
        Assert.Equal((PowerOutcome.Off, isStateless, forbidsOn), (reply.Outcome, reply.IsStateless, reply.ForbidsOn));
        await AskAgent(PowerAction.Check, agent);
        Assert.Equal($"action={check}", File.ReadLines(_folder.At("seen")).First());
    }

    [Theory]
    [InlineData("automatic='1'", true)]
    [InlineData("on_target='1'", true)]
    [InlineData("automatic='0'", false)]
    public async Task An_agent_that_asks_for_unfencing_is_no_power_switch(string flag, bool unfences)
    {
        var actions = $"<action name='off'/><action name='status'/><action name='on' {flag}/>".Replace('\'', '"');
        var agent = _folder.Script("fence_test", Described($"<actions>{actions}</actions>"));
        var (assumed, none) = (ClusterOf(Device(agent, [])), ClusterOf(Device("fence_absent", [])));
        using var runner = new FenceRunner(default, assumed, _children, (_, _) => { });
        var scoped = await runner.ApplyDeviceScopesAsync(assumed, none);
        Assert.Equal(unfences, scoped.Fencing[0].LeavesPower);
        // Nodes must not differ by what is installed, and a running node keeps its scope.
        Assert.Equal(SettingList.Of(assumed).All, SettingList.Of(scoped).All);
        Assert.False((await runner.ApplyDeviceScopesAsync(assumed, assumed)).Fencing[0].LeavesPower);
        var overruled = ClusterOf(assumed.Fencing[0] with { ScopeSource = ScopeOrigin.ExplicitPower });
        Assert.False((await runner.ApplyDeviceScopesAsync(overruled, scoped)).Fencing[0].LeavesPower);
        Assert.Equal(unfences, (await AskAgent(PowerAction.Off, agent)).Reason.Contains("restart Ocf here"));
    }

    [Fact]
    public async Task An_agent_whose_meta_data_fail_counts_as_remembered_and_is_asked_again()
    {
        var actions = "<action name='off'/><action name='status'/><action name='on' automatic='1'/>".Replace('\'', '"');
        var works = _folder.At("works");
        var agent = _folder.Script(
            "fence_test", $"[ -e {works} ] || exit 1\n" + Described($"<actions>{actions}</actions>"));
        var (assumed, memory) = (ClusterOf(Device(agent, [])), new UnfencingAgents(_folder.At("")));
        using var runner = new FenceRunner(default, assumed, _children, (_, _) => { });
        Assert.False((await runner.ApplyDeviceScopesAsync(assumed, null, memory.Read())).Fencing[0].LeavesPower);
        Assert.Null(memory.Save(await runner.ApplyDeviceScopesAsync(assumed, null, agent)));
        Assert.True((await runner.ApplyDeviceScopesAsync(assumed, null, memory.Read())).Fencing[0].LeavesPower);
        Assert.Null(await runner.FindMisclassifiedDeviceAsync());
        File.WriteAllText(works, "");
        Assert.Equal(assumed.Fencing[0], await runner.FindMisclassifiedDeviceAsync());
    }

    [Fact]
    public async Task The_word_of_a_peer_counts_for_an_agent_that_is_not_installed()
    {
        var assumed = ClusterOf(Device(_folder.At("fence_absent"), []));
        using var runner = new FenceRunner(default, assumed, _children, (_, _) => { });
        Assert.False((await runner.ApplyDeviceScopesAsync(assumed, null)).Fencing[0].LeavesPower);
        UnfencingAgents.Learn(assumed.Fencing[0].Agent);
        Assert.True((await runner.ApplyDeviceScopesAsync(assumed, null)).Fencing[0].LeavesPower);
    }

    [Theory]
    [InlineData("sesame\n", "exit code 1: password=(a secret)")]
    [InlineData("sesame\naction=on\n", "the file of 'password': the agent would read it as several options")]
    [InlineData("", "must be a regular file")]
    [InlineData(null, "secret is missing")]
    public async Task A_password_comes_from_a_file_and_is_never_shown(string? content, string expected)
    {
        var file = _folder.At("secret");
        if (content is not null) File.WriteAllText(file, content);
        var (_, outcome, text) = await Ask(PowerAction.Off, "grep password >&2; exit 1", ("password@file", file));
        Assert.Equal(PowerOutcome.Failed, outcome);
        Assert.Contains(expected, text);
    }

    [Fact]
    public async Task The_message_of_an_agent_repeats_no_parameter()
    {
        const string agent = "grep -E '^(username|password)=' | sort | xargs >&2; exit 1";
        var reply = await Ask(PowerAction.Off, agent, ("username", "admin"), ("password", "sesame"));
        Assert.Equal("exit code 1: password=(a secret) username=$username", reply.Reason);
    }

    private string Described(string content) =>
        $"cat > {_folder.At("seen")}; echo '<resource-agent>{content}</resource-agent>'";

    private static FencingDevice Device(string agent, (string Key, string Value)[] parameters) => new(
        0, "pdu", agent, NodeSet.FirstNodes(2), [.. parameters.Select(p => KeyValuePair.Create(p.Key, p.Value))],
        TimeSpan.FromSeconds(1), [TimeSpan.Zero, TimeSpan.Zero]);

    private static ClusterConfiguration ClusterOf(FencingDevice device) => new(
        "c", [new NodeConfiguration("alice"), new NodeConfiguration("bob")], new QuorumOptions(),
        TimingOptions.Default, ClusterProperties.Default, [device], []);

    private Task<PowerReply> Ask(PowerAction action, string body, params (string Key, string Value)[] parameters) =>
        AskAgent(action, _folder.Script("fence_test", body), parameters);

    private async Task<PowerReply> AskAgent(
        PowerAction action, string agent, params (string Key, string Value)[] parameters)
    {
        var cluster = ClusterOf(Device(agent, parameters));
        var answered = new TaskCompletionSource<PowerReply>(TaskCreationOptions.RunContinuationsAsynchronously);
        using var runner = new FenceRunner(default, cluster, _children, (_, reply) => answered.SetResult(reply));
        runner.Ask(0, new PowerCall(1, cluster.Fencing[0], new NodeId(1), action, _timeout));
        return await answered.Task.WaitAsync(TimeSpan.FromMinutes(2));
    }
}
