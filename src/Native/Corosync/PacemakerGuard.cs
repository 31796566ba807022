using System.Runtime.InteropServices;
using Ocf.Client;

namespace Ocf.Native;

/// <summary>
/// Keeps Pacemaker off a cluster in which Ocf has fence devices or resources: two managers would fence each other's
/// survivors, and start a resource twice. This code runs in Ocf's replacements for Corosync's client libraries, which
/// Pacemaker loads. Programs other than Pacemaker may use those libraries without this check.
/// </summary>
internal static partial class PacemakerGuard
{
    private const int DaemonCritical = 3 << 3 | 2; // The syslog priority LOG_DAEMON | LOG_CRIT.

    // How long the node waits for other members before it returns a status. Zero would mean a whole token timeout.
    private static readonly TimeSpan NoWait = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>The name of the program that has loaded this library.</summary>
    public static string ProgramName { get; } = Path.GetFileName(Environment.ProcessPath) ?? "";

    /// <summary>
    /// Guards a new connection to the node, if this process is a Pacemaker daemon. Throws if Ocf has fence devices or
    /// resources now. Otherwise watches the configuration, and fails the connection if it gains any.
    /// </summary>
    public static void Attach(CorosyncHandle handle)
    {
        if (ProgramName is not ("pacemakerd" or "pacemaker-controld" or "pacemaker-fenced")) return;
        var cluster = new Cluster(handle.SocketPath);
        var revision = CheckAsync(cluster, handle.Ended).GetAwaiter().GetResult();
        _ = WatchAsync(cluster, handle, revision);
    }

    /// <summary>
    /// Throws if Ocf has fence devices or resources. Otherwise returns the revision that was checked.
    /// </summary>
    private static async Task<ulong> CheckAsync(Cluster cluster, CancellationToken ended)
    {
        var status = await cluster.GetStatusAsync(NoWait, explain: null, ended).WaitAsync(Timeout, ended)
            .ConfigureAwait(false);
        var deviceConflicts = status.Details.Devices.Select(device => $"fences with '{device.Id}'");
        var resourceConflicts = status.Resources.Select(resource => $"manages '{resource.Id}'");
        var conflict = deviceConflicts.Concat(resourceConflicts).FirstOrDefault();
        if (conflict is null) return status.Details.Revision;
        throw LogRefusal($"ocf: {ProgramName} must not run here, because Ocf {conflict}; "
            + "disable Pacemaker, or remove 'fencing' and 'resources' from the cluster file");
    }

    /// <summary>
    /// Writes the reason to syslog and standard error, and returns the exception to throw. The daemon itself would log
    /// only an error number, and its systemd unit discards standard error.
    /// </summary>
    public static CsException LogRefusal(string reason)
    {
        Syslog(DaemonCritical, "%s", reason);
        Print(fd: 2, "%s\n", reason);
        return new CsException(CsError.Access, reason);
    }

    private static async Task WatchAsync(Cluster cluster, CorosyncHandle handle, ulong revision)
    {
        while (!handle.Ended.IsCancellationRequested)
        {
            try
            {
                // Only administrators, such as Pacemaker's fencer, can wait for a change. Other users poll.
                if (Environment.IsPrivilegedProcess)
                    await cluster.Configuration.WaitForAsync(revision + 1, Timeout, handle.Ended).ConfigureAwait(false);
                revision = await CheckAsync(cluster, handle.Ended).ConfigureAwait(false);
            }
            catch (CsException conflict)
            {
                handle.Fail(conflict);
            }
            catch (Exception)
            {
                // Ignore other errors, and try again. A timeout of a busy node must not cost Pacemaker its membership,
                // and if the node is dead, the handle notices that itself.
            }

            await Task.Delay(PollInterval).ConfigureAwait(false);
        }
    }

    [LibraryImport("libc", EntryPoint = "syslog", StringMarshalling = StringMarshalling.Utf8)]
    private static partial void Syslog(int priority, string format, string text);

    [LibraryImport("libc", EntryPoint = "dprintf", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Print(int fd, string format, string text);
}
