using System.CommandLine;
using System.Globalization;
using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>
/// The results of one stack under one load, over all senders. The percentiles are those of the latency, in
/// microseconds.
/// </summary>
/// <param name="Window">The maximum number of messages that each sender has in flight.</param>
/// <param name="Offered">The offered messages per second of all senders; zero for as many as the nodes accept.</param>
/// <param name="Rate">The measured messages per second.</param>
/// <param name="P50">The median latency.</param>
/// <param name="P99">The 99th percentile of the latency.</param>
internal sealed record GroupMeasurement(
    string Stack, int Bytes, int Senders, int Window, int Offered, long Rate, long P50, long P99)
{
    public bool IsOcf => Stack == "Ocf";
}

/// <summary>
/// <c>ocf group report</c>: writes a table and a plot that compare the group messaging of Ocf and Corosync.
/// </summary>
internal static class GroupReport
{
    public static Command Create(Terminal terminal)
    {
        var file = new Argument<FileInfo>("FILE")
        {
            Description = "A line for each sender: stack, round, bytes, senders, window, rate, the CSV of 'bench'",
        }.AcceptExistingOnly();
        var outputFolder = new Option<string>("--to")
        {
            Description = "The folder for groups.md and groups.png", HelpName = "DIR",
            DefaultValueFactory = _ => "reports",
        };
        var command = new Command("report", "Write table and plot of what 'bench' has measured") { file, outputFolder };
        command.SetAction(parsed =>
        {
            var measurements = Read(parsed.GetRequiredValue(file).FullName);
            var folder = parsed.GetRequiredValue(outputFolder);
            string[] page = [.. FormatPage(measurements)];
            Directory.CreateDirectory(folder);
            File.WriteAllLines(Path.Combine(folder, "groups.md"), page);
            GroupPlot.Save(measurements, Path.Combine(folder, "groups.png"));
            foreach (var line in page) terminal.Output.WriteLine(line);
        });
        return command;
    }

    /// <summary>
    /// Reads and aggregates the measurements. Within a round, the senders' rates are added, and the latency is that of
    /// the slowest sender. Each figure is the median of the rounds, because a few milliseconds of other load on the
    /// machine can determine the p99 of one round.
    /// </summary>
    private static GroupMeasurement[] Read(string path) =>
    [
        .. from line in File.ReadLines(path).Select((text, index) => Parse(text, $"{path}:{index + 1}"))
           // With its results zeroed, a measurement identifies the stack and the load.
           group line by line.Figure with { Rate = 0, P50 = 0, P99 = 0 } into load
           orderby load.Key.Offered > 0, load.Key.Bytes, load.Key.Senders, load.Key.Window, load.Key.Stack descending
           let rounds = load.GroupBy(each => each.Round, each => each.Figure)
           select load.Key with
           {
               Rate = Median(rounds.Select(round => SumRates([.. round], path))),
               P50 = Median(rounds.Select(round => round.Max(each => each.P50))),
               P99 = Median(rounds.Select(round => round.Max(each => each.P99))),
           },
    ];

    /// <summary>
    /// Adds the rates of a round's senders. Fails if a sender is missing, because the others would then show latencies
    /// that are too low.
    /// </summary>
    private static long SumRates(GroupMeasurement[] senders, string path)
    {
        if (senders.Length == senders[0].Senders) return senders.Sum(each => each.Rate);
        throw new CommandFailure(
            ExitCode.Usage,
            $"{path}: a round of {senders[0].Stack} with {senders[0].Bytes} bytes has {senders.Length} of "
            + $"{senders[0].Senders} senders; measure again");
    }

    private static long Median(IEnumerable<long> values) => values.Order().ElementAt(values.Count() / 2);

    private static (int Round, GroupMeasurement Figure) Parse(string line, string location)
    {
        // The file has the offered rate of one sender, and the measurement has that of all senders together.
        var fields = line.Split(',');
        int[] numbers = [.. fields.Skip(1).Select(text => int.TryParse(text, out var number) ? number : -1)];
        if (numbers is not [var round, var bytes, var senders, var window, var offered, var rate, var p50, var p99]
            || numbers.Min() < 0)
            throw new CommandFailure(ExitCode.Usage, $"{location}: a line has a name and eight numbers, with commas");
        return (round, new GroupMeasurement(fields[0], bytes, senders, window, senders * offered, rate, p50, p99));
    }

