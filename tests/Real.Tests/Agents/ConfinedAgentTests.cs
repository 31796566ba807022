using Microsoft.Extensions.Time.Testing;
using Ocf.Hosting;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>Agents with a user, limits and control groups.</summary>
[Needs(Need.Root)]
public sealed class ConfinedAgentTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly FakeTimeProvider _time = new();
    private readonly AgentBench _bench;

    public ConfinedAgentTests() => _bench = new AgentBench(_folder.Path, _time);

    public void Dispose()
    {
        _bench.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task An_agent_runs_as_its_user_within_its_limits()
    {
        var agent = _folder.Script("resource.d/test/agent", "echo $1 $(id -un) $(id -Gn) $(ulimit -Hn) $HOME; exit 7");
        foreach (var path in (string[])[_folder.Path, agent])
            File.SetUnixFileMode(path, File.GetUnixFileMode(path) | UnixFileMode.OtherRead | UnixFileMode.OtherExecute);
        var run = await RunAsync("monitor", new("nobody", [KeyValuePair.Create("nofile", "77")], false));
        Assert.Equal((7, "monitor nobody nogroup 77 /nonexistent\n"), (run.ExitCode, run.Output));
    }

    [Theory]
    [InlineData("$(exit 0)", "77", "no such user")]
    [InlineData("nobody", "77", "Permission denied")]
    [InlineData("", "unlimited", "NOFILE")]
    public async Task What_cannot_be_set_up_is_no_answer_of_the_agent(string user, string files, string reason)
    {
        _folder.Script("resource.d/test/agent", "exit 0");
        var run = await RunAsync("stop", new(user, [KeyValuePair.Create("nofile", files)], false));
        Assert.Equal(AgentOutcome.CouldNotRun, run.Outcome);
        Assert.Contains(reason, run.Reason);
    }

    [Fact]
    [Needs(Need.Cgroups)]
    public async Task A_timeout_ends_the_daemons_of_its_action_and_a_stop_those_of_the_resource()
    {
        var ready = _folder.At("ready");
        _folder.Script(
            "resource.d/test/agent",
            $"setsid sleep 600 & printf $!; [ $1 != monitor ] || {{ : > {ready}; sleep 600; }}");
        var options = new ProcessOptions("", [], HasCgroup: true);
        var service = (await RunAsync("start", options)).Output;
        var group = File.ReadLines($"/proc/{service}/cgroup").Last().Split('/')[^2];
        Assert.True(Directory.Exists(Cgroup.Current?.GetChild(group).Folder));
        var hanging = RunAsync("monitor", options, seconds: 1);
        await Polling.UntilAsync(() => File.Exists(ready), "the monitor has started its daemon");
        _time.AutoAdvanceAmount = TimeSpan.FromMilliseconds(500);
        var hung = await hanging;
        _time.AutoAdvanceAmount = TimeSpan.Zero;
        Assert.Equal(AgentOutcome.TimedOut, hung.Outcome);
        await Polling.UntilGoneAsync(hung.Output);
        Assert.False(Polling.IsGone(service));
        Assert.True((await RunAsync("stop", options)).HasExited(0));
        Assert.False(Directory.Exists(Cgroup.Current?.GetChild(group).Folder));
        await Polling.UntilGoneAsync(service);
    }

    private Task<AgentRun> RunAsync(string action, ProcessOptions options, int seconds = 60) => _bench.RunAsync(
        new AgentInvocation(new("test", "agent"), "r", action, TimeSpan.FromSeconds(seconds)) { Process = options });
}
