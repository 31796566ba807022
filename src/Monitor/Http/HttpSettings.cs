using System.CommandLine;
using System.Net;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Ocf.Monitor;

/// <summary>Where the server listens, and how it is protected.</summary>
internal sealed record HttpSettings(IPEndPoint Listen)
{
    private const int MaxFileLength = 65536;
    private const UnixFileMode Others = UnixFileMode.OtherRead | UnixFileMode.OtherWrite;

    public SslStreamCertificateContext? Certificate { get; init; }

    public AccessToken? Token { get; init; }

    public HttpLimits Limits { get; init; } = new();

    public bool IsLoopback => IPAddress.IsLoopback(Listen.Address);

    public static HttpSettings From(ParseResult parsed)
    {
        var settings = new HttpSettings(ParseAddress(parsed.GetRequiredValue(MonitorOptions.Listen)))
        {
            Certificate =
                LoadCertificate(parsed.GetValue(MonitorOptions.Certificate), parsed.GetValue(MonitorOptions.Key)),
            Token = parsed.GetValue(MonitorOptions.TokenFile) is { } file
                ? new AccessToken(Read(file, isSecret: true).Trim(), file)
                : null,
        };
        var isSafe = settings is { IsLoopback: true } or { Certificate: not null, Token: not null };
        return isSafe || parsed.GetValue(MonitorOptions.Insecure) ? settings : throw new MonitorFailure(
            $"--listen {settings.Listen} can be reached from other machines, so it needs both --tls-cert and "
            + "--token-file; on a trusted network, --insecure serves without them");
    }

    /// <summary>The parser alone would take <c>9664</c> for an address, and a missing port for port 0.</summary>
    private static IPEndPoint ParseAddress(string text) =>
        IPEndPoint.TryParse(text, out var address)
        && (text.Contains("]:") || text == $"{address.Address.MapToIPv4()}:{address.Port}")
            ? address
            : throw new MonitorFailure(
                $"--listen needs an IP address and a port, such as 127.0.0.1:9664 or [::1]:9664, not '{text}'");

    private static SslStreamCertificateContext? LoadCertificate(string? file, string? keyFile)
    {
        if (file is null) return keyFile is null ? null : throw new MonitorFailure("--tls-key needs --tls-cert");
        try
        {
            var text = Read(file, isSecret: false);
            var chain = new X509Certificate2Collection();
            chain.ImportFromPem(text);
            if (keyFile is null && !text.Contains("PRIVATE KEY"))
                throw new MonitorFailure($"{file} holds no private key; name the key's file with --tls-key");
            var leaf = X509Certificate2.CreateFromPem(text, Read(keyFile ?? file, isSecret: true));
            return SslStreamCertificateContext.Create(leaf, chain, offline: true);
        }
        catch (Exception fault) when (fault is CryptographicException or ArgumentException or NotSupportedException)
        {
            throw new MonitorFailure(
                $"{file} must hold a PEM certificate, and {keyFile ?? file} its unencrypted PEM key: {fault.Message}");
        }
    }

    private static string Read(string file, bool isSecret)
    {
        try
        {
            using var stream = File.OpenRead(file);
            if (isSecret && !OperatingSystem.IsWindows() && (File.GetUnixFileMode(stream.SafeFileHandle) & Others) > 0)
                throw new MonitorFailure($"every user has access to {file}; run 'chmod o= {file}'");
            var text = new char[MaxFileLength + 1];
            var length = new StreamReader(stream).ReadBlock(text);
            return length <= MaxFileLength ? new string(text, 0, length)
                : throw new MonitorFailure($"{file} is longer than {MaxFileLength} bytes; is it the right file?");
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new MonitorFailure($"cannot read {file} as user {Environment.UserName}: {fault.Message}");
        }
    }
}
