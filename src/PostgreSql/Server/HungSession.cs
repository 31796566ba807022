using System.Runtime.InteropServices;
using Ocf.Real;

namespace Ocf.PostgreSql;

/// <summary>
/// Disconnects the client of a server process that was killed while it waits for a hung disk. Such a process keeps its
/// connection, and the kernel answers keep-alives for it, so its client would never look for the new primary.
/// </summary>
internal static partial class HungSession
{
    /// <summary>The numbers of the system calls <c>pidfd_open</c> and <c>pidfd_getfd</c>.</summary>
    private const int PidFdOpen = 434, PidFdGetFd = 438;

    /// <summary><c>SHUT_RDWR</c>: shuts a socket down in both directions.</summary>
    private const int ShutReadWrite = 2;

    /// <summary>Shuts the process's sockets down, if the kernel lets the caller duplicate their descriptors.</summary>
    public static void Disconnect(ServerProcess process)
    {
        var handle = (int)ServiceUser.SystemCall(PidFdOpen, (uint)process.Id, second: 0, third: 0);
        if (handle < 0) return;
        // Check again that the process is a killed one, because another may have got its id meanwhile.
        foreach (var descriptor in process.IsKilled ? process.FindSockets() : [])
        {
            var duplicate = (int)ServiceUser.SystemCall(PidFdGetFd, (uint)handle, (uint)descriptor, third: 0);
            if (duplicate < 0) continue;
            _ = ShutDown(duplicate, ShutReadWrite);
            _ = Libc.Close(duplicate);
        }

        _ = Libc.Close(handle);
    }

    [LibraryImport("libc", EntryPoint = "shutdown")]
    private static partial int ShutDown(int socket, int ways);
}
