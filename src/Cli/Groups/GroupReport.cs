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
            Description = "A line for each sender: stack, bytes, senders, window, rate, and the CSV of 'bench'",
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

    /// <summary>The rates of the senders are added, and the delays are those of the slowest.</summary>
    private static GroupFigure[] Read(string path) =>
    [
        .. from line in File.ReadLines(path).Select((text, index) => Parse(text, $"{path}:{index + 1}"))
           group line by line with { Rate = 0, Half = 0, Most = 0 } into load
           orderby load.Key.Offered > 0, load.Key.Bytes, load.Key.Senders, load.Key.Stack descending
           select load.Key with
           {
               Rate = load.Sum(each => each.Rate),
               Half = load.Max(each => each.Half),
               Most = load.Max(each => each.Most),
           },
    ];

    private static GroupFigure Parse(string line, string place)
    {
        var fields = line.Split(',');
        int[] numbers = [.. fields.Skip(1).Select(text => int.TryParse(text, out var number) ? number : -1)];
        return numbers is [var bytes, var senders, _, var offered, var rate, var half, var most] && numbers.Min() >= 0
            ? new GroupFigure(fields[0], bytes, senders, senders * offered, rate, half, most)
            : throw new CommandFailure(ExitCode.Usage, $"{place}: a line has a name and seven numbers, with commas");
    }

    private static IEnumerable<string> PageOf(GroupFigure[] figures) =>
    [
        "# Messages that all members of a group hear in one order", "",
        "Made by `tests/Cli.Tests/Groups/against-corosync.sh`, in one sitting: three nodes on "
        + $"{Environment.ProcessorCount} processors, each in a",
        "namespace of its own. Each sender is on a node of its own. The delays are those until the slowest sender",
        "hears its own messages. Ocf encrypts, and so does Corosync over `knet`, but not over `udpu`.",
        "[Groups](../docs/GROUPS.md#where-the-time-goes) says where the time goes.", "",
        "![Messages a second, and delays at equal load](groups.png)", "",
        "## The bars", "",
        "Corosync counts with the better of its two. The p99 is that at an equal offered load.", "",
        "| bytes | senders | times Corosync's rate | bar | offered/s | p99 of Ocf | p99 of Corosync | lower |",
        "|--:|--:|--:|---|--:|--:|--:|---|",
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
        var ratio = flood.Max(each => each.IsOurs ? (double?)each.Rate : null)
            / flood.Max(each => each.IsOurs ? null : (double?)each.Rate);
        int? bar = load[0].Bytes switch { <= 1024 => 5, <= 16384 => 2, _ => null };
        var ours = paced.Min(each => each.IsOurs ? (long?)each.Most : null);
        var theirs = paced.Min(each => each.IsOurs ? null : (long?)each.Most);
        var verdict = bar is null ? "none" : $"{bar}: {(ratio >= bar ? "met" : "missed")}";
        return string.Create(
            CultureInfo.InvariantCulture,
            $"| {load[0].Bytes} | {load[0].Senders} | {ratio:F1} | {verdict} | {load.Max(each => each.Offered)} | "
            + $"{ours} us | {theirs} us | {(ours < theirs ? "yes" : "no")} |");
    }
}
