using System.Text;
using Ocf.Real;

namespace Ocf.Mpi;

/// <summary>
/// Runs the proxy of an MPI job as process 1 of a new PID namespace. The proxy is the process that starts the job's
/// ranks (its worker processes) on this node. When the proxy ends, the kernel kills everything else in the namespace,
/// even daemons, and frees their System V memory. The ranks on a node share the namespace, because the MPI library
/// MPICH maps their memory through /proc.
/// </summary>
internal sealed class JobNamespace(ChildProcess unshare, Stream input) : IDisposable
{
    /// <summary>
    /// The command that creates the namespaces. Unmounts must propagate into them, or the job would keep a resource's
    /// file system mounted.
    /// </summary>
    private static readonly string[] UnshareCommand =
        ["/usr/bin/env", "unshare", "--pid", "--ipc", "--kill-child", "--mount-proc", "--propagation=slave"];

    /// <summary>
    /// Whether unmounts propagate into a job's namespace, which needs the root mount to be shared or a slave.
    /// </summary>
    public static bool SeesUnmounts => File.ReadLines("/proc/self/mountinfo")
        .Any(line => IsRootMount(line) && (line.Contains(" shared:") || line.Contains(" master:")));

    /// <summary>Fails if no job could start on this machine.</summary>
    public static void CheckPrerequisites(RankUser user)
    {
        if (Libc.EffectiveUser() != 0)
            throw new CommandFailure(ExitCode.Unavailable, $"only root can start ranks as {user.Name}; use sudo");
        // Run a trivial command with the same tools that start a rank.
        if (ChildProcess.Run([.. UnshareCommand, .. user.CommandPrefix, "env", "-S", "true"]) != 0)
            throw new CommandFailure(
                ExitCode.Unavailable, "ranks need util-linux, GNU coreutils, and the right to create namespaces");
    }

    /// <summary>
    /// Starts a proxy and writes the job to its input. The input stays open, so that the proxy notices when the
    /// launcher dies.
    /// </summary>
    public static JobNamespace Start(string[] proxyCommand, MpiJob job)
    {
        var process =
            ChildProcess.StartWithInput(Launch.ForCommand([.. UnshareCommand, .. proxyCommand]), out var input);
        // If this write fails, the runner reports a timeout.
        _ = input.WriteAsync(Encoding.UTF8.GetBytes(job.ToJson() + "\n")).AsTask();
        return new JobNamespace(process, input);
    }

    public void Dispose()
    {
        unshare.Kill();
        input.Dispose();
    }

    /// <summary>Tests a line of <c>mountinfo</c>, whose fifth field is the mount point.</summary>
    private static bool IsRootMount(string line) => line.Split(' ')[4] == "/";
}
