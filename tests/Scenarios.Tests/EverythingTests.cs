using System.Text.Json.Nodes;
using Ocf.Configuration;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>The one swarm can produce every cluster option, verb, fault and workload.</summary>
public sealed class EverythingTests
{
    private const int Seeds = 3000;

    /// <summary>What is never drawn, by the beginning of its path, and why.</summary>
    private static readonly Dictionary<string, string> NeverGenerated = new()
    {
        ["revision"] = "a label",
        ["nodes.count"] = "another spelling",
        ["nodes.name"] = "another spelling",
        ["properties.no-quorum-policy=suicide"] = "another spelling",
        ["properties.initial-cluster-state"] = "no cluster starts with it; a step of 'a rebuilt majority' sets it",
        ["properties.fencing-disarmed"] = "no cluster starts with it; a step of 'work on the network' sets it",
        ["fencing.action=off"] = "the default",
        ["fencing.cuts=power"] = "the default of the drawn agents",
        ["fencing.cuts=storage"] = "the default of the drawn agents",
        ["ocf"] = "the version of the format",
        ["key-file"] = "only real nodes use it",
        ["former-key-file"] = "only real nodes use it",
        ["access"] = "only real nodes use it",
        ["nodes.*.address"] = "only real nodes use it",
        ["nodes.*.port"] = "only real nodes use it",
        ["quorum.device.port"] = "only real nodes use it",
        ["quorum.device.fingerprint"] = "only real nodes use it",
        ["fencing.params"] = "only real nodes use it",
        ["tickets.arbiters.port"] = "only real nodes use it",
        ["tickets.arbiters.fingerprint"] = "only real nodes use it",
        ["resources.process.user"] = "only real nodes use it",
        ["resources.process.limits"] = "only real nodes use it",
        ["resources.process.cgroup"] = "only real nodes use it",
        ["resources.on-fail.start=demote"] = "refused: only a monitor demotes",
        ["alerts"] = "only the monitors of real nodes use it",
        ["plugins"] = "code from outside the product",
    };

    private static readonly string Text = File.ReadAllText(Path.Combine(Repository.Root, "scenarios/everything.yaml"));
    private static readonly JsonNode? Definitions = JsonNode.Parse(ScenarioSchema.Text)?["definitions"];
    private static readonly Scenario Swarm = Assert.IsType<Scenario>(ScenarioReader.Read(Text, "everything").Value);
    private static readonly Scenario[] Runs = [.. Enumerable.Range(1, Seeds).Select(seed => Swarm.For((ulong)seed))];

    [Fact, Slow]
    public void Every_cluster_option_is_generated()
    {
        var source = new SourceText("everything", Text);
        var file = Assert.IsType<YamlMapping>(YamlTree.Read(source, new Diagnostics(source)));
        var generator = new GeneratedScenario(file, Assert.IsType<ClusterDraw>(Swarm.Drawn), source, null);
        var generated =
            Enumerable.Range(1, Seeds).SelectMany(seed => PathsOf(generator.CreateDraft((ulong)seed).Cluster, ""));
        string[] missing = [.. OptionsOf(Definitions?["cluster"], "", []).Except(generated).Select(path => path[1..])];
        AssertNone(missing.Where(path => !NeverGenerated.Keys.Any(path.StartsWith)));
        AssertNone(NeverGenerated.Keys.Where(key => !missing.Any(path => path.StartsWith(key))));
    }

    /// <summary>'wait' and 'stop' do nothing to a cluster, and 'fault-budget' only leads other verbs.</summary>
    [Fact]
    public void Every_verb_is_generated() => AssertNone(
        Swarm.Testbed.Verbs.Kinds.Select(kind => kind.Name).Except(["wait", "stop", "fault-budget"]).Except(
            from run in Runs
            from step in run.Steps
            from verb in step.Verb.GetParts(run.Cluster).Append(step.Verb)
            select verb.Kind.Name));

    [Fact]
    public void Every_safe_fault_is_generated() => AssertNone(
        Swarm.Testbed.Verbs.Faults.Where(kind => kind.IsSafe).Select(kind => kind.Name).Except(
            from chaos in Runs.SelectMany(run => run.Steps).Select(step => step.Verb).OfType<Chaos>()
            from share in chaos.Mix
            select share.Kind.Name));

    [Fact]
    public void Every_workload_is_generated() => AssertNone(
        Swarm.Testbed.Workloads.Except(Runs.SelectMany(run => run.Workloads).Select(each => each.Kind))
            .Select(kind => kind.Name));

    [Fact]
    public void Features_exclude_only_features_that_exist() => AssertNone(
        Swarm.Testbed.Features.SelectMany(each => each.Excludes)
            .Except(Swarm.Testbed.Features.Select(each => each.Name)));

