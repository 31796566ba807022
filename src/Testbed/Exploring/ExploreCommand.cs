using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf sim explore</c>: searches many runs of scenarios for one that breaks a claim, and prints how to reproduce it.
/// </summary>
internal static class ExploreCommand
{
    private const int DefaultRuns = 1000;

    private const int MaxSeeds = 1_000_000_000;

    /// <summary>Creates the command with its options and its action.</summary>
    public static Command Create(Terminal terminal)
    {
        var files = ScenarioFiles.CreateArgument("FILE|DIR", "Scenario files, or folders of them");
        var minutes = CreateMinutesOption();
        var runs = CreateRunsOption();
        var seed = SeedOptions.CreateSeedOption();
        var seeds = SeedOptions.CreateSeedsOption();
        var shard = Shard.CreateOption();
        var jobs = NumberOption.CreateJobsOption();
        var strict = RunOutput.StrictOption();
        var results = new Option<string?>("--results")
        {
            Description = "Leave explore.json (a shard: explore-I-of-N.json), JUnit, CSV and traces of failures here",
            HelpName = "DIR",
        };
        var format = FormatOption.Create("text", "json");
        var command = new Command("explore", "Search many runs of scenarios for one that breaks a claim")
        {
            files, minutes, runs, seed, seeds, shard, jobs, strict, results, format,
        };
        var readSearchOptions = SearchOptions.AddOptionsTo(command);
        MakeMutuallyExclusive(command, minutes, runs, seed, seeds);
        RefuseStrictShard(command, strict, shard);
        command.SetAction((parsed, stop) =>
        {
            var scenarios = ScenarioFiles.Load(parsed.GetValue(files) ?? [], terminal);
            // Without --results the folder is null, and no files are written.
            var folder = parsed.GetValue(results);
            var campaign = new Campaign(
                readSearchOptions(parsed).WithRunLimit(parsed.GetValue(runs)), parsed.GetValue(shard) ?? Shard.Whole,
                parsed.GetValue(jobs), folder is not null);

            var timeLimit = parsed.GetValue(minutes) is { } limit ? TimeSpan.FromMinutes(limit) : (TimeSpan?)null;
            // A time-limited search gets more seeds than it can finish, so that the time limit ends it. A search may
            // make several runs for each seed, so CountSeedsFor converts the number of runs into a number of seeds.
            var runCount = parsed.GetValue(runs) ?? (timeLimit is null ? DefaultRuns : MaxSeeds);
            var chosenSeeds = parsed.GetValue(seed) ?? parsed.GetValue(seeds);
            var seedsToRun = chosenSeeds ?? CreateSeedsFromOne(campaign.Search.CountSeedsFor(runCount));
            var report = Run(campaign, scenarios, seedsToRun, timeLimit, terminal, stop);
            report = report with { IsStrict = parsed.GetValue(strict) };
            if (folder is not null)
            {
                CampaignTraces.Write(folder, report);
                var resultPath = CampaignFile.Write(folder, report);
                terminal.Error.WriteLine($"wrote {resultPath}");
            }

            Write(report, parsed.GetValue(format), terminal);
            return Task.FromResult(report.ExitCode);
        });
        return command;
    }

    public static void Write(CampaignReport report, string? format, Terminal terminal)
    {
        if (format == "json") terminal.WriteBytes(stream => CampaignJson.Write(report, stream));
        else CampaignText.Write(report, terminal);
    }

    private static CampaignReport Run(
        Campaign campaign, IReadOnlyList<Scenario> scenarios, SeedSet seeds, TimeSpan? totalTime, Terminal terminal,
        CancellationToken stop)
    {
        var clock = Stopwatch.StartNew();
        var tallies = new List<Tally>();
        var timePerScenario = totalTime / scenarios.Count;
        // Progress is measured in time if there is a time limit, and otherwise in seeds.
        var totalProgress = totalTime is { } limit
            ? (long)(limit.TotalMinutes * Campaign.ProgressUnitsPerMinute)
            : campaign.Shard.CountSeeds(seeds.Count) * scenarios.Count;
        using (var progress = new ProgressLine(terminal, totalProgress))
        {
            foreach (var scenario in scenarios)
                tallies.Add(campaign.Run(scenario, seeds.All(), timePerScenario, progress, stop));
        }

        // A time-limited search has no last seed.
        var seedsText = totalTime is null ? seeds.ToString() : "1..";
        return new CampaignReport(seedsText, campaign.Shard, campaign.Search.ToString(), clock.Elapsed, tallies);
    }

    private static SeedSet CreateSeedsFromOne(int count) => new([new SeedRange(First: 1, (ulong)count)]);

    public static Option<double?> CreateMinutesOption()
    {
        var minutes = new Option<double?>("--minutes")
        {
            Description = "Search so long, from seed 1 on; several scenarios share the time",
            HelpName = "M",
        };
        // The default parser ignores commas, and would read 0,2 as 2.
        minutes.CustomParser = result =>
        {
            var text = result.Tokens[0].Value;
            if (double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
                && number is > 0 and <= 100_000) return number;
            result.AddError("--minutes needs a number above 0, and of at most 100000, such as 0.5");
            return null;
        };
        return minutes;
    }

    private static Option<int?> CreateRunsOption() => NumberOption.CreateOptional(
        "--runs", "N", $"Take the seeds 1..N of each scenario; coyote: seeds for N runs (default: {DefaultRuns})",
        max: MaxSeeds);

    /// <summary>
    /// Rejects <c>--strict</c> together with <c>--shard</c>. A shard is one machine's part of the seeds, and
    /// <c>--strict</c> judges the whole search: what one shard has never seen may have occurred in another.
    /// </summary>
    private static void RefuseStrictShard(Command command, Option strict, Option shard) =>
        command.Validators.Add(result =>
        {
            if (result.GetResult(strict) is { Implicit: false } && result.GetResult(shard) is { Implicit: false })
                result.AddError($"{strict.Name} judges a whole search: give it to 'ocf sim merge', not to a shard");
        });

    private static void MakeMutuallyExclusive(Command command, params Option[] options) =>
        command.Validators.Add(result =>
        {
            var specified = options.Where(option => result.GetResult(option) is { Implicit: false }).ToArray();
            if (specified.Length > 1)
                result.AddError($"{specified[0].Name} and {specified[1].Name} exclude each other");
        });
}
