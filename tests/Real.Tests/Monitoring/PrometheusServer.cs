using System.Text.Json.Nodes;

namespace Ocf.Tests;

/// <summary>Debian's Prometheus on loopback, with the shipped rules.</summary>
internal sealed class PrometheusServer : IDisposable
{
    private readonly string _address = $"127.0.0.1:{FreePort.Take()}";
    private readonly HttpClient _http = new();
    private readonly OcfProgram _server;

    public PrometheusServer(TemporaryFolder folder, IEnumerable<string> targets)
    {
        File.WriteAllText(folder.At("prometheus.yaml"), $$"""
            global: {scrape_interval: 2s, evaluation_interval: 2s}
            rule_files: [{{NetSnmp.Root}}/packaging/prometheus/ocf-rules.yaml]
            scrape_configs: [{job_name: test, static_configs: [{targets: ["{{string.Join("\", \"", targets)}}"]}]}]
            """);
        _server = new OcfProgram(
            "prometheus", new DirectoryInfo(folder.Path), "--config.file=prometheus.yaml",
            "--storage.tsdb.path=prometheus", $"--web.listen-address={_address}");
    }

    public async Task<List<(JsonNode Labels, string Value)>> QueryAsync(string query)
    {
        await _server.UntilLoggedAsync("Server is ready");
        var answer = await _http.GetStringAsync($"http://{_address}/api/v1/query?query={Uri.EscapeDataString(query)}");
        var series = Assert.IsType<JsonArray>(JsonNode.Parse(answer)?["data"]?["result"]);
        return [.. series.Select(each => (Assert.IsType<JsonObject>(each?["metric"]), $"{each?["value"]?[1]}"))];
    }

    public void Dispose()
    {
        _server.Dispose();
        _http.Dispose();
    }
}
