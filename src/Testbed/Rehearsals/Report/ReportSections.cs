using Ocf.Cli;
using Ocf.Pacemaker;

namespace Ocf.TestbedCli;

/// <summary>A heading of a report, and its items.</summary>
internal sealed record ReportSection(string Title, ReportItem[] Items);

/// <summary>
/// A finding or a note in a rehearsal's report. It is printed as the headline (<c>Head</c>), then the lines, and then
/// the commands.
/// </summary>
internal sealed record ReportItem(string Head, params string[] Lines)
{
    /// <summary>
    /// The heading above the commands. The lines describe a remedy in terms of Ocf's cluster file, and the commands
    /// apply the same remedy to the Pacemaker cluster from which the file was imported.
    /// </summary>
    public const string CommandsTitle = "In Pacemaker:";

    /// <summary>Whether the finding affects Pacemaker, Ocf or both; null if that does not apply.</summary>
    public Attribution? Attribution { get; init; }

    public IReadOnlyList<string> Commands { get; init; } = [];
}

/// <summary>Builds the sections of findings and notes that the text report and the HTML page share.</summary>
internal sealed class ReportSections(RehearsalReport report)
{
    private readonly Rehearsal _rehearsal = report.Rehearsal;

    /// <summary>The sections on the import from Pacemaker.</summary>
    public ReportSection[] Import =>
    [
        new("What the import had to assume", GroupRemarks(_rehearsal.Source.Remarks.Where(each => each.IsAssumption))),
        new("What the import left out or changed",
            GroupRemarks(_rehearsal.Source.Remarks.Where(each => !each.IsAssumption))),
    ];

    /// <summary>
    /// The sections of findings. A failure is "accepted" if the user has listed it in the file of <c>--accept</c>.
    /// </summary>
    public ReportSection[] Findings =>
    [
        BuildAdviceSection("What to fix", report.HasUnacceptedFailure),
        BuildAdviceSection("What to make faster", row => row.RecoversSafely && !report.HasUnacceptedFailure(row)),
        new("What 'ocf doctor' finds", [.. _rehearsal.DoctorFindings.Select(CreateItem)]),
        new("What is accepted", [.. report.Accepted.All.Except(report.UnusedAcceptances).Select(CreateItem)]),
        new("What is accepted, but did not occur", [.. report.UnusedAcceptances.Select(CreateItem)]),
    ];

    /// <summary>The sections on what the rehearsal's results rest on.</summary>
    public ReportSection[] Notes =>
    [
        new("Where the times come from (a row is marked by the least reliable one)", DescribeTimeSources()),
        new("What is assumed", [.. _rehearsal.AssumptionTexts.Select(each => new ReportItem(each))]),
    ];

    public ReportItem CreateItem(SwarmFailure failure) => report.IsAccepted(failure)
        ? new($"{failure.Description} ({failure.RunCountText}; accepted)")
        : new($"{failure.Description} ({failure.RunCountText})", failure.Remedy)
        {
            Attribution = failure.Attribution, Commands = failure.Commands,
        };

    /// <summary>
    /// Returns one item for each source (<c>Basis</c>) of the simulated durations, such as the user's measurements or
    /// the lab. Agents and devices with the same durations share a line.
    /// </summary>
    private ReportItem[] DescribeTimeSources() =>
    [
        .. from sameSource in _rehearsal.Times.GroupBy(each => each.Basis)
           orderby sameSource.Key descending
           let subjectsByTimes = sameSource.GroupBy(each => each.Times, each => each.Subject)
           select new ReportItem(
               DescribeTimeSource(sameSource.Key),
               [.. subjectsByTimes.Select(items => $"{Rehearsal.FormatList(items)}: {items.Key}")]),
    ];

    private static ReportItem CreateItem(Acceptance accepted) => new(
        $"{accepted.Line}{(accepted.Reason == "" ? "" : ": ")}{accepted.Reason} ({Path.GetFileName(accepted.Place)})");

    private static ReportItem CreateItem(DoctorFinding found)
    {
        var (file, line, _, _, isError, problem, remedy) = found.Finding;
        var title = $"{(isError ? "error" : "warning")}: {problem} ({FormatLocation(file, line)})";
        return new(title, remedy == "" ? [] : [$"Fix: {remedy}"])
        {
            Attribution = found.Attribution, Commands = found.Commands,
        };
    }

