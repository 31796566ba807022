using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Text;
using Microsoft.AspNetCore.Http;
using Ocf.Monitor;

namespace Ocf.Tests;

/// <summary>Reads metrics, and hands them to promtool.</summary>
internal static class Scrape
{
    public static string Root { get; } = Path.GetFullPath(Beside("../../.."));

    public static string Rules => Path.Combine(Root, "packaging/prometheus/ocf-rules.yaml");

    public static string Dashboard => Path.Combine(Root, "packaging/grafana/ocf.json");

    public static DeliveryStatus Delivering { get; } = new(true, true, [new("mail", 3, 0, 0, 0)]);

    public static string Beside(string name, [CallerFilePath] string file = "") =>
        Path.Join(Path.GetDirectoryName(file), name);

    public static MetricsRoute RouteOf(FakeObserver observer, DeliveryStatus? deliveries = null) =>
        new(observer, MonitorMetrics.Create(observer, () => deliveries ?? Delivering), TimeProvider.System);

    public static async Task<string> TextAsync(MetricsRoute route)
    {
        using var body = new MemoryStream();
        await route.HandleAsync(new DefaultHttpContext { Response = { Body = body } });
        return Encoding.UTF8.GetString(body.ToArray());
    }

    public static async Task<Dictionary<string, double>> OfAsync(
        Snapshot snapshot, DeliveryStatus? deliveries = null) =>
        Parse(await TextAsync(RouteOf(new FakeObserver(snapshot), deliveries)));

    /// <summary>By series, written with single quotes. A series that occurs twice is an error.</summary>
    public static Dictionary<string, double> Parse(string text) => text.Split('\n')
        .Where(line => line is [not '#', ..])
        .ToDictionary(
            line => line[..line.LastIndexOf(' ')].Replace('"', '\''),
            line => double.Parse(line.Split(' ')[^1] + (line.EndsWith("Inf") ? "inity" : "")));

    public static async Task<string> PromtoolAsync(string input, params string[] arguments)
    {
        using var tool = Process.Start(new ProcessStartInfo("promtool", arguments)
        {
            RedirectStandardInput = true, RedirectStandardOutput = true, RedirectStandardError = true,
        });
        Assert.NotNull(tool);
        var texts = Task.WhenAll(tool.StandardOutput.ReadToEndAsync(), tool.StandardError.ReadToEndAsync());
        await tool.StandardInput.WriteAsync(input);
        tool.StandardInput.Close();
        return string.Concat(await texts).Trim();
    }
}