    private static IEnumerable<string> FormatPage(GroupMeasurement[] measurements) =>
    [
        "# Ordered group messages", "",
        "Made by `tests/Testbed.Tests/Groups/against-corosync.sh`, in one sitting: three nodes on "
        + $"{Environment.ProcessorCount} processors, each in a",
        "namespace of its own. Each sender is on a node of its own. The delays are those until the slowest sender",
        "receives its own messages. Ocf encrypts, and so does Corosync over `knet`, but not over `udpu`.",
        "The stacks take turns for several rounds, and each figure is the median of its rounds.",
        "[Replication](../docs/internals/replication.md#group-messaging) describes the protocol.", "",
        "![Messages a second and delays, with each window](groups.png)", "",
        "## Peak rates", "",
        "A sender has a *window* of messages under way. A larger window gives a higher rate and longer delays, so each",
        "stack is measured with the same windows. Corosync's figures are those of the transport and window with the",
        "highest rate. Ocf's are those of its fastest window that has a lower p99 than that.", "",
        "| bytes | senders | Corosync at its fastest | Ocf | window | times the rate |",
        "|--:|--:|--:|--:|--:|--:|",
        .. measurements.Where(each => each.Offered == 0).GroupBy(each => (each.Bytes, each.Senders))
            .Select(FormatPeakRow),
        "", "## The same load for both", "",
        "Each line compares Ocf with the transport of Corosync that is faster under that load, or at a fixed rate with",
        "the one that has the lower p99.", "",
        "| bytes | senders | window | offered/s | times the rate | p99, Ocf : Corosync |", "|--:|--:|--:|--:|--:|---|",
        .. measurements.GroupBy(FormatLoadCells).Select(load => $"{load.Key} {FormatComparison([.. load])} |"),
        "", "## All figures", "",
        "| bytes | senders | window | offered/s | stack | messages/s | p50 | p99 |",
        "|--:|--:|--:|--:|---|--:|--:|--:|",
        .. measurements.Select(
            each => $"{FormatLoadCells(each)} {each.Stack} | {each.Rate} | {each.P50} us | {each.P99} us |"),
    ];

    private static string FormatLoadCells(GroupMeasurement measurement) =>
        $"| {measurement.Bytes} | {measurement.Senders} | {measurement.Window} | "
        + $"{(measurement.Offered == 0 ? "all" : measurement.Offered)} |";

    /// <summary>Formats a row of the table of peak rates.</summary>
    private static string FormatPeakRow(IGrouping<(int Bytes, int Senders), GroupMeasurement> load)
    {
        var loadCells = $"| {load.Key.Bytes} | {load.Key.Senders} |";
        var corosync = load.Where(each => !each.IsOcf).MaxBy(each => each.Rate);
        // Prefer the windows with a lower p99 than Corosync's, and among them the highest rate.
        var ocf = load.Where(each => each.IsOcf).MaxBy(each => (each.P99 < corosync?.P99, each.Rate));
        if (ocf is null || corosync is null) return $"{loadCells} | | | not measured |";
        return $"{loadCells} {corosync.Rate}/s, p99 {corosync.P99} us | {ocf.Rate}/s, p99 {ocf.P99} us | "
            + $"{ocf.Window} | "
            + $"{FormatRateRatio(ocf, corosync)} |";
    }

    /// <summary>Formats the cells that compare the stacks under one load: the ratio of rates, and the p99.</summary>
    private static string FormatComparison(GroupMeasurement[] load)
    {
        var ocf = load.FirstOrDefault(each => each.IsOcf);
        // Corosync's better transport has the higher rate, or under a fixed rate the lower p99.
        var corosync = load.Where(each => !each.IsOcf).MaxBy(each => each.Offered == 0 ? each.Rate : -each.P99);
        if (ocf is null || corosync is null) return "| not measured";
        var verdict = ocf.P99 < corosync.P99 ? "lower" : "not lower";
        return $"{FormatRateRatio(ocf, corosync)} | {ocf.P99} : {corosync.P99} us, {verdict}";
    }

    private static string FormatRateRatio(GroupMeasurement ocf, GroupMeasurement corosync) =>
        ((double)ocf.Rate / corosync.Rate).ToString("F1", CultureInfo.InvariantCulture);
}
