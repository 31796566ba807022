using System.CommandLine;
using System.Diagnostics;
using Ocf.Configuration;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf rehearse</c>: puts the cluster of a <c>cluster.yaml</c> into the simulator, lets everything happen to it that
/// administrators fear, and says how long each service would be down.
/// </summary>
internal static class RehearseCommand
{
    private const int UsualRuns = 25;

    public static Command Create(Terminal terminal)
    {
        var files = new Argument<string[]>("FILE")
        {
            Description = ClusterSource.Description,
            Arity = ArgumentArity.OneOrMore,
        };
        var seeds = SeedOptions.Many();
        seeds.Description = $"Rehearse each fault with these seeds (default: 1..{UsualRuns})";
        var folder = new Option<string?>("--results")
        {
            Description = "Leave the report here as a page, with a scenario and a timeline for each fault",
            HelpName = "DIR",
        };
        var times = new Option<string?>("--agent-times")
        {
            Description = "What 'ocf agent measure' wrote (default: the history of a CIB, or times of Debian's agents)",
            HelpName = "FILE",
        };
        var deviceTimes = new Option<string?>("--device-times")
        {
            Description = "What 'ocf fence device measure' wrote (default: times of Debian's fence agents)",
            HelpName = "FILE",
        };
        var minutes = ExploreCommand.Minutes();
        minutes.Description = "Try random faults for so long, from seed 1 on (default: with the seeds)";
        var format = FormatOption.Create("text", "json", "html");
        var command = new Command("rehearse", "Learn how long your services would be down, before it happens")
        {
            files, seeds, minutes, folder, times, deviceTimes, format,
        };
        command.SetAction((parsed, stop) =>
        {
            var paths = parsed.GetValue(files) ?? [];
            var source = ClusterSource.Read(paths, terminal);
            var cluster = source.Cluster;
            if (!cluster.Groups.Any(service => service.Started))
                throw new CommandFailure(
                    ExitCode.Usage, $"{paths[0]} has no resources that are to run, so there is nothing to rehearse");
            var asked = parsed.GetValue(seeds) ?? new SeedSet([new SeedRange(1, UsualRuns)]);
            var devices = DeviceMeasureCommand.ReadModels(parsed.GetValue(deviceTimes), terminal);
            var timed = parsed.GetValue(times) is { } path
                ? RehearsedCluster.Of(cluster, AgentMeasureCommand.ReadModels(path, terminal), [], devices)
                : RehearsedCluster.Of(cluster, AgentModels.Measured, source.History, devices);
            var rows = Rehearse(cluster, timed, asked, parsed.GetValue(folder), terminal, stop);
            var swarm = new RehearsalSwarm(cluster, timed.Text, asked, rows.Max(row => row.Cell.Allowance));
            var rehearsal = new Rehearsal(cluster, rows, swarm);
            Search(swarm, parsed.GetValue(minutes), terminal, stop);
            if (parsed.GetValue(folder) is { } results) RehearsalFolder.Save(results, rehearsal, stop);
            Report(rehearsal, parsed.GetValue(format), parsed.GetValue(folder), terminal);
            return Task.FromResult(rehearsal.IsGood ? ExitCode.Success : ExitCode.ClaimFailed);
        });
        return command;
    }

    private static void Report(Rehearsal rehearsal, string? format, string? folder, Terminal terminal)
    {
        if (format == "json") terminal.WriteBytes(stream => RehearsalJson.Write(rehearsal, stream));
        else if (format == "html") new RehearsalPage(rehearsal, terminal.Output, null).Write();
        else new RehearsalText(rehearsal, terminal).Write(folder);
    }

    private static void Search(RehearsalSwarm swarm, double? minutes, Terminal terminal, CancellationToken stop)
    {
        var clock = Stopwatch.StartNew();
        var seeds = minutes is null
            ? swarm.Scenario.Seeds.All()
            : new SeedSet([new SeedRange(1, int.MaxValue)]).All()
                .TakeWhile(seed => seed == 1 || clock.Elapsed.TotalMinutes < minutes);
        var total = (long?)(60 * minutes) ?? (long)swarm.Scenario.Seeds.Count;
        using var progress = new ProgressLine(terminal, total);
        var shown = 0L;
        SeedSweep.Run(swarm.Scenario, seeds, null, Environment.ProcessorCount, Take, null, stop);

        void Take(RunResult run)
        {
            swarm.Add(run);
            var done = minutes is null ? swarm.Runs : Math.Min(total, (long)clock.Elapsed.TotalSeconds);
            progress.Advance("random faults", done - shown);
            shown = done;
        }
    }

    private static List<RehearsalRow> Rehearse(
        ClusterConfiguration cluster, RehearsedCluster timed, SeedSet seeds, string? folder, Terminal terminal,
        CancellationToken stop)
    {
        RehearsalCell[] cells =
        [
            .. from service in cluster.Groups.Where(each => each.Started)
               let restart = timed.RestartOf(service)
               from fault in RehearsedFault.For(cluster)
               select new RehearsalCell(cluster, service, fault) { Restart = restart },
        ];
        var rows = new List<RehearsalRow>();
        using var progress = new ProgressLine(terminal, cells.Length * (long)seeds.Count);
        foreach (var cell in cells)
        {
            var text = cell.Write(timed.Text, seeds);
            if (folder is not null) RehearsalFolder.SaveScenario(folder, cell.Name, text);
            var row = new RehearsalRow(cell, RehearsedCluster.Read(text, cell.Name));
            SeedSweep.Run(
                row.Scenario, seeds.All(), new RunOptions { StopAtFailure = false },
                Environment.ProcessorCount, row.Add, () => progress.Advance(cell.Fault.Title), stop);
            rows.Add(row);
        }

        return rows;
    }
}
