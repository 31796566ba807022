namespace Ocf.Tests;

/// <summary>Unmodified agents and handlers that call Pacemaker's tools, on three machines made of namespaces.</summary>
[Needs(Need.Namespaces, Need.NetworkTools, Need.ResourceAgents, Need.ReplicationAgents)]
[Slow]
public sealed class ReplicaTests(ITestOutputHelper output) : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public Task A_replica_that_the_handler_of_DRBD_has_outdated_is_not_promoted() => RunAsync("drbd");

    [Theory, ReleaseOnly]
    [InlineData("paf", Need.Databases), InlineData("galera", Need.Databases), InlineData("rabbitmq", Need.RabbitMq)]
    public Task A_service_fails_over_with_its_data(string service, Need need)
    {
        TestMachine.Require(need);
        return RunAsync(service);
    }

    /// <summary>The number of failovers only sets the time limit.</summary>
    private async Task RunAsync(string service) => output.WriteLine(
        await ScriptedLab.RunAsync(Beside.Me("replicas.sh"), OcfProgram.Tested, _folder.Path, failovers: 10, service));
}
