using Ocf.Hosting;

namespace Ocf.Client;

/// <summary>The socket that <c>OCF_SOCKET</c> names, or else that of the only node on this machine.</summary>
internal static class NodeSocket
{
    public static string Find()
    {
        if (Environment.GetEnvironmentVariable("OCF_SOCKET") is { Length: > 0 } named) return named;
        var sockets = Directory.Exists(ClientFrames.SocketFolder)
            ? Directory.GetFiles(ClientFrames.SocketFolder, "*.sock")
            : [];
        return sockets switch
        {
            [var only] => only,
            [] => throw new NodeUnavailableException(
                $"no node runs on this machine: there is no socket in {ClientFrames.SocketFolder}; start one with "
                + "'ocf node run', or name its socket in OCF_SOCKET"),
            _ => throw new NodeUnavailableException(
                $"several nodes run on this machine ({string.Join(", ", sockets.Order(StringComparer.Ordinal))}); name "
                + "the socket of one in OCF_SOCKET"),
        };
    }
}
