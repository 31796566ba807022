using System.Diagnostics;
using System.Runtime.InteropServices;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>
/// A process that emulates one machine of a development cluster, and its power switch. It adopts all orphaned
/// descendants, so that a power-off can kill the node and all daemons that its agents started, without root.
/// </summary>
internal sealed class DevMachine(MachineFolder folder, bool hasMonitor, Terminal terminal)
{
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(10);

    // Process ids; zero while the process is not running.
    private int _node, _monitor;

    /// <summary>Runs until its standard input ends, which it also does if the parent is killed.</summary>
    public int Run()
    {
        if (!Libc.AdoptOrphans())
            throw new CommandFailure(ExitCode.Unavailable, $"prctl: {Marshal.GetLastPInvokeErrorMessage()}");
        using var end = new EndSignals();
        var interval = (int)MachineFolder.PollInterval.TotalMilliseconds;
        try
        {
            // The poll of standard input (descriptor 0) both paces the loop and detects the end of the input.
            while (!end.Token.IsCancellationRequested
                && Libc.Poll([new() { Wanted = Libc.Readable }], count: 1, interval) <= 0)
            {
                Reap();
                Serve("off", PowerOff);
                Serve("on", PowerOn);
            }

            // Stop the node gracefully, because only a resource's agent can undo side effects such as a mount.
            if (_node != 0) Libc.Signal(_node, Libc.Terminate);
            var clock = Stopwatch.StartNew();
            while (_node != 0 && clock.Elapsed < StopTimeout)
            {
                Thread.Sleep(interval);
                Reap();
            }
        }
        finally
        {
            PowerOff();
        }

        return ExitCode.Success;
    }

    /// <summary>Carries out a power request if its file exists, and deletes the file to acknowledge it.</summary>
    private void Serve(string request, Action serve)
    {
        if (!File.Exists(folder.At(request))) return;
        serve();
        terminal.Error.WriteLine($"{folder.Name}: power {request}");
        File.Delete(folder.At(request));
    }

    private void PowerOn()
    {
        Directory.CreateDirectory(folder.Run);
        Environment.SetEnvironmentVariable("HA_RSCTMP", folder.Run);
        Environment.SetEnvironmentVariable("HA_VARRUN", folder.Run);
        Environment.SetEnvironmentVariable("NOTIFY_SOCKET", null);
        if (_node == 0)
            _node = Start(
                folder.Log, folder.ProcessId, "node", "run", "--no-realtime", "--config", folder.Config,
                "--node", folder.Name, "--data", folder.At("data"), "--socket", folder.Socket,
                "--fence-agents", folder.Cluster, "--agents", AgentHost.StandardRoot);
        // Pick a free port, so that several clusters can run. Reuse it after a reboot, so that an open page keeps
        // working.
        if (_monitor == 0 && hasMonitor)
            _monitor = Start(
                folder.MonitorLog, folder.MonitorProcessId, "monitor", "--socket", folder.Socket,
                "--state-dir", folder.At("monitor"), "--listen", folder.MonitorAddress ?? "127.0.0.1:0");
    }

    /// <summary>Starts <c>ocf</c> with its output appended to a log, and stores and returns its process id.</summary>
    private static int Start(string log, string idFile, params string[] command)
    {
        string[] arguments = ["-c", """exec "$@" < /dev/null >> "$0" 2>&1""", log, .. ProcessImage.Program, .. command];
        var started = Spawn.Detached(Launch.Of(["/bin/sh", .. arguments]), 0, 1, 2);
        // A negative result is the negated error number.
        if (started < 0)
            throw new CommandFailure(ExitCode.Unavailable, $"/bin/sh: {Marshal.GetPInvokeErrorMessage(-started)}");
        File.WriteAllText(idFile, $"{started}\n");
        return started;
    }

    /// <summary>
    /// Kills all processes of the machine, and removes its volatile files. Only children are signalled, because their
    /// ids cannot be reused before this thread has reaped them.
    /// </summary>
    private void PowerOff()
    {
        // Kill the monitor first, because a machine without power could not report that its node has ended.
        if (_monitor != 0) Libc.Signal(_monitor, Libc.Kill);
        if (_node != 0) Libc.Signal(_node, Libc.Kill);
        _node = 0;

        // The children of a killed process become children of this one, so repeat until none is left.
        while (Reap())
        {
            foreach (var process in Directory.EnumerateDirectories("/proc"))
                if (int.TryParse(Path.GetFileName(process), out var id) && IsChild(process))
                    Libc.Signal(id, Libc.Kill);
            Thread.Sleep(1);
        }

        if (!Directory.Exists(folder.Run)) return;
        ForgetNode();
        // Forget the boot id. The kernel's does not change, so the node would mistake the power cycle for a process
        // restart.
        var boot = folder.At("data/agents/boot");
        if (File.Exists(boot)) File.Delete(boot);
        File.Delete(BootNotesFile.PathOf(folder.Socket));
        Directory.Delete(folder.Run, recursive: true);
    }

    /// <summary>Reaps all children that have exited, and returns whether any child is still running.</summary>
    private bool Reap()
    {
        while (true)
        {
            // The result is a process id, 0 if all children are still running, or negative if there are none.
            var ended = Libc.Wait(process: -1, out var status, Libc.WaitNoHang);
            if (ended <= 0) return ended == 0;
            if (ended == _monitor) ForgetMonitor();
            if (ended != _node) continue;
            ForgetNode();
            terminal.Error.WriteLine($"{folder.Name}: the node has {(status == 0 ? "stopped" : "died")}");
        }
    }

    private void ForgetMonitor()
    {
        _monitor = 0;
        if (File.Exists(folder.MonitorProcessId)) File.Delete(folder.MonitorProcessId);
    }

    private void ForgetNode()
    {
        _node = 0;
        File.Delete(folder.Socket);
        File.Delete(folder.ProcessId);
    }

    private static bool IsChild(string process)
    {
        try
        {
            // The format is "pid (name) state ppid ...", and the name may contain spaces and parentheses.
            var fields = File.ReadAllText($"{process}/stat").Split(')')[^1].Split(' ');
            return fields is [_, _, var parent, ..] && parent == $"{Environment.ProcessId}";
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
