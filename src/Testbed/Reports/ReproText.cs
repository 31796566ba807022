using System.Text;

namespace Ocf.Cli;

/// <summary>How to see the same again: the command, the program that it was, and the digest that proves it.</summary>
internal static class ReproText
{
    /// <summary>The option by which a run goes on after a broken claim.</summary>
    public const string KeepGoing = "--keep-going";

    public static void Write(ScenarioResults results, Stream stream)
    {
        var verb = results.Report.Options.StopAtBrokenClaim ? "sim run" : $"sim run {KeepGoing}";
        var command = new CommandText(verb, results.Report.FileName).RepeatSeed(results.Report.ShownSeed);
        if (results.Report.RemarksFail) command += $" {RunOutput.Strict}";
        var text = $"""
            {command}
            program {ProgramText.Identity}
            trace hash {SimulatedRun.Hash(results.Shown.TraceHash)}

            """;
        stream.Write(Encoding.UTF8.GetBytes(text.ReplaceLineEndings("\n")));
    }
}
