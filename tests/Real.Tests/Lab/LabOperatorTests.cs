namespace Ocf.Tests;

/// <summary>The commands of operators do on real nodes what the same scenario claims in the simulator.</summary>
[Slow(BeginsFirst = true)]
[Needs(Need.Namespaces, Need.NetworkTools, Need.ResourceAgents)]
[ReleaseOnly]
public sealed class LabOperatorTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData("an-operator-fences-a-node-and-confirms-another", "'fence confirm n1' is done")]
    [InlineData("an-edit-outlives-a-new-cluster-file", "change 3 is in force")]
    [InlineData("an-update-outlives-its-client", "the client that changes the configuration is killed")]
    [InlineData("bans-tickets-and-reports-place-a-resource", "'ticket grant site' has no effect yet")]
    [InlineData("a-node-under-maintenance-restarts-without-fencing", "end with exit code 0")]
    [InlineData("a-cluster-stop-keeps-the-order-of-resources", "end with exit code 0")]
    [InlineData("../recovery/a-confirmation-ends-the-wait-of-a-pair", "'fence confirm n1' is done")]
    [InlineData("../recovery/old-nodes-stand-down-after-a-recovery", "is recovered without n1 and n2")]
    [InlineData("../recovery/a-restore-keeps-decisions-and-raises-tokens", "is restored from the backup")]
    public async Task The_claims_hold_for_real(string name, string line)
    {
        var scenario = LabRuns.Scenario($"../../../scenarios/operators/{name}.yaml");
        using var run = await OcfProgram.RunAsync(300, "real", "run", scenario);
        output.WriteLine(run.ToString());
        Assert.Equal(0, await run.EndAsync(0));
        Assert.Contains(line, run.Output);
    }
}
