using Ocf.Client;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>How <c>ocf lock run</c> and <c>ocf election run</c> find their commands, and end them.</summary>
public sealed class HeldProgramTests : IDisposable
{
    private readonly LocalNode _local = new LocalNode().Start();
    private readonly TemporaryFolder _folder = new();

    public void Dispose()
    {
        _local.Dispose();
        _folder.Dispose();
    }

    /// <summary>A daemon: it has left the session, has lost its parent, and ignores SIGTERM.</summary>
    private string Daemon => $"""
        (setsid sh -c 'trap "" TERM; echo $$ > daemon; while [ -e {_folder.Path} ]; do sleep 0.2; done' &)
        until [ -s daemon ]; do sleep 0.1; done
        """;

    [Theory]
    [InlineData("lock")]
    [InlineData("election")]
    public async Task The_tree_has_ended_before_the_next_holder_of_a_killed_ocf_runs(string kind)
    {
        using var first = await HoldAsync(kind, Daemon);
        first.Kill();
        var cluster = new Cluster(_local.Socket);
        await using IAsyncDisposable next = kind == "lock"
            ? await cluster.Locks.AcquireAsync("x").WaitAsync(Polling.Limit)
            : await cluster.LeadAsync("x").WaitAsync(Polling.Limit);
        Assert.True(Polling.IsGone(Read("daemon")));
    }

    [Fact]
    public async Task The_tree_ends_with_a_lost_lock()
    {
        using var first = await HoldAsync("lock", Daemon);
        _local.Crash();
        Assert.NotEqual(0, await first.EndAsync(120));
        Assert.True(Polling.IsGone(Read("daemon")));
        Assert.Contains("the lock 'x' was lost", first.Error);
    }

    [Fact]
    public async Task The_tree_ends_with_a_killed_guard()
    {
        using var first = await HoldAsync("lock", $"{Daemon}\necho $PPID > guard");
        Signals.Send("KILL", Read("guard"));
        await Polling.UntilGoneAsync(Read("daemon"));
    }

    [Fact]
    public async Task The_tree_ends_with_the_lease_of_a_stopped_ocf()
    {
        using var first = await HoldAsync("election", Daemon, "--lease", "3");
        Signals.Send("STOP", $"{first.Id}");
        await Polling.UntilGoneAsync(Read("daemon"));
    }

    [Fact]
    public async Task A_terminated_ocf_lets_its_command_clean_up()
    {
        using var first = await HoldAsync("lock", "trap 'sleep 0.3; exit 9' TERM");
        Signals.Send("TERM", $"{first.Id}");
        Assert.Equal(9, await first.EndAsync(120));
    }

    [Fact]
    public async Task A_node_leaves_only_when_the_command_has_ended()
    {
        using var first = await HoldAsync("lock", "trap 'sleep 0.3; : > cleaned; exit' TERM");
        _local.Node.Pump.PostClientRequest(new OperatorCommand(OperatorAction.Leave, _local.Node.Self, 0));
        Assert.NotEqual(0, await first.EndAsync(120));
        Assert.True(File.Exists(_folder.At("cleaned")));
    }

    [Theory]
    [InlineData("1", 3, 3)]
    [InlineData("1", 0, 112)]
    [InlineData("0", 0, 0)]
    public async Task A_job_is_ended_after_its_timeout_and_reported(string seconds, int own, int expected)
    {
        var script = $"sleep 600 & echo $! > left; exit {own}";
        using var ran = Start("lock", "--job-timeout", seconds, "--", "sh", "-c", script);
        Assert.Equal(expected, await ran.EndAsync(120));
        Assert.True(Polling.IsGone(Read("left")));
        Assert.Contains("sh left jobs that had to be ended", ran.Error);
    }

    [Fact]
    public async Task The_lock_is_kept_while_a_job_finishes_the_output_of_its_script()
    {
        using var ran = Start("lock", "--", "bash", "-c", "exec > >(sleep 1; cat > copy); echo whole; : > ready");
        await Polling.UntilAsync(() => File.Exists(_folder.At("ready")), "the command runs");
        await using var next = await new Cluster(_local.Socket).Locks.AcquireAsync("x").WaitAsync(Polling.Limit);
        Assert.Equal(("whole", 0, ""), (Read("copy"), await ran.EndAsync(120), ran.Error));
    }

    [Fact]
    public async Task A_job_that_is_awaited_ends_with_a_lost_lock()
    {
        using var first = await HoldAsync(
            "lock", "sleep 600 & echo $! > left; echo $$ > script; : > ready; exit", "--job-timeout", "600");
        await Polling.UntilGoneAsync(Read("script"));
        _local.Crash();
        Assert.Equal(102, await first.EndAsync(120));
        Assert.True(Polling.IsGone(Read("left")));
    }

