using System.CommandLine;
using Ocf.Lab;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Defines the <c>--stack</c> option, and checks that the machine and the scenarios meet the chosen stack's
/// requirements.
/// </summary>
internal static class LabStacks
{
    public static Option<string> Option() => new Option<string>("--stack")
    {
        Description = "What the nodes run: ocf (the default), or the installed Pacemaker and Corosync",
    }.AcceptOnlyFromAmong(LabStack.Ocf.Word(), LabStack.Pacemaker.Word());

    public static LabStack Of(string? word) => word == LabStack.Pacemaker.Word() ? LabStack.Pacemaker : LabStack.Ocf;

    public static string Word(this LabStack stack) => stack == LabStack.Pacemaker ? "pacemaker" : "ocf";

    /// <summary>Fails the command if a lab cannot run all of the scenarios, and prints each reason.</summary>
    public static void Require(IReadOnlyList<Scenario> scenarios, LabStack stack, bool compares, Terminal terminal)
    {
        var onPacemaker = stack == LabStack.Pacemaker ? scenarios : [];
        // Each Missing returns a description of what the machine lacks, or null.
        var missing = LabLauncher.Missing() ?? (onPacemaker.Count > 0 ? PacemakerLimits.Missing() : null);
        if (missing is not null) throw new CommandFailure(ExitCode.Unavailable, missing);
        var ofLab = scenarios.SelectMany(each => compares ? LabLimits.Of(each, compares: true) : LabLimits.Of(each));
        string[] refused = [.. ofLab, .. onPacemaker.SelectMany(PacemakerLimits.Of)];
        foreach (var reason in refused) terminal.Error.WriteLine(reason);
        if (refused.Length > 0) throw new CommandFailure(ExitCode.Unavailable, "this machine cannot do that for real");
        foreach (var scenario in onPacemaker)
        foreach (var warning in PacemakerLimits.Warnings(scenario))
            terminal.Error.WriteLine($"{scenario.FileName}: warning: on Pacemaker {warning}");
    }
}
