using System.Globalization;
using System.Text;
using CsvHelper;

namespace Ocf.TestbedCli;

/// <summary>Writes the CSV files of results: UTF-8, a header, and numbers that do not depend on the culture.</summary>
internal static class CsvTable
{
    public static void Write(string[] header, IEnumerable<string[]> rows, Stream stream)
    {
        using var writer = new StreamWriter(stream, new UTF8Encoding(false), leaveOpen: true);
        Write(header, rows, writer);
    }

    public static void Write(string[] header, IEnumerable<string[]> rows, TextWriter writer)
    {
        using var csv = CsvWriter.Create(writer, new CsvWriterOptions { NewLine = "\n" }, leaveOpen: true);
        csv.WriteHeader(header);
        foreach (var row in rows) csv.WriteRecord(row);
    }

    public static string Cell<T>(T value, string? format = null)
        where T : IFormattable => value.ToString(format, CultureInfo.InvariantCulture);
}
