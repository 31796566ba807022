using System.Globalization;
using System.Text.Json;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>Writes and reads the result files of a search: one for a whole campaign, or one for each shard.</summary>
internal static class CampaignFile
{
    private const string Whole = "explore.json";

    /// <summary>
    /// Returns the path of a result file. The name includes the shard, so that all shards can share a folder.
    /// </summary>
    public static string PathOf(string folder, Shard shard, string name = Whole)
    {
        var part = shard == Shard.Whole ? "" : $"-{shard.Index}-of-{shard.Count}";
        return Path.Combine(folder, $"{Path.GetFileNameWithoutExtension(name)}{part}{Path.GetExtension(name)}");
    }

    /// <summary>Writes the report as JSON, JUnit XML and CSV. Returns the path of the JSON file.</summary>
    public static string Write(string folder, CampaignReport report)
    {
        var path = PathOf(folder, report.Shard);
        // Write atomically, so that a program that collects the shards never sees a partial file.
        WholeFile.Write(path, stream => CampaignJson.Write(report, stream));
        WholeFile.Write(
            PathOf(folder, report.Shard, JUnitDocument.FileName), stream => CampaignTables.WriteJUnit(report, stream));
        WholeFile.Write(PathOf(folder, report.Shard, "claims.csv"), stream => CampaignTables.WriteCsv(report, stream));
        return path;
    }

    /// <summary>
    /// Expands the arguments into result files, in a fixed order. A folder stands for the shard results in it.
    /// </summary>
    public static IEnumerable<string> Find(IEnumerable<string> names)
    {
        foreach (var name in names)
        {
            if (!Directory.Exists(name))
            {
                yield return name;
                continue;
            }

            string[] shards = [.. Directory.GetFiles(name, "explore-*-of-*.json").Order(StringComparer.Ordinal)];
            if (shards.Length == 0)
                throw new CommandFailure(ExitCode.Usage, $"there is no explore-I-of-N.json in '{name}'");
            foreach (var shard in shards) yield return shard;
        }
    }

    public static string FormatOf(string path) => Open(path, json => Text(json, "format"));

    public static CampaignReport Read(string path) => Read(path, CampaignJson.Format, ReadReport);

    /// <summary>
    /// Parses a result file with <c>read</c>. Fails the command unless the file has the expected format and was written
    /// by this version of the program.
    /// </summary>
    public static T Read<T>(string path, string format, Func<JsonElement, T> read) => Open(path, json =>
    {
        if (Text(json, "format") == format && Text(json, "version") == VersionAction.Version) return read(json);
        throw new CommandFailure(
            ExitCode.Usage,
            $"{path}:1:1: this is a result in the format {Text(json, "format")} of version " +
            $"{Text(json, "version")}; this program is version {VersionAction.Version} and reads {format}");
    });

    /// <summary>Calls <c>read</c> with the file's JSON, and reports a bad file as a usage error.</summary>
    private static T Open<T>(string path, Func<JsonElement, T> read)
    {
        try
        {
            using var document = JsonDocument.Parse(File.ReadAllBytes(path));
            return read(document.RootElement);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.Usage, $"cannot read '{path}': {fault.Message}");
        }
        catch (JsonException fault)
        {
            // The exception counts from zero, and may have no position.
            var line = fault.LineNumber + 1 ?? 1;
            var column = fault.BytePositionInLine + 1 ?? 1;
            throw new CommandFailure(ExitCode.Usage, $"{path}:{line}:{column}: this is no JSON, or not all of it");
        }
        catch (Exception fault) when (
            fault is KeyNotFoundException or InvalidOperationException or FormatException or OverflowException)
        {
            throw new CommandFailure(
                ExitCode.Usage, $"{path}:1:1: this is no result of 'ocf sim explore': {fault.Message}");
        }
    }

    private static CampaignReport ReadReport(JsonElement json)
    {
        var shard = json.TryGetProperty("shard", out var part) ? Shard.Parse(part.GetString() ?? "") : Shard.Whole;
        if (shard is null) throw new FormatException($"'{part}' is no shard");
        return new CampaignReport(
            Text(json, "seeds"), shard, Text(json, "search"), Span(json, "wallSeconds"),
            [.. json.GetProperty("scenarios").EnumerateArray().Select(ReadTally)]);
    }

    private static Tally ReadTally(JsonElement json)
    {
        var outcome = Word<Outcome>(json, "outcome");
        var tally = new Tally(Text(json, "file"), Text(json, "name"), Text(json, "digest"), outcome);
        tally.AddCounts(
            Number(json, "seeds"), Number(json, "exhausted"), Number(json, "runs"), Number(json, "failed"),
            Number(json, "undecided"), Number(json, "bugs"), Number(json, "events"), Span(json, "virtualSeconds"),
            ulong.Parse(Text(json, "traceHash"), NumberStyles.HexNumber, CultureInfo.InvariantCulture));
        tally.WithoutChoice = Number(json, "withoutChoice");
        tally.ChoicePoints = Number(json, "choicePoints");
        tally.Excused.Add(json);
        foreach (var claim in json.GetProperty("claims").EnumerateArray())
        {
            var sum = tally.ClaimFor(
                Text(claim, "id"), Text(claim, "kind"), Text(claim, "that"), (int)Number(claim, "line"));
            sum.Add(
                Number(claim, "failed"), Number(claim, "undecided"), Number(claim, "seen"),
                claim.GetProperty("failures").EnumerateArray().Select(ReadFailure));
            sum.Judgements.Add(claim);
        }

        if (json.TryGetProperty("limits", out var limits))
            tally.AddLimits(limits.EnumerateArray().Select(limit => (ReadLimit(limit), Text(limit, "repeat"))));
        tally.Remarks.Add(json);
        tally.Groups.Add(json);
        return tally;
    }

    private static LimitTally ReadLimit(JsonElement json) => new(
        Text(json, "metric"),
        new LimitBound(
            Word<Statistic>(json, "statistic"), (int)Number(json, "percentile"), Word<Comparison>(json, "comparison"),
            Number(json, "bound"), Text(json, "that")),
        Number(json, "values"), Number(json, "below"), Number(json, "above"), json.GetProperty("sum").GetDecimal(),
        Number(json, "worst"), json.GetProperty("worstSeed").GetUInt64());

    private static T Word<T>(JsonElement json, string name)
        where T : struct, Enum
    {
        if (Enum.TryParse<T>(Text(json, name), ignoreCase: true, out var word)) return word;
        throw new FormatException($"'{Text(json, name)}' is no {name}");
    }

    private static FoundFailure ReadFailure(JsonElement json) => new(
        json.GetProperty("seed").GetUInt64(), Number(json, "run"), json.GetProperty("atSeconds").GetDecimal(),
        Text(json, "failure"), Text(json, "explanation"), Text(json, "repeat"))
    {
        TraceFile = json.TryGetProperty("trace", out var trace) ? trace.GetString() ?? "" : "",
        Status = StandstillJson.Read(json),
    };

    private static string Text(JsonElement json, string name) =>
        json.GetProperty(name).GetString() ?? throw new FormatException($"{name} is null");

    private static long Number(JsonElement json, string name) => json.GetProperty(name).GetInt64();

    private static TimeSpan Span(JsonElement json, string name) =>
        new((long)(json.GetProperty(name).GetDecimal() * TimeSpan.TicksPerSecond));
}
