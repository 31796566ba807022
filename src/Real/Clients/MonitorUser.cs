using System.Net.Sockets;
using System.Runtime.InteropServices;
using Ocf.Alerts;

namespace Ocf.Real;

/// <summary>The user of the monitor's service. It is not cached, because a package may add it later.</summary>
internal static class MonitorUser
{
    private static readonly Lock Gate = new();

    /// <summary>May wait for a directory service, so never on the node's thread.</summary>
    public static bool IsPeerOf(Socket peer)
    {
        const int numberAt = 16; // struct passwd: name, password, number.
        var user = PeerAccess.UserOf(peer).Id;
        lock (Gate)
            return Libc.FindUser(AlertBroker.MonitorUser) is not 0 and var found
                && (uint)Marshal.ReadInt32(found, numberAt) == user;
    }
}
