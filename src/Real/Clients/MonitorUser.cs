using System.Net.Sockets;
using Ocf.Alerts;

namespace Ocf.Real;

/// <summary>
/// Recognizes clients that run as the system user of the monitor service. The user is looked up each time, because a
/// package may add it later.
/// </summary>
internal static class MonitorUser
{
    /// <summary>
    /// Whether the peer runs as the monitor's user. This may wait briefly for a directory service, so never call it on
    /// the node's thread.
    /// </summary>
    public static bool IsPeer(Socket peer) =>
        Accounts.FindUser(AlertBroker.MonitorUser)?.Number == PeerAccess.GetUser(peer).Id;
}
