using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A scenario file whose cluster is generated for each seed. The generated cluster replaces <c>drawn</c> in the file's
/// YAML tree, which is then read like any other. The reader therefore validates each generated cluster, and all later
/// stages see a plain scenario.
/// </summary>
/// <param name="clusterGenerator">
/// The parsed <c>drawn</c> section, whose <c>Draw</c> generates the YAML of a cluster.
/// </param>
/// <param name="file">The YAML tree of the scenario file.</param>
/// <param name="source">The text of the file, for error messages.</param>
/// <param name="testbed">The vocabulary that the scenario may use, or null for the standard testbed.</param>
internal sealed class GeneratedScenario(
    YamlMapping file, ClusterDraw clusterGenerator, SourceText source, Testbed? testbed)
{
    /// <summary>
    /// Reads the scenario, and validates the rest of the file against both the largest and the smallest cluster that a
    /// seed can generate.
    /// </summary>
    public Scenario? Read(ValueReader values)
    {
        // The last alternative of every choice gives the largest cluster, which is read only for its errors.
        var lastAlternatives = new ExtremeChoices(count => count - 1);
        Read(lastAlternatives, values);

        // The smallest cluster is a placeholder. Each run replaces it by calling Generator with its seed.
        var firstAlternatives = new ExtremeChoices(_ => 0);
        if (Read(firstAlternatives, values) is not { } smallest) return null;
        return smallest with { Drawn = clusterGenerator, Generator = GenerateScenario };
    }

    /// <summary>The optional features, such as workloads, that a seed may add to the scenario.</summary>
    private IReadOnlyList<Feature> Features =>
        clusterGenerator.HasEverything ? (testbed ?? StandardTestbed.Testbed).Features : [];

    /// <summary>Generates the scenario's YAML for a seed, from a reference architecture or a random cluster.</summary>
    public ScenarioDraft CreateDraft(ulong seed)
    {
        var choices = new SeededChoices(seed);
        if (clusterGenerator.HasArchitectures && ReferenceArchitecture.ForSeed(seed) is { } architecture)
            return architecture.CreateDraft(file, choices);
        return new ScenarioDraft(file.With("cluster", clusterGenerator.Draw(choices)), choices, Features);
    }

    private Scenario GenerateScenario(ulong seed)
    {
        var draft = CreateDraft(seed);
        var diagnostics = new Diagnostics(source);
        var scenario = ScenarioReader.ReadWithInlineCluster(draft.File, new ValueReader(source, diagnostics), testbed);
        if (scenario is null || diagnostics.HasErrors)
        {
            var error = diagnostics.Report().First(each => each.Severity == Severity.Error);
            throw new InvariantViolation($"seed {seed} draws a bad cluster: {error.Message}");
        }

        // List the features that this run has. A feature with DetectTrait is never added on purpose, so it is detected
        // in the finished cluster. For any other feature, the draft knows whether it was added.
        var featureIndexes = from each in Features.Index()
            where each.Item.DetectTrait?.Invoke(scenario.Cluster) ?? draft.Has(each.Item)
            select each.Index;
        return scenario with { FeatureIndexes = [.. featureIndexes], GeneratedFile = draft.File };
    }

    /// <summary>Reads the file with the cluster that the given choices generate.</summary>
    private Scenario? Read(IChoices choices, ValueReader values) =>
        ScenarioReader.ReadWithInlineCluster(file.With("cluster", clusterGenerator.Draw(choices)), values, testbed);

    /// <summary>A source of choices that always picks the first alternative, or always the last.</summary>
    private sealed class ExtremeChoices(Func<long, long> choose) : IChoices
    {
        // All streams give the same answers, so they can share one number.
        public int Open(string domain, string owner) => 0;

        public long Choose(int stream, long count) => choose(count);
    }
}
