using Microsoft.Extensions.Time.Testing;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>Paper 4.4.1: a program runs to one of four ends, and none of its children outlives a timeout.</summary>
public sealed class ChildRunnerTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly FakeTimeProvider _time = new();
    private readonly ChildRunner _runner;

    public ChildRunnerTests() => _runner = new ChildRunner { Time = _time };

    public void Dispose()
    {
        _runner.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Exit_code_output_input_arguments_and_environment_go_through()
    {
        const string script = "read line; echo \"$line $1 $NAME\"; echo oops >&2; exit 7";
        var result = await Run(script, input: "typed\n", argument: "arg");
        Assert.Equal(new ChildResult(ChildEnd.Exited, 7, "typed arg value\n", "oops\n"), result);
    }

    [Fact]
    public async Task Nothing_of_our_own_environment_is_inherited()
    {
        var result = await Run("env | grep -c DOTNET; exit 0");
        Assert.Equal("0\n", result.Output);
    }

    [Fact]
    [Needs(Need.Procps)]
    public async Task A_child_starts_with_default_signals_in_its_own_session()
    {
        var result = await Run("grep SigIgn /proc/self/status; ps -o pid=,sid= -p $$ | tr -s ' '");
        var ignored = Convert.ToInt64(result.Output.Split('\n')[0].Split('\t')[1], 16);
        Assert.Equal(0, ignored);
        var ids = result.Output.Split('\n')[1].Trim().Split(' ');
        Assert.Equal(ids[0], ids[1]);
    }

    [Fact]
    [Needs(Need.Realtime, Need.Procps)]
    public async Task A_child_has_the_priority_of_the_process_whichever_thread_has_made_the_runner()
    {
        ChildRunner? made = null;
        var node = new Thread(() =>
        {
            if (Scheduling.TryRaiseToRealtime()) made = new ChildRunner();
        });
        node.Start();
        node.Join();
        Assert.NotNull(made);
        using var runner = made;
        var script = _folder.Script("script", $"ps -o class= -p $$,{Environment.ProcessId} | uniq | wc -l");
        Assert.Equal("1\n", (await runner.RunAsync(Spec(script, 20_000))).Output);
    }

    [Fact]
    public async Task A_signal_is_told_from_an_exit() =>
        Assert.Equal((ChildEnd.Signalled, 9), await EndOf("kill -9 $$"));

    [Fact]
    public async Task What_cannot_be_started_says_why()
    {
        var result = await _runner.RunAsync(Spec("/nowhere/program", 1000));
        Assert.Equal(ChildEnd.NotStarted, result.End);
        Assert.Contains("/nowhere/program: No such file", result.Error);
    }

    /// <summary>Seen on a busy build server, where another thread's fork held the new file open.</summary>
    [Fact]
    public void A_program_that_is_open_for_writing_for_a_moment_is_tried_again()
    {
        var path = _folder.Script("fresh", "exit 0");
        using var writer = new FileStream(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        var busy = Spawn.StartDetached(Spec(path, 20_000).Launch, 0, 1, 2);
        const int process = 42;
        Assert.Equal(process, RunningChild.RetryWhileBusy(new Queue<int>([busy, busy, process]).Dequeue));
    }

    [Fact]
    public async Task A_program_that_stays_open_for_writing_says_so()
    {
        var path = _folder.Script("open", "exit 0");
        await using var writer = new FileStream(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        var result = await _runner.RunAsync(Spec(path, 20_000));
        Assert.Equal(ChildEnd.NotStarted, result.End);
        Assert.Contains("Text file busy", result.Error);
    }

    [Fact]
    public async Task Its_exit_is_waited_for_and_not_the_end_of_its_output()
    {
        var result = await Run($"while [ -e {_folder.Path} ]; do sleep 1; done & echo $!");
        Assert.Equal(ChildEnd.Exited, result.End);
        Assert.Matches(@"^\d+\n$", result.Output);
        Assert.False(Polling.IsGone(result.Output.Trim()));
    }

    [Fact]
    public async Task A_timeout_kills_the_whole_group_even_what_ignores_the_first_signal()
    {
        var pids = _folder.At("pids");
        var script = $"trap '' TERM; (trap '' TERM; sleep 600) & echo $! >> {pids}; echo $$ >> {pids}";
        var result = await TimeOutAfter(script, graces: 1);
        Assert.Equal(ChildEnd.TimedOut, result.End);
        foreach (var pid in await File.ReadAllLinesAsync(pids)) await Polling.UntilGoneAsync(pid);
    }

    [Fact]
    public async Task A_timed_out_group_may_clean_up_first()
    {
        var result = await TimeOutAfter("trap 'echo cleaned; exit 0' TERM", graces: 0);
        Assert.Equal((ChildEnd.TimedOut, "cleaned\n"), (result.End, result.Output));
    }

    [Fact]
    public async Task A_flood_of_output_is_read_and_capped()
    {
        var result = await Run("head -c 5000000 /dev/zero | tr '\\0' x; echo end", timeout: 20_000);
        Assert.Equal((ChildEnd.Exited, 0), (result.End, result.Code));
        Assert.Equal(CappedOutput.DefaultMaxBytes, result.Output.Length);
        Assert.EndsWith("xend\n", result.Output);
    }

    [Fact]
    public async Task No_child_waits_for_the_end_of_others()
    {
        const int many = 70;
        var (begun, end) = (Directory.CreateDirectory(_folder.At("begun")), _folder.At("end"));
        var script = _folder.Script("slow", $": > {begun.FullName}/$$; until [ -e {end} ]; do sleep 0.5; done");
        var slow = Enumerable.Range(0, many).Select(_ => _runner.RunAsync(Spec(script, 30_000))).ToList();
        await Polling.UntilAsync(() => begun.GetFiles().Length == many, "all run at once");
        Assert.Equal((ChildEnd.Exited, 0), await EndOf($": > {end}"));
        Assert.All(await Task.WhenAll(slow), result => Assert.Equal((ChildEnd.Exited, 0), (result.End, result.Code)));
    }

    [Fact]
    public async Task Control_characters_are_removed_from_what_a_child_prints()
    {
        var result = await Run(@"printf 'a\033[2J\033]0;title\007\tb\r\n\302\233\033c\010' | tee /dev/stderr");
        Assert.Equal(("a\tb\nc", "a\tb\nc"), (result.Output, result.Error));
    }

    [Fact]
    public async Task Disposing_kills_what_still_runs()
    {
        var pid = _folder.At("pid");
        using (var runner = new ChildRunner())
        {
            var script = _folder.Script("stay", $"echo $$ > {pid}.new; mv {pid}.new {pid}; sleep 600");
            runner.Run(Spec(script, 60_000), _ => { });
            while (!File.Exists(pid)) await Task.Delay(10);
        }

        Assert.True(Polling.IsGone((await File.ReadAllTextAsync(pid)).Trim()));
    }

    /// <summary>
    /// As with an agent that sleeps on a lost file server, where no signal arrives. The script ends by itself
    /// in two minutes, so that a runner that waits for its exit is caught, and not waited for.
    /// </summary>
    [Fact]
    public async Task What_cannot_be_killed_is_answered_and_reaped_once_it_ends()
    {
        using var runner = new ChildRunner(notes: new ChildNotes(_folder.Path), signal: (_, _) => 0) { Time = _time };
        var (spec, pid, end) = Unkillable(timeout: 100);
        var result = await TimeOutAsync(runner, spec, pid, graces: 2);
        Assert.Equal((ChildEnd.TimedOut, "asleep\n"), (result.End, result.Output));
        var process = (await File.ReadAllTextAsync(pid)).Trim();
        Assert.False(Polling.IsGone(process));
        await File.WriteAllTextAsync(end, "");
        while (Directory.Exists($"/proc/{process}")) await Task.Delay(10);
    }

    [Fact]
    public async Task Disposing_answers_and_leaves_what_cannot_be_killed()
    {
        var (spec, pid, end) = Unkillable(timeout: 60_000);
        var ends = new List<ChildEnd>();
        using (var runner = new ChildRunner(signal: (_, _) => 0))
        {
            runner.Run(spec, result => ends.Add(result.End));
            while (!File.Exists(pid)) await Task.Delay(10);
        }

        Assert.Equal([ChildEnd.TimedOut], ends);
        Assert.False(Polling.IsGone((await File.ReadAllTextAsync(pid)).Trim()));
        await File.WriteAllTextAsync(end, "");
    }

    private (ChildSpec Spec, string Pid, string End) Unkillable(int timeout)
    {
        var (pid, end) = (_folder.At("pid"), _folder.At("end"));
        var script = $"echo asleep; echo $$ > {pid}.new; mv {pid}.new {pid}; "
            + $"i=0; while [ ! -e {end} ] && [ $i -lt 1200 ]; do sleep 0.1; i=$((i + 1)); done";
        return (Spec(_folder.Script("stuck", script), timeout), pid, end);
    }

    private static ChildSpec Spec(string path, int timeout, string input = "", string argument = "") =>
        new(path, [argument], ["PATH=/usr/bin:/bin", "NAME=value"], input, TimeSpan.FromMilliseconds(timeout), false);

    private Task<ChildResult> Run(string body, int timeout = 20_000, string input = "", string argument = "") =>
        _runner.RunAsync(Spec(_folder.Script("script", body), timeout, input, argument)).WaitAsync(Polling.Limit);

    private Task<ChildResult> TimeOutAfter(string preparation, int graces)
    {
        var ready = _folder.At("ready");
        var script = _folder.Script("script", $"{preparation}; sleep 600 & : > {ready}; wait");
        return TimeOutAsync(_runner, Spec(script, 100), ready, graces);
    }

    /// <summary>Lets the timeout and some graces pass, once the child has made the file.</summary>
    private async Task<ChildResult> TimeOutAsync(ChildRunner runner, ChildSpec spec, string file, int graces)
    {
        var running = runner.RunAsync(spec);
        await Polling.UntilAsync(() => File.Exists(file), "the child is prepared");
        foreach (var span in Enumerable.Repeat(RunningChild.Grace, graces).Prepend(spec.Timeout))
        {
            // The runner has one thread, so it has looked at the clock when another child has come and gone.
            await runner.RunAsync(Spec("/bin/true", 1));
            _time.Advance(span);
            await runner.RunAsync(Spec("/bin/true", 1));
        }

        return await running.WaitAsync(Polling.Limit);
    }

    private async Task<(ChildEnd End, int Code)> EndOf(string body)
    {
        var result = await Run(body);
        return (result.End, result.Code);
    }
}
