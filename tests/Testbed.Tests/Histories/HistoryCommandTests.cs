using Ocf.Cli;

namespace Ocf.Tests;

/// <summary><c>ocf history check</c>, with the history that the page about groups shows.</summary>
public sealed class HistoryCommandTests
{
    [Theory]
    [InlineData("\"m1\"", "\"m1\"", ExitCode.Success, "held    total-order: ")]
    [InlineData("\"over\"", "\"deliver\", \"message\": \"m3\"", ExitCode.ClaimFailed, "broken  integrity: ")]
    [InlineData("\"over\"", "\"gone\"", ExitCode.Usage, "")]
    public async Task A_history_is_judged(string old, string changed, int exitCode, string line)
    {
        var path = Path.GetTempFileName();
        try
        {
            var sample = Path.Combine(ProgramRun.Root, "samples/group-history.ndjson");
            await File.WriteAllTextAsync(path, (await File.ReadAllTextAsync(sample)).Replace(old, changed));
            var run = await ProgramRun.Of("history", "check", path);
            Assert.Equal(exitCode, run.ExitCode);
            Assert.Contains(line, run.Output);
        }
        finally
        {
            File.Delete(path);
        }
    }
}
