namespace Ocf.Tests;

/// <summary>
/// The samples with PostgreSQL as they are, prepared by <c>docs/operate/pgsql.md</c>, with Debian's resource
/// agents and fence agents. Needs root, and the packages that <c>./test</c> installs.
/// </summary>
[Slow(BeginsFirst = true)]
[Needs(Need.Namespaces, Need.NetworkTools, Need.ResourceAgents, Need.Services, Need.Databases)]
[ReleaseOnly]
public sealed class PostgreSqlSampleTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData("postgresql.yaml", 3)]
    [InlineData("postgresql-pair.yaml", 2)]
    public async Task The_sample_switches_and_fails_over_and_loses_no_acknowledged_row(string sample, int nodes)
    {
        using var folder = new TemporaryFolder();
        var script = Beside.Me("postgres-sample.sh");
        output.WriteLine(await ScriptedLab.RunAsync(script, OcfProgram.Tested, folder.Path, nodes, sample));
        var acknowledged = await File.ReadAllLinesAsync(folder.At("acknowledged"));
        Assert.NotEmpty(acknowledged);
        Assert.Empty(acknowledged.Except(File.ReadLines(folder.At("stored"))));
    }
}
