using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A scenario file whose cluster is generated for each seed. The generated cluster replaces <c>drawn</c> in the file's
/// YAML tree, which is then read like any other. The reader therefore validates each generated cluster, and all later
/// stages see a plain scenario.
/// </summary>
internal sealed class GeneratedScenario(YamlMapping file, ClusterDraw draw, SourceText source, Testbed? testbed)
{
    /// <summary>
    /// Reads the scenario, and validates the rest of the file against both the largest and the smallest cluster that a
    /// seed can generate.
    /// </summary>
    public Scenario? Read(ValueReader values)
    {
        // The last alternative of every choice gives the largest cluster, which is read only for its errors.
        Read(new ExtremeChoices(count => count - 1), values);
        return Read(new ExtremeChoices(_ => 0), values) is { } smallest
            ? smallest with { Drawn = draw, Generator = GenerateScenario }
            : null;
    }

    private IReadOnlyList<Feature> Features => draw.HasEverything ? (testbed ?? StandardTestbed.Testbed).Features : [];

    public ScenarioDraft CreateDraft(ulong seed)
    {
        var choices = new SeededChoices(seed);
        if (draw.HasArchitectures && ReferenceArchitecture.ForSeed(seed) is { } architecture)
            return architecture.CreateDraft(file, choices);
        return new ScenarioDraft(file.With("cluster", draw.Draw(choices)), choices, Features);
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

        var featureIndexes = from each in Features.Index()
            where each.Item.DetectTrait?.Invoke(scenario.Cluster) ?? draft.Has(each.Item)
            select each.Index;
        return scenario with { FeatureIndexes = [.. featureIndexes], GeneratedFile = draft.File };
    }

    private Scenario? Read(IChoices choices, ValueReader values) =>
        ScenarioReader.ReadWithInlineCluster(file.With("cluster", draw.Draw(choices)), values, testbed);

    /// <summary>A source of choices that always picks the first alternative, or always the last.</summary>
    private sealed class ExtremeChoices(Func<long, long> choose) : IChoices
    {
        public int Open(string domain, string owner) => 0;

        public long Choose(int stream, long count) => choose(count);
    }
}
