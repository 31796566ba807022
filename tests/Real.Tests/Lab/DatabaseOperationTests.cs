namespace Ocf.Tests;

/// <summary>The commands and outputs for a database, with PostgreSQL on machines made of namespaces.</summary>
[Slow, ReleaseOnly]
[Needs(Need.Namespaces, Need.NetworkTools, Need.ResourceAgents, Need.Services, Need.Databases)]
public sealed class DatabaseOperationTests(ITestOutputHelper output)
{
    [Fact]
    public async Task An_operator_sees_the_lag_switches_over_and_forces_a_copy()
    {
        using var folder = new TemporaryFolder();
        output.WriteLine(
            await ScriptedLab.RunAsync(Beside.Me("database-operations.sh"), OcfProgram.Tested, folder.Path, 3));
    }
}
