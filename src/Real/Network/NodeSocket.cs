using System.Net;
using System.Net.Sockets;

namespace Ocf.Real;

/// <summary>The socket at which a node hears the others.</summary>
internal static class NodeSocket
{
    /// <exception cref="ConfigurationFault">This node cannot listen there.</exception>
    public static Socket Bind(IPEndPoint own)
    {
        var socket = new Socket(own.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
        try
        {
            if (own.AddressFamily == AddressFamily.InterNetworkV6) socket.DualMode = false;
            SocketBuffers.Enlarge(socket);
            socket.Bind(own);
            ClosedPorts.Enable(socket);
            return socket;
        }
        catch (SocketException fault)
        {
            socket.Dispose();
            throw new ConfigurationFault($"cannot listen on {own}: {fault.Message}; is it this node's own address?");
        }
    }
}
