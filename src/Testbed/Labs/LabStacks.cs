using System.CommandLine;
using Ocf.Cli;
using Ocf.Lab;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Defines the <c>--stack</c> option, which chooses the cluster software that a lab runs: Ocf, or Pacemaker with
/// Corosync. Also checks that the machine and the scenarios meet the chosen stack's requirements.
/// </summary>
internal static class LabStacks
{
    public static Option<string> CreateOption() => new Option<string>("--stack")
    {
        Description = "What the nodes run: ocf (the default), or the installed Pacemaker and Corosync",
    }.AcceptOnlyFromAmong(LabStack.Ocf.ToArgument(), LabStack.Pacemaker.ToArgument());

    public static LabStack Parse(string? word) =>
        word == LabStack.Pacemaker.ToArgument() ? LabStack.Pacemaker : LabStack.Ocf;

    public static string ToArgument(this LabStack stack) => stack == LabStack.Pacemaker ? "pacemaker" : "ocf";

    /// <summary>Fails the command if a lab cannot run all of the scenarios, and prints each reason.</summary>
    public static void CheckRequirements(
        IReadOnlyList<Scenario> scenarios, LabStack stack, bool isComparison, Terminal terminal)
    {
        var pacemakerScenarios = stack == LabStack.Pacemaker ? scenarios : [];
        // Both calls return a description of what the machine lacks, or null.
        var missing =
            LabLauncher.Missing() ?? (pacemakerScenarios.Count > 0 ? PacemakerLimits.FindMissingTool() : null);
        if (missing is not null) throw new CommandFailure(ExitCode.Unavailable, missing);

        // An obstacle is a description of something in a scenario that the lab or Pacemaker cannot do.
        var labObstacles =
            scenarios.SelectMany(each => isComparison ? LabLimits.Of(each, isComparison: true) : LabLimits.Of(each));
        string[] obstacles = [.. labObstacles, .. pacemakerScenarios.SelectMany(PacemakerLimits.FindUnsupported)];
        foreach (var reason in obstacles) terminal.Error.WriteLine(reason);
        if (obstacles.Length > 0)
            throw new CommandFailure(ExitCode.Unavailable, "this machine cannot do that for real");
        foreach (var scenario in pacemakerScenarios)
        foreach (var warning in PacemakerLimits.GetExportWarnings(scenario))
            terminal.Error.WriteLine($"{scenario.FileName}: warning: on Pacemaker {warning}");
    }
}
