using System.Net;
using System.Text;

namespace Ocf.TestbedCli;

/// <summary>
/// Runs an etcd cluster of three members with default settings, so that its write performance can be measured. The
/// clients write by gRPC. The clients of one member share a connection, as they would with etcd's own library.
/// </summary>
internal sealed class EtcdStore : MeasuredStore
{
    private const int ClientPort = 21379;
    private const int PeerPort = 21380;

    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false })
    {
        DefaultRequestVersion = HttpVersion.Version20,
        DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact,
    };

    public EtcdStore(string program)
        : base("etcd")
    {
        var peers = string.Join(',', Enumerable.Range(0, Members).Select(i => $"n{i}={Url(i, PeerPort)}"));
        for (var i = 0; i < Members; i++)
            StartServer(
                program, "--name", $"n{i}", "--data-dir", PathOf($"d{i}"), "--initial-cluster", peers,
                "--listen-peer-urls", Url(i, PeerPort), "--initial-advertise-peer-urls", Url(i, PeerPort),
                "--listen-client-urls", Url(i, ClientPort), "--advertise-client-urls", Url(i, ClientPort));
    }

    /// <summary>Returns a function that writes a key through the member with that number.</summary>
    public override StoreWriter Connect(int number)
    {
        var put = new Uri($"{Url(number, ClientPort)}/etcdserverpb.KV/Put");
        return async (key, value, stop) =>
        {
            // A gRPC frame: one byte for "not compressed", four bytes of length, and the PutRequest.
            byte[] request = [.. EncodeField(number: 1, key), .. EncodeField(number: 2, value)];
            using var content = new ByteArrayContent([0, 0, 0, 0, (byte)request.Length, .. request]);
            content.Headers.TryAddWithoutValidation("content-type", "application/grpc");
            using var response = await _http.PostAsync(put, content, stop);
            if (!response.TrailingHeaders.TryGetValues("grpc-status", out var status) || status.Single() != "0")
                throw new HttpRequestException($"refused: {response.Headers}{response.TrailingHeaders}");
        };
    }

    public override void Dispose()
    {
        _http.Dispose();
        base.Dispose();
    }

    private static string Url(int member, int port) => $"http://{AddressOf(member)}:{port}";

    /// <summary>
    /// Encodes a Protocol Buffers string field (wire type 2). The text must have fewer than 128 ASCII characters, so
    /// that its length fits in one byte.
    /// </summary>
    private static byte[] EncodeField(int number, string text) =>
        [(byte)(number << 3 | 2), (byte)text.Length, .. Encoding.ASCII.GetBytes(text)];
}
