using System.Net.Sockets;

namespace Ocf.TestbedCli;

/// <summary>
/// An echo server with one thread per client. It is the baseline for the least time that a request over a local socket
/// can take.
/// </summary>
internal static class EchoServer
{
    private const int BufferSize = 4096;

    public static void Run(string path)
    {
        using var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        // Bind under a temporary name, so that the socket appears only when it accepts connections.
        var temporaryPath = path + ".new";
        listener.Bind(new UnixDomainSocketEndPoint(temporaryPath));
        listener.Listen();
        File.Move(temporaryPath, path);
        while (true)
        {
            var client = listener.Accept();
            new Thread(() => Serve(client)) { IsBackground = true }.Start();
        }
    }

    private static void Serve(Socket client)
    {
        using (client)
        {
            var bytes = new byte[BufferSize];
            while (true)
            {
                var length = client.Receive(bytes);
                if (length <= 0) return;
                client.Send(bytes.AsSpan(0, length));
            }
        }
    }
}
