using Ocf.Cli;
using Ocf.Scenarios;
using Ocf.TestbedCli;

namespace Ocf.Tests;

public sealed class MatrixTests
{
    private static readonly GrayRow[] Rows =
    [
        new(Cell("loss", isCoordinator: true, 5), [Run(1, 3), Run(2, 3.25)], TimeSpan.FromSeconds(3)),
        new(
            Cell("loss", isCoordinator: false, 5),
            [Run(1, 3), Run(2, 9, views: 13), Run(3, 4) with { IsHealthyNodeFenced = true, BrokenInvariant = "L2" }],
            TimeSpan.FromSeconds(3)),
        new(Cell("pauses", isCoordinator: false, 5), [Run(1, 3.5), Run(2, 4.5)], TimeSpan.FromSeconds(3)),
    ];

    [Fact]
    public async Task The_page_shows_which_cells_hold()
    {
        var text = new StringWriter();
        GrayPage.Write(Rows, text);
        await Verify(text.ToString());
    }

    [Fact]
    public async Task A_cell_that_misses_a_bound_comes_with_the_command_that_shows_it()
    {
        var text = new StringWriter();
        GrayReport.WriteMisses(Rows, text);
        await Verify(text.ToString());
    }

    [Fact]
    public void Every_cell_is_a_scenario_without_a_warning_in_the_usual_layout()
    {
        Assert.Equal(78, GrayCell.All.Select(cell => cell.Name).Distinct().Count());
        foreach (var cell in GrayCell.All)
        {
            var text = cell.ToScenarioText(SeedSet.One, TimeSpan.FromSeconds(4));
            Assert.Empty(ScenarioReader.Read(text, cell.Name).Diagnostics);
            Assert.Equal(ScenarioLayout.Format(text), text);
        }
    }

    [Fact]
    public async Task The_command_measures_a_cell_and_writes_its_scenario()
    {
        var folder = Directory.CreateTempSubdirectory("ocf-matrix").FullName;
        string[] cell = ["sim", "matrix", "--only", "duplicates-member-3", "--seeds", "1..2"];
        var measured = await ProgramRun.Of([.. cell, "--to", folder]);
        Assert.True(measured.ExitCode == ExitCode.Success, measured.ToString());
        Assert.Equal(2, File.ReadAllLines(Path.Combine(folder, "gray.csv")).Length);
        Assert.Contains("| duplicates-member-3 |", File.ReadAllText(Path.Combine(folder, "gray.md")));

        await ProgramRun.Of([.. cell, "--write", folder]);
        var run = await ProgramRun.Of("sim", "run", Path.Combine(folder, "duplicates-member-3.yaml"));
        Assert.True(run.ExitCode == ExitCode.Success, run.ToString());
        Directory.Delete(folder, recursive: true);
    }

    private static GrayCell Cell(string way, bool isCoordinator, int nodes) =>
        new(GrayDegradation.All.Single(each => each.Name == way), isCoordinator, nodes);

    private static GrayRun Run(ulong seed, double failover, long views = 4) =>
        new(seed, TimeSpan.FromSeconds(failover), views, false, "");
}
