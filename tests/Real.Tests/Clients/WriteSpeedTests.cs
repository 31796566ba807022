namespace Ocf.Tests;

[Slow]
public sealed class WriteSpeedTests
{
    [Fact]
    public async Task The_command_measures_three_nodes_and_writes_the_page()
    {
        using var folder = new TemporaryFolder();
        // To age the cluster takes a minute of processor time, which the other tests compete for.
        using var ocf = await OcfProgram.RunAsync(
            900, "real", "writes", "--clients", "3", "--rounds", "1", "--seconds", "1", "--to", folder.Path);
        Assert.True(File.Exists(folder.At("writes.md")), $"{ocf}");
        Assert.Single(File.ReadLines(folder.At("writes.md")), line => line.StartsWith("| Ocf |"));
    }
}
