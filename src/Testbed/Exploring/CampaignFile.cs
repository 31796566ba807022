using System.Globalization;
using System.Text.Json;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes and reads the result files of a campaign, which is a search over seeds by <c>ocf sim explore</c>. A campaign
/// may be split into shards that run separately, and each shard then has its own files.
/// </summary>
internal static class CampaignFile
{
    private const string DefaultFileName = "explore.json";

    /// <summary>
    /// Returns the path of a result file. The name includes the shard, so that all shards can share a folder.
    /// </summary>
    public static string GetPath(string folder, Shard shard, string name = DefaultFileName)
    {
        var part = shard == Shard.Whole ? "" : $"-{shard.Index}-of-{shard.Count}";
        return Path.Combine(folder, $"{Path.GetFileNameWithoutExtension(name)}{part}{Path.GetExtension(name)}");
    }

    /// <summary>Writes the report as JSON, JUnit XML and CSV. Returns the path of the JSON file.</summary>
    public static string Write(string folder, CampaignReport report)
    {
        var path = GetPath(folder, report.Shard);
        // Write atomically, so that a program that collects the shards never sees a partial file.
        AtomicOutputFile.Write(path, stream => CampaignJson.Write(report, stream));
        AtomicOutputFile.Write(
            GetPath(folder, report.Shard, JUnitDocument.FileName), stream => CampaignTables.WriteJUnit(report, stream));
        AtomicOutputFile.Write(
            GetPath(folder, report.Shard, "claims.csv"), stream => CampaignTables.WriteCsv(report, stream));
        return path;
    }

    /// <summary>
    /// Expands the arguments into result files, in a fixed order. A folder stands for the shard results in it.
    /// </summary>
    public static IEnumerable<string> FindResultFiles(IEnumerable<string> names)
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

    public static string ReadFormat(string path) => ParseFile(path, json => ReadString(json, "format"));

    public static CampaignReport Read(string path) => Read(path, CampaignJson.Format, ReadReport);

    /// <summary>
    /// Parses a result file with <c>read</c>. Fails the command unless the file has the expected format and was written
    /// by this version of the program.
    /// </summary>
    public static T Read<T>(string path, string format, Func<JsonElement, T> read) => ParseFile(path, json =>
    {
        if (ReadString(json, "format") == format && ReadString(json, "version") == VersionAction.Version)
            return read(json);
        throw new CommandFailure(
            ExitCode.Usage,
            $"{path}:1:1: this is a result in the format {ReadString(json, "format")} of version " +
            $"{ReadString(json, "version")}; this program is version {VersionAction.Version} and reads {format}");
    });

    /// <summary>Calls <c>read</c> with the file's JSON, and reports a bad file as a usage error.</summary>
    private static T ParseFile<T>(string path, Func<JsonElement, T> read)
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
            ReadString(json, "seeds"), shard, ReadString(json, "search"), ReadSeconds(json, "wallSeconds"),
            [.. json.GetProperty("scenarios").EnumerateArray().Select(ReadTally)]);
    }

    /// <summary>Reads the totals of all runs of one scenario.</summary>
    private static Tally ReadTally(JsonElement json)
    {
        var outcome = ReadEnum<Outcome>(json, "outcome");
        var tally = new Tally(ReadString(json, "file"), ReadString(json, "name"), ReadString(json, "digest"), outcome);
        tally.AddCounts(
            ReadLong(json, "seeds"), ReadLong(json, "exhausted"), ReadLong(json, "runs"), ReadLong(json, "failed"),
            ReadLong(json, "undecided"), ReadLong(json, "bugs"), ReadLong(json, "events"),
            ReadSeconds(json, "virtualSeconds"),
            ulong.Parse(ReadString(json, "traceHash"), NumberStyles.HexNumber, CultureInfo.InvariantCulture));
        tally.SeedsWithoutChoice = ReadLong(json, "withoutChoice");
        tally.MaxChoicePoints = ReadLong(json, "choicePoints");
        // Each of the Add(json) calls here and below reads its own properties from the JSON object.
        tally.Excused.Add(json);
        foreach (var claim in json.GetProperty("claims").EnumerateArray())
        {
            var claimTally = tally.GetOrAddClaim(
                ReadString(claim, "id"), ReadString(claim, "kind"), ReadString(claim, "that"),
                (int)ReadLong(claim, "line"));
            claimTally.Add(
                ReadLong(claim, "failed"), ReadLong(claim, "undecided"), ReadLong(claim, "seen"),
                claim.GetProperty("failures").EnumerateArray().Select(ReadFailure));
            claimTally.Judgements.Add(claim);
        }

        if (json.TryGetProperty("limits", out var limits))
            tally.AddLimits(limits.EnumerateArray().Select(limit => (ReadLimit(limit), ReadString(limit, "repeat"))));
        tally.Remarks.Add(json);
        tally.Groups.Add(json);
        return tally;
    }

    private static LimitTally ReadLimit(JsonElement json) => new(
        ReadString(json, "metric"),
        new LimitBound(
            ReadEnum<Statistic>(json, "statistic"), (int)ReadLong(json, "percentile"),
            ReadEnum<Comparison>(json, "comparison"),
            ReadLong(json, "bound"), ReadString(json, "that")),
        ReadLong(json, "values"), ReadLong(json, "below"), ReadLong(json, "above"),
        json.GetProperty("sum").GetDecimal(),
        ReadLong(json, "worst"), json.GetProperty("worstSeed").GetUInt64());

    private static T ReadEnum<T>(JsonElement json, string name)
        where T : struct, Enum
    {
        if (Enum.TryParse<T>(ReadString(json, name), ignoreCase: true, out var word)) return word;
        throw new FormatException($"'{ReadString(json, name)}' is no {name}");
    }

    private static FoundFailure ReadFailure(JsonElement json) => new(
        json.GetProperty("seed").GetUInt64(), ReadLong(json, "run"), json.GetProperty("atSeconds").GetDecimal(),
        ReadString(json, "failure"), ReadString(json, "explanation"), ReadString(json, "repeat"))
    {
        TraceFile = json.TryGetProperty("trace", out var trace) ? trace.GetString() ?? "" : "",
        Status = StandstillJson.Read(json),
    };

    private static string ReadString(JsonElement json, string name) =>
        json.GetProperty(name).GetString() ?? throw new FormatException($"{name} is null");

    private static long ReadLong(JsonElement json, string name) => json.GetProperty(name).GetInt64();

    private static TimeSpan ReadSeconds(JsonElement json, string name) =>
        new((long)(json.GetProperty(name).GetDecimal() * TimeSpan.TicksPerSecond));
}
