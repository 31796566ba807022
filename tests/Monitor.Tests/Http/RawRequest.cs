using System.Net.Sockets;
using System.Text;
using Ocf.Monitor;

namespace Ocf.Tests;

/// <summary>Bytes that no HTTP library would send, to a server of the test.</summary>
internal sealed class RawRequest : IDisposable
{
    private readonly TcpClient _client;
    private readonly StreamReader _reader;

    public RawRequest(HttpServer server, string text)
    {
        _client = new TcpClient(server.Address.Host, server.Address.Port);
        _reader = new StreamReader(_client.GetStream());
        _client.GetStream().Write(Encoding.Latin1.GetBytes(text.Replace("\n", "\r\n")));
    }

    /// <returns>0 if the server closes the connection without an answer.</returns>
    public async Task<int> CodeAsync()
    {
        try
        {
            var line = await _reader.ReadLineAsync().WaitAsync(TimeSpan.FromMinutes(5));
            return line is null ? 0 : int.Parse(line.Split(' ')[1]);
        }
        catch (IOException)
        {
            return 0;
        }
    }

    public void Dispose() => _client.Dispose();
}
