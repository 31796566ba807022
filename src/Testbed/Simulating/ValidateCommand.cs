using System.CommandLine;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf sim validate</c>: checks scenarios and <c>cluster.yaml</c> files for errors, without running anything.
/// </summary>
internal static class ValidateCommand
{
    public static Command Create(Terminal terminal)
    {
        var files = ScenarioFiles.CreateArgument("FILE|DIR", "Scenarios, a cluster.yaml, or folders of them");
        var command = new Command("validate", "Check scenarios and cluster files without running them") { files };
        command.SetAction(parsed => FileCheck.Run(ScenarioFiles.Find(parsed.GetValue(files) ?? []), terminal));
        return command;
    }

    /// <inheritdoc cref="ITestbed.CheckScenario"/>
    public static string? Check(byte[] bytes, string path, Terminal terminal) =>
        FileCheck.ReportAndSummarize(ScenarioReader.Read(bytes, path), DescribeSize, terminal);

    private static string DescribeSize(Scenario scenario) =>
        $"{DescribeNodes(scenario)}, {HumanFormat.Count(scenario.Steps.Count, "step")}, " +
        $"{HumanFormat.Count(scenario.Expect.Claims.Count, "claim")}, "
        + $"{HumanFormat.Count((long)scenario.Seeds.Count, "seed")}";

    private static string DescribeNodes(Scenario scenario) => scenario.Drawn is { } generated
        ? $"{generated.LeastNodes} to {generated.MostNodes} nodes"
        : HumanFormat.Count(scenario.Cluster.Nodes.Count, "node");
}
