namespace Ocf.Tests;

/// <summary>The page about group messages beside Corosync.</summary>
public sealed class GroupReportTests
{
    [Fact]
    public async Task The_bars_are_held_against_the_better_of_two_transports()
    {
        var folder = Directory.CreateTempSubdirectory().FullName;
        var file = Path.Combine(folder, "measured");
        await File.WriteAllLinesAsync(
            file,
            [
                "Ocf,1,1024,2,9,0,450,1,7", "Ocf,1,1024,2,9,0,450,1,1", "Ocf,2,1024,2,9,0,9,1,99",
                "Ocf,3,1024,2,9,0,9000,1,1", "knet,1,1024,2,9,0,100,1,1", "udpu,1,1024,2,9,0,200,1,8",
                "Ocf,1,1024,2,9,5,5,1,30", "Ocf,1,1024,2,9,5,5,1,70", "knet,1,1024,2,9,5,5,1,60",
                "udpu,1,1024,2,9,5,5,1,80",
            ]);
        var run = await ProgramRun.Of("group", "report", file, "--to", folder);
        Assert.Contains("| 1024 | 2 | 4.5 | 5: missed | 7 : 8 us, lower | 70 : 60 us, not lower |", run.Output);
        Assert.True(File.Exists(Path.Combine(folder, "groups.png")));
        Directory.Delete(folder, recursive: true);
    }
}