    /// <summary>
    /// Combines remarks into one item if they have the same impact and the same reason, which is the text after their
    /// first colon. All cosmetic remarks form one item.
    /// </summary>
    private static ReportItem[] GroupRemarks(IEnumerable<ImportRemark> remarks) =>
    [
        .. from remark in remarks
           let isCosmetic = remark.Impact == ImportImpact.Cosmetic
           let reason = isCosmetic ? "" : remark.What.Split(": ", 2)[^1]
           group remark by (remark.Impact, reason) into similar
           select new ReportItem($"{Rehearsal.NameOf(similar.Key.Impact)}: " + DescribeRemarks([.. similar])),
    ];

    /// <summary>Quotes the first of several similar remarks. Cosmetic remarks are only counted.</summary>
    private static string DescribeRemarks(List<ImportRemark> remarks)
    {
        var first = remarks[0];
        if (first.Impact == ImportImpact.Cosmetic)
            return $"{HumanFormat.Count(remarks.Count, "setting")}, which 'ocf import' lists";
        var otherLines = remarks.Skip(1).Select(each => $"{each.Line}").ToList();
        var ending =
            otherLines is [] ? ")" : $"; {otherLines.Count} more like it, in line {Rehearsal.FormatList(otherLines)})";
        return $"{first.What} ({FormatLocation(first.File, first.Line)}" + ending;
    }

    private static string FormatLocation(string file, int line) =>
        Path.GetFileName(file) + (line > 0 ? $":{line}" : "");

    private static string DescribeTimeSource(TimeBasis basis) => Rehearsal.NameOf(basis) + basis switch
    {
        TimeBasis.Measured => ", in your cluster:",
        TimeBasis.Lab => ", with Debian's agents, no data and emulated devices; yours may be much slower:",
        _ => "; --agent-times and --device-times take your measurements:",
    };

    /// <summary>
    /// Builds a section from the advice for the matching rows. A row is the effect of one fault on one service. Each
    /// advice holds the row as rehearsed (<c>Before</c>), and the row with the remedy applied (<c>After</c>).
    /// </summary>
    private ReportSection BuildAdviceSection(string title, Func<RehearsalRow, bool> includesRow)
    {
        // Auxiliary services, which no client uses, come last.
        var sortedAdvice = _rehearsal.Advice
            .Where(advice => includesRow(advice.Before))
            .OrderBy(advice => report.Auxiliary.Contains(advice.Before.Service))
            .ThenBy(advice => advice.Before.Service.Index);

        // Rows with the same explanation, remedy and attribution (Whose) share one item, with a line for each fault.
        var items = new List<ReportItem>();
        foreach (var similar in sortedAdvice.GroupBy(
            advice => (advice.Before.Explanation, advice.Remedy, advice.Attribution)))
        {
            var (explanation, remedy, attribution) = similar.Key;
            var services = Rehearsal.FormatList(similar.Select(each => each.Before.Service.Id));
            var adviceByFault = similar.Where(each => each.Before.Runs > 0).GroupBy(each => each.Before.Fault.Title);
            items.Add(new ReportItem($"{services}: {explanation}", [remedy, .. adviceByFault.Select(DescribeEffect)])
            {
                Attribution = attribution,
                Commands = [.. similar.Select(each => each.Commands).Distinct().SelectMany(commands => commands)],
            });
        }

        return new ReportSection(title, [.. items]);
    }

    /// <summary>
    /// Describes what one fault does to the service that fares worst, and the result with the remedy if that was tried.
    /// </summary>
    private static string DescribeEffect(IGrouping<string, Advice> adviceForFault)
    {
        var worst =
            adviceForFault.OrderBy(each => (each.Before.WorstOutage?.Severity, each.After?.WorstDowntime)).Last();
        return worst.After is { } after
            ? $"Tried when {worst.Before.Title}: {worst.Before.ResultText} before, {after.ResultText} after (at worst)."
            : $"When {worst.Before.Title}: {worst.Before.ResultText}.";
    }
}
