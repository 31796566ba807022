using Ocf.Cli;
using Ocf.TestbedCli;

namespace Ocf.Tests;

/// <summary>A JUnit file is red exactly if its command fails, and no result replaces another.</summary>
public sealed class BuildServerTests : IDisposable
{
    private const string PowerLoss = "{at: 10s, id: loss, power-off: n1}";
    private const string InTime = "recovers: [{id: c, that: running(app), after: loss, within: 20s}]";
    private const string TooLate = "recovers: [{id: c, that: running(app), after: loss, within: 100ms}]";

    private readonly ScenarioFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("pass", InTime, ""), InlineData("pass", TooLate, "c")]
    [InlineData("fail", TooLate, ""), InlineData("fail", InTime, "outcome"), InlineData("unknown", TooLate, "")]
    public async Task JUnit_agrees_with_the_exit_code(string outcome, string claim, string failed)
    {
        var file = _folder.Write(PowerLoss, claim, more: $"outcome: {outcome}");
        foreach (var (command, junit) in new[] { ("run", "s/latest/junit.xml"), ("explore", "junit.xml") })
        {
            var run = await ProgramRun.Of("sim", command, file, "--seeds", "1..2", "--results", _folder.Results);
            Assert.Equal(failed == "" ? ExitCode.Success : ExitCode.ClaimFailed, run.ExitCode);
            Assert.Equal(failed, string.Join(",", _folder.CasesWith("failure", junit)));
            Assert.Empty(_folder.CasesWith("error", junit));
        }
    }

    [Fact]
    public async Task Two_scenarios_of_one_name_keep_their_own_results()
    {
        string[] files = [_folder.Write(PowerLoss, TooLate), _folder.Write(PowerLoss, InTime, file: "copy.yaml")];
        await ProgramRun.Of(["sim", "run", .. files, "--results", _folder.Results]);
        Assert.Equal(["c"], _folder.CasesWith("failure", "s/latest/junit.xml"));
        Assert.Empty(_folder.CasesWith("failure", "s~2/latest/junit.xml"));
    }

    [Fact]
    public void Two_runs_of_the_same_second_keep_their_own_results()
    {
        foreach (var _ in Enumerable.Range(0, 2))
            ResultsFolder.Write(
                _folder.Results, [Shown.Results.Scenario], Shown.Report, TextWriter.Null, hasFonts: false);
        var home = new DirectoryInfo(Assert.Single(Directory.GetDirectories(_folder.Results)));
        Assert.Equal(2, home.GetDirectories().Count(each => each.LinkTarget is null));
        Assert.EndsWith("~2", Assert.Single(home.GetDirectories("latest")).LinkTarget);
    }

    [Fact]
    public async Task A_search_has_a_row_for_each_claim_and_limit()
    {
        var file = _folder.Write(
            PowerLoss, $"invariants: [none], {InTime}, limits: [{{metric: failover_seconds, min: '> 1h'}}]");
        await ProgramRun.Of("sim", "explore", file, "--runs", "3", "--results", _folder.Results);
        var rows = File.ReadAllLines(_folder.At("results/claims.csv"));
        Assert.Equal("scenario,file,kind,id,result,runs,failed_runs,undecided_runs,seed", rows[0]);
        Assert.Equal($"s,{file},recovers,c,held,3,0,0,", rows[1]);
        Assert.StartsWith($"s,{file},limit,failover_seconds min > 1h,failed,3,,,", rows[2]);
    }

    [Fact, Slow]
    public async Task A_rehearsal_has_a_case_and_a_row_for_each_service_and_fault_and_no_password()
    {
        var cluster = new StringReader("""
            name: a
            key-file: k
            nodes: {n1: {address: 10.0.0.1}, n2: {address: 10.0.0.2}, n3: {address: 10.0.0.3}}
            fencing: [{id: watchdog, agent: fence_watchdog, timeout: 12s}]
            properties: {agent-environment: {API_TOKEN: sesame}}
            alerts: [{id: mail, path: /bin/true, params: {smtp_password: sesame}}]
            resources: [{id: tape, avoid: {n2: INFINITY, n3: INFINITY}, agent: "ocf:heartbeat:Dummy"}]
            """);
        File.WriteAllText(_folder.At("accepted"), "tape standby down\n");
        var run = await ProgramRun.Of(
            cluster, "rehearse", "-", "--seeds", "1", "--accept", _folder.At("accepted"), "--results", _folder.Results,
            "--timelines", "0");
        Assert.Equal(ExitCode.ClaimFailed, run.ExitCode);
        Assert.Contains("power", _folder.CasesWith("failure", "junit.xml"));
        Assert.Equal(["standby"], _folder.CasesWith("skipped", "junit.xml"));
        Assert.All(
            Directory.GetFiles(_folder.Results), file => Assert.DoesNotContain("sesame", File.ReadAllText(file)));
        var rows = File.ReadAllText(_folder.At("results/rehearsal.csv"));
        Assert.Contains("\ntape,power,down,false,1,1,,,1\n", rows);
        Assert.Matches(@"\ntape,death,recovers,false,1,0,[\d.]+,[\d.]+,1\n", rows);
    }
}
