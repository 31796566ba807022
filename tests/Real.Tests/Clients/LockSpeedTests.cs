namespace Ocf.Tests;

/// <summary>What a lock costs, beside PostgreSQL, and what a recovery does.</summary>
[Collection(typeof(AloneCollection))]
[Needs(Need.Databases)]
[Slow]
public sealed class LockSpeedTests
{
    [Fact]
    public async Task The_command_measures_every_kind_and_writes_the_page()
    {
        using var folder = new TemporaryFolder();
        using var ocf = await OcfProgram.RunAsync(
            900, "real", "locks", "--rounds", "1", "--recover", "2000", "--to", folder.Path);
        Assert.True(File.Exists(folder.At("locks.md")), $"{ocf}");
        var rows = File.ReadLines(folder.At("locks.md")).Count(line => line.EndsWith(" us |"));
        Assert.Equal(6, rows);
        Assert.Contains("The master of 2,000 locks was killed", ocf.Output);
    }
}
