using System.Globalization;
using CsvHelper;
using Ocf.Scenarios;
using static Ocf.TestbedCli.CsvTable;

namespace Ocf.TestbedCli;

/// <summary>Writes and reads the measured values as CSV, one value per line. Times are in seconds.</summary>
internal static class MetricsCsv
{
    private const decimal MicrosecondsPerSecond = 1_000_000m;

    private static readonly string[] Header = ["seed", "metric", "index", "value"];

    public static void Write(MetricTable table, Stream stream) => CsvTable.Write(
        Header,
        table.Values
            .Select(each => (string[])[Cell(each.Seed), each.Metric, Cell(each.Index), FormatValue(each, table)]),
        stream);

    /// <summary>Reads a metrics file. Skips metrics that the testbed does not know.</summary>
    /// <exception cref="FormatException">The stream is not a metrics file.</exception>
    public static MetricTable Read(Stream stream, Testbed testbed)
    {
        var table = new MetricTable(testbed);
        using var csv = CsvReader.Create(stream, CsvReaderOptions.Default, leaveOpen: true);
        while (csv.Read())
        {
            var name = csv.GetString(1);
            if (testbed.FindMetric(name) is not { } metric) continue;
            var scale = metric.Unit == MetricUnit.Microseconds ? MicrosecondsPerSecond : 1;
            var value = decimal.Parse(csv.GetString(3), NumberStyles.Float, CultureInfo.InvariantCulture);
            table.Add(new MetricValue(
                ulong.Parse(csv.GetString(0), CultureInfo.InvariantCulture),
                name,
                int.Parse(csv.GetString(2), CultureInfo.InvariantCulture),
                (long)(value * scale)));
        }

        return table;
    }

    private static string FormatValue(MetricValue measurement, MetricTable table)
    {
        var unit = table.Metrics.FirstOrDefault(metric => metric.Name == measurement.Metric)?.Unit;
        return unit == MetricUnit.Microseconds
            ? Cell(measurement.Value / MicrosecondsPerSecond, "F6")
            : Cell(measurement.Value);
    }
}
