namespace Ocf.Tests;

/// <summary>
/// PostgreSQL with two standbys under Debian's unmodified agent, on three machines made of namespaces. Needs root, and
/// the packages that <c>./test</c> installs. <c>OCF_FAILOVERS=50</c> has the primary fail so often.
/// </summary>
[Collection(typeof(AloneCollection))]
[Needs(Need.Namespaces, Need.NetworkTools, Need.ResourceAgents, Need.Services, Need.Databases)]
[Slow]
public sealed class DatabaseTests(ITestOutputHelper output) : IDisposable
{
    private const int UsualFailovers = 2;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task No_acknowledged_write_is_lost_with_the_primary_of_a_database()
    {
        var failovers = ScriptedLab.Failovers(UsualFailovers);
        output.WriteLine(
            await ScriptedLab.RunAsync(Beside.Me("postgres.sh"), OcfProgram.Tested, _folder.Path, failovers));
        using var check = await OcfProgram.RunAsync(120, "sim", "check", _folder.At("history"));
        Assert.StartsWith("linearizable: ", check.Output);
        output.WriteLine(check.Output);
        long[] outages = [.. File.ReadLines(_folder.At("outages")).Select(long.Parse)];
        Assert.Equal(failovers, outages.Length);
        output.WriteLine(ScriptedLab.Summary(outages));
    }
}
