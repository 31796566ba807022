using System.Text;
using Ocf.Real;

namespace Ocf.Mpi;

/// <summary>
/// A job's proxy, as process 1 of a PID namespace. When it ends the kernel kills all else there, even daemons, and
/// frees their System V memory. The ranks of a node share the namespace, because MPICH maps memory through /proc.
/// </summary>
internal sealed class JobNamespace(ChildProcess unshare, Stream input) : IDisposable
{
    /// <summary>Unmounts must propagate, or the job would keep a resource's file system mounted.</summary>
    private static readonly string[] Unshare =
        ["/usr/bin/env", "unshare", "--pid", "--ipc", "--kill-child", "--mount-proc", "--propagation=slave"];

    /// <summary>Whether the root mount has a peer group, or receives from one.</summary>
    public static bool SeesUnmounts => File.ReadLines("/proc/self/mountinfo")
        .Any(line => line.Split(' ')[4] == "/" && (line.Contains(" shared:") || line.Contains(" master:")));

    /// <summary>Fails if no job could start on this machine.</summary>
    public static void Check(RankUser user)
    {
        if (Libc.EffectiveUser() != 0)
            throw new CommandFailure(ExitCode.Unavailable, $"only root can start ranks as {user.Name}; use sudo");
        if (ChildProcess.Run([.. Unshare, .. user.Wrapper, "env", "-S", "true"]) != 0)
            throw new CommandFailure(
                ExitCode.Unavailable, "ranks need util-linux, GNU coreutils, and the right to create namespaces");
    }

    /// <summary>The proxy's input stays open, so that it learns of the launcher's death.</summary>
    public static JobNamespace Start(string[] proxy, MpiJob job)
    {
        var process = ChildProcess.WithInput(Launch.Of([.. Unshare, .. proxy]), out var input);
        // If that fails, the runner reports a timeout.
        _ = input.WriteAsync(Encoding.UTF8.GetBytes(job.ToJson() + "\n")).AsTask();
        return new JobNamespace(process, input);
    }

    public void Dispose()
    {
        unshare.Kill();
        input.Dispose();
    }
}
