using Ocf.Cli;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Replays a recorded run before it is inspected, and reports whether it reproduces and what failed in it.
/// </summary>
internal sealed class TraceReplay(string path, RunTrace trace, Terminal terminal)
{
    private readonly TextWriter _output = terminal.Output;

    /// <summary>Verifies that the run reproduces, prints its summary, and returns its scenario.</summary>
    public Scenario VerifyAndShow()
    {
        var scenario = Verify(out var run);
        Show(scenario, run);
        return scenario;
    }

    /// <summary>Verifies that the run reproduces, and returns its scenario.</summary>
    public Scenario Verify(out RunResult run)
    {
        if (trace.Program != BuildIdentity.Identity)
            terminal.Error.WriteLine(
                $"{path}: recorded by {trace.Program}; this is {BuildIdentity.Identity}, and may make "
                + $"another run of it");
        var read = ScenarioReader.Read(trace.Text, trace.FileName);
        InputFiles.PrintDiagnostics(read.Diagnostics, terminal);
        var scenario = read.Value
            ?? throw new CommandFailure(
                ExitCode.Usage, $"{path}: its scenario has errors for this program; take {trace.Program}");
        run = Run(scenario);
        return scenario;
    }

    private RunResult Run(Scenario scenario)
    {
        try
        {
            return trace.Replay(scenario);
        }
        catch (DivergedException diverged)
        {
            var remedy = trace.Program == BuildIdentity.Identity
                ? "the same program made it, so this is a bug of ours"
                : $"take the program that made it, {trace.Program}, or record the run again";
            throw new CommandFailure(ExitCode.Nondeterministic, $"{path}: {diverged.Message}; {remedy}");
        }
    }

    private void Show(Scenario scenario, RunResult run)
    {
        var search = trace.Search == "" ? "" : $" {trace.Search}";
        _output.WriteLine($"{scenario.Name}, seed {trace.Seed}{search}, recorded from {trace.FileName}");
        _output.WriteLine(
            $"the same run: {HumanFormat.Count(trace.Choices.Choices, "choice")}, "
            + $"{HumanFormat.Count(run.Events, "event")}, "
            + $"trace hash {SimulatedRun.FormatHash(run.TraceHash)}");
        if (run.Bug != "")
            _output.WriteLine(terminal.ColorFailure($"  a bug of Ocf ends it: {run.Bug.Split('\n')[0]}"));
        foreach (var claim in SimulatedRun.ToClaimOutcomes(run).Where(claim => claim.Verdict == Verdict.Failed))
            _output.WriteLine(
                $"  {terminal.ColorFailure("FAILED")}  {claim.Id} at {HumanFormat.RunTime(claim.At)}: "
                + $"{claim.Explanation}");
    }
}
