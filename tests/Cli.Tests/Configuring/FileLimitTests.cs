using Ocf.Cli;

namespace Ocf.Tests;

/// <summary><c>ocf config check</c> refuses what is too large for <c>ocf config apply</c>.</summary>
public sealed class FileLimitTests
{
    [Theory, Slow]
    [InlineData(10_001, 1, "10000 is the most")]
    [InlineData(450, 2000, "bytes packed")]
    public async Task A_file_beyond_a_limit_is_bad(int resources, int letters, string why)
    {
        using var folder = new TemporaryFolder();
        var random = new Random(1);
        var lines = Enumerable.Range(0, resources).Select(number =>
            $"- {{id: r{number}, agent: 'ocf:heartbeat:Dummy', params: {{fake: x{random.GetHexString(letters)}}}}}");
        await File.WriteAllLinesAsync(
            folder.At("cluster.yaml"),
            ["name: t", "key-file: key", "nodes: {ash: {address: 192.0.2.1}}", "resources:", .. lines]);
        var run = await ProgramRun.Of("config", "check", folder.At("cluster.yaml"));
        Assert.Equal(ExitCode.Usage, run.ExitCode);
        Assert.Contains(why, run.Error);
    }
}
