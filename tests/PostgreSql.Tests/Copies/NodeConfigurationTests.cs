using Ocf.PostgreSql;

namespace Ocf.Tests;

public sealed class NodeConfigurationTests : IDisposable
{
    private readonly TemporaryFolder _root = new();

    public void Dispose() => _root.Dispose();

    [Fact]
    public void An_upgrade_carries_what_the_settings_and_the_rules_name_and_no_log()
    {
        var old = new ServerPaths("", _root.At("15"), _root.At("etc/15/postgresql.conf"));
        var next = new ServerPaths("", _root.At("18"), _root.At("etc/18/postgresql.conf"));
        string[] carried = ["tls/crt", "keys/key", "bin/push", "crls/1", "small"];
        foreach (var name in (string[])[.. carried, "log/old.log", "dump/all", "base/1/1259"]) Put($"15/{name}");
        Put("etc/15/postgresql.conf", $"""
            ssl_cert_file = './tls/crt'
            ssl_key_file = '{old.Data}/keys/key'
            ssl_ca_file = '{old.ConfigFolder}/ca.crt'
            log_min_messages = log
            """);
        Put("15/postgresql.auto.conf", "ssl_crl_dir = 'crls'\n");
        Put("etc/15/pg_hba.conf", "include_dir hba.d\nhost all @admins all reject # @unnamed\n");
        foreach (var name in (string[])["ca.crt", "hba.d/1.conf", "admins", "unnamed"]) Put($"etc/15/{name}");
        Put("etc/18/postgresql.conf");
        Directory.CreateDirectory(next.Data);

        var files = new CarriedFiles(next);
        files.Collect(new NodeConfiguration(old, clusterSettings: "archive_command = 'sh bin/push %p'"), port: "5432");
        files.Install();

        Assert.Equal(carried.Append("postgresql.auto.conf").Order(), FilesIn(next.Data));
        Assert.Equal(
            ["admins", "ca.crt", "hba.d/1.conf", "pg_hba.conf", "postgresql.conf"], FilesIn(next.ConfigFolder));
        var settings = ConfigurationText.Read(next.Config);
        Assert.Equal($"{next.Data}/keys/key", settings.ValueOf("ssl_key_file"));
        Assert.Equal($"{next.ConfigFolder}/ca.crt", settings.ValueOf("ssl_ca_file"));
    }

    private static IEnumerable<string> FilesIn(string folder) =>
        Directory.GetFiles(folder, "*", SearchOption.AllDirectories)
            .Select(each => Path.GetRelativePath(folder, each)).Order();

    private void Put(string name, string text = "")
    {
        new FileInfo(_root.At(name)).Directory?.Create();
        File.WriteAllText(_root.At(name), text);
    }
}
