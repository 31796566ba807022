using System.Text;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes the instructions for reproducing a run: the command, the build of Ocf, and the trace hash that proves a
/// repeat identical.
/// </summary>
internal static class ReproText
{
    /// <summary>The option that makes a run continue after a claim has failed.</summary>
    public const string KeepGoing = "--keep-going";

    public static void Write(ScenarioResults results, Stream stream)
    {
        var verb = results.Report.Options.StopAtBrokenClaim ? "sim run" : $"sim run {KeepGoing}";
        var command = new CommandText(verb, results.Report.FileName).FormatForSeed(results.Report.ShownSeed);
        // If remarks made the run fail, the repeat needs the same strictness.
        if (results.Report.RemarksFail) command += $" {RunOutput.Strict}";
        var text = $"""
            {command}
            program {BuildIdentity.Identity}
            trace hash {SimulatedRun.FormatHash(results.ShownRun.TraceHash)}

            """;
        stream.Write(Encoding.UTF8.GetBytes(text.ReplaceLineEndings("\n")));
    }
}
