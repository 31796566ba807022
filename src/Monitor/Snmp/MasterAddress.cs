using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Ocf.Monitor;

/// <summary>Where the master agent listens, in the notation of snmpd's <c>agentXSocket</c>.</summary>
internal sealed record MasterAddress(string Text, EndPoint EndPoint)
{
    private const int MaxPathBytes = Client.Connection.MaxPathBytes;

    public static MasterAddress Parse(string text, bool isInsecure)
    {
        var (transport, location) = SplitTransport(text);
        if (transport == "unix" && location.Contains('/'))
        {
            return Encoding.UTF8.GetByteCount(location) <= MaxPathBytes
                ? new(text, new UnixDomainSocketEndPoint(location))
                : throw new MonitorFailure($"--agentx: the path of a socket has at most {MaxPathBytes} bytes");
        }

        location = location.Replace("localhost:", transport == "tcp6" ? "[::1]:" : "127.0.0.1:");
        if (transport is not ("tcp" or "tcp6") || !IPEndPoint.TryParse(location, out var address) || address.Port == 0)
            throw new MonitorFailure($"--agentx takes a path such as /var/agentx/master, or tcp:IP:PORT, not '{text}'");
        return IPAddress.IsLoopback(address.Address) || isInsecure
            ? new(text, address)
            : throw new MonitorFailure(
                $"--agentx {text}: AgentX is not encrypted; use a Unix socket or loopback, or pass --insecure");
    }

    /// <summary>Splits "transport:address". A text without a transport is the path of a Unix socket.</summary>
    private static (string Transport, string Address) SplitTransport(string text)
    {
        if (!text.StartsWith('/') && text.Split(':', 2) is [var prefix, var suffix])
            return (prefix.ToLowerInvariant(), suffix);
        return ("unix", text);
    }

    /// <summary>Describes why a session has failed, with the remedy.</summary>
    public string Explain(Exception error) => error switch
    {
        SocketException { SocketErrorCode: SocketError.AccessDenied } when EndPoint is UnixDomainSocketEndPoint =>
            "permission denied; put 'agentXPerms 0660 0755 Debian-snmp GROUP' in snmpd.conf, with a group of "
            + $"'{Environment.UserName}', restart snmpd, and run 'chmod 755 {Path.GetDirectoryName($"{EndPoint}")}'",
        SocketException { SocketErrorCode: SocketError.ConnectionRefused or SocketError.AddressNotAvailable } =>
            $"nothing listens there; start snmpd with 'master agentx' and 'agentXSocket {Text}' in snmpd.conf",
        EndOfStreamException or IOException { InnerException: SocketException } => "it has closed the session",
        OperationCanceledException => "it does not answer",
        _ => error.Message,
    };
}
