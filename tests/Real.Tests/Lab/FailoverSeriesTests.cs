namespace Ocf.Tests;

/// <summary>
/// A file system, a database and an address fail over after faults of five kinds, on three machines made of namespaces.
/// Needs root. <c>OCF_FAILOVERS</c> gives the length of the series.
/// </summary>
[Slow(BeginsFirst = true)]
[Needs(Need.Namespaces, Need.NetworkTools, Need.ResourceAgents, Need.Services)]
public sealed class FailoverSeriesTests(ITestOutputHelper output) : IDisposable
{
    private static readonly string Kept = Path.GetFullPath(Beside.Me("../../../artifacts/failover-series"));

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task No_two_nodes_write_at_once_and_no_acknowledged_write_is_lost()
    {
        var failovers = ScriptedLab.Failovers(Sweep.IsRelease ? 100 : 25);
        await ScriptedLab.RunAsync(Beside.Me("failovers.sh"), OcfProgram.Tested, _folder.Path, failovers);
        Judge(new FailoverSeries(_folder.Path), failovers);
    }

    /// <summary>Needs Debian's pacemaker and corosync. Writes the report, and keeps the logs in artifacts.</summary>
    [Fact(Explicit = true), Trait("run", "on-request")]
    public async Task A_thousand_failovers_run_beside_those_of_Pacemaker()
    {
        Assert.True(File.Exists("/usr/sbin/pacemakerd"), "install the packages pacemaker and corosync");
        var failovers = ScriptedLab.Failovers(FailoverSeriesReport.Wanted);
        if (Directory.Exists(Kept)) Directory.Delete(Kept, recursive: true);
        Directory.CreateDirectory(Kept);
        // Each boot reads the scripts, and the tree may change within the hour.
        foreach (var file in Directory.GetFiles(Beside.Me("."), "*.sh"))
            File.Copy(file, Path.Combine(Kept, Path.GetFileName(file)));
        var script = Path.Combine(Kept, "failovers.sh");
        var ours = Directory.CreateDirectory(Path.Combine(Kept, "ocf")).FullName;
        var theirs = Directory.CreateDirectory(Path.Combine(Kept, "pacemaker")).FullName;
        var beside = ScriptedLab.RunAsync(script, OcfProgram.Tested, theirs, failovers, "Pacemaker");
        var failure = await Xunit.Record.ExceptionAsync(
            () => ScriptedLab.RunAsync(script, OcfProgram.Tested, ours, failovers));
        await File.WriteAllTextAsync(Path.Combine(theirs, "enough"), "");
        var theirFailure = await Xunit.Record.ExceptionAsync(() => beside);
        await The_report_is_written_from_the_logs_of_the_last_series();
        Assert.Null(failure ?? theirFailure);
        Judge(new FailoverSeries(ours), failovers);
    }

    /// <summary>Also of a series that was interrupted, or that still runs.</summary>
    [Fact(Explicit = true), Trait("run", "on-request")]
    public async Task The_report_is_written_from_the_logs_of_the_last_series()
    {
        using var version = new OcfProgram("/usr/sbin/pacemakerd", new DirectoryInfo("/"), "--version");
        await version.EndAsync(60);
        var (ours, theirs) = (new FailoverSeries($"{Kept}/ocf"), new FailoverSeries($"{Kept}/pacemaker"));
        await File.WriteAllTextAsync(
            ReportFiles.Output("failover-series.md"),
            FailoverSeriesReport.Page(version.Output.Split('\n')[0], ours, theirs));
        Judge(ours, ours.Rounds.Count);
    }

    [Fact]
    public void A_second_writer_and_a_lost_write_are_found()
    {
        File.WriteAllText(_folder.At("witness"), "n1 1\nn2 2\nn1 1\nn2 2\n");
        File.WriteAllText(_folder.At("counts"), "0 1\n20 2\n1520 2\n1540 3\n");
        File.WriteAllText(_folder.At("faults"), "30 power-off 0.5\n");
        File.WriteAllText(_folder.At("boots"), "n1\nn2\nn3\nn1\nn3\n");
        var series = new FailoverSeries(_folder.Path);
        Assert.Equal((1, 1, 1), (series.LateWrites, series.Setbacks, series.FurtherBoots));
        Assert.Equal([new(30, "power-off", 1500, 0.5)], series.Rounds);
    }

    private void Judge(FailoverSeries series, int failovers)
    {
        foreach (var kind in series.Rounds.GroupBy(round => round.Kind, round => round.Outage))
            output.WriteLine($"{kind.Key}: {ScriptedLab.Summary(kind)}");
        Assert.Equal(0, series.LateWrites);
        Assert.Equal(0, series.Setbacks);
        Assert.Equal(failovers, series.Rounds.Count);
        Assert.InRange(series.Handovers, series.LostMachines, int.MaxValue);
    }
}
