using static Ocf.Tests.LabRuns;

namespace Ocf.Tests;

/// <summary>Roles, remote nodes, unfencing and migration in a lab. Needs what <see cref="LabTests"/> need.</summary>
[Slow(BeginsFirst = true)]
[Needs(Need.Namespaces, Need.NetworkTools, Need.ResourceAgents)]
public sealed class LabResourceTests(ITestOutputHelper output)
{
    /// <summary>With the agent <c>Stateful</c> of resource-agents, unmodified.</summary>
    [Fact]
    public async Task An_instance_is_promoted_for_real_where_another_one_was_lost()
    {
        using var run = await OcfProgram.RunAsync(300, "real", "run", Scenario("promotion.yaml"));
        output.WriteLine(run.Output);
        Assert.Equal(0, await run.EndAsync(0));
        Assert.Empty(LeftBy(run));
    }

    [Fact, ReleaseOnly]
    public async Task The_instances_of_a_unique_clone_leave_a_remote_node_once_that_is_fenced()
    {
        using var run = await OcfProgram.RunAsync(300, "real", "run", Scenario("remote.yaml"));
        output.WriteLine(run.Output);
        Assert.Equal(0, await run.EndAsync(0));
        Assert.Matches("edge +is fenced by", run.Output);
    }

    [Fact]
    public async Task A_real_node_without_its_storage_gets_it_back_when_nothing_is_left_there()
    {
        using var run = await OcfProgram.RunAsync(300, "real", "run", Scenario("unfencing.yaml"));
        output.WriteLine(run.Output);
        Assert.Equal(0, await run.EndAsync(0));
        Assert.Empty(LeftBy(run));
    }

    /// <summary>With the agent <c>Dummy</c> of resource-agents, unmodified.</summary>
    [Fact]
    public async Task A_resource_moves_alive_for_real_and_a_broken_migration_ends_with_one_copy()
    {
        using var run = await OcfProgram.RunAsync(300, "real", "run", Scenario("migration.yaml"));
        output.WriteLine(run.Output);
        Assert.Equal(0, await run.EndAsync(0));
        Assert.Matches("n2 +runs vm, which moved there alive", run.Output);
        Assert.Empty(LeftBy(run));
    }
}
