using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>Loads the metrics of the previous run in the same <c>--results</c> folder, for comparison.</summary>
internal static class LastRun
{
    /// <summary>Returns the report with the previous run's metrics added, where they exist.</summary>
    public static RunReport AttachMetrics(RunReport report, string folder, TextWriter warnings) => report with
    {
        Scenarios =
        [
            .. report.Scenarios.Select(scenario => scenario with
            {
                LastMetrics = Read(
                    Path.Combine(folder, scenario.ResultName, "latest", "metrics.csv"), scenario.Testbed, warnings),
            }),
        ],
    };

    private static MetricTable? Read(string path, Testbed testbed, TextWriter warnings)
    {
        try
        {
            using var stream = File.OpenRead(path);
            return MetricsCsv.Read(stream, testbed);
        }
        catch (Exception exception) when (exception is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
        catch (Exception exception) when (exception
            is IOException or UnauthorizedAccessException or FormatException or OverflowException or ArgumentException)
        {
            warnings.WriteLine($"no figures of the last run beside these: {path}: {exception.Message}");
            return null;
        }
    }
}