    /// <summary>Otherwise coverage names a pair that cannot meet, or hides one that can.</summary>
    [Fact]
    public void Features_meet_unless_they_exclude_each_other()
    {
        const int ExpectedMeetings = 10;
        var all = Swarm.Testbed.Features
            .Select((feature, place) => (Feature: feature, Seeds: SeedsWith(place))).ToArray();
        AssertNone(all.Where(each => each.Seeds.Count == 0).Select(each => each.Feature.Name));
        AssertNone(
            from one in all.Index()
            from other in all.Skip(one.Index + 1)
            let haveMet = one.Item.Seeds.Overlaps(other.Seeds)
            where haveMet != one.Item.Feature.IsCompatibleWith(other.Feature)
                && (haveMet || (long)one.Item.Seeds.Count * other.Seeds.Count >= ExpectedMeetings * Seeds)
            select $"{one.Item.Feature.Name} + {other.Feature.Name}: {(haveMet ? "met" : "never met")}");

        static HashSet<int> SeedsWith(int place) =>
            [.. Enumerable.Range(0, Seeds).Where(seed => Runs[seed].FeatureIndexes.Contains(place))];
    }

    [Fact]
    public void Any_workloads_can_meet() =>
        Assert.DoesNotContain(
            Swarm.Testbed.Features.SelectMany(each => each.Excludes), name => name.StartsWith("workload "));

    [Fact]
    public void A_third_of_the_clusters_are_pairs() =>
        Assert.InRange(Runs.Count(run => run.Cluster.MemberNodes.Count == 2), Seeds / 3, Seeds / 2);

    [Fact]
    public void About_a_quarter_of_the_clusters_have_a_quorum_rule() => Assert.InRange(
        Runs.Select(run => run.Cluster.Quorum).Count(each => each != QuorumOptions.Exactly(each.TwoNode, each.Waits)),
        Seeds / 5, Seeds / 3);

    [Fact]
    public void Half_of_a_sweep_goes_to_the_reference_architectures()
    {
        var text = File.ReadAllText(Path.Combine(Repository.Root, "scenarios/sweep.yaml"));
        var sweep = Assert.IsType<Scenario>(ScenarioReader.Read(text, "sweep").Value);
        var samples = Directory.GetFiles(Path.Combine(Repository.Root, "samples/architectures"));
        var halves = Enumerable.Range(1, 2 * samples.Length).ToLookup(seed => seed % 2, seed => (ulong)seed);
        Assert.Equal(
            samples.Select(Path.GetFileNameWithoutExtension).Order(),
            halves[0].Select(seed => sweep.For(seed).Cluster.Name).Order());
        Assert.All(halves[1], seed => Assert.Equal(Swarm.For(seed).FeatureIndexes, sweep.For(seed).FeatureIndexes));
    }

    private static void AssertNone(IEnumerable<string> names)
    {
        if (names.ToArray() is [_, ..] found) Assert.Fail(string.Join('\n', found));
    }

    private static IEnumerable<string> PathsOf(YamlNode node, string path) => node switch
    {
        YamlMapping mapping => mapping.Entries
            .SelectMany(each => PathsOf(each.Value, $"{path}.{(path == ".nodes" ? "*" : each.Key.Value)}"))
            .Append(path),
        YamlSequence list => list.Items.SelectMany(each => PathsOf(each, path)).Append(path),
        _ => [path, $"{path}={(node as YamlScalar)?.Value}"],
    };

    /// <summary>Each supported key, and each of its words but the default. A definition counts once.</summary>
    private static IEnumerable<string> OptionsOf(JsonNode? node, string path, HashSet<string> seen)
    {
        if (node is not JsonObject schema || $"{schema["description"]}".StartsWith("Not supported yet")) return [];
        List<string> options = [path];
        if ($"{schema["$ref"]}".Split('/')[^1] is not "" and var name && seen.Add(name))
            options.AddRange(OptionsOf(Definitions?[name], path, seen));
        if (schema["default"] is not null || schema["description"] is not null)
            foreach (var word in schema["enum"]?.AsArray() ?? [])
                if (!JsonNode.DeepEquals(word, schema["default"]))
                    options.Add($"{path}={word}");
        foreach (var form in (schema["anyOf"] ?? schema["oneOf"])?.AsArray() ?? [])
            options.AddRange(OptionsOf(form, path, seen));
        foreach (var (key, value) in schema["properties"]?.AsObject() ?? [])
            options.AddRange(OptionsOf(value, $"{path}.{key}", seen));
        if (path == ".nodes") options.AddRange(OptionsOf(schema["additionalProperties"], ".nodes.*", seen));
        return [.. options, .. OptionsOf(schema["items"], path, seen)];
    }
}
