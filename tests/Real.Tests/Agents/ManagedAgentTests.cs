using Ocf.Real;

namespace Ocf.Tests;

/// <summary>RA8: the .NET agent of <c>tests/RoleFile</c> is held to the contract of all agents.</summary>
public sealed class ManagedAgentTests : IDisposable
{
    private static readonly AgentName Name = new("sample", "RoleFile");

    private readonly TemporaryFolder _folder = new();
    private readonly AgentBench _bench = new(Beside.Me("../../RoleFile/bin/ocf"));

    public void Dispose()
    {
        _bench.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task A_managed_agent_keeps_the_whole_contract()
    {
        var resource = new TestedResource(FileOf("one")) { Other = FileOf("other"), MayHaveRoles = true };
        var rules = await ContractTest.RunAsync(
            _bench, await _bench.DescribeAsync(Name), resource, _ => { }, TestContext.Current.CancellationToken);
        Assert.All(rules, rule => Assert.Equal((rule.Id, RuleVerdict.Held, ""), (rule.Id, rule.Verdict, rule.Detail)));
        Assert.Empty(((string[])["promote", "reload-agent", "without-file"]).Except(rules.Select(rule => rule.Id)));
    }

    [Fact]
    public async Task An_exception_is_a_failure_with_its_stack_trace_as_evidence()
    {
        File.WriteAllText(_folder.At("one"), "king");
        var run = await _bench.RunAsync(
            new(Name, "r", "monitor", TimeSpan.FromMinutes(1)) { Parameters = FileOf("one") });
        Assert.Equal("exit code 1: 'king' is no role", run.ToString());
        Assert.Contains("RoleFileAgent.MonitorAsync", run.Tail);
    }

    private KeyValuePair<string, string>[] FileOf(string name) => [KeyValuePair.Create("file", _folder.At(name))];
}
