using System.CommandLine;
using Ocf.Cli;
using Ocf.Pacemaker;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf rehearse</c>: simulates the cluster of a <c>cluster.yaml</c> under common faults, and reports how long each
/// service would be down.
/// </summary>
internal static class RehearseCommand
{
    private const int DefaultRuns = 25;
    private const int MinRuns = 3;

    /// <summary>A cluster with more resources than this gets proportionally fewer seeds.</summary>
    private const int MaxResourcesForDefaultRuns = 200;

    public static Command Create(Terminal terminal)
    {
        var files = CreateFilesArgument();
        var seeds = SeedOptions.CreateSeedsOption();
        seeds.Description = $"Rehearse each fault with these seeds (default: 1..{DefaultRuns}, fewer if large)";
        var agentTimes = new Option<string?>("--agent-times")
        {
            Description = "What 'ocf agent measure' wrote (default: the history of a CIB, or times of Debian's agents)",
            HelpName = "FILE",
        };
        var deviceTimes = new Option<string?>("--device-times")
        {
            Description = "What 'ocf fence device measure' wrote (default: times of Debian's fence agents)",
            HelpName = "FILE",
        };
        var minutes = ExploreCommand.CreateMinutesOption();
        minutes.Description =
            "Try random faults for so long, from seed 1 on (default: with the seeds); ends an exhaustive search";
        var command = new Command("rehearse", "Learn how long your services would be down, before it happens")
        {
            files, seeds, minutes, agentTimes, deviceTimes,
        };
        var reportOptions = new ReportOptions(terminal);
        reportOptions.AddTo(command);
        var exhaustive = new ExhaustiveOptions();
        exhaustive.AddTo(command, reportOptions);
        command.SetAction((parsed, stop) =>
        {
            reportOptions.DeleteEarlierResults(parsed);
            var paths = parsed.GetValue(files) ?? [];
            var input = RehearsedInput.Read(paths, terminal);
            var source = input.Source;
            if (RehearsedService.ListFor(source.Cluster).Count == 0)
                throw new CommandFailure(
                    ExitCode.Usage, $"{paths[0]} has no resources that are to run, so there is nothing to rehearse");
            // The failures that the file of --accept lists do not fail the rehearsal.
            var accepted = reportOptions.ReadAccepted(parsed, source.Cluster);
            var knownTimes = ReadTimes(parsed.GetValue(agentTimes), parsed.GetValue(deviceTimes), source, terminal);
            var maxDowntime = reportOptions.GetMaxDowntime(parsed);
            if (exhaustive.IsChosen(parsed))
            {
                // An exhaustive rehearsal combines the faults with each other, and reports a matrix of the results.
                var searchSeeds = parsed.GetValue(seeds) ?? SeedSet.One;
                var matrix = exhaustive
                    .RunSearch(parsed, input, knownTimes, searchSeeds, parsed.GetValue(minutes), terminal, stop)
                    .WithLimit(maxDowntime);
                var matrixOutput = reportOptions.CreateMatrixOutput(parsed, exhaustive.GetJobs(parsed));
                return Task.FromResult(matrixOutput.Write(matrix, terminal, stop));
            }

            var resourceCount = source.Cluster.Resources.Count;
            var seedSet = parsed.GetValue(seeds) ?? GetDefaultSeeds(resourceCount);
            var runner = new RehearsalRunner(terminal, seedSet, resourceCount, stop) { MaxDowntime = maxDowntime };
            var rehearsal = Rehearsal.Perform(input, knownTimes, runner, parsed.GetValue(minutes));
            var report = new RehearsalReport(rehearsal, accepted);
            reportOptions.Write(parsed, report, runner, stop);
            return Task.FromResult(report.Passes ? ExitCode.Success : ExitCode.ClaimFailed);
        });
        return command;
    }

    private static Argument<string[]> CreateFilesArgument()
    {
        var files = new Argument<string[]>("FILE")
        {
            Description = ClusterSource.Description,
            Arity = ArgumentArity.OneOrMore,
        };
        files.Validators.Add(ScenarioFiles.RefuseOptions);
        return files;
    }

    private static SeedSet GetDefaultSeeds(int resourceCount)
    {
        var count = Math.Clamp(DefaultRuns * MaxResourcesForDefaultRuns / resourceCount, MinRuns, DefaultRuns);
        return new SeedSet([new SeedRange(First: 1, (ulong)count)]);
    }

    /// <summary>Reads the measured durations of agents and fence devices from the files, if any are given.</summary>
    private static KnownTimes ReadTimes(string? agents, string? devices, ImportedCluster source, Terminal terminal) =>
        new(
            agents is null ? new() : AgentMeasureCommand.ReadModels(agents, terminal),
            devices is null ? new() : DeviceMeasureCommand.ReadModels(devices, terminal), source.History)
        {
            // The import makes a remark about SBD's "msgwait", the wait after a poison pill, if it had to estimate it.
            IsPillWaitEstimated = source.Remarks.Any(each => each.What.Contains("msgwait", StringComparison.Ordinal)),
        };
}
