using System.Diagnostics;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>What a killed process left running is ended by the next one, and no other process is.</summary>
public sealed class ChildNotesTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly List<Process> _left = [];

    public void Dispose()
    {
        foreach (var process in _left)
        {
            if (!process.HasExited) process.Kill();
            process.WaitForExit();
            process.Dispose();
        }

        _folder.Dispose();
    }

    [Fact]
    public async Task A_noted_program_gets_its_arguments_environment_and_input()
    {
        using var runner = new ChildRunner(notes: new ChildNotes(_folder.Path));
        var script = _folder.Script("script", "echo \"$1 $NAME\"; cat; exit 7");
        var result = await runner.RunAsync(
            new ChildSpec(script, ["a b"], ["PATH=/usr/bin:/bin", "NAME=value"], "typed\n", Limit, false));
        Assert.Equal(new ChildResult(ChildEnd.Exited, 7, "a b value\ntyped\n", ""), result);
    }

    [Theory]
    [InlineData("#!/nowhere/at/all", true)]
    [InlineData("#!/bin/sh\nexit 127", false)]
    [InlineData("#!/bin/sh\necho 'sh: 3: exec: x: not found' >&2; exit 126", false)]
    public async Task What_this_node_cannot_run_is_no_answer_of_the_program(string content, bool cannot)
    {
        using var runner = new ChildRunner(notes: new ChildNotes(_folder.Path));
        var script = _folder.At("script");
        Executable.Write(script, content);
        var result = await runner.RunAsync(new ChildSpec(script, [], ["PATH=/usr/bin:/bin"], "", Limit, false));
        Assert.Equal(cannot ? ChildEnd.NotStarted : ChildEnd.Exited, result.End);
    }

    [Fact]
    public async Task A_program_runs_without_a_write_to_the_data_directory()
    {
        using var runner = new ChildRunner(notes: new ChildNotes(_folder.At("data")));
        Directory.Delete(_folder.At("data"));
        var result = await runner.RunAsync(new ChildSpec("/bin/true", [], [], "", Limit, false));
        Assert.Equal(new ChildResult(ChildEnd.Exited, 0, "", ""), result);
    }

    [Fact]
    public async Task What_is_left_is_killed_with_its_whole_session()
    {
        var pids = _folder.At("pids");

        // A program like timeout(1) puts its child into a process group of its own, in the same session.
        var process = await LeaveAsync($"timeout 600 sh -c 'echo $$ >> {pids}; sleep 600' & echo $! >> {pids}; wait");
        await Polling.UntilAsync(() => File.Exists(pids) && File.ReadAllLines(pids).Length == 2, "both run");
        Assert.Equal(1, new ChildNotes(_folder.Path).KillLeftovers());
        Assert.True(process.WaitForExit(0) || Polling.IsGone($"{process.Id}"));
        Assert.All(File.ReadAllLines(pids), pid => Assert.True(Polling.IsGone(pid), $"{pid} is still there"));
    }

    [Fact]
    public async Task A_service_that_a_finished_action_left_is_not_touched()
    {
        var pid = _folder.At("pid");
        var action = await LeaveAsync($"setsid sleep 600 & echo $! > {pid}.new; mv {pid}.new {pid}");
        await action.WaitForExitAsync();
        var service = Process.GetProcessById(int.Parse(await File.ReadAllTextAsync(pid)));
        _left.Add(service);
        Assert.Equal(0, new ChildNotes(_folder.Path).KillLeftovers());
        Assert.False(service.HasExited);
    }

    [Fact]
    public async Task The_agent_of_another_node_is_not_touched()
    {
        var process = await LeaveAsync("sleep 600");
        Assert.Equal(0, new ChildNotes(_folder.At("other")).KillLeftovers());
        Assert.False(process.HasExited);
        Assert.Equal(1, new ChildNotes(_folder.At("other/..")).KillLeftovers());
    }

    [Theory]
    [InlineData(true, 0, 1)]
    [InlineData(true, 1, 0)]
    [InlineData(false, 0, 0)]
    public async Task The_file_of_an_earlier_release_names_a_process_by_boot_id_and_start(
        bool isOfThisBoot, int earlier, int ended)
    {
        var process = await LeaveAsync("exec sleep 600");
        var fields = (await File.ReadAllTextAsync($"/proc/{process.Id}/stat")).Split(' ');
        fields[21] = $"{long.Parse(fields[21]) - earlier}";
        var boot = isOfThisBoot ? File.ReadAllText("/proc/sys/kernel/random/boot_id").Trim() : $"{Guid.Empty}";
        var folder = Directory.CreateDirectory(_folder.At("old/running")).FullName;
        await File.WriteAllTextAsync($"{folder}/{boot}.1", string.Join(' ', fields));
        await File.WriteAllTextAsync($"{folder}/{boot}.2", "1 (cut short) S 1");
        Assert.Equal(ended, new ChildNotes(_folder.At("old")).KillLeftovers());
        Assert.Equal(ended == 1, Polling.IsGone($"{process.Id}"));
    }

    private static TimeSpan Limit => TimeSpan.FromMinutes(2);

    /// <summary>A child as a killed process leaves it: noted, in its own session, watched by no process.</summary>
    private async Task<Process> LeaveAsync(string body)
    {
        var script = _folder.Script("left", $": > {_folder.At("begun")}; {body}");
        var spec = new ChildNotes(_folder.Path).WithNote(new ChildSpec(script, [], [], "", Limit, false));
        var process = Process.Start("/usr/bin/env", [.. spec.Environment, "setsid", spec.Path, .. spec.Arguments]);
        _left.Add(process);
        await Polling.UntilAsync(() => File.Exists(_folder.At("begun")), "it has noted itself");
        return process;
    }
}
