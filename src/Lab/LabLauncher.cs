using System.Runtime.InteropServices;
using Ocf.Real;

namespace Ocf.Lab;

/// <summary>
/// Starts a lab by running the testbed program in new process, network and mount namespaces. The program is process 1
/// there, so however it ends, the kernel kills every node and removes every link, rule and mount.
/// </summary>
public static class LabLauncher
{
    private static readonly (string Tool, string Package)[] RequiredTools =
    [
        ("/usr/bin/unshare", "util-linux"), ("/usr/bin/setpriv", "util-linux"),
        ("/usr/bin/nsenter", "util-linux"), ("/usr/bin/perl", "perl-base"), ("/usr/sbin/ip", "iproute2"),
        ("/usr/sbin/nft", "nftables"), ("/usr/lib/ocf/resource.d/heartbeat/Dummy", "resource-agents"),
    ];

    /// <summary>Returns what this machine lacks for a lab and how to fix that, or null if it lacks nothing.</summary>
    public static string? Missing()
    {
        if (!OperatingSystem.IsLinux()) return "a lab needs Linux: its nodes live in namespaces";
        if (Libc.EffectiveUser() != 0) return "a lab makes network and process namespaces: run it as root (sudo)";
        foreach (var (tool, package) in RequiredTools)
            if (!File.Exists(tool))
                return $"{tool} is missing; install it with: apt-get install {package}";
        return null;
    }

    /// <summary>Runs the testbed program with these arguments inside the namespaces. Returns its exit code.</summary>
    /// <param name="arguments">The program's arguments. The lab's folder is appended to them.</param>
    /// <param name="logs">A folder for the logs of the nodes; null to keep none.</param>
    public static async Task<int> RunAsync(IReadOnlyList<string> arguments, string? logs = null)
    {
        LabFolder.Clean();
        using var folder = LabFolder.Create();
        // The arguments of setpriv, which makes the kernel kill the lab if this process dies, and then runs unshare.
        string[] setprivArguments =
        [
            "--pdeathsig", "KILL", "/usr/bin/unshare", "--net", "--pid", "--mount", "--ipc", "--fork",
            "--kill-child=SIGKILL", "--mount-proc", "--propagation", "private", InstalledPrograms.Testbed,
            .. arguments, folder.Location,
        ];
        var processId = 0;
        using var terminate =
            PosixSignalRegistration.Create(PosixSignal.SIGTERM, context => KillLab(context, processId));
        using var interrupt =
            PosixSignalRegistration.Create(PosixSignal.SIGINT, context => KillLab(context, processId));

        // Spawn and wait on a dedicated thread, because the kernel kills the child when the thread that created it
        // ends.
        var ended = new TaskCompletionSource<int>(TaskCreationOptions.RunContinuationsAsynchronously);
        var thread = new Thread(() =>
        {
            // A negative result is an errno.
            processId = Spawn.StartDetached(CreateLaunch(setprivArguments), descriptors: [0, 1, 2]);
            ended.SetResult(processId < 0 ? processId : WaitForExitCode(processId));
        });
        thread.Start();
        var code = await ended.Task.ConfigureAwait(false);
        if (code < 0) throw new IOException($"setpriv: {Marshal.GetPInvokeErrorMessage(-code)}");
        if (logs is not null) folder.CopyLogs(logs);
        return code;
    }

    private static Launch CreateLaunch(string[] setprivArguments)
    {
        var environment = new List<string> { "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin" };
        foreach (var name in (ReadOnlySpan<string>)["DOTNET_ROOT", "TERM", "NO_COLOR", "HOME", "OCF_COMMAND"])
            if (Environment.GetEnvironmentVariable(name) is { } value)
                environment.Add($"{name}={value}");
        return new Launch("/usr/bin/setpriv", setprivArguments, environment);
    }

    /// <summary>
    /// Kills the lab on a signal. The lab has its own session, so Ctrl-C reaches only this process. Killing the process
    /// that created the namespaces kills process 1 inside them, and so everything else.
    /// </summary>
    private static void KillLab(PosixSignalContext context, int processId)
    {
        context.Cancel = true;
        if (processId > 0) _ = Libc.Signal(processId, Libc.Kill);
    }

    private static int WaitForExitCode(int processId)
    {
        var status = ChildProcess.Reap(processId).Status;
        // Decode the wait status: the low seven bits are the fatal signal, if any, and the next byte the exit code.
        const int interrupted = 130;
        var wasKilled = (status & 0x7f) != 0;
        return wasKilled ? interrupted : (status >> 8) & 0xff;
    }
}
