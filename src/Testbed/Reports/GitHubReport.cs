using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Reports results to GitHub Actions when running there: an annotation at the line of each failed claim, and the step
/// summary.
/// </summary>
/// <param name="getVariable">Reads the environment: <c>GITHUB_ACTIONS</c>, <c>GITHUB_STEP_SUMMARY</c>.</param>
internal sealed class GitHubReport(Func<string, string?> getVariable)
{
    /// <summary>The most annotations that GitHub shows for one step.</summary>
    private const int MaxAnnotations = 10;

    public static GitHubReport ForCurrentProcess { get; } = new(Environment.GetEnvironmentVariable);

    /// <param name="output">
    /// The stream for annotations. GitHub reads both standard output and standard error, so pass the one that carries
    /// no document.
    /// </param>
    public void Write(RunReport report, TextWriter output)
    {
        if (getVariable("GITHUB_ACTIONS") == "true")
            foreach (var annotation in Annotations(report).Take(MaxAnnotations))
                output.WriteLine(annotation);
        if (getVariable("GITHUB_STEP_SUMMARY") is { Length: > 0 } path) Append(path, MarkdownReport.Render(report));
    }

    private static IEnumerable<string> Annotations(RunReport report) =>
        from scenario in report.Scenarios
        where scenario.Verdict is not (RunVerdict.Passed or RunVerdict.Undecided)
        from finding in SarifFinding.ListFor(scenario)
        where finding.Verdict == Verdict.Failed
        select $"::error file={EscapeProperty(scenario.FileName)},line={finding.Line},"
            + $"title={EscapeProperty(finding.Rule["OCF/".Length..])}::"
            + EscapeData($"{finding.Message}\n{finding.RepeatCommand}");

    private static void Append(string path, string summary)
    {
        try
        {
            File.AppendAllText(path, summary);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(
                ExitCode.CannotCreate, $"cannot write the summary to '{path}': {exception.Message}");
        }
    }

    /// <summary>
    /// Percent-encodes the characters that would end a workflow command, which must be a single line.
    /// </summary>
    private static string EscapeData(string text) => text.Replace("%", "%25").Replace("\r", "%0D").Replace("\n", "%0A");

    private static string EscapeProperty(string text) => EscapeData(text).Replace(":", "%3A").Replace(",", "%2C");
}
