using static Ocf.Cli.TimelinePage;

namespace Ocf.Cli;

/// <summary>
/// Builds an HTML table of the worst downtime of each service under each fault. Each cell links to its row in the
/// details.
/// </summary>
internal sealed class DowntimeTable(RehearsalReport report, IReadOnlyList<RehearsedService> services)
{
    /// <summary>
    /// Up to this many services are shown as columns, so that the faults, whose titles are sentences, can head the
    /// rows.
    /// </summary>
    private const int MostServiceColumns = 5;

    /// <summary>A downtime of at least this length is shaded.</summary>
    private static readonly TimeSpan Long = TimeSpan.FromMinutes(1);

    private readonly Dictionary<RehearsalRow, Attribution?> _whose =
        report.Rehearsal.Advice.ToDictionary(each => each.Before, each => each.Whose);

    public string ToHtml()
    {
        // The service with the most rows determines the order of the faults.
        var faults = services.Select(each => report.Rows[each]).OrderByDescending(rows => rows.Count())
            .SelectMany(rows => rows).Select(row => row.Fault).DistinctBy(fault => fault.Name).ToList();
        string[] titles = [.. faults.Select(fault => Text(fault.Title))];
        string[] names = [.. services.Select(service => Text(service.Id).Replace("_", "_<wbr>"))];
        return services.Count <= MostServiceColumns
            ? Table("few", names, titles, (column, line) => Cell(services[column], faults[line]))
            : Table("many", titles, names, (column, line) => Cell(services[line], faults[column]));
    }

    private static string Table(string style, string[] columns, string[] lines, Func<int, int, string> cell)
    {
        var heads = columns.Select(name => $"<th scope=\"col\">{name}");
        var body = lines.Select((name, line) =>
            $"<tr><th scope=\"row\">{name}{string.Concat(columns.Select((_, column) => cell(column, line)))}\n");
        return $"""
            <div class="wide" tabindex="0"><table class="{style}">
            <thead><tr><th scope="col">Worst downtime when{string.Concat(heads)}
            <tbody>{string.Concat(body)}</table></div>
            """;
    }

    private string Cell(RehearsedService service, RehearsedFault fault)
    {
        if (report.Rows[service].FirstOrDefault(each => each.Fault.Name == fault.Name) is not { } row)
            return "<td class=\"quiet\">does not apply";
        var (style, text) = StyleAndTextOf(row);
        var owner = report.Fails(row) && _whose.GetValueOrDefault(row) is { } whose
            ? $"<small class=\"whose {whose.Key}\">{WordsOf(whose.Owner)}</small>"
            : "";
        return $"<td class=\"{style}\"><a href=\"#{Text(row.Name)}\">{text}</a>{owner}";
    }

    private (string Style, string Text) StyleAndTextOf(RehearsalRow row)
    {
        if (row.HasTrouble) return (report.Fails(row) ? "bad" : "accepted", report.ResultOf(row));
        if (row.Worst == TimeSpan.Zero) return ("quiet", "none");
        var style = row.Worst < Long ? "time" : "time long";
        var guessMark = row.Basis == TimeBasis.Guessed ? "≈ " : "";
        return (style, guessMark + row.Result);
    }

    private static string WordsOf(FindingOwner owner) => owner switch
    {
        FindingOwner.Both => "also with Pacemaker",
        FindingOwner.OnlyOcf => "only with Ocf",
        _ => "perhaps also with Pacemaker",
    };
}
