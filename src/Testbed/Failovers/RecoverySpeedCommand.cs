using System.CommandLine;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf real moves</c>: measures the cluster's overhead in a move and in a restart, beyond the time of the agents.
/// </summary>
internal static class RecoverySpeedCommand
{
    public static Command Create(Terminal terminal)
    {
        var times = NumberOption.Create(
            "--times", "N", "How often the resource is moved, and how often it fails", defaultValue: 100);
        var folder = new Option<string>("--to")
        {
            Description = "Where moves.md goes",
            HelpName = "DIR",
            DefaultValueFactory = _ => "reports",
        };
        var command = new Command("moves", "Measure what a planned move and a restart cost beyond their agents")
        {
            times, folder,
        };
        command.SetAction(async (parsed, stop) =>
        {
            var count = parsed.GetValue(times);
            using var cluster = new TimedCluster();
            await cluster.StartAsync(stop);
            var moves = new List<TimeSpan>();
            var restarts = new List<TimeSpan>();
            for (var i = 0; i < count; i++) moves.Add(await cluster.MeasureMoveAsync(stop));
            for (var i = 0; i < count; i++) restarts.Add(await cluster.MeasureRestartAsync(stop));
            var table = $"""
                | beyond the agents' own time | p50 | p99 | max |
                |---|---|---|---|
                {FormatRow("a planned move", moves)}
                {FormatRow("a restart after a failure, beyond one monitor interval too", restarts)}
                """;
            terminal.Output.WriteLine(table);
            var moveCount = HumanFormat.Count(count, "move");
            TextFile.Save(Path.Combine(parsed.GetValue(folder) ?? ".", "moves.md"), page => page.WriteLine($"""
                # What a move and a restart cost

                Made by `ocf real moves`: {moveCount} and as many failures of one resource. Three real
                nodes and their agents share one core and one disk. The agent notes when it begins and ends, so the
                time to start its shell counts against the cluster. A move lasts from the call of a program until the
                resource runs on the next node. A failure counts from the end of the last good monitor, which is the
                worst moment for it.

                {table}
                """));
        });
        return command;
    }

    private static string FormatRow(string name, List<TimeSpan> spans)
    {
        long[] sorted = [.. spans.Select(span => span.Ticks).Order()];
        string FormatPercentile(int percentile) =>
            HumanFormat.Duration(new TimeSpan(LimitJudge.Percentile(sorted, percentile)));
        return $"| {name} | {FormatPercentile(50)} | {FormatPercentile(99)} | {FormatPercentile(100)} |";
    }
}
