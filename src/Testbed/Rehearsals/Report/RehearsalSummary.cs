namespace Ocf.Cli;

/// <summary>
/// The first screen of a rehearsal's text: the verdict, the worst result of each service, and the most important
/// fixes. It fits 24 rows of 80 columns for any cluster, and what it cuts off is in the details.
/// </summary>
internal sealed class RehearsalSummary(RehearsalReport report, Terminal terminal)
{
    private const int Rows = 24;
    private const int Columns = LineWrapping.DefaultColumns;
    private const int MostFixes = 3;
    private const int MostNameColumns = 24;

    private readonly Rehearsal _rehearsal = report.Rehearsal;

    /// <summary>What a fix prevents, worst first.</summary>
    private enum Harm
    {
        DataLoss,
        Outage,
        OutageAfterRandomFaults,
        Slowness,
    }

    public void Write()
    {
        var verdict = Fit($"{report.Verdict} {report.Proviso}".TrimEnd(), rows: 2);
        string[] head =
        [
            report.Passes ? terminal.Good(verdict) : terminal.Bad(verdict),
            Fit($"{_rehearsal.Name}: {_rehearsal.Size}", rows: 2),
            Rehearsal.Caveat,
            "",
            "Worst downtime of each service",
        ];
        string[] tail = [Fit($"Random faults: {_rehearsal.Swarm.Summary}", rows: 1), .. Fixes()];
        var room = Rows - head.Concat(tail).Sum(line => LineWrapping.Height(line, Columns));
        foreach (var line in head.Concat(Services(room)).Concat(tail)) terminal.Output.WriteLine(line);
    }

    /// <summary>Drops words from the end of a line until it wraps to at most the given number of rows.</summary>
    private static string Fit(string line, int rows)
    {
        var fitted = line;
        while (LineWrapping.Height(fitted, Columns) > rows)
        {
            // If no space follows the line's indentation or number, drop a single character instead of a word.
            const int PrefixLength = 8;
            var space = line.LastIndexOf(' ');
            line = line[..(space > PrefixLength ? space : line.Length - 1)];
            fitted = $"{line} ...";
        }

        return fitted;
    }

    /// <summary>One row for each service, worst first. The last row counts those for which there is no room.</summary>
    private IEnumerable<string> Services(int room)
    {
        var worst = _rehearsal.Cluster.Services.Except(report.Auxiliary)
            .SelectMany(service => WorstFirst(report.Rows[service]).Take(1));
        var rows = WorstFirst(worst).ToList();
        var shown = rows.Count <= room ? rows : rows[..(room - 1)];
        var width = Math.Min(MostNameColumns, shown.Select(row => row.Service.Id.Length).DefaultIfEmpty().Max());
        foreach (var row in shown)
        {
            var line = Fit($"  {row.Service.Id.PadRight(width)}  {report.ResultOf(row)}{When(row)}", rows: 1);
            yield return report.Fails(row) ? terminal.Bad(line) : line;
        }

        var hidden = rows[shown.Count..];
        if (hidden.Count > 0)
            yield return $"  and {Words.Count(hidden.Count, "more service")}, {hidden.Count(report.Fails)} failing";
    }

    private IEnumerable<RehearsalRow> WorstFirst(IEnumerable<RehearsalRow> rows) => rows
        .OrderByDescending(report.Fails)
        .ThenByDescending(row => row.HasTrouble)
        .ThenByDescending(row => row.WorstOutage?.Broken is not null)
        .ThenByDescending(row => row.Lost > 0)
        .ThenByDescending(row => row.Lost > 0 ? TimeSpan.Zero : row.Worst);

    private static string When(RehearsalRow row) => row.WorstOutage is null ? "" : $" when {row.Title}";

    /// <summary>
    /// Lists the most important fixes. The doctor's remedies appear only if the rehearsal has none, because the doctor
    /// often reports problems that a tried change also solves.
    /// </summary>
    private IEnumerable<string> Fixes()
    {
        var fixes = TriedFixes();
        if (fixes.Count == 0) fixes = DoctorFixes();
        if (fixes.Count == 0) yield break;
        yield return "";
        yield return fixes.Count > MostFixes ? $"Fix first ({MostFixes} of {fixes.Count})" : "Fix first";
        foreach (var (place, fix) in fixes.Take(MostFixes).Index())
        {
            yield return Fit($"{place + 1}. {Advice.Describe(fix.Change, rejected: [])}", rows: 2);
            yield return Fit($"   {fix.Effect}", rows: 2);
        }
    }

    /// <summary>
    /// Returns the changes that helped, by importance, leaving out any that is part of a more important one.
    /// </summary>
    private List<RankedFix> TriedFixes()
    {
        var chosen = new List<RankedFix>();
        foreach (var fix in OfRows().Concat(OfRandomFaults()).OrderBy(each => each.Harm))
            if (!fix.Parts.All(part => chosen.Exists(each => each.Parts.Contains(part))))
                chosen.Add(fix);
        return chosen;
    }

    /// <summary>Among changes that prevent the same harm, the one that helps in most rows comes first.</summary>
    private IEnumerable<RankedFix> OfRows() =>
        from advice in _rehearsal.Advice
        where advice.Change is not null && !report.IsAccepted(advice.Before)
        group advice by advice.Change ?? "" into same
        orderby same.Count() descending
        let worst = same.OrderBy(each => HarmOf(each.Before))
            .ThenBy(each => report.Auxiliary.Contains(each.Before.Service)).First()
        select new RankedFix(same.Key, EffectOf(worst), HarmOf(worst.Before), worst.Fixes);

    private IEnumerable<RankedFix> OfRandomFaults() =>
        from failure in _rehearsal.Swarm.Failures
        where failure.Change != "" && !report.IsAccepted(failure)
        let harm = failure.Service is null ? Harm.DataLoss : Harm.OutageAfterRandomFaults
        select new RankedFix(failure.Change, $"Without it, after random faults: {failure.What}.", harm, failure.Fixes);

    private List<RankedFix> DoctorFixes() =>
    [
        .. from found in _rehearsal.Doctor
           let finding = found.Finding
           where finding.Cure != ""
           orderby finding.IsError descending
           group finding by finding.Cure into same
           select new RankedFix(same.Key, $"'ocf doctor' finds: {same.First().Problem}.", Harm.Slowness, Parts: []),
    ];

    private static Harm HarmOf(RehearsalRow row)
    {
        if (row.WorstOutage?.Broken is not null) return Harm.DataLoss;
        return row.HasTrouble ? Harm.Outage : Harm.Slowness;
    }

    private static string EffectOf(Advice advice)
    {
        var before = advice.Before;
        var service = before.Service.Id;
        if (advice.After is not { } after) return $"Without it, {service} never runs.";
        return $"{service}, when {before.Title}: {before.Result} now, {after.Result} with this fix.";
    }

    private sealed record RankedFix(string Change, string Effect, Harm Harm, IReadOnlyList<Fix> Parts);
}
