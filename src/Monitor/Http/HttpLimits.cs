namespace Ocf.Monitor;

/// <summary>The limits that docs/reference/http.md states.</summary>
internal sealed record HttpLimits
{
    public const int RequestLineBytes = 8192, HeaderBytes = 16384, Headers = 64, BufferBytes = 32768;

    public const int Connections = 256, Documents = 32, Streams = 32;

    /// <summary>For the TLS handshake, for the first byte of a request, and for the rest of it: each anew.</summary>
    public TimeSpan RequestTimeout { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>For the whole of a response that is no stream.</summary>
    public TimeSpan ResponseTimeout { get; init; } = TimeSpan.FromSeconds(60);
}
