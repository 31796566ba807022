namespace Ocf.Monitor;

/// <summary>The size, count and time limits of the monitor's HTTP server. docs/reference/http.md states them.</summary>
internal sealed record HttpLimits
{
    public const int RequestLineBytes = 8192, HeaderBytes = 16384, Headers = 64, BufferBytes = 32768;

    /// <summary>How many connections, document responses and event streams may be open at the same time.</summary>
    public const int Connections = 256, Documents = 32, Streams = 32;

    /// <summary>
    /// The timeout that applies separately to the TLS handshake, a request's first byte, and the rest of the request.
    /// </summary>
    public TimeSpan RequestTimeout { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>The timeout for a whole response. It does not apply to streams.</summary>
    public TimeSpan ResponseTimeout { get; init; } = TimeSpan.FromSeconds(60);
}
