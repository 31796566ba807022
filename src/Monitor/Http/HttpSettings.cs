using System.CommandLine;
using System.Net;
using System.Net.Security;

namespace Ocf.Monitor;

/// <summary>Where the server listens, and how it is protected.</summary>
internal sealed record HttpSettings(IPEndPoint Listen)
{
    private static readonly ListenerArguments Arguments = new(message => new MonitorFailure(message));

    public SslStreamCertificateContext? Certificate { get; init; }

    public AccessToken? Token { get; init; }

    public HttpLimits Limits { get; init; } = new();

    public bool IsLoopback => IPAddress.IsLoopback(Listen.Address);

    public static HttpSettings FromCommandLine(ParseResult parsed)
    {
        var settings = new HttpSettings(
            Arguments.ParseAddress(parsed.GetRequiredValue(MonitorOptions.Listen), examplePort: 9664))
        {
            Certificate = Arguments.LoadCertificate(
                parsed.GetValue(MonitorOptions.Certificate), parsed.GetValue(MonitorOptions.Key)),
            Token = parsed.GetValue(MonitorOptions.TokenFile) is { } file
                ? new AccessToken(Arguments.ReadFile(file, isSecret: true).Trim(), file)
                : null,
        };
        var isSafe = settings is { IsLoopback: true } or { Certificate: not null, Token: not null };
        if (isSafe || parsed.GetValue(MonitorOptions.Insecure)) return settings;
        throw new MonitorFailure(
            $"--listen {settings.Listen} can be reached from other machines, so it needs both --tls-cert and "
            + "--token-file; on a trusted network, --insecure serves without them");
    }
}
