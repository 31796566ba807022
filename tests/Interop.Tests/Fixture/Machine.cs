using System.Collections.Concurrent;

namespace Ocf.Tests;

/// <summary>
/// Namespaces that behave as a machine. Its changes of <c>/etc</c>, <c>/usr/sbin</c>, <c>/var/lib</c> and
/// <c>/var/log</c> are its own and outlast a power cut. It has its own <c>/run</c> and <c>/dev/shm</c>.
/// </summary>
public sealed class Machine
{
    private readonly Machines _network;
    private readonly ConcurrentQueue<TestProcess> _started = [];
    private TestProcess _power;

    internal Machine(Machines network, int number)
    {
        (_network, Number) = (network, number);
        _power = Boot();
    }

    public int Number { get; }

    public string Name => $"n{Number}";

    public string Address => $"10.78.0.{Number}";

    public bool IsOn => !_power.HasExited;

    internal IEnumerable<TestProcess> Started => _started;

    /// <summary>Runs a command as root in the shared folder, asserts its exit code, and returns its output.</summary>
    public string Run(string command, int exitCode = 0) => Launch(command).Finish(exitCode);

    public (int ExitCode, string Output) Try(string command)
    {
        var process = Launch(command);
        process.CloseInput();
        return (process.AwaitExit(), process.Output);
    }

    /// <summary>Repeats a command until it succeeds with an output that contains the text.</summary>
    public string Await(string command, string part = "")
    {
        (int ExitCode, string Output) last = (0, "");
        BlockingWait.Until(
            () => (last = Try(command)).ExitCode == 0 && last.Output.Contains(part, StringComparison.Ordinal),
            () => $"{Name}$ {command}\nwanted '{part}', found exit code {last.ExitCode}:\n{last.Output}");
        return last.Output;
    }

    /// <summary>The process ends with the machine at the latest. A test that fails shows its output.</summary>
    public TestProcess Start(string command)
    {
        var process = Launch(command);
        _started.Enqueue(process);
        return process;
    }

    public void WriteFile(string path, string text)
    {
        var writer = Launch($"cat > '{path}'");
        writer.WriteLine(text);
        writer.Finish();
    }

    public void PowerOff()
    {
        _power.CloseInput();
        AwaitOff();
    }

    public void AwaitOff() => _power.AwaitExit();

    /// <summary>Starts no daemon.</summary>
    public void PowerOn()
    {
        Assert.False(IsOn, $"{Name} is on already");
        _power = Boot();
    }

    /// <summary>The lock tells the fence agent that the machine is on. unshare outlives all its processes.</summary>
    private TestProcess Boot()
    {
        var power = _network.OnSwitch($"""
            umask 022
            exec 3> {_network.Folder}/power/{Name}.on 4< /proc/self/ns/net
            flock 3
            exec unshare --net --mount --pid --uts --ipc --kill-child --mount-proc \
                '{Installed.Beside("boot.sh")}' {_network.Folder} {Number}
            """);
        power.AwaitLine(line => line == "up");
        return power;
    }

    private TestProcess Launch(string command)
    {
        Assert.True(IsOn, $"{Name} is off: {command}");
        // A shell forks in place of nsenter, which would stop with a frozen child and then never reap it.
        string[] launcher =
        [
            "nsenter", $"--target={_power.Id}", "--net", "--mount", "--uts", "--ipc", "--no-fork",
            $"--pid=/proc/{_power.Id}/ns/pid_for_children", "sh", "-c", "umask 022; (\"$@\"); exit $?", "sh",
            "setsid", "env", "--ignore-environment", $"--chdir={_network.Folder}", "HOME=/run", "LANG=C.UTF-8",
            $"PATH={Installed.Prefix}/bin:/usr/sbin:/usr/bin:/sbin:/bin", $"PREFIX={Installed.Prefix}",
            $"DOTNET_ROOT={Environment.GetEnvironmentVariable("DOTNET_ROOT")}",
        ];
        return new TestProcess(Name, launcher, command);
    }
}
