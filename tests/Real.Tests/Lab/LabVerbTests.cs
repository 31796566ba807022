using Ocf.Lab;
using Ocf.Scenarios;
using Ocf.Sim.Tests;

namespace Ocf.Tests;

/// <summary>The examples of all verbs, which the simulator carries out too, are done and undone for real.</summary>
[Slow(BeginsFirst = true)]
public sealed class LabVerbTests(ITestOutputHelper output)
{
    /// <summary>
    /// With 'upgrade' all nodes would begin with an earlier release; a test of its own does that. The example of
    /// 'chaos' leaves a part of the cluster broken, and at the end all of it is wanted. So does 'lock-node'.
    /// Commands that need a cluster with quorum for several seconds are in <see cref="LabOperatorTests"/>.
    /// </summary>
    private static readonly string[] NotAmongThem =
    [
        "upgrade", "chaos", "lock-node", "wait", "stop", "leave", "fence", "fence-confirm", "reconfigure", "edit",
        "maintenance-mode", "cluster-stop", "fail-witness", "terminate",
    ];

    [Fact]
    [Needs(Need.Namespaces, Need.NetworkTools, Need.ResourceAgents)]
    [ReleaseOnly]
    public async Task The_lab_does_every_verb_or_says_why_not()
    {
        var steps = new List<string>();
        foreach (var (verb, example) in VerbExamples.All)
        {
            var read = ScenarioReader.Read(VerbExamples.Scenario([$"at: 15s, {example}"]), "example.yaml");
            Assert.True(read.Value is not null, string.Join('\n', read.Diagnostics));
            var limits = LabLimits.Of(read.Value);
            Assert.All(limits, limit => Assert.Contains(" cannot be done for real: ", limit));
            if (limits.Count > 0 || NotAmongThem.Contains(verb.Name)) continue;
            var lasts = verb.For == UseOfFor.Allowed && !example.Contains("for: ") ? "for: 1s, " : "";
            steps.Add($"after: 1s, {lasts}{example}");
        }

        Assert.InRange(steps.Count, 15, 60); // A second each, which must leave most of the limit to the chaos.
        steps.Add("after: 1s, disk: {node: n2, how: replaced}");
        steps.Add("after: 1s, id: chaos, chaos: {for: 15s, mean-gap: 3s, mix: [crash, partition]}");
        // A node that is on again may still be cut off by an order that was given before.
        steps.Add("when: done(chaos), every: 5s, times: 8, power-on: all");
        steps.Add("after: 1s, restart: {node: all, down-for: 0s}");
        steps.Add("after: 0s, wait: {until: stable and members == all, within: 1m}");
        steps.Add("after: 0s, stop: {}");
        using var folder = new TemporaryFolder();
        await File.WriteAllTextAsync(folder.At("examples.yaml"), VerbExamples.Scenario(steps));
        using var run = await OcfProgram.RunAsync(400, "real", "run", folder.At("examples.yaml"));
        output.WriteLine(run.ToString());
        Assert.Equal(0, await run.EndAsync(0));
        Assert.Contains("n2  has an empty disk in the place of the old one", run.Output);
        Assert.Contains("the scenario ends", run.Output);
    }

    [Theory]
    [InlineData("real", "at: 0s, wait: {until: fenced(n1)}", "wait")]
    [InlineData("real", "when: fenced(n1), standby: n2", "standby")]
    [InlineData("sim", "at: 0s, rolling: {each: [{wait: {until: fenced(n1)}}]}", "rolling")]
    public async Task A_run_whose_steps_are_not_done_at_its_limit_is_undecided(string world, string step, string verb)
    {
        if (world == "real") TestMachine.Require(Need.Namespaces, Need.NetworkTools, Need.ResourceAgents);
        using var folder = new TemporaryFolder();
        var scenario = VerbExamples.Scenario([step]).Replace("limit: 4m", "limit: 3s");
        await File.WriteAllTextAsync(folder.At("stuck.yaml"), scenario);
        using var run = await OcfProgram.RunAsync(120, world, "run", folder.At("stuck.yaml"));
        output.WriteLine(run.ToString());
        Assert.Equal(2, await run.EndAsync(0));
        Assert.Contains($"before '{verb}' in line 10 was done", run.Output);
    }
}
