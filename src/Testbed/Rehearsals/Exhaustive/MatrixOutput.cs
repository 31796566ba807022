using System.Text.Json;
using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes the result of an exhaustive rehearsal, and reads and combines its shards for <c>ocf sim merge</c>.
/// </summary>
/// <remarks>
/// The result is a "fault matrix", in which each "cell" is one combination of faults. The work may be split among
/// processes, each of which runs one "shard" of the cells. A matrix whose <c>Shard</c> is null is complete.
/// </remarks>
/// <param name="Folder">Null without <c>--results</c>.</param>
/// <param name="Timelines">The number of worst cells that get a page with every event.</param>
internal sealed record MatrixOutput(string? Format, string? Folder, int Timelines, int Jobs)
{
    /// <returns>The exit code.</returns>
    public int Write(FaultMatrix matrix, Terminal terminal, CancellationToken stop)
    {
        var report = new MatrixReport(matrix);
        if (Folder is not null)
        {
            var shard = GetShard(matrix);
            AtomicOutputFile.Write(CampaignFile.GetPath(Folder, shard), report.WriteJson);
            AtomicOutputFile.Write(
                CampaignFile.GetPath(Folder, shard, JUnitDocument.FileName),
                stream => MatrixTables.WriteJUnit(report, stream));
            AtomicOutputFile.Write(
                CampaignFile.GetPath(Folder, shard, MatrixTables.CsvFile),
                stream => MatrixTables.WriteCsv(report, stream));
            if (matrix.Shard is null) new MatrixFolder(Folder, report).Save(Timelines, Jobs, terminal, stop);
        }

        if (Format == "json") terminal.WriteBytes(report.WriteJson);
        else if (Format == "html") new MatrixPage(report, terminal.Output).WriteMatrix(hasRowPages: false);
        else new MatrixText(report, terminal).Write(Folder);
        return matrix.ExitCode;
    }

    public static Shard GetShard(FaultMatrix matrix) => matrix.Shard is { } text
        ? Shard.Parse(text) ?? throw new FormatException($"'{text}' is no shard")
        : Shard.Whole;

    /// <exception cref="FormatException">The JSON is not a fault matrix.</exception>
    public static FaultMatrix Read(JsonElement json)
    {
        try
        {
            var matrix = json.Deserialize(MatrixJson.Default.FaultMatrix) ?? throw new FormatException("it is null");
            return matrix with { Shard = GetShard(matrix) == Shard.Whole ? null : matrix.Shard };
        }
        catch (JsonException exception)
        {
            throw new FormatException(exception.Message, exception);
        }
    }

    /// <summary>Describes how the search settings of two shards differ; null if they are the same.</summary>
    public static string? FindDifference(FaultMatrix first, FaultMatrix other)
    {
        if (other.Seeds != first.Seeds) return $"seeds {other.Seeds}, and the others {first.Seeds}";
        if (other.Depth != first.Depth) return $"--faults {other.Depth}, and the others {first.Depth}";
        if (other.MaxDowntimeSeconds != first.MaxDowntimeSeconds)
            return "another --max-downtime than in the other shards";
        if (other.Scenario != first.Scenario) return "another cluster than in the other shards, or other times";
        if (!other.AssumedEqual.SequenceEqual(first.AssumedEqual) || !other.Faults.SequenceEqual(first.Faults))
            return "other faults or reductions than in the other shards";
        return null;
    }

    /// <summary>Merges the shards. Each has every N-th cell, so interleaving them restores the order.</summary>
    public static FaultMatrix Merge(IReadOnlyList<FaultMatrix> shards) => shards[0] with
    {
        Shard = null,
        WallSeconds = shards.Max(each => each.WallSeconds),
        Cells =
            [.. shards.SelectMany(each => each.Cells.Index()).OrderBy(each => each.Index).Select(each => each.Item)],
    };
}
