using System.Text.Json.Nodes;
using Ocf.Cli;

namespace Ocf.Tests;

/// <summary>What a user learns about the seeds of the swarm over all features.</summary>
public sealed class SwarmCommandTests
{
    private const string Swarm = "scenarios/everything.yaml";

    [Fact]
    public async Task Coverage_names_features_that_were_generated_in_different_runs()
    {
        var (one, other) = (await FeaturesOf("201"), await FeaturesOf("202"));
        var json = await ProgramRun.Of("sim", "run", Swarm, "--seeds", "201,202", "-o", "json");
        var pairs = Assert.IsType<JsonArray>(JsonNode.Parse(json.Output)?["scenarios"]?[0]?["coverage"]?["neverMet"]);
        Assert.NotEmpty(pairs);
        var text = (await ProgramRun.Of("sim", "run", Swarm, "--seeds", "201,202", "--coverage")).Output;
        Assert.Matches($"\n{one.Union(other).Count()} of [0-9]+ features generated, {pairs.Count} pairs of them", text);
        Assert.All(pairs.Select(pair => $"{pair}".Split(" + ")), pair =>
        {
            Assert.Single(pair, one.Contains);
            Assert.Single(pair, other.Contains);
            Assert.Matches($"\n  {pair[0]} +1  (.|\n   )*{pair[1]}", text);
        });
    }

    [Fact]
    public async Task A_scenario_with_a_fixed_cluster_generates_nothing()
    {
        var run = await ProgramRun.Of("sim", "generate", "scenarios/two-node-split-brain.yaml", "--seed", "1");
        Assert.Equal(ExitCode.Usage, run.ExitCode);
        Assert.Contains("is the same for every seed", run.ToString());
    }

    private static async Task<HashSet<string>> FeaturesOf(string seed)
    {
        var run = await ProgramRun.Of("sim", "generate", Swarm, "--seed", seed);
        return [.. run.Output.Split('\n').Where(line => line.StartsWith("# - ")).Select(line => line[4..])];
    }
}
