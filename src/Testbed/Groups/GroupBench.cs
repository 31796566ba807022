using System.CommandLine;
using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf group bench</c>: measures how many messages per second a client can send to a process group, and how soon it
/// receives its own messages.
/// </summary>
internal static class GroupBench
{
    public static Command Create(Terminal terminal)
    {
        var group = new Argument<string>("GROUP") { Description = "A group that nothing else uses" };
        var size = NumberOption.Create(
            "--size", "BYTES", "Bytes of each message, from 8 on", defaultValue: 1024, min: sizeof(long));
        var seconds = NumberOption.Create(
            "--seconds", "SECONDS", "How long it measures, after a second to warm up", defaultValue: 5);
        var window = NumberOption.Create(
            "--window", "N", "Messages under way. More give a higher rate and longer delays", defaultValue: 4096);
        var rate = NumberOption.Create(
            "--rate", "N", "Messages a second; 0 for as many as the nodes take", defaultValue: 0, min: 0);
        var csv = new Option<bool>("--csv") { Description = "Print: messages a second, p50 and p99 in us" };
        return ClientCommand.CreateLongRunning(
            "bench", "Measure how many messages a second the nodes can carry", [group],
            async (parsed, cluster, stop) =>
            {
                var load = new GroupLoad(
                    parsed.GetValue(size), parsed.GetValue(window), parsed.GetValue(rate),
                    TimeSpan.FromSeconds(parsed.GetValue(seconds)));
                var (throughput, p50, p99) = await load.MeasureAsync(cluster, parsed.GetRequiredValue(group), stop);
                var line = parsed.GetValue(csv)
                    ? $"{throughput},{p50.TotalMicroseconds:0},{p99.TotalMicroseconds:0}"
                    : $"{HumanFormat.Number(throughput)} messages a second, heard after {HumanFormat.Duration(p50)} "
                        + $"(half of them), "
                        + $"{HumanFormat.Duration(p99)} (99 of 100)";
                terminal.Output.WriteLine(line);
                return ExitCode.Success;
            }).With(size, seconds, window, rate, csv);
    }
}
