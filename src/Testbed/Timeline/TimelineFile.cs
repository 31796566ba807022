using System.Text;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes the timeline page to a file. In a results folder it is <c>timeline.html</c>, and shows the first seed that
/// failed, or else the first seed.
/// </summary>
internal static class TimelineFile
{
    public static void Write(ScenarioResults results, Stream stream)
    {
        using var page = new StreamWriter(stream, new UTF8Encoding(false), leaveOpen: true);
        TimelinePage.Write(TimelineRun.Record(results.Scenario, results.Report.ShownSeed), page);
    }

    public static void WriteTo(string path, TimelineRun run)
    {
        try
        {
            using var page = new StreamWriter(path, false, new UTF8Encoding(false));
            TimelinePage.Write(run, page);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.CannotCreate, $"cannot write '{path}': {exception.Message}");
        }
    }
}
