namespace Ocf.Tests;

/// <summary>Today's nodes and PostgreSQL agent start on the disks of three machines that ran a release.</summary>
[Slow]
[Needs(Need.Namespaces, Need.NetworkTools, Need.ResourceAgents, Need.Databases)]
public sealed class ReleasedDatabaseTests
{
    public const string Archive = "database.tar.xz";

    /// <summary>A data directory opens only with the major version that made it.</summary>
    private const string Programs = "/usr/lib/postgresql/15/bin";

    [Theory, MemberData(nameof(Releases.FromLevel4), MemberType = typeof(Releases))]
    public async Task Each_copy_keeps_its_rows_and_none_is_made_anew(string release) =>
        Assert.Contains("all copies are kept", await RunAsync("resume", release, OcfProgram.Tested));

    internal static async Task<string> RunAsync(string action, string release, string program)
    {
        Assert.SkipUnless(Directory.Exists(Programs), $"needs {Programs}");
        using var folder = new TemporaryFolder();
        return await ScriptedLab.RunAsync(
            Beside.Me("../Lab/released-database.sh"), program, folder.Path, 3, action, Programs,
            Releases.Recording(release, Archive));
    }
}
