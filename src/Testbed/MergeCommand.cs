using System.CommandLine;
using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf sim merge</c>: combines the results of a "campaign", a search over many simulated runs that was split into
/// "shards" for several machines. The report is the one that a single machine would have made: same hash, same counts,
/// same failures.
/// </summary>
internal static class MergeCommand
{
    public static Command Create(Terminal terminal)
    {
        var names = new Argument<string[]>("FILE|DIR")
        {
            Description = "The files explore-I-of-N.json of all shards, or the folder in which they are",
            Arity = ArgumentArity.OneOrMore,
        };
        var results = new Option<string?>("--results")
        {
            Description = "Leave explore.json, JUnit and CSV in this folder, and the pages of an exhaustive rehearsal",
            HelpName = "DIR",
        };
        var strict = RunOutput.StrictOption();
        var format = FormatOption.Create("text", "json");
        var command = new Command("merge", "Put the results of all shards of a search together")
        {
            names, strict, results, format,
        };
        command.SetAction((parsed, stop) =>
        {
            string[] paths = [.. CampaignFile.FindResultFiles(parsed.GetValue(names) ?? [])];
            var folder = parsed.GetValue(results);
            // The shards come either from an exhaustive rehearsal, or from 'ocf sim explore'.
            if (CampaignFile.ReadFormat(paths[0]) == FaultMatrix.FormatName)
            {
                if (parsed.GetValue(strict))
                    throw new CommandFailure(ExitCode.Usage, $"a rehearsal has no remarks: leave out {strict.Name}");
                var parts = ReadShards(
                    paths, path => CampaignFile.Read(path, FaultMatrix.FormatName, MatrixOutput.Read),
                    MatrixOutput.GetShard, MatrixOutput.FindDifference);
                var output = new MatrixOutput(
                    parsed.GetValue(format), folder, ReportOptions.DefaultTimelines, Environment.ProcessorCount);
                return Task.FromResult(output.Write(MatrixOutput.Merge(parts), terminal, stop));
            }

            var report = MergeReports(ReadShards(paths, CampaignFile.Read, each => each.Shard, FindDifference));
            report = report with { IsStrict = parsed.GetValue(strict) };
            if (folder is not null)
            {
                var resultPath = CampaignFile.Write(folder, report);
                terminal.Error.WriteLine($"wrote {resultPath}");
            }

            ExploreCommand.Write(report, parsed.GetValue(format), terminal);
            return Task.FromResult(report.ExitCode);
        });
        return command;
    }

    /// <summary>
    /// Reads the shards and returns them in order. Fails unless they are exactly the shards of one campaign.
    /// </summary>
    private static List<T> ReadShards<T>(
        string[] paths, Func<string, T> read, Func<T, Shard> shardOf, Func<T, T, string?> findDifference)
    {
        var shards = new SortedList<int, T>();
        foreach (var path in paths)
        {
            var shardResult = read(path);

            // Compare each shard with one that was read before. The first one is compared with itself.
            var reference = shards.Values.FirstOrDefault(shardResult);
            var shard = shardOf(shardResult);
            if (shard.Count != shardOf(reference).Count)
                throw CreateMismatchError(
                    path, $"this is shard {shard}, and the others are of {shardOf(reference).Count}");
            if (findDifference(reference, shardResult) is { } difference) throw CreateMismatchError(path, difference);
            if (!shards.TryAdd(shard.Index, shardResult))
                throw CreateMismatchError(path, $"shard {shard} is there twice");
        }

        var count = shardOf(shards.Values[0]).Count;
        var missing = Enumerable.Range(1, count).Except(shards.Keys).ToArray();
        if (missing.Length > 0)
            throw new CommandFailure(
                ExitCode.Usage,
                $"of {HumanFormat.Count(count, "shard")} these are missing: {string.Join(", ", missing)}; " +
                "run them with --shard I/N, or what is merged is not the campaign");
        return [.. shards.Values];
    }

    /// <summary>Returns why two shards are not of the same campaign, or null if they are.</summary>
    private static string? FindDifference(CampaignReport first, CampaignReport report)
    {
        if (report.Seeds != first.Seeds) return $"seeds {report.Seeds}, and the others {first.Seeds}";
        if (report.Search != first.Search) return $"{report.Search}, and the others {first.Search}";
        var scenarios = report.Scenarios.Select(tally => (tally.Name, tally.Digest, tally.Outcome));
        return scenarios.SequenceEqual(first.Scenarios.Select(tally => (tally.Name, tally.Digest, tally.Outcome)))
            ? null
            : "other scenarios than in the other shards, or other versions of them";
    }

    private static CampaignReport MergeReports(List<CampaignReport> shards)
    {
        var tallies = shards[0].Scenarios;
        foreach (var shard in shards.Skip(1))
            for (var i = 0; i < tallies.Count; i++)
                tallies[i].Add(shard.Scenarios[i]);
        return shards[0] with { Shard = Shard.Whole, WallTime = shards.Max(each => each.WallTime) };
    }

    private static CommandFailure CreateMismatchError(string path, string reason) =>
        new(ExitCode.Usage, $"{path}:1:1: not of the same campaign: {reason}");
}