    [Fact]
    public async Task A_job_runs_on_if_that_is_asked_for()
    {
        const string script = "exec > left 2>&1; while [ -e left ]; do sleep 0.2; done & echo $!";
        using var ran = Start("election", "--keep-jobs", "--", "sh", "-c", script);
        using var both = Start("lock", "--keep-jobs", "--job-timeout", "1", "--", "true");
        Assert.Equal((0, 64), (await ran.EndAsync(120), await both.EndAsync(120)));
        Assert.False(Polling.IsGone(Read("left")));
    }

    [Fact]
    public async Task A_command_may_ask_for_time_to_clean_up_after_a_loss()
    {
        using var first = await HoldAsync("lock", "trap 'sleep 0.5; : > cleaned; exit' TERM", "--kill-after", "100");
        _local.Crash();
        Assert.Equal(102, await first.EndAsync(120));
        Assert.True(File.Exists(_folder.At("cleaned")));
    }

    [Fact]
    public async Task A_daemon_outlives_a_command_that_exits_by_itself()
    {
        var script = $"exec > /dev/null 2>&1\nsleep 600 & echo $! > left\n{Daemon}";
        using var ran = Start("lock", "--job-timeout", "0", "--", "sh", "-c", script);
        Assert.Equal(0, await ran.EndAsync(120));
        await using var next = await new Cluster(_local.Socket).Locks.AcquireAsync("x").WaitAsync(Polling.Limit);
        Assert.Equal((true, false), (Polling.IsGone(Read("left")), Polling.IsGone(Read("daemon"))));
    }

    [Fact]
    public async Task A_command_is_found_and_started_as_by_a_shell()
    {
        _folder.Script("sh", "echo the file in the working directory");
        Executable.Write(_folder.At("plain"), "trap 'echo caught' PIPE; kill -PIPE $$");
        using var ran = Start("lock", "--", "sh", "-c", "echo $0; exec ./plain");
        using var plain = Start("election", "--", "./plain");
        using var bare = Start("lock", "--", "plain");
        Assert.Equal((0, "sh\ncaught\n"), (await ran.EndAsync(120), ran.Output));
        Assert.Equal((0, "caught\n"), (await plain.EndAsync(120), plain.Output));
        Assert.Equal((0, "caught\n"), (await bare.EndAsync(120), bare.Output));
        File.SetUnixFileMode(_folder.Path, File.GetUnixFileMode(_folder.Path) | UnixFileMode.OtherWrite);
        using var missing = Start("lock", "--", "plain");
        Assert.Equal(64, await missing.EndAsync(120));
        Assert.Contains("plain cannot be run: it is not in PATH", missing.Error);
    }

    [Fact]
    [Needs(Need.Python)]
    public async Task A_command_has_the_terminal_and_may_go_on_after_Ctrl_C()
    {
        const string typist = """
            import os, pty, sys
            pid, terminal = pty.fork()
            if pid == 0: os.execv(sys.argv[1], sys.argv[1:])
            said = b''
            for awaited, keys in (b'ready', b'\x03'), (b'interrupted', b'4\n'):
                while awaited not in said: said += os.read(terminal, 100)
                os.write(terminal, keys)
            sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))
            """;
        const string command = "trap 'stop=1' INT; echo ready; until [ $stop ]; do sleep 0.1; done; sleep 0.3; "
            + "echo interrupted; read code < /dev/tty; exit $code";
        using var ran = new OcfProgram(
            Launch.FindExecutable("python3"), new DirectoryInfo(_folder.Path),
            "-c", typist, OcfProgram.Tested, "lock", "run", "x", "--socket", _local.Socket, "--", "sh", "-c", command);
        Assert.Equal(4, await ran.EndAsync(120));
    }

    private string Read(string file) => File.ReadAllText(_folder.At(file)).Trim();

    private OcfProgram Start(string kind, params string[] rest) =>
        new(new DirectoryInfo(_folder.Path), [kind, "run", "x", "--socket", _local.Socket, .. rest]);

    private async Task<OcfProgram> HoldAsync(string kind, string preparation, params string[] options)
    {
        var script = $"{preparation}\n: > ready; while [ -e ready ]; do sleep 0.2; done";
        var program = Start(kind, [.. options, "--", "sh", "-c", script]);
        await Polling.UntilAsync(() => File.Exists(_folder.At("ready")), "the command runs");
        return program;
    }
}
