using System.CommandLine;
using System.CommandLine.Parsing;
using Ocf.Cli;
using Ocf.Configuration;

namespace Ocf.TestbedCli;

/// <summary>The options of <c>ocf rehearse</c> that say how its result is judged and where it goes.</summary>
/// <remarks>The report of a rehearsal has one "row" for each pair of a fault and a service.</remarks>
internal sealed class ReportOptions(Terminal terminal)
{
    /// <summary>
    /// The default number of rows that get a full timeline. It is small because writing a page with every event of a
    /// run takes as long as dozens of runs.
    /// </summary>
    public const int DefaultTimelines = 3;

    private readonly Option<string?> _accept = new("--accept")
    {
        Description = "Fail only on failures that this file does not list ('-o failures' prints such a file)",
        HelpName = "FILE",
    };

    private readonly Option<TimeSpan?> _maxDowntime = SearchOptions.CreateTimeOption(
        "--max-downtime", "Fail if a fault leaves the clients of a service unserved for longer, such as 30s");

    private readonly Option<string?> _folder = new("--results")
    {
        Description = "Leave the report here as a page, JUnit and CSV, with a scenario and a timeline for each fault",
        HelpName = "DIR",
    };

    private readonly Option<int?> _timelines = NumberOption.CreateOptional(
        "--timelines",
        "N",
        $"With --results: write every event of the N worst rows (default: {DefaultTimelines})",
        min: 0);

    private readonly Option<string> _format = FormatOption.Create("text", "json", "html", "failures");

    public void AddTo(Command command)
    {
        foreach (var option in (Option[])[_accept, _maxDowntime, _folder, _timelines, _format]) command.Add(option);
        command.Validators.Add(result =>
        {
            if (result.GetResult(_timelines) is not null && result.GetResult(_folder) is null)
                result.AddError("--timelines needs --results DIR");
        });
    }

    /// <summary>
    /// Rejects the options that an exhaustive rehearsal does not support. Such a rehearsal reports a matrix of fault
    /// combinations, and not the rows (a fault and a service) that an accept file lists.
    /// </summary>
    public void ValidateForExhaustive(CommandResult result, bool isShard)
    {
        var asksForFailuresFormat = result.GetResult(_format)?.Tokens is [{ Value: "failures" }];
        if (result.GetResult(_accept) is not null || asksForFailuresFormat)
            result.AddError("--exhaustive has no --accept and no '-o failures'; a plain rehearsal has them");
        if (isShard && result.GetResult(_timelines) is not null)
            result.AddError("a shard writes no timelines; 'ocf sim merge --results DIR' does");
    }

    /// <summary>
    /// Deletes earlier JUnit and CSV results, so that a build server does not read them if this run is refused or
    /// killed.
    /// </summary>
    public void DeleteEarlierResults(ParseResult parsed)
    {
        if (parsed.GetValue(_folder) is not { } folder || !Directory.Exists(folder)) return;
        foreach (var name in (string[])[JUnitDocument.FileName, RehearsalTables.CsvFile])
            File.Delete(Path.Combine(folder, name));
    }

    public TimeSpan? GetMaxDowntime(ParseResult parsed) => parsed.GetValue(_maxDowntime);

    public MatrixOutput CreateMatrixOutput(ParseResult parsed, int jobs) =>
        new(parsed.GetValue(_format), parsed.GetValue(_folder), parsed.GetValue(_timelines) ?? DefaultTimelines, jobs);

    public AcceptedFailures ReadAccepted(ParseResult parsed, ClusterConfiguration cluster) =>
        parsed.GetValue(_accept) is { } path ? AcceptedFailures.Read(path, cluster) : new(all: []);

    /// <summary>Saves the results folder if one is given, and prints the report in the chosen format.</summary>
    public void Write(ParseResult parsed, RehearsalReport report, RehearsalRunner runner, CancellationToken stop)
    {
        var folder = parsed.GetValue(_folder);
        var format = parsed.GetValue(_format);
        var charts = folder is not null || format == "html" ? OutageChart.RenderWorstRows(report, runner) : [];
        var timelines = parsed.GetValue(_timelines) ?? DefaultTimelines;
        if (folder is not null) new RehearsalFolder(folder, report, runner).Save(charts, timelines, stop);
        switch (format)
        {
            case "json":
                terminal.WriteBytes(stream => RehearsalJson.Write(report, stream));
                break;
            case "html":
                new RehearsalPage(report, charts, files: [], terminal.Output).Write();
                break;
            case "text":
                new RehearsalText(report, terminal).Write(folder);
                break;
            default: // "failures"
                foreach (var line in report.Unaccepted) terminal.Output.WriteLine(line);
                break;
        }
    }
}
