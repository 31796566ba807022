using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>
/// Paper 4.4.4, the OCF Resource Agent API 1.1: environment, argument, exit codes, reasons, timeouts.
/// </summary>
public sealed class AgentRunnerTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly ChildRunner _children = new();

    public void Dispose()
    {
        _children.Dispose();
        _folder.Dispose();
    }

    [Fact]
    [Needs(Need.ResourceAgents)]
    public async Task The_dummy_of_resource_agents_is_started_seen_and_stopped()
    {
        const string dummy = "ocf:heartbeat:Dummy";
        var root = AgentHost.DefaultRoot;
        Assert.Equal((AgentOutcome.Exited, 7), await CodeOf(dummy, AgentAction.Monitor, root));
        Assert.Equal((AgentOutcome.Exited, 0), await CodeOf(dummy, AgentAction.Start, root));
        Assert.Equal((AgentOutcome.Exited, 0), await CodeOf(dummy, AgentAction.Start, root));
        Assert.Equal((AgentOutcome.Exited, 0), await CodeOf(dummy, AgentAction.Monitor, root));
        Assert.Equal((AgentOutcome.Exited, 0), await CodeOf(dummy, AgentAction.Stop, root));
        Assert.Equal((AgentOutcome.Exited, 0), await CodeOf(dummy, AgentAction.Stop, root));
        Assert.Equal((AgentOutcome.Exited, 7), await CodeOf(dummy, AgentAction.Monitor, root));
    }

    [Fact]
    public async Task An_agent_gets_its_action_and_all_that_the_standard_promises()
    {
        Install("show", $"echo \"$# $1\" > {_folder.At("args")}; env > {_folder.At("env")}; exit 0");
        await Run("ocf:test:show", AgentAction.Monitor, interval: 10);
        Assert.Equal("1 monitor\n", File.ReadAllText(_folder.At("args")));
        var environment = File.ReadAllLines(_folder.At("env"));
        Assert.All(
            [
                "OCF_RA_VERSION_MAJOR=1", "OCF_RA_VERSION_MINOR=1", $"OCF_ROOT={_folder.Path}",
                "OCF_RESOURCE_INSTANCE=r", "OCF_RESOURCE_TYPE=show", "OCF_RESOURCE_PROVIDER=test",
                $"OCF_RESKEY_state={_folder.At("state")}", "OCF_RESKEY_CRM_meta_interval=10000",
                "OCF_RESKEY_CRM_meta_timeout=20000", "OCF_CHECK_LEVEL=0",
            ],
            line => Assert.Contains(line, environment));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    [InlineData(6)]
    [InlineData(9)]
    [InlineData(191)]
    public async Task Exit_codes_come_back_as_they_are(int code)
    {
        Install("exit", $"exit {code}");
        Assert.Equal((AgentOutcome.Exited, code), await CodeOf("ocf:test:exit", AgentAction.Start));
    }

    [Fact]
    public async Task The_last_exit_reason_is_told()
    {
        Install("why", "echo ocf-exit-reason:first >&2; echo noise >&2; echo 'ocf-exit-reason:no disk' >&2; exit 1");
        Assert.Equal("no disk", (await Run("ocf:test:why", AgentAction.Start)).Reason);
    }

    [Fact]
    public async Task An_exit_reason_has_no_terminal_escapes()
    {
        Install("why", @"printf 'ocf-exit-reason:\033[2J\033]0;title\007\033[31mno\tdisk\r\n' >&2; exit 1");
        Assert.Equal("no disk", (await Run("ocf:test:why", AgentAction.Start)).Reason);
    }

    [Fact]
    public void Character_references_bring_no_escapes_into_meta_data()
    {
        var faults = new List<string>();
        Assert.Null(MetaDataReader.Read("<resource-agent>&#27;</resource-agent>", faults));
        Assert.DoesNotContain('\e', Assert.Single(faults));
        var agent = MetaDataReader.Read("<resource-agent version='1&#155;2'/>", faults);
        Assert.Equal("12", agent?.Version);
    }

    [Fact]
    public async Task A_hanging_agent_is_killed()
    {
        Install("hang", "sleep 600");
        Assert.Equal(AgentOutcome.TimedOut, (await Run("ocf:test:hang", AgentAction.Start, timeout: 300)).Outcome);
    }

    [Fact]
    public async Task A_killed_agent_is_broken_not_exited()
    {
        Install("killed", "kill -9 $$");
        Assert.Equal(AgentOutcome.Broken, (await Run("ocf:test:killed", AgentAction.Start)).Outcome);
    }

    [Fact]
    public async Task What_the_node_could_not_run_is_told_in_one_line()
    {
        Executable.Write(_folder.At("resource.d/test/odd"), "#!/nowhere/at/all");
        var reply = await Run("ocf:test:odd", AgentAction.Start);
        Assert.Equal(AgentOutcome.CouldNotRun, reply.Outcome);
        Assert.StartsWith("ocf-runner: ", reply.Reason);
        Assert.DoesNotContain('\n', reply.Reason);
    }

    [Theory]
    [InlineData("ocf:test:missing")]
    [InlineData("ocf:..:etc")]
    [InlineData("ocf:test:a/b")]
    [InlineData("lsb:ssh")]
    public async Task What_is_not_there_or_leads_elsewhere_is_not_installed(string agent)
    {
        var reply = await Run(agent, AgentAction.Monitor);
        Assert.Equal((AgentOutcome.Exited, 5), (reply.Outcome, reply.ExitCode));
        Assert.NotEqual("", reply.Reason);
    }

    /// <summary>systemctl as its manual describes it, for one service that a file keeps running.</summary>
    [Fact]
    public async Task A_service_of_systemd_is_an_agent_like_others()
    {
        var file = _folder.At("runs");
        _folder.Script("commands/sbin/systemctl", $$"""
            for unit; do :; done
            case $1:$unit in
            start:ocf-test.service) touch {{file}} ;;
            stop:ocf-test.service) rm -f {{file}} ;;
            show:ocf-test.service)
                echo SubState=exited
                [ -e {{file}} ] && echo ActiveState=active || echo ActiveState=inactive ;;
            show:*) printf '%s\n' LoadState=not-found ActiveState=inactive ;;
            daemon-reload:*) ;;
            *) exit 5 ;;
            esac
            """);
        var codes = new List<int>();
        foreach (var action in (AgentAction[])
            [
                AgentAction.Monitor, AgentAction.Start, AgentAction.Monitor, AgentAction.Stop, AgentAction.Stop,
                AgentAction.Monitor,
            ])
            codes.Add((await CodeOf("systemd:ocf-test", action)).Code);
        Assert.Equal([7, 0, 0, 0, 0, 7], codes);
        Assert.Equal((AgentOutcome.Exited, 5), await CodeOf("systemd:apache", AgentAction.Start));
        Assert.Equal((AgentOutcome.Exited, 0), await CodeOf("systemd:apache", AgentAction.Stop));
    }

    [Theory]
    [InlineData("auto-restart")]
    [InlineData("auto-restart-queued")]
    public async Task A_service_that_systemd_restarts_has_failed(string state)
    {
        _folder.Script("commands/sbin/systemctl", $"echo ActiveState=activating; echo SubState={state}");
        Assert.Equal((AgentOutcome.Exited, 1), await CodeOf("systemd:ocf-test", AgentAction.Monitor));
    }

    [Theory]
    [InlineData("activating", "active", 0)]
    [InlineData("reloading", "active", 0)]
    [InlineData("deactivating", "failed", 7)]
    public async Task A_monitor_waits_for_the_end_of_a_passing_state(string passing, string last, int code)
    {
        var seen = _folder.At("seen");
        _folder.Script(
            "commands/sbin/systemctl",
            $"[ -e {seen} ] && echo ActiveState={last} || echo ActiveState={passing}; touch {seen}");
        Assert.Equal((AgentOutcome.Exited, code), await CodeOf("systemd:ocf-test", AgentAction.Monitor));
    }

    [Theory]
    [InlineData("activating")]
    [InlineData("reloading")]
    [InlineData("deactivating")]
    public async Task A_unit_that_stays_in_a_passing_state_has_failed(string state)
    {
        _folder.Script("commands/sbin/systemctl", $"echo ActiveState={state}");
        var reply = await Run("systemd:ocf-test", AgentAction.Monitor, interval: 10, timeout: 1000);
        Assert.True(reply is { Outcome: AgentOutcome.TimedOut } or { ExitCode: 1 }, $"{reply}");
    }

    /// <summary>The exit codes of a status are those of the Linux Standard Base.</summary>
    [Fact]
    [Needs(Need.Root)]
    public async Task An_init_script_is_an_agent_like_others()
    {
        var name = $"ocf-test-{Environment.ProcessId}";
        var script = $"/etc/init.d/{name}";
        Assert.Equal((AgentOutcome.Exited, 5), await CodeOf($"lsb:{name}", AgentAction.Monitor));
        Executable.Write(script, $"#!/bin/sh\n[ $1 = status ] && exit $(cat {_folder.At("status")}); exit 0");
        try
        {
            foreach (var (status, code) in ((int, int)[])[(0, 0), (1, 7), (3, 7), (4, 1)])
            {
                File.WriteAllText(_folder.At("status"), $"{status}");
                Assert.Equal((AgentOutcome.Exited, code), await CodeOf($"lsb:{name}", AgentAction.Monitor));
            }
        }
        finally
        {
            File.Delete(script);
        }
    }

    [Theory]
    [InlineData(AgentAction.Start, 3, "does not run after its start")]
    [InlineData(AgentAction.Stop, 0, "still runs after its stop")]
    [Needs(Need.Root)]
    public async Task The_status_of_an_init_script_decides_its_start_and_stop(
        AgentAction action, int status, string reason)
    {
        var name = $"ocf-test-{action}-{Environment.ProcessId}";
        Executable.Write($"/etc/init.d/{name}", $"#!/bin/sh\n[ $1 = status ] && exit {status}; exit 0");
        try
        {
            var reply = await Run($"lsb:{name}", action, timeout: 2000);
            Assert.True(reply.Outcome == AgentOutcome.TimedOut || reply.Reason.EndsWith(reason), $"{reply}");
        }
        finally
        {
            File.Delete($"/etc/init.d/{name}");
        }
    }

    [Theory]
    [InlineData("echo 'the folder is not empty' >&2; exit 5", "the folder is not empty")]
    [InlineData("printf 'Jan 4 ERROR: no disk\\nINFO: cleaning up\\n' >&2; exit 1", "no disk")]
    [InlineData("printf 'ocf-exit-reason:no login\\nERROR: giving up\\n' >&2; exit 1", "no login")]
    [InlineData("echo 'INFO: not running' >&2; exit 7", "")]
    [InlineData("echo 'a warning' >&2; exit 0", "")]
    public async Task An_agent_that_declares_no_reason_is_quoted_from_its_errors(string body, string reason)
    {
        Install("failing", body);
        Assert.Equal(reason, (await Run("ocf:test:failing", AgentAction.Start)).Reason);
    }

    [Fact]
    public async Task A_service_is_not_taken_for_stopped_if_systemd_does_not_answer()
    {
        _folder.Script("commands/sbin/systemctl", "echo 'Failed to connect to bus' >&2; exit 1");
        var hasSystemd = Directory.Exists("/run/systemd/system");
        var reply = await Run("systemd:nginx", AgentAction.Monitor, timeout: hasSystemd ? 1000 : 20_000);
        Assert.Equal(hasSystemd ? 1 : 5, reply.Outcome == AgentOutcome.TimedOut ? 1 : reply.ExitCode);
    }

    [Fact]
    public async Task A_node_tells_of_another_major_version_and_of_doubtful_parameters()
    {
        Install("new", """
            echo '<resource-agent name="new"><version>2.0</version><parameters>
                <parameter name="host" unique-group="place"/><parameter name="port" unique-group="place"/>
                <parameter name="old"><deprecated><replaced-with name="host"/></deprecated></parameter>
                </parameters></resource-agent>'
            """);
        string[] given = ["host=a port=1 old=x", "host=a port=2", "host=a port=1"];
        Resource[] resources =
        [
            .. given.Select((text, i) => ResourceOf("ocf:test:new") with
            {
                Index = i,
                Id = $"r{i}",
                Parameters =
                    [.. text.Split(' ').Select(each => KeyValuePair.Create(each.Split('=')[0], each.Split('=')[1]))],
            }),
        ];
        var doubts = new List<string>();
        var faults = await RunnerOf(resources, _folder.Path, _children, (_, _) => { })
            .FindWrongParametersAsync(doubts.Add);
        Assert.Contains(
            "resource agent ocf:test:new, of r0: it follows version 2.0 of the standard, and this program follows 1.1",
            faults);
        Assert.Equal(
            [
                "resource agent ocf:test:new, of r0: the parameter 'old' is deprecated; use 'host'",
                "resource agent ocf:test:new, of r2: r0 has the same host and port, which the agent wants unique",
            ],
            doubts);
    }

    private void Install(string type, string body) => _folder.Script($"resource.d/test/{type}", body);

    private async Task<(AgentOutcome Outcome, int Code)> CodeOf(string agent, AgentAction action, string? root = null)
    {
        var reply = await Run(agent, action, root: root);
        return (reply.Outcome, reply.ExitCode);
    }

    private async Task<AgentReply> Run(
        string agent, AgentAction action, int interval = 0, int timeout = 20_000, string? root = null)
    {
        var answered = new TaskCompletionSource<AgentReply>(TaskCreationOptions.RunContinuationsAsynchronously);
        var runner = RunnerOf(
            [ResourceOf(agent)], root ?? _folder.Path, _children, (_, reply) => answered.SetResult(reply));
        var call = new AgentCall(
            1, ResourceOf(agent), action, TimeSpan.FromSeconds(interval), TimeSpan.FromMilliseconds(timeout));
        runner.Ask(0, call);
        return await answered.Task.WaitAsync(TimeSpan.FromMinutes(2));
    }

    private Resource ResourceOf(string agent)
    {
        var span = TimeSpan.FromSeconds(20);
        return new Resource(
            0, "r", agent, [KeyValuePair.Create("state", _folder.At("state"))], span, span, span, span, 0,
            TimeSpan.Zero);
    }

    private AgentRunner RunnerOf(Resource[] resources, string root, ChildRunner children, AgentRunner.Answer answer)
    {
        var cluster = new ClusterConfiguration(
            "c", [new NodeConfiguration("n")], new QuorumOptions(), TimingOptions.Default, ClusterProperties.Default,
            [], [new ResourceGroup(0, "r", resources, [0], 0, true)]);
        var commands = new AgentCommands(_folder.At("commands"), "n");
        return new AgentRunner(cluster, new AgentHost(root, "n", commands, children), answer);
    }
}
