using Ocf.Real;

namespace Ocf.Tests;

/// <summary>The .NET agent of <c>tests/Fixtures/RoleFile</c> is held to the contract of all agents.</summary>
[Slow]
public sealed class ManagedAgentTests : IDisposable
{
    private static readonly AgentName Name = new("sample", "RoleFile");

    private readonly TemporaryFolder _folder = new();
    private readonly AgentBench _bench = new(Beside.Me("../../Fixtures/RoleFile/bin/ocf"));

    public void Dispose()
    {
        _bench.Dispose();
        _folder.Dispose();
    }

    [Fact, ReleaseOnly]
    public async Task A_managed_agent_keeps_the_whole_contract()
    {
        var resource = new TestedResource(FileOf("one")) { Other = FileOf("other"), MayHaveRoles = true };
        var rules = await ContractTest.RunAsync(
            _bench, await _bench.DescribeAsync(Name), resource, _ => { }, TestContext.Current.CancellationToken);
        Assert.All(rules, rule => Assert.Equal((rule.Id, RuleVerdict.Held, ""), (rule.Id, rule.Verdict, rule.Detail)));
        string[] tried = ["promote", "reload-agent", "notify", "without-file"];
        Assert.Empty(tried.Except(rules.Select(rule => rule.Id)));
    }

    [Fact]
    public async Task An_exception_is_a_failure_with_its_stack_trace_as_evidence()
    {
        File.WriteAllText(_folder.At("one"), "king");
        var run = await _bench.RunAsync(
            new(Name, "r", "monitor", TimeSpan.FromMinutes(1)) { Parameters = FileOf("one") });
        Assert.Equal("exit code 1: 'king' is no role", run.ToString());
        Assert.Contains("RoleFileAgent.MonitorAsync", run.OutputTail);
    }

    [Theory]
    [InlineData("notify", "before start on b, led by a\n", false)]
    [InlineData("migrate_to", "to far\n", false)]
    [InlineData("migrate_from", "from far\n", true)]
    public async Task A_managed_agent_hears_of_its_peers_and_migrates(string action, string said, bool runs)
    {
        NotifiedInstance[] peers = [new("r", "a", true, true, false), new("r", "b", false, false, true)];
        var run = await _bench.RunAsync(new(Name, "r", action, TimeSpan.FromMinutes(1))
        {
            Parameters = FileOf("one"),
            OtherNode = "far",
            Notification = new AgentNotification(IsBefore: true, "start", peers),
        });
        Assert.Equal(("exit code 0", said, runs), ($"{run}", run.Output, File.Exists(_folder.At("one"))));
    }

    [Fact]
    public async Task A_managed_agent_refuses_a_manager_of_another_major_version()
    {
        using var agent = new OcfProgram(
            "/usr/bin/env", new DirectoryInfo("/"), "OCF_RA_VERSION_MAJOR=2",
            Beside.Me("../../Fixtures/RoleFile/bin/ocf/resource.d/sample/RoleFile"), "monitor");
        Assert.Equal(5, await agent.EndAsync(60));
        Assert.Contains("the manager follows RA API 2.0", agent.Error);
    }

    private KeyValuePair<string, string>[] FileOf(string name) => [KeyValuePair.Create("file", _folder.At(name))];
}
