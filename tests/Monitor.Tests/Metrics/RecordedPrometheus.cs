using System.Diagnostics;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Ocf.Monitor;

namespace Ocf.Tests;

/// <summary>
/// A Prometheus server whose database has what monitors served in the minutes up to <see cref="Samples.Now"/>. It
/// scrapes nothing itself, so no answer depends on the speed of this machine.
/// </summary>
internal sealed class RecordedPrometheus : IDisposable
{
    private const int Minutes = 5;

    private static readonly long End = Samples.Now.ToUnixTimeSeconds();

    private readonly string _folder = Directory.CreateTempSubdirectory("ocf-prometheus-").FullName;
    private readonly StringBuilder _samples = new();
    private readonly HttpClient _http = new() { Timeout = TimeSpan.FromMinutes(10) };
    private Process? _server;

    /// <param name="byMinute">Null where the monitor cannot be reached.</param>
    public async Task RecordAsync(string job, string instance, Func<int, Snapshot?> byMinute)
    {
        for (var minute = 0; minute <= Minutes; minute++)
        {
            var scrape = byMinute(minute) is { } snapshot ? await Scrape.OfAsync(snapshot) : [];
            scrape["up"] = Math.Sign(scrape.Count);
            foreach (var (series, value) in scrape)
            {
                var parts = series.TrimEnd('}').Split('{');
                var labels = string.Join(',', [$"job='{job}',instance='{instance}'", .. parts[1..]]).Replace('\'', '"');
                _samples.Append($"{parts[0]}{{{labels}}} {value} {End - 60 * (Minutes - minute)}\n");
            }
        }
    }

    public async Task StartAsync()
    {
        var (samples, data) = (Path.Combine(_folder, "samples"), Path.Combine(_folder, "data"));
        File.WriteAllText(samples, $"{_samples}# EOF\n");
        var log = await Scrape.PromtoolAsync("", "tsdb", "create-blocks-from", "openmetrics", samples, data);
        Assert.True(log.Contains("BLOCK ULID"), log);
        string[] flags = ["--config.file=/dev/null", $"--storage.tsdb.path={data}", "--web.listen-address=127.0.0.1:0"];
        _server = Process.Start(new ProcessStartInfo("prometheus", flags) { RedirectStandardError = true });
        Assert.NotNull(_server);
        while (!log.Contains("Server is ready") || !log.Contains("Listening on"))
            log += $"\n{await _server.StandardError.ReadLineAsync() ?? throw new IOException(log)}";
        _http.BaseAddress = new($"http://{Regex.Match(log, @"Listening on.*address=(\S+)").Groups[1]}/api/v1/");
    }

    /// <summary>Each series with its last value.</summary>
    public async Task<(Dictionary<string, string> Labels, double Value)[]> QueryAsync(string query, bool isInstant)
    {
        var route = isInstant ? $"query?time={End}" : $"query_range?start={End - 60}&end={End}&step=60";
        using var response = await _http.GetAsync($"{route}&query={Uri.EscapeDataString(query)}");
        var answer = await response.Content.ReadAsStringAsync();
        Assert.True(response.IsSuccessStatusCode, $"{query}: {answer}");
        return
        [
            .. from series in JsonElement.Parse(answer).GetProperty("data").GetProperty("result").EnumerateArray()
               let labels = series.GetProperty("metric").Deserialize<Dictionary<string, string>>() ?? []
               let last = isInstant ? series.GetProperty("value") : series.GetProperty("values").EnumerateArray().Last()
               select (labels, double.Parse($"{last[1]}")),
        ];
    }

    public void Dispose()
    {
        _server?.Kill();
        _server?.WaitForExit();
        _server?.Dispose();
        _http.Dispose();
        Directory.Delete(_folder, true);
    }
}
