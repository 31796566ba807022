namespace Ocf.Tests;

/// <summary>The page about group messages beside Corosync.</summary>
[Needs(Need.Fonts)]
public sealed class GroupReportTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory().FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData(1000, 7, "1000/s, p99 7 us | 4 | 5.0 |")]
    [InlineData(900, 7, "900/s, p99 7 us | 4 | 4.5 |")]
    [InlineData(1000, 8, "2000/s, p99 50 us | 9 | 10.0 |")]
    public async Task The_peak_is_that_of_the_fastest_window_with_a_lower_p99(int rate, int most, string cells)
    {
        var run = await ReportAsync(
            $"Ocf,1,1024,1,4,0,{rate},1,{most}", "Ocf,1,1024,1,9,0,2000,1,50", "knet,1,1024,1,9,0,100,1,1",
            "udpu,1,1024,1,9,0,200,1,8", "udpu,1,1024,1,4,0,150,1,2");
        Assert.Contains($"| 1024 | 1 | 200/s, p99 8 us | {cells}", run.Output);
        Assert.Contains("| 1024 | 1 | 9 | all | 10.0 | 50 : 8 us, not lower |", run.Output);
        Assert.True(File.Exists(Path.Combine(_folder, "groups.png")));
    }

    [Fact]
    public async Task The_peak_of_Corosync_is_the_highest_rate_of_any_window()
    {
        var run = await ReportAsync(
            "Ocf,1,1024,1,4,0,1000,1,1", "udpu,1,1024,1,9,0,200,1,8", "knet,1,1024,1,4,0,250,1,2");
        Assert.Contains("| 250/s, p99 2 us | 1000/s, p99 1 us | 4 | 4.0 |", run.Output);
    }

    [Fact]
    public async Task A_figure_is_the_median_over_rounds_of_all_senders_together()
    {
        var run = await ReportAsync(
            "Ocf,1,64,2,9,0,450,1,7", "Ocf,1,64,2,9,0,450,2,1", "Ocf,2,64,2,9,0,9,3,99", "Ocf,2,64,2,9,0,9,1,1",
            "Ocf,3,64,2,9,0,9000,1,1", "Ocf,3,64,2,9,0,9000,1,1");
        Assert.Contains("| 64 | 2 | 9 | all | Ocf | 900 | 2 us | 7 us |", run.Output);
    }

    [Fact]
    public async Task At_a_fixed_rate_the_transport_with_the_lower_p99_counts()
    {
        var run = await ReportAsync(
            "Ocf,1,64,1,9,0,9,1,1", "Ocf,1,64,1,9,5,5,1,70", "knet,1,64,1,9,5,5,1,60", "udpu,1,64,1,9,5,6,1,80");
        Assert.Contains("| 64 | 1 | 9 | 5 | 1.0 | 70 : 60 us, not lower |", run.Output);
    }

    [Fact]
    public async Task A_round_that_lacks_a_sender_is_refused()
    {
        var run = await ReportAsync("Ocf,1,64,3,9,0,450,1,7", "Ocf,1,64,3,9,0,450,1,7");
        Assert.Contains("a round of Ocf with 64 bytes has 2 of 3 senders", run.Error);
    }

    private async Task<ProgramRun> ReportAsync(params string[] lines)
    {
        var file = Path.Combine(_folder, "measured");
        await File.WriteAllLinesAsync(file, lines);
        return await ProgramRun.Of("group", "report", file, "--to", _folder);
    }
}
