using System.Globalization;

namespace Ocf.Tests;

/// <summary>
/// <c>ocf:ocf:postgresql</c> on real nodes under writing clients. Each script ends by checking that all copies stream
/// and have every acknowledged row.
/// </summary>
[Slow(BeginsFirst = true)]
[Needs(Need.Namespaces, Need.NetworkTools, Need.ResourceAgents, Need.Databases, Need.Python)]
public sealed class PostgreSqlAgentTests(ITestOutputHelper output)
{
    private static string Debians => Directory.GetDirectories("/usr/lib/postgresql").Max() + "/bin";

    [Fact]
    public Task A_database_is_adopted_and_its_former_primary_rewound() =>
        RunAsync("database-cases.sh", 2, "adoption", Debians);

    [Fact, ReleaseOnly]
    public Task The_copies_recover_from_the_mishaps_of_operation() =>
        RunAsync("database-cases.sh", 3, "mishaps", ProgramsOf("newest"));

    /// <summary><c>OCF_FAILOVERS</c> sets the number of faults, and <c>OCF_FAULT_SEED</c> their order.</summary>
    [Theory, ReleaseOnly]
    [InlineData(3, "debian")]
    [InlineData(2, "newest")]
    public Task Faults_in_a_row_need_no_operator_and_lose_no_row(int nodes, string version) => RunAsync(
        "database-faults.sh", ScriptedLab.Failovers(50), $"{nodes}", ProgramsOf(version),
        $"{ushort.Parse(Environment.GetEnvironmentVariable("OCF_FAULT_SEED") ?? "1", CultureInfo.InvariantCulture)}");

    /// <summary><c>OCF_POSTGRESQL</c> is debian, newest, or a folder of programs.</summary>
    private static string ProgramsOf(string usual)
    {
        var version = Environment.GetEnvironmentVariable("OCF_POSTGRESQL") ?? usual;
        if (version != "newest") return version == "debian" ? Debians : version;
        TestMachine.Require(Need.NewestPostgreSql);
        return TestMachine.NewestPostgreSql;
    }

    private async Task RunAsync(string script, int count, params string[] more)
    {
        using var folder = new TemporaryFolder();
        output.WriteLine(await ScriptedLab.RunAsync(Beside.Me(script), OcfProgram.Tested, folder.Path, count, more));
    }
}
