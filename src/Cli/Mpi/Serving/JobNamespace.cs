using System.Diagnostics;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>
/// A job's proxy, as process 1 of a PID namespace. When it ends the kernel kills all else there, even daemons, and
/// frees their System V memory. The ranks of a node share the namespace, because MPICH maps memory through /proc.
/// </summary>
internal sealed class JobNamespace(Process unshare) : IDisposable
{
    /// <summary>Unmounts must propagate, or the job would keep a resource's file system mounted.</summary>
    private static readonly string[] Unshare =
        ["unshare", "--pid", "--ipc", "--kill-child", "--mount-proc", "--propagation=slave"];

    /// <summary>Whether the root mount has a peer group, or receives from one.</summary>
    public static bool SeesUnmounts => File.ReadLines("/proc/self/mountinfo")
        .Any(line => line.Split(' ')[4] == "/" && (line.Contains(" shared:") || line.Contains(" master:")));

    /// <summary>Fails if no job could start on this machine.</summary>
    public static void Check(RankUser user)
    {
        if (Libc.EffectiveUser() != 0)
            throw new CommandFailure(ExitCode.Unavailable, $"only root can start ranks as {user.Name}; use sudo");
        using var trial = Enter([.. user.Wrapper, "env", "-S", "true"]);
        trial.WaitForExit();
        if (trial.ExitCode != 0)
            throw new CommandFailure(
                ExitCode.Unavailable, "ranks need util-linux, GNU coreutils, and the right to create namespaces");
    }

    /// <summary>The proxy's input stays open, so that it learns of the launcher's death.</summary>
    public static JobNamespace Start(string[] proxy, MpiJob job)
    {
        var process = Enter(proxy);
        _ = process.StandardInput.WriteLineAsync(job.ToJson()); // If that fails, the runner reports a timeout.
        return new JobNamespace(process);
    }

    public void Dispose()
    {
        unshare.Kill();
        unshare.StandardInput.BaseStream.Dispose();
        unshare.Dispose();
    }

    private static Process Enter(string[] command) =>
        Process.Start(new ProcessStartInfo("/usr/bin/env", [.. Unshare, .. command]) { RedirectStandardInput = true })
        ?? throw new InvalidOperationException("no process was started");
}
