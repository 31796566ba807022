using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>A node objects to parameters with which its copy of a database could not run.</summary>
public sealed class ParameterValidatorTests
{
    [Theory, Slow]
    [InlineData(true, "n", true), InlineData(false, "n", false), InlineData(true, "other", false)]
    public async Task A_mistyped_user_is_refused_where_a_copy_runs_and_is_to_stay(bool runs, string nodes, bool objects)
    {
        using var folder = new TemporaryFolder();
        using var children = new ChildRunner();
        var host = new AgentHost(folder.Path, "n", new AgentCommands(folder.At("commands"), "n"), children);
        var objection = await new ParameterValidator(host).FindBrokenDatabaseAsync(
            With([]), With([new("user", "postgress"), new("nodes", nodes)]), new NodeId(0), _ => Task.FromResult(runs));
        if (objects) Assert.Matches("'db' could no longer run: .*postgress", objection);
        else Assert.Null(objection);
    }

    private static ClusterConfiguration With(KeyValuePair<string, string>[] parameters)
    {
        var span = TimeSpan.FromSeconds(20);
        var database = new Resource(
            0, "db", DatabaseSettings.Agent, parameters, span, span, span, span, 0, TimeSpan.Zero);
        return new ClusterConfiguration(
            "c", [new NodeConfiguration("n")], new QuorumOptions(), TimingOptions.Default, ClusterProperties.Default,
            [], [new ResourceGroup(0, "db", [database], [0], 0, true)]);
    }
}
