using System.Text;
using System.Text.Json;
using Ocf.Cli;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Reports which faults were injected and which states were reached across all scenarios of a report, and especially
/// which were never reached.
/// </summary>
/// <remarks>
/// A scenario that generates its clusters also has "features", the options that a generated run may have. Two features
/// have "never met" if no run had both.
/// </remarks>
internal static class CoverageTable
{
    private const int MaxLineWidth = 120;

    public static void Write(RunReport report, TextWriter output)
    {
        var rows = SumRows(report);
        output.WriteLine($"Coverage of {HumanFormat.Count(report.Scenarios.Count, "scenario")}");
        output.WriteLine($"  {"",-7}  {"",-56}  {"times",15}  {"scenarios",9}");
        foreach (var row in rows.Where(row => row.Count > 0))
            output.WriteLine(
                $"  {row.Group,-7}  {row.Name,-56}  {HumanFormat.Number(row.Count),15}  {row.Scenarios,9}");
        foreach (var row in rows.Where(row => row.Count == 0))
            output.WriteLine($"  {row.Group,-7}  {row.Name,-56}  {"never",15}");
        var reached = rows.Count(row => row.Count > 0);
        output.WriteLine($"{reached} of {rows.Count} reached, {rows.Count - reached} never");
        foreach (var scenario in report.Scenarios)
            if (scenario.Coverage is { NeverMet: { } neverMetPairs } coverage)
                WriteFeatures(scenario.Name, [.. coverage.Features], [.. neverMetPairs], output);
    }

    /// <summary>Appends the coverage to a Markdown page, as a collapsed table.</summary>
    public static void AppendMarkdown(RunReport report, StringBuilder page)
    {
        var rows = SumRows(report);
        if (rows.Count == 0) return;
        var neverReachedCount = rows.Count(row => row.Count == 0);
        page.AppendLine()
            .AppendLine($"<details><summary>Coverage: {neverReachedCount} of {rows.Count} never reached</summary>")
            .AppendLine();
        page.AppendLine("| what | name | times | scenarios |").AppendLine("|---|---|---|---|");
        foreach (var row in rows)
            page.AppendLine(
                $"| {row.Group} | {row.Name} | {(row.Count == 0 ? "**never**" : row.Count)} | {row.Scenarios} |");
        page.AppendLine().AppendLine("</details>");
    }

    /// <summary>
    /// Returns the coverage as JSON. It is written by hand, because its keys are the names of the rows, and a plugin
    /// may repeat a name.
    /// </summary>
    public static JsonElement ToJson(Coverage coverage)
    {
        using var bytes = new MemoryStream();
        using var json = new Utf8JsonWriter(bytes);
        json.WriteStartObject();
        foreach (var group in coverage.Rows.GroupBy(row => row.Group))
        {
            json.WriteStartObject(group.Key);
            foreach (var row in group) json.WriteNumber(row.Name, row.Count);
            json.WriteEndObject();
        }

        json.WriteStartArray("never");
        foreach (var row in coverage.Rows.Where(row => row.Count == 0)) json.WriteStringValue(row.Name);
        json.WriteEndArray();
        if (coverage.NeverMet is { } neverMetPairs)
        {
            json.WriteStartObject("features");
            foreach (var (name, runs) in coverage.Features) json.WriteNumber(name, runs);
            json.WriteEndObject();
            json.WriteStartArray("neverMet");
            foreach (var (one, other) in neverMetPairs) json.WriteStringValue($"{one} + {other}");
            json.WriteEndArray();
        }

        json.WriteEndObject();
        json.Flush();
        return JsonElement.Parse(bytes.ToArray());
    }

    /// <summary>
    /// Prints a row for each feature: its name, its number of runs, and the features that no run combined it with.
    /// Long rows are wrapped.
    /// </summary>
    private static void WriteFeatures(
        string scenario, (string Name, long Runs)[] features, (string One, string Other)[] neverMetPairs,
        TextWriter output)
    {
        var neverMetByFeature = neverMetPairs.ToLookup(pair => pair.One, pair => pair.Other);
        var width = features.Max(each => each.Name.Length);
        output.WriteLine();
        output.WriteLine($"Features of {scenario}");
        output.WriteLine($"  {"".PadRight(width)}  {"runs",9}  never met");
        foreach (var (name, runs) in features.OrderByDescending(each => each.Runs))
        {
            var line = $"  {name.PadRight(width)}  {(runs == 0 ? "never" : HumanFormat.Number(runs)),9} ";
            var indent = new string(' ', line.Length);
            foreach (var other in neverMetByFeature[name])
            {
                if (line.Length + other.Length + 2 > MaxLineWidth)
                {
                    output.WriteLine(line);
                    line = indent;
                }

                line += $" {other},";
            }

            output.WriteLine(line.TrimEnd(',', ' '));
        }

        output.WriteLine(
            $"{features.Count(each => each.Runs > 0)} of {features.Length} features generated, "
            + $"{HumanFormat.Count(neverMetPairs.Length, "pair")} of them never met");
    }

    /// <summary>Adds up the coverage of all scenarios. Their rows are matched by position.</summary>
    private static List<Row> SumRows(RunReport report)
    {
        var rows = new List<Row>();
        foreach (var coverage in report.Scenarios.Select(scenario => scenario.Coverage).OfType<Coverage>())
        {
            var index = 0;
            foreach (var (group, name, count) in coverage.Rows)
            {
                if (index == rows.Count) rows.Add(new Row(group, name, Count: 0, Scenarios: 0));
                var row = rows[index];
                var reached = count > 0 ? 1 : 0;
                rows[index] = row with { Count = row.Count + count, Scenarios = row.Scenarios + reached };
                index++;
            }
        }

        return rows;
    }

    private sealed record Row(string Group, string Name, long Count, int Scenarios);
}
