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
        _local.Node.Pump.PostAsked(new OperatorCommand(OperatorAction.Leave, _local.Node.Self, 0));
        Assert.NotEqual(0, await first.EndAsync(120));
        Assert.True(File.Exists(_folder.At("cleaned")));
    }

    [Fact]
    public async Task A_background_job_ends_before_the_lock_is_released()
    {
        using var ran = Start("lock", "--", "sh", "-c", "sleep 600 & echo $! > left; exit 3");
        Assert.Equal(3, await ran.EndAsync(120));
        Assert.True(Polling.IsGone(Read("left")));
    }

    [Fact]
    public async Task A_daemon_outlives_a_command_that_exits_by_itself()
    {
        var script = $"exec > /dev/null 2>&1\nsleep 600 & echo $! > left\n{Daemon}";
        using var ran = Start("lock", "--", "sh", "-c", script);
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
        using var missing = Start("lock", "--", "plain");
        Assert.Equal((0, "sh\ncaught\n"), (await ran.EndAsync(120), ran.Output));
        Assert.Equal((0, "caught\n"), (await plain.EndAsync(120), plain.Output));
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
            Launch.Find("python3"), new DirectoryInfo(_folder.Path),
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
