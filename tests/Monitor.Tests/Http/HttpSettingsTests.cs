using System.Diagnostics;
using System.Runtime.Versioning;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Ocf.Monitor;

namespace Ocf.Tests;

[SupportedOSPlatform("linux")]
public sealed class HttpSettingsTests : IDisposable
{
    private const string Token = "0123456789:abcdef", Protected = "--tls-cert ~crt --tls-key ~key --token-file ~token";

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(5);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ocf-http-");
    private readonly X509Certificate2 _certificate;

    public HttpSettingsTests()
    {
        using ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256), other = ECDsa.Create();
        _certificate = new CertificateRequest("CN=monitor", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        Write("crt", _certificate.ExportCertificatePem());
        Write("key", key.ExportPkcs8PrivateKeyPem());
        Write("other", other.ExportPkcs8PrivateKeyPem());
        Write("token", Token + "\n");
        Write("short", "secret");
        Write("public", Token, UnixFileMode.OtherRead);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData("", "127.0.0.1:9664")]
    [InlineData("--listen [::1]:80", "[::1]:80")]
    [InlineData("--listen 0.0.0.0:80 --insecure", "0.0.0.0:80")]
    [InlineData($"--listen [::]:80 {Protected}", "[::]:80")]
    public void These_options_are_accepted(string line, string address) =>
        Assert.Equal(address, Parse(line).Listen.ToString());

    [Theory]
    [InlineData("--listen 9664", "needs an IP address and a port")]
    [InlineData("--listen 127.0.0.1", "needs an IP address and a port")]
    [InlineData("--listen ::1:9664", "needs an IP address and a port")]
    [InlineData("--listen [::]:80", "needs both")]
    [InlineData("--listen 0.0.0.0:80 --token-file ~token", "needs both")]
    [InlineData("--listen 0.0.0.0:80 --tls-cert ~crt --tls-key ~key", "needs both")]
    [InlineData("--tls-key ~key", "needs --tls-cert")]
    [InlineData("--tls-cert ~crt", "holds no private key")]
    [InlineData("--tls-cert ~crt --tls-key ~other", "its unencrypted PEM key")]
    [InlineData("--tls-cert ~token --tls-key ~key", "must hold a PEM certificate")]
    [InlineData("--tls-cert /dev/zero", "is longer than")]
    [InlineData("--token-file ~missing", "cannot read")]
    [InlineData("--token-file ~short", "16 to 1024")]
    [InlineData("--token-file ~public", "chmod o=")]
    public void These_are_refused(string line, string error) =>
        Assert.Contains(error, Assert.Throws<MonitorFailure>(() => Parse(line)).Message);

    [Fact]
    public async Task Over_tls_only_the_token_opens_a_route()
    {
        var routes = new Routes();
        routes.Map("/", context => context.AnswerAsync(200, "ok"), RouteKind.HealthCheck);
        var settings = Parse($"--listen 127.0.0.1:0 {Protected}") with { Limits = new() { RequestTimeout = Limit } };
        await using var server = await HttpServer.StartAsync(settings, routes, TextWriter.Null);
        Assert.Equal("https", server.Address.Scheme);
        var handler = new SocketsHttpHandler();
        handler.SslOptions.RemoteCertificateValidationCallback = (_, given, _, _) => _certificate.Equals(given);
        using var client = new HttpClient(handler) { Timeout = Limit };
        string[] right = [$"Bearer {Token}", $"bearer {Token}", Basic($"anyone:{Token}")];
        foreach (var header in right.Concat(["", "Bearer", $"Bearer {Token}0", Token, "Basic ?", Basic(":")]))
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, server.Address) { Headers = { Host = "alice" } };
            request.Headers.TryAddWithoutValidation("Authorization", header);
            using var response = await client.SendAsync(request);
            Assert.Equal(
                right.Contains(header) ? (200, null) : (401, "Basic"),
                ((int)response.StatusCode, response.Headers.WwwAuthenticate.FirstOrDefault()?.Scheme));
        }

        static string Basic(string text) => $"Basic {Convert.ToBase64String(Encoding.UTF8.GetBytes(text))}";
    }

    [Fact]
    public async Task No_variable_and_no_settings_file_adds_an_address()
    {
        var stray = $"http://unix:{_folder}/stray";
        Write("appsettings.json", $$"""{"Kestrel:Endpoints:File:Url": "{{stray}}"}""");
        var start = new ProcessStartInfo(
            $"{AppContext.BaseDirectory}ocf-monitor", ["--listen", "127.0.0.1:0", "--socket", $"{_folder}/none"])
        {
            WorkingDirectory = _folder.FullName, RedirectStandardOutput = true, RedirectStandardError = true,
        };
        foreach (var prefix in new[] { "", "ASPNETCORE_", "DOTNET_" })
        {
            start.Environment[$"{prefix}URLS"] = start.Environment[$"{prefix}Kestrel__Endpoints__A__Url"] = stray;
            start.Environment[$"{prefix}PREFERHOSTINGURLS"] = "true";
            start.Environment[$"{prefix}CONTENTROOT"] = _folder.FullName;
        }

        using var monitor = Process.Start(start);
        Assert.NotNull(monitor);
        try
        {
            var line = await monitor.StandardOutput.ReadLineAsync().WaitAsync(Limit);
            Assert.StartsWith("listening on http://127.0.0.1:", line);
            Assert.False(File.Exists($"{_folder}/stray"));
        }
        finally
        {
            monitor.Kill();
        }
    }

    private HttpSettings Parse(string line) =>
        HttpSettings.FromCommandLine(MonitorOptions.CreateCommand().Parse(line.Replace("~", $"{_folder}/")));

    private void Write(string name, string text, UnixFileMode others = UnixFileMode.None)
    {
        File.WriteAllText($"{_folder}/{name}", text);
        File.SetUnixFileMode($"{_folder}/{name}", UnixFileMode.UserRead | others);
    }
}
