using static Ocf.Tests.LabRuns;

namespace Ocf.Tests;

/// <summary>Scenarios on a live Pacemaker, alone and beside Ocf.</summary>
[Slow(BeginsFirst = true)]
[Needs(
    Need.Namespaces, Need.NetworkTools, Need.ResourceAgents, Need.PacemakerDaemons, Need.Corosync, Need.FenceAgents)]
public sealed class LabPacemakerTests(ITestOutputHelper output)
{
    [Fact]
    public async Task A_failover_and_a_loss_of_quorum_show_only_listed_differences()
    {
        var report = await CompareAsync(600, Scenario("Events/power-loss.yaml"), Scenario("Events/quorum-stop.yaml"));
        Assert.Contains("power-off: 8 actions on Pacemaker, 8 on Ocf", report);
        Assert.Contains("power-off: 9 actions on Pacemaker, 9 on Ocf", report);
        Assert.Contains("2 scenarios, 0 unfinished; 4 phases compared, 0 not compared; 0 unlisted differences", report);
    }

    [Fact, ReleaseOnly]
    public async Task All_events_show_only_listed_differences() =>
        Assert.Contains("46 scenarios, 0 unfinished", await CompareAsync(3600, Scenario("Events")));

    [Fact, ReleaseOnly]
    public async Task The_claims_of_a_scenario_are_judged_on_Pacemaker()
    {
        using var run = await OcfProgram.RunAsync(
            600, "real", "run", Scenario("promotion.yaml"), "--stack", "pacemaker");
        output.WriteLine(run.Output);
        Assert.Equal(0, await run.EndAsync(0));
        Assert.Contains("played on Pacemaker", run.Output);
        Assert.Empty(LeftBy(run));
    }

    [Fact]
    public async Task What_cannot_be_played_starts_no_lab()
    {
        using var run = await OcfProgram.RunAsync(300, "real", "compare", Scenario("remote.yaml"));
        Assert.Equal(69, await run.EndAsync(0));
        Assert.Contains("remote.yaml: a remote node cannot be played on Pacemaker", run.Error);
    }

    private async Task<string> CompareAsync(int seconds, params string[] files)
    {
        using var run = await OcfProgram.RunAsync(seconds, ["real", "compare", "--jobs", "4", .. files]);
        output.WriteLine(run.ToString());
        Assert.Equal(0, await run.EndAsync(0));
        Assert.Empty(LeftBy(run));
        return run.Output;
    }
}
