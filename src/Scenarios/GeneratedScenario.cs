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
        Read(new Bound(count => count - 1), values);
        return Read(new Bound(_ => 0), values) is { } smallest
            ? smallest with { Drawn = draw, GeneratedBy = For }
            : null;
    }

    private IReadOnlyList<Feature> Features => draw.HasEverything ? (testbed ?? StandardTestbed.Testbed).Features : [];

    public Draft DraftOf(ulong seed)
    {
        var choices = new SeededChoices(seed);
        if (draw.HasArchitectures && ReferenceArchitecture.Of(seed) is { } defaultValue)
            return defaultValue.Draft(file, choices);
        return new Draft(file.With("cluster", draw.Draw(choices)), choices, Features);
    }

    private Scenario For(ulong seed)
    {
        var draft = DraftOf(seed);
        var diagnostics = new Diagnostics(source);
        var scenario = ScenarioReader.ReadPlain(draft.File, new ValueReader(source, diagnostics), testbed);
        if (scenario is null || diagnostics.HasErrors)
        {
            var error = diagnostics.Report().First(each => each.Severity == Severity.Error);
            throw new InvariantViolation($"seed {seed} draws a bad cluster: {error.Message}");
        }

        var places = from each in Features.Index()
            where each.Item.IsIn?.Invoke(scenario.Cluster) ?? draft.Has(each.Item)
            select each.Index;
        return scenario with { Features = [.. places], Generated = draft.File };
    }

    private Scenario? Read(IChoices choices, ValueReader values) =>
        ScenarioReader.ReadPlain(file.With("cluster", draw.Draw(choices)), values, testbed);

    /// <summary>A source of choices that always picks the first alternative, or always the last.</summary>
    private sealed class Bound(Func<long, long> choose) : IChoices
    {
        public int Open(string domain, string owner) => 0;

        public long Choose(int stream, long count) => choose(count);
    }
}
