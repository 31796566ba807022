using System.Net.Sockets;
using System.Text;

namespace Ocf.Real;

/// <summary>
/// Reports the service's state to systemd (sd_notify(3)), if systemd started it. Messages are sent in the background,
/// because systemd's socket soon fills up while it reloads, and blocking would delay a stop.
/// </summary>
internal static class SystemdNotifier
{
    private const int TimeoutMilliseconds = 90_000;

    private static readonly TaskFactory SerialQueue = new(new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler);

    public static void NotifyReady(string status) => Send($"READY=1\nSTATUS={status}");

    public static void NotifyWaiting(string status) => Send($"STATUS={status}");

    public static void NotifyStopping() => Send("STOPPING=1");

    private static void Send(string state)
    {
        if (Environment.GetEnvironmentVariable("NOTIFY_SOCKET") is { Length: > 0 } path)
            _ = SerialQueue.StartNew(() => Send(path, state));
    }

    private static void Send(string path, string state)
    {
        try
        {
            // A leading @ stands for the null byte of an abstract address.
            var endPoint = new UnixDomainSocketEndPoint(path[0] == '@' ? "\0" + path[1..] : path);
            using var socket = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
            socket.SendTimeout = TimeoutMilliseconds;
            socket.SendTo(Encoding.UTF8.GetBytes(state), endPoint);
        }
        catch (Exception fault) when (fault is SocketException or ArgumentException)
        {
            // The parent process is not listening, which is no reason to stop running.
        }
    }
}
