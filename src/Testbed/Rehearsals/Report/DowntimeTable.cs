using static Ocf.TestbedCli.TimelinePage;

namespace Ocf.TestbedCli;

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
    private const int MaxServiceColumns = 5;

    /// <summary>A downtime of at least this length is shaded.</summary>
    private static readonly TimeSpan LongDowntime = TimeSpan.FromMinutes(1);

    // For each row on which the report gives advice: whether its finding applies to Ocf only, or also to Pacemaker.
    private readonly Dictionary<RehearsalRow, Attribution?> _attributions =
        report.Rehearsal.Advice.ToDictionary(each => each.Before, each => each.Attribution);

    public string ToHtml()
    {
        // The service with the most rows determines the order of the faults.
        var faults = services.Select(each => report.Rows[each]).OrderByDescending(rows => rows.Count())
            .SelectMany(rows => rows).Select(row => row.Fault).DistinctBy(fault => fault.Name).ToList();
        string[] faultTitles = [.. faults.Select(fault => HtmlEncode(fault.Title))];
        string[] serviceNames = [.. services.Select(service => HtmlEncode(service.Id).Replace("_", "_<wbr>"))];
        return services.Count <= MaxServiceColumns
            ? RenderTable(
                "few", serviceNames, faultTitles, (column, rowIndex) => RenderCell(services[column], faults[rowIndex]))
            : RenderTable("many", faultTitles, serviceNames, (column, rowIndex) =>
                RenderCell(services[rowIndex], faults[column]));
    }

    private static string RenderTable(
        string style, string[] columnHeaders, string[] rowHeaders, Func<int, int, string> renderCell)
    {
        var headers = columnHeaders.Select(name => $"<th scope=\"col\">{name}");
        var body = rowHeaders.Select((name, rowIndex) =>
        {
            var cells = columnHeaders.Select((_, column) => renderCell(column, rowIndex));
            return $"<tr><th scope=\"row\">{name}{string.Concat(cells)}\n";
        });
        return $"""
            <div class="wide" tabindex="0"><table class="{style}">
            <thead><tr><th scope="col">Worst downtime when{string.Concat(headers)}
            <tbody>{string.Concat(body)}</table></div>
            """;
    }

    private string RenderCell(RehearsedService service, RehearsedFault fault)
    {
        if (report.Rows[service].FirstOrDefault(each => each.Fault.Name == fault.Name) is not { } row)
            return "<td class=\"quiet\">does not apply";
        var (style, text) = StyleAndTextOf(row);
        // Fails is true only for a failure that the user has not accepted. Such a cell says which systems it affects.
        var attributionHtml =
            report.HasUnacceptedFailure(row) && _attributions.GetValueOrDefault(row) is { } attribution
                ? $"<small class=\"whose {attribution.Key}\">{LabelOf(attribution.Owner)}</small>"
                : "";
        return $"<td class=\"{style}\"><a href=\"#{HtmlEncode(row.Name)}\">{text}</a>{attributionHtml}";
    }

    /// <summary>Returns a cell's CSS class and text, for a failure (accepted or not) or for a downtime.</summary>
    private (string Style, string Text) StyleAndTextOf(RehearsalRow row)
    {
        if (row.HasFailed) return (report.HasUnacceptedFailure(row) ? "bad" : "accepted", report.ResultOf(row));
        if (row.WorstDowntime == TimeSpan.Zero) return ("quiet", "none");
        var style = row.WorstDowntime < LongDowntime ? "time" : "time long";
        var guessMark = row.Basis == TimeBasis.Guessed ? "≈ " : "";
        return (style, guessMark + row.ResultText);
    }

    private static string LabelOf(FindingOwner owner) => owner switch
    {
        FindingOwner.Both => "also with Pacemaker",
        FindingOwner.OnlyOcf => "only with Ocf",
        _ => "perhaps also with Pacemaker",
    };
}
