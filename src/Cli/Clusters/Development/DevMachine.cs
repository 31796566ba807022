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
    private int _nodePid, _monitorPid;

    /// <summary>Runs until its standard input ends, which it also does if the parent is killed.</summary>
    public int Run()
    {
        if (!Libc.AdoptOrphans())
            throw new CommandFailure(ExitCode.Unavailable, $"prctl: {Marshal.GetLastPInvokeErrorMessage()}");
        using var signals = new EndSignals();
        var interval = (int)MachineFolder.PollInterval.TotalMilliseconds;
        try
        {
            // The poll of standard input (descriptor 0) both paces the loop and detects the end of the input.
            while (!signals.Token.IsCancellationRequested
                && Libc.Poll([new() { RequestedEvents = Libc.Readable }], count: 1, interval) <= 0)
            {
                ReapAndCheckForChildren();
                HandleRequest("off", PowerOff);
                HandleRequest("on", PowerOn);
            }

            // Stop the node gracefully, because only a resource's agent can undo side effects such as a mount.
            if (_nodePid != 0) Libc.Signal(_nodePid, Libc.Terminate);
            var clock = Stopwatch.StartNew();
            while (_nodePid != 0 && clock.Elapsed < StopTimeout)
            {
                Thread.Sleep(interval);
                ReapAndCheckForChildren();
            }
        }
        finally
        {
            PowerOff();
        }

        return ExitCode.Success;
    }

    /// <summary>Carries out a power request if its file exists, and deletes the file to acknowledge it.</summary>
    private void HandleRequest(string request, Action action)
    {
        if (!File.Exists(folder.PathOf(request))) return;
        action();
        terminal.Error.WriteLine($"{folder.Name}: power {request}");
        File.Delete(folder.PathOf(request));
    }

    private void PowerOn()
    {
        Directory.CreateDirectory(folder.RunFolder);
        // Resource agents keep their volatile files in these folders, which a power-off removes.
        Environment.SetEnvironmentVariable("HA_RSCTMP", folder.RunFolder);
        Environment.SetEnvironmentVariable("HA_VARRUN", folder.RunFolder);
        // Keep the node from notifying a systemd that has started this process.
        Environment.SetEnvironmentVariable("NOTIFY_SOCKET", null);
        if (_nodePid == 0)
            _nodePid = Start(
                folder.Log, folder.PidFile, "node", "run", "--no-realtime", "--config", folder.Config,
                "--node", folder.Name, "--data", folder.PathOf("data"), "--socket", folder.Socket,
                "--fence-agents", folder.ClusterFolder, "--agents", AgentHost.StandardRoot);
        // Pick a free port, so that several clusters can run. Reuse it after a reboot, so that an open page keeps
        // working.
        if (_monitorPid == 0 && hasMonitor)
            _monitorPid = Start(
                folder.MonitorLog, folder.MonitorPidFile, "monitor", "--socket", folder.Socket,
                "--state-dir", folder.PathOf("monitor"), "--listen", folder.MonitorAddress ?? "127.0.0.1:0");
    }

    /// <summary>Starts <c>ocf</c> with its output appended to a log, and stores and returns its process id.</summary>
    private static int Start(string log, string pidFile, params string[] command)
    {
        // The shell redirects its output to $0, which is the log, and replaces itself with the remaining arguments.
        string[] arguments =
            ["-c", """exec "$@" < /dev/null >> "$0" 2>&1""", log, .. ProcessImage.SelfCommand, .. command];
        // The shell inherits standard input, output and error: descriptors 0, 1 and 2.
        var pid = Spawn.StartDetached(Launch.ForCommand(["/bin/sh", .. arguments]), 0, 1, 2);
        // A negative result is the negated error number.
        if (pid < 0)
            throw new CommandFailure(ExitCode.Unavailable, $"/bin/sh: {Marshal.GetPInvokeErrorMessage(-pid)}");
        File.WriteAllText(pidFile, $"{pid}\n");
        return pid;
    }

    /// <summary>
    /// Kills all processes of the machine, and removes its volatile files. Only children are signalled, because their
    /// ids cannot be reused before this thread has reaped them.
    /// </summary>
    private void PowerOff()
    {
        // Kill the monitor first, because a machine without power could not report that its node has ended.
        if (_monitorPid != 0) Libc.Signal(_monitorPid, Libc.Kill);
        if (_nodePid != 0) Libc.Signal(_nodePid, Libc.Kill);
        _nodePid = 0;

        // The children of a killed process become children of this one, so repeat until none is left.
        while (ReapAndCheckForChildren())
        {
            foreach (var procFolder in Directory.EnumerateDirectories("/proc"))
                if (int.TryParse(Path.GetFileName(procFolder), out var id) && IsChild(procFolder))
                    Libc.Signal(id, Libc.Kill);
            Thread.Sleep(1);
        }

        // Without the run folder, the machine was already off.
        if (!Directory.Exists(folder.RunFolder)) return;
        ForgetNode();
        // Delete the stored boot id. The kernel's boot id does not change here, so the node would otherwise mistake the
        // power cycle for a restart of its process.
        var bootIdFile = folder.PathOf("data/agents/boot");
        if (File.Exists(bootIdFile)) File.Delete(bootIdFile);
        File.Delete(BootNotesFile.GetPath(folder.Socket));
        Directory.Delete(folder.RunFolder, recursive: true);
    }

    /// <summary>Reaps all children that have exited, and returns whether any child is still running.</summary>
    private bool ReapAndCheckForChildren()
    {
        while (true)
        {
            // The result is a process id, 0 if all children are still running, or negative if there are none.
            var pid = Libc.Wait(process: -1, out var status, Libc.WaitNoHang);
            if (pid <= 0) return pid == 0;
            if (pid == _monitorPid) ForgetMonitor();
            if (pid != _nodePid) continue;
            ForgetNode();
            terminal.Error.WriteLine($"{folder.Name}: the node has {(status == 0 ? "stopped" : "died")}");
        }
    }

    private void ForgetMonitor()
    {
        _monitorPid = 0;
        if (File.Exists(folder.MonitorPidFile)) File.Delete(folder.MonitorPidFile);
    }

    private void ForgetNode()
    {
        _nodePid = 0;
        File.Delete(folder.Socket);
        File.Delete(folder.PidFile);
    }

    private static bool IsChild(string procFolder)
    {
        try
        {
            // The format is "pid (name) state ppid ...", and the name may contain spaces and parentheses.
            var fields = File.ReadAllText($"{procFolder}/stat").Split(')')[^1].Split(' ');
            return fields is [_, _, var parent, ..] && parent == $"{Environment.ProcessId}";
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
