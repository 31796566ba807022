using System.CommandLine;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf group bench</c>: how many messages a second a program can send to a group, and how soon it hears its own.
/// </summary>
internal static class GroupBench
{
    public static Command Create(Terminal terminal)
    {
        var group = new Argument<string>("GROUP") { Description = "A group that nothing else uses" };
        var size = Number("--size", "BYTES", "Bytes of each message, from 8 on", 1024, least: sizeof(long));
        var seconds = Number("--seconds", "SECONDS", "How long it measures, after a second to warm up", 5, least: 1);
        var window = Number("--window", "N", "Messages under way. More give a higher rate and longer delays", 4096, 1);
        var rate = Number("--rate", "N", "Messages a second; 0 for as many as the nodes take", 0, least: 0);
        var csv = new Option<bool>("--csv") { Description = "Print: messages a second, p50 and p99 in us" };
        return ClientCommand.CreateEndless(
            "bench", "Measure how many messages a second the nodes can carry", [group],
            async (parsed, cluster, stop) =>
            {
                await using var place = await cluster.JoinAsync(parsed.GetRequiredValue(group), "", stop);
                var load = new GroupLoad(place, parsed.GetValue(size), parsed.GetValue(window), parsed.GetValue(rate));
                var (heard, half, most) = await load.MeasureAsync(TimeSpan.FromSeconds(parsed.GetValue(seconds)), stop);
                terminal.Output.WriteLine(
                    parsed.GetValue(csv)
                        ? $"{heard},{half.TotalMicroseconds:0},{most.TotalMicroseconds:0}"
                        : $"{Words.Number(heard)} messages a second, heard after {Words.Span(half)} (half of them), "
                        + $"{Words.Span(most)} (99 of 100)");
                return ExitCode.Success;
            }).With(size, seconds, window, rate, csv);
    }

    private static Option<int> Number(string name, string unit, string description, int usual, int least)
    {
        var option = new Option<int>(name)
        {
            Description = description, HelpName = unit, DefaultValueFactory = _ => usual,
        };
        option.Validators.Add(result =>
        {
            if (result.GetValueOrDefault<int>() < least) result.AddError($"{name} is at least {least}");
        });
        return option;
    }
}
