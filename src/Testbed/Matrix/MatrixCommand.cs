using System.CommandLine;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf sim matrix</c>: measures the failover of a dead node while another node is degraded, for each kind of
/// degradation and with the degraded node as coordinator and as ordinary member.
/// </summary>
/// <remarks>
/// A "cell" is one such combination, and "gray" stands for gray failure, which is another term for degraded. A
/// "baseline" is a cluster of the same size without a degraded node. Its failover time determines a cell's bound.
/// </remarks>
internal static class MatrixCommand
{
    public static Command Create(Terminal terminal)
    {
        var seedsOption = SeedOptions.CreateSeedsOption();
        seedsOption.Description = "Run each cell with these seeds (default: 1..100)";
        var filterOption = new Option<string>("--only")
        {
            Description = "Only the cells whose names contain this, such as loss or member-5",
            HelpName = "TEXT",
            DefaultValueFactory = _ => "",
        };
        var reportFolderOption = new Option<string>("--to")
        {
            Description = "Where gray.csv and gray.md go",
            HelpName = "DIR",
            DefaultValueFactory = _ => "reports",
        };
        var scenarioFolderOption = new Option<string>("--write")
        {
            Description = "Write the scenarios of the cells to this folder instead of running them",
            HelpName = "DIR",
        };
        var command = new Command("matrix", "Measure what a degraded node does to the failover of another one")
        {
            seedsOption, filterOption, reportFolderOption, scenarioFolderOption,
        };
        command.SetAction((parsed, stop) =>
        {
            var name = parsed.GetValue(filterOption) ?? "";
            GrayCell[] cells = [.. GrayCell.All.Where(cell => cell.Name.Contains(name))];
            if (cells.Length == 0) throw new CommandFailure(ExitCode.Usage, $"no cell has '{name}' in its name");
            var seedSet = parsed.GetValue(seedsOption) ?? new SeedSet([new SeedRange(First: 1, Count: 100)]);
            return Task.FromResult(parsed.GetValue(scenarioFolderOption) is { } target
                ? WriteScenarios(cells, seedSet, target, terminal, stop)
                : Run(cells, seedSet, parsed.GetValue(reportFolderOption) ?? ".", terminal, stop));
        });
        return command;
    }

    private static int Run(GrayCell[] cells, SeedSet seeds, string folder, Terminal terminal, CancellationToken stop)
    {
        var rows = new List<GrayRow>();
        using (var progress = CreateProgressLine(cells, cells.Length, seeds, terminal))
        {
            var matrix = new GrayMatrix(seeds, progress, stop);
            foreach (var cell in cells) rows.Add(matrix.Run(cell));
        }

        GrayReport.WriteMisses(rows, terminal.Output);
        var table = Path.Combine(folder, "gray.csv");
        var page = Path.Combine(folder, "gray.md");
        TextFile.Save(table, writer => GrayReport.WriteCsv(rows, writer));
        TextFile.Save(page, writer => GrayPage.Write(rows, writer));
        terminal.Error.WriteLine($"wrote {table} and {page}");
        return rows.All(row => row.MeetsBounds) ? ExitCode.Success : ExitCode.ClaimFailed;
    }

    /// <summary>
    /// Writes the scenario files of the cells. The baseline clusters still have to run, because the bounds depend on
    /// them.
    /// </summary>
    private static int WriteScenarios(
        GrayCell[] cells, SeedSet seeds, string folder, Terminal terminal, CancellationToken stop)
    {
        using var progress = CreateProgressLine(cells, cellsToRun: 0, seeds, terminal);
        var matrix = new GrayMatrix(seeds, progress, stop);
        foreach (var cell in cells)
        {
            var bound = cell.GetFailoverBound(matrix.GetBaselineFailover(cell.Nodes));
            TextFile.Save(
                Path.Combine(folder, $"{cell.Name}.yaml"), writer => writer.Write(cell.ToScenarioText(seeds, bound)));
        }

        terminal.Error.WriteLine($"wrote {HumanFormat.Count(cells.Length, "scenario")} to {folder}");
        return ExitCode.Success;
    }

    /// <summary>Creates a progress line that counts the runs of the cells, and of one baseline for each size.</summary>
    private static ProgressLine CreateProgressLine(GrayCell[] cells, int cellsToRun, SeedSet seeds, Terminal terminal)
    {
        var baselines = cells.Select(cell => cell.Nodes).Distinct().Count();
        return new ProgressLine(terminal, (cellsToRun + baselines) * (long)seeds.Count);
    }
}
