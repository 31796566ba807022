using Ocf.Pacemaker;

namespace Ocf.Cli;

/// <summary>A heading of a report, and its items.</summary>
internal sealed record ReportSection(string Title, ReportItem[] Items);

/// <summary>A finding or a note. Its lines follow the head, and the commands follow them.</summary>
internal sealed record ReportItem(string Head, params string[] Lines)
{
    /// <summary>
    /// The heading above the commands. A remedy is worded for a cluster.yaml, while its commands are for the imported
    /// cluster.
    /// </summary>
    public const string CommandsTitle = "In Pacemaker:";

    public Attribution? Whose { get; init; }

    public IReadOnlyList<string> Commands { get; init; } = [];
}

/// <summary>Builds the sections of findings and notes that the text report and the HTML page share.</summary>
internal sealed class ReportSections(RehearsalReport report)
{
    private readonly Rehearsal _rehearsal = report.Rehearsal;

    public ReportSection[] Import =>
    [
        new("What the import had to assume", Fold(_rehearsal.Source.Remarks.Where(each => each.IsAssumption))),
        new("What the import left out or changed", Fold(_rehearsal.Source.Remarks.Where(each => !each.IsAssumption))),
    ];

    public ReportSection[] Findings =>
    [
        SectionOf("What to fix", report.Fails),
        SectionOf("What to make faster", row => row.IsGood && !report.Fails(row)),
        new("What 'ocf doctor' finds", [.. _rehearsal.Doctor.Select(ItemOf)]),
        new("What is accepted", [.. report.Accepted.All.Except(report.Unused).Select(ItemOf)]),
        new("What is accepted, but did not occur", [.. report.Unused.Select(ItemOf)]),
    ];

    public ReportSection[] Notes =>
    [
        new("Where the times come from (a row is marked by the least reliable one)",
        [
            .. from same in _rehearsal.Times.GroupBy(each => each.Basis)
               orderby same.Key descending
               let alike = same.GroupBy(each => each.Times, each => each.Subject)
               select new ReportItem(Explain(same.Key), [.. alike.Select(all => $"{Rehearsal.List(all)}: {all.Key}")]),
        ]),
        new("What is assumed", [.. _rehearsal.Assumed.Select(each => new ReportItem(each))]),
    ];

    public ReportItem ItemOf(SwarmFailure failure) => report.IsAccepted(failure)
        ? new($"{failure.What} ({failure.Share}; accepted)")
        : new($"{failure.What} ({failure.Share})", failure.Remedy)
        {
            Whose = failure.Whose, Commands = failure.Commands,
        };

    private static ReportItem ItemOf(Acceptance accepted) => new(
        $"{accepted.Line}{(accepted.Reason == "" ? "" : ": ")}{accepted.Reason} ({Path.GetFileName(accepted.Place)})");

    private static ReportItem ItemOf(DoctorFinding found)
    {
        var (file, line, _, _, isError, problem, remedy) = found.Finding;
        var title = $"{(isError ? "error" : "warning")}: {problem} ({PlaceOf(file, line)})";
        return new(title, remedy == "" ? [] : [$"Fix: {remedy}"])
        {
            Whose = found.Whose, Commands = found.Commands,
        };
    }

    /// <summary>
    /// Combines remarks into one item if they have the same reason, which is the text after their colon.
    /// </summary>
    private static ReportItem[] Fold(IEnumerable<ImportRemark> remarks) =>
    [
        .. from remark in remarks
           let isCosmetic = remark.Impact == ImportImpact.Cosmetic
           group remark by (remark.Impact, isCosmetic ? "" : remark.What.Split(": ", 2)[^1]) into same
           select new ReportItem($"{Rehearsal.Word(same.Key.Impact)}: " + DescribeRemarks([.. same])),
    ];

    /// <summary>Quotes the first of several similar remarks. Cosmetic remarks are only counted.</summary>
    private static string DescribeRemarks(List<ImportRemark> remarks)
    {
        var first = remarks[0];
        if (first.Impact == ImportImpact.Cosmetic)
            return $"{Words.Count(remarks.Count, "setting")}, which 'ocf import' lists";
        var more = remarks.Skip(1).Select(each => $"{each.Line}").ToList();
        var ending = more is [] ? ")" : $"; {more.Count} more like it, in line {Rehearsal.List(more)})";
        return $"{first.What} ({PlaceOf(first.File, first.Line)}" + ending;
    }

    private static string PlaceOf(string file, int line) => Path.GetFileName(file) + (line > 0 ? $":{line}" : "");

    private static string Explain(TimeBasis basis) => Rehearsal.Word(basis) + basis switch
    {
        TimeBasis.Measured => ", in your cluster:",
        TimeBasis.Lab => ", with Debian's agents, no data and emulated devices; yours may be much slower:",
        _ => "; --agent-times and --device-times take your measurements:",
    };

    /// <summary>
    /// Builds a section from the advice for the matching rows. Rows with the same cause and remedy share one item, and
    /// auxiliary services come last.
    /// </summary>
    private ReportSection SectionOf(string title, Func<RehearsalRow, bool> concerns) => new(title,
    [
        .. from advice in _rehearsal.Advice
           where concerns(advice.Before)
           orderby report.Auxiliary.Contains(advice.Before.Service), advice.Before.Service.Index
           group advice by (advice.Before.Why, advice.Remedy, advice.Whose) into same
           let effects = same.Where(each => each.Before.Runs > 0).GroupBy(each => each.Before.Fault.Title)
           select new ReportItem(
               $"{Rehearsal.List(same.Select(each => each.Before.Service.Id))}: {same.Key.Why}",
               [same.Key.Remedy, .. effects.Select(Effect)])
           {
               Whose = same.Key.Whose,
               Commands = [.. same.Select(each => each.Commands).Distinct().SelectMany(all => all)],
           },
    ]);

    /// <summary>Describes the effect of a change on the service that fares worst.</summary>
    private static string Effect(IGrouping<string, Advice> same)
    {
        var worst = same.OrderBy(each => (each.Before.WorstOutage?.Severity, each.After?.Worst)).Last();
        return worst.After is { } after
            ? $"Tried when {worst.Before.Title}: {worst.Before.Result} before, {after.Result} after (at worst)."
            : $"When {worst.Before.Title}: {worst.Before.Result}.";
    }
}
