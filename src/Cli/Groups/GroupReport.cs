using System.CommandLine;
using System.Globalization;

namespace Ocf.Cli;

/// <summary>What one stack has done under one load, over all senders. Delays are in microseconds.</summary>
/// <param name="Offered">Messages a second of all senders; zero for as many as the nodes take.</param>
internal sealed record GroupFigure(string Stack, int Bytes, int Senders, int Offered, long Rate, long Half, long Most)
{
    public bool IsOurs => Stack == "Ocf";
}

/// <summary><c>ocf group report</c>: table and plot of group messages beside Corosync.</summary>
internal static class GroupReport
{
    public static Command Create(Terminal terminal)
    {
        var file = new Argument<FileInfo>("FILE")
        {
            Description = "A line for each sender: stack, round, bytes, senders, window, rate, the CSV of 'bench'",
        }.AcceptExistingOnly();
        var to = new Option<string>("--to")
        {
            Description = "The folder for groups.md and groups.png", HelpName = "DIR",
            DefaultValueFactory = _ => "reports",
        };
        var command = new Command("report", "Write table and plot of what 'bench' has measured") { file, to };
        command.SetAction(parsed =>
        {
            var (figures, folder) = (Read(parsed.GetRequiredValue(file).FullName), parsed.GetRequiredValue(to));
            string[] page = [.. PageOf(figures)];
            Directory.CreateDirectory(folder);
            File.WriteAllLines(Path.Combine(folder, "groups.md"), page);
            GroupPlot.Save(figures, Path.Combine(folder, "groups.png"));
            foreach (var line in page) terminal.Output.WriteLine(line);
        });
        return command;
    }

    /// <summary>
    /// In a round the rates of the senders are added, and the delays are those of the slowest. Each figure is the
    /// median of the rounds, because a few busy milliseconds of the machine decide the p99 of one round.
    /// </summary>
    private static GroupFigure[] Read(string path) =>
    [
        .. from line in File.ReadLines(path).Select((text, index) => Parse(text, $"{path}:{index + 1}"))
           group line by line.Figure with { Rate = 0, Half = 0, Most = 0 } into load
           orderby load.Key.Offered > 0, load.Key.Bytes, load.Key.Senders, load.Key.Stack descending
           let rounds = load.GroupBy(each => each.Round, each => each.Figure)
           select load.Key with
           {
               Rate = MedianOf(rounds.Select(round => round.Sum(each => each.Rate))),
               Half = MedianOf(rounds.Select(round => round.Max(each => each.Half))),
               Most = MedianOf(rounds.Select(round => round.Max(each => each.Most))),
           },
    ];

    private static long MedianOf(IEnumerable<long> values) => values.Order().ElementAt(values.Count() / 2);

    private static (int Round, GroupFigure Figure) Parse(string line, string place)
    {
        var fields = line.Split(',');
        int[] numbers = [.. fields.Skip(1).Select(text => int.TryParse(text, out var number) ? number : -1)];
        return numbers is [var round, var bytes, var senders, _, var offered, var rate, var half, var most]
            && numbers.Min() >= 0
            ? (round, new GroupFigure(fields[0], bytes, senders, senders * offered, rate, half, most))
            : throw new CommandFailure(ExitCode.Usage, $"{place}: a line has a name and eight numbers, with commas");
    }

    private static IEnumerable<string> PageOf(GroupFigure[] figures) =>
    [
        "# Messages that all members of a group hear in one order", "",
        "Made by `tests/Cli.Tests/Groups/against-corosync.sh`, in one sitting: three nodes on "
        + $"{Environment.ProcessorCount} processors, each in a",
        "namespace of its own. Each sender is on a node of its own. The delays are those until the slowest sender",
        "hears its own messages. Ocf encrypts, and so does Corosync over `knet`, but not over `udpu`.",
        "The stacks take turns for several rounds, and each figure is the median of its rounds.",
        "[Groups](../docs/GROUPS.md#where-the-time-goes) says where the time goes.", "",
        "![Messages a second, and delays at equal load](groups.png)", "",
        "## The bars", "",
        "Corosync's rate is that of its faster transport. At full load its p99 is that of the same transport, and",
        "at an equal offered load that of the transport with the lower p99.", "",
        "| bytes | senders | times Corosync's rate | bar | p99 at full load, Ocf : Corosync | at equal load |",
        "|--:|--:|--:|---|---|---|",
        .. figures.GroupBy(each => (each.Bytes, each.Senders)).Select(load => BarsOf([.. load])),
        "", "## All figures", "",
        "| bytes | senders | offered/s | stack | messages/s | p50 | p99 |", "|--:|--:|--:|---|--:|--:|--:|",
        .. from each in figures
           select $"| {each.Bytes} | {each.Senders} | {(each.Offered == 0 ? "all" : each.Offered)} | {each.Stack} | "
               + $"{each.Rate} | {each.Half} us | {each.Most} us |",
    ];

    private static string BarsOf(GroupFigure[] load)
    {
        var (flood, paced) = (load.Where(each => each.Offered == 0), load.Where(each => each.Offered > 0));
        var ours = flood.FirstOrDefault(each => each.IsOurs);
        var theirs = flood.Where(each => !each.IsOurs).MaxBy(each => each.Rate);
        var ratio = (double?)ours?.Rate / theirs?.Rate;
        int? bar = load[0].Bytes switch { <= 1024 => 5, <= 16384 => 2, _ => null };
        var verdict = bar is null ? "none" : $"{bar}: {(ratio >= bar ? "met" : "missed")}";
        var atEqualLoad = Compare(
            paced.FirstOrDefault(each => each.IsOurs), paced.Where(each => !each.IsOurs).MinBy(each => each.Most));
        return string.Create(
            CultureInfo.InvariantCulture,
            $"| {load[0].Bytes} | {load[0].Senders} | {ratio:F1} | {verdict} | {Compare(ours, theirs)} | "
            + $"{atEqualLoad} |");
    }

    private static string Compare(GroupFigure? ours, GroupFigure? theirs) => ours is null || theirs is null
        ? "not measured"
        : $"{ours.Most} : {theirs.Most} us, {(ours.Most < theirs.Most ? "lower" : "not lower")}";
}
