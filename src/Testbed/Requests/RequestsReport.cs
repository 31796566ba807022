using System.Globalization;
using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>Formats request rates and latencies as Markdown.</summary>
internal static class RequestsReport
{
    public static void WritePage(IReadOnlyList<RequestMeasurement> rows, int clients, int bytes, TextWriter page)
    {
        page.WriteLine($"""
            # How fast a node answers clients

            Made by `ocf real requests`. On the local socket of a node {clients} programs read an entry of the
            replicated state, with a request of {bytes} bytes. The node has one core, and all programs together have
            another. The raw echo is a program that sends back what it hears, measured in the same way just before.
            Other programs on the machine count too, unless `chrt -f 40` stands before the command.

            """);
        WriteTable(rows, page);
    }

    public static void WriteTable(IEnumerable<RequestMeasurement> rows, TextWriter writer)
    {
        writer.WriteLine("| asked | answers/s | p50 | p99 | max |");
        writer.WriteLine("|---|---|---|---|---|");
        foreach (var row in rows)
            writer.WriteLine(
                $"| {row.Name} | {HumanFormat.Number(row.Rate)} | {FormatMicroseconds(row.Median)} | "
                + $"{FormatMicroseconds(row.Percentile99)} | " +
                $"{FormatMicroseconds(row.Worst)} |");
    }

    private static string FormatMicroseconds(TimeSpan span) =>
        span.TotalMicroseconds.ToString("F0", CultureInfo.InvariantCulture) + " us";
}
