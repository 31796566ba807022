using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;

namespace Ocf.Tests;

/// <summary>A node and its gateway on n1, set up by the manual's commands, and clients in Python on n2.</summary>
internal sealed class GatewaySite : IDisposable
{
    public const string Clients = "/etc/ocf-grpc/clients";
    public const string Tls = "--tls-cert /etc/ocf-grpc/gateway.crt --tls-key /etc/ocf-grpc/gateway.key";

    /// <param name="right">That of the gateway's user.</param>
    public GatewaySite(string right = "administer")
    {
        Cluster = new(2, $"nodes: {{n1: {{address: 10.78.0.1}}}}\naccess: {{{right}: ocf-grpc}}", start: false);
        Server.Run("id ocf-grpc || useradd --system --user-group ocf-grpc");
        Cluster.StartNode(1);
        foreach (var block in Blocks("bash")) Server.Run(block);
        Server.Run("cp /etc/ocf-grpc/gateway.crt .");
        Cluster.AwaitQuorum(1);
    }

    public Cluster Cluster { get; }

    public Machine Server => Cluster[1];

    public static IEnumerable<string> Blocks(string language, string page = "grpc") =>
        Regex.Matches(File.ReadAllText($"{Installed.Tree}/docs/develop/{page}.md"), $"```{language}\n([^`]*)```")
            .Select(block => block.Groups[1].Value.Replace("alice", "n1").Replace("/usr/share", "$PREFIX/share"));

    public void Dispose() => Cluster.Dispose();

    /// <summary>Runs the command of the unit, as its user.</summary>
    public TestProcess Start(int timeoutSeconds = 600)
    {
        var unit = File.ReadAllText($"{Installed.Tree}/packaging/systemd/ocf-grpc.service").Replace("\\\n", "");
        var gateway = Server.Start($"""
            {Regex.Match(unit, "Environment=(.*)").Groups[1]} OPTIONS='--client-timeout {timeoutSeconds}'
            exec nice -n -10 setpriv --reuid ocf-grpc --regid ocf-grpc --clear-groups \
                {Regex.Match(unit, "ExecStart=/usr/local/bin/(.*)").Groups[1]}
            """);
        gateway.AwaitLine("listening on https://");
        return gateway;
    }

    /// <summary>All certificates have the subject of the manual's client, which must count for nothing.</summary>
    public void Issue(string name, string? right, int fromDay = -1, int untilDay = 1)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=billing", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(fromDay), DateTimeOffset.UtcNow.AddDays(untilDay));
        File.WriteAllText($"{Cluster.Folder}/{name}.key", key.ExportPkcs8PrivateKeyPem());
        File.WriteAllText($"{Cluster.Folder}/{name}.crt", certificate.ExportCertificatePem());
        if (right is not null) Server.Run($"install -m 644 {name}.crt {Clients}/{right}/");
    }

    public TestProcess Call(string name, string request, int machine = 2)
    {
        var client = Cluster[machine].Start($"nice -n -10 python3 '{Installed.Beside("client.py")}' {name}");
        client.WriteLine(request);
        return client;
    }

    public string Ask(string name, string request) => Call(name, request).Finish();
}
