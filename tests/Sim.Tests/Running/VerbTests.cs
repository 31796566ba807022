using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>Every verb goes the whole way, from its example in a file to the world and back.</summary>
public sealed class VerbTests
{
    public static TheoryData<string> Examples => [.. VerbExamples.All.Select(example => example.Text)];

    [Theory, MemberData(nameof(Examples))]
    public void An_example_is_read_written_and_done(string example)
    {
        var scenario = ScenarioTexts.Read(VerbExamples.Scenario([$"at: 15s, {example}"]));
        var written = YamlWriter.Write(ScenarioWriter.BuildTree(scenario));
        Assert.Equal(written, YamlWriter.Write(ScenarioWriter.BuildTree(ScenarioTexts.Read(written))));
        var verb = Assert.Single(scenario.Steps).Verb;
        var run = ScenarioRunner.Run(scenario, 1);
        Assert.Equal("", run.Bug);
        var parts = verb.GetParts(scenario.Cluster).Select(part => part.Kind);
        Assert.Contains(run.Deeds, deed => parts.Contains(deed.Verb.Kind));
    }

    /// <summary>
    /// After some seconds, and a while to come together, nothing is as the verb had left it: a machine that is down was
    /// fenced by the others.
    /// </summary>
    [Theory, MemberData(nameof(Examples))]
    public void A_verb_with_a_duration_is_undone_after_it(string example)
    {
        var verb = VerbExamples.All.First(each => each.Text == example).Verb;
        if (verb.For is not (UseOfFor.Allowed or UseOfFor.Needed) || verb.Role == VerbRole.Course) return;
        var lasts = example.Contains("for: ") ? "" : "for: 5s, ";
        var scenario = ScenarioTexts.Read(VerbExamples.Scenario([$"at: 15s, {lasts}{example}"]));
        var run = new ScenarioRun(scenario, 1, RunOptions.Default);
        Assert.Equal(Verdict.Held, run.Run(1).Verdict);
        foreach (var node in run.World.Nodes)
        {
            Assert.True(node.HasPower || run.World.Truth.Fencing.IsConfirmed(node.Id), node.Id.ToString());
            Assert.True(node.IsHealthy || !node.IsRunning, node.Id.ToString());
            Assert.All(run.World.Nodes, other => Assert.True(run.World.Network.IsLinkHealthy(node.Id, other.Id)));
            Assert.True(run.World.Truth.Machines[node.Id.Index].IsDiskHealthy && node.Clock.DriftPpm == 0);
            Assert.False(node.Agents.Faults.IsBroken(0));
        }

        Assert.True(run.World.FenceDevices[0].IsHealthy);
    }

    [Fact]
    public void A_verb_of_a_name_that_is_taken_is_refused_at_the_start() => Assert.Contains(
        "two slices declare the verb heal",
        Assert.Throws<ArgumentException>(() => new VerbList([.. StandardVerbs.All.Kinds, Heal.Definition])).Message);

    /// <summary>Nothing but this record and its place in a slice makes it a verb.</summary>
    [Fact]
    public void A_new_verb_is_one_file()
    {
        var testbed = StandardTestbed.Testbed.With(new TestbedSlice("sample") { Verbs = [Blink.Definition] });
        var read = ScenarioReader.Read(VerbExamples.Scenario(["at: 15s, blink: n2"]), "blink.yaml", testbed);
        Assert.True(read.Value is not null, string.Join('\n', read.Diagnostics));
        Assert.Contains("blink: n2", YamlWriter.Write(ScenarioWriter.BuildTree(read.Value)));
        Assert.Contains("\"blink\": {", VerbSchemaWriter.InsertVerbs(ScenarioSchema.Text, testbed.Verbs));
        var run = ScenarioRunner.Run(read.Value, 1);
        Assert.Equal(Verdict.Held, run.Verdict);
        Assert.Contains(run.Story, told => told is { Text: "blinks", Node.Index: 1 });
    }
}

/// <summary>A machine is off for a moment.</summary>
internal sealed record Blink(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "blink", VerbFamily.Machines,
        """
        description: A machine is off for a moment.
        $ref: "#/definitions/nodes"
        examples: [n1]
        """,
        (reading, value) => reading.ReadNodes(value) is { } nodes ? new Blink(nodes) : null);

    public override VerbKind Kind => Definition;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.SwitchPower];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new Blink(resolver.ResolvePowered(Nodes))];

    internal override Action Execute(IScenarioHost host)
    {
        foreach (var node in Nodes.Named)
        {
            host.Injector.CutPower(node, "blinks");
            host.Injector.PowerOn(node);
        }

        return () => { };
    }
}
