using System.Net.Sockets;
using System.Text;

namespace Ocf.Real;

/// <summary>
/// A storage server that checks fencing tokens (paper 4.4.3), as a model for others and for testing agents. It answers
/// each line on a local socket with one line. It is a server rather than a shared file, because a frozen user would
/// hold the file's lock forever.
/// </summary>
public static class ReferenceStorage
{
    private const int MaxConnections = 64;

    /// <summary>Serves the storage in the given file, on the socket <c>FILE.sock</c>, until cancelled.</summary>
    /// <exception cref="IOException">The file cannot be used.</exception>
    /// <exception cref="SocketException">The socket cannot be made.</exception>
    public static async Task ServeAsync(string file, CancellationToken stop)
    {
        using var log = new GuardedLog(file);
        await log.RecoverAsync().ConfigureAwait(false);
        // This process holds the file's lock, so an existing socket belongs to a dead server.
        using var listener = new UnixListener(GetSocketPath(file));
        await Task.WhenAll(Enumerable.Range(0, MaxConnections).Select(_ => RunWorkerAsync())).ConfigureAwait(false);

        // Each worker serves one connection at a time, which limits the number of open connections.
        async Task RunWorkerAsync()
        {
            while (true)
            {
                var accepted = await listener.AcceptAsync(stop).ConfigureAwait(false);
                await ServeConnectionAsync(accepted, log, stop).ConfigureAwait(false);
            }
        }
    }

    /// <summary>Sends one request to the server of the given file, and waits for its answer.</summary>
    /// <returns>The answer; null if the server ended first, so that the outcome is not known.</returns>
    /// <exception cref="SocketException">No server is serving that file.</exception>
    public static async Task<string?> AskAsync(string file, string request, CancellationToken stop)
    {
        using var server = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await server.ConnectAsync(new UnixDomainSocketEndPoint(GetSocketPath(file)), stop).ConfigureAwait(false);
        using var answers = new StreamReader(new NetworkStream(server));
        await SendAsync(answers.BaseStream, request.ReplaceLineEndings(" "), stop).ConfigureAwait(false);
        return await answers.ReadLineAsync(stop).ConfigureAwait(false);
    }

    private static string GetSocketPath(string file) => $"{file}.sock";

    private static ValueTask SendAsync(Stream stream, string line, CancellationToken stop) =>
        stream.WriteAsync(Encoding.UTF8.GetBytes($"{line}\n"), stop);

    private static async Task ServeConnectionAsync(Socket client, GuardedLog log, CancellationToken stop)
    {
        using var stream = new NetworkStream(client, ownsSocket: true);
        var lines = new LineReader(stream, GuardedLog.MaxLineBytes);
        try
        {
            while (await lines.ReadAsync(stop).ConfigureAwait(false) is { } line)
                await SendAsync(stream, log.HandleRequest(line), stop).ConfigureAwait(false);
        }
        catch (IOException)
        {
            // The end of the connection tells the user that the outcome is not known.
        }
    }
}
