using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A file whose cluster is generated. The generated cluster takes the place of <c>drawn</c> in the tree of the file,
/// which is then read like any other: so the reader checks each generated cluster, and all that follows sees a plain
/// scenario.
/// </summary>
internal sealed class GeneratedScenario(YamlMapping file, ClusterDraw draw, SourceText source, Testbed? testbed)
{
    /// <summary>
    /// What the file says besides must be right for the largest cluster that a seed can draw and for the smallest one.
    /// </summary>
    public Scenario? Read(ValueReader values)
    {
        Read(new Bound(count => count - 1), values);
        return Read(new Bound(_ => 0), values) is { } smallest
            ? smallest with { Drawn = draw, GeneratedBy = For }
            : null;
    }

    private IReadOnlyList<Feature> Features => draw.HasEverything ? (testbed ?? StandardTestbed.Testbed).Features : [];

    public Draft DraftOf(ulong seed)
    {
        var choices = new SeededChoices(seed);
        if (draw.HasArchitectures && ReferenceArchitecture.Of(seed) is { } usual) return usual.Draft(file, choices);
        return new Draft(file.With("cluster", draw.Draw(choices)), choices, Features);
    }

    private Scenario For(ulong seed)
    {
        var (draft, diagnostics) = (DraftOf(seed), new Diagnostics(source));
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

    /// <summary>Always draws the first of what there is, or always the last.</summary>
    private sealed class Bound(Func<long, long> choose) : IChoices
    {
        public int Open(string domain, string owner) => 0;

        public long Choose(int stream, long count) => choose(count);
    }
}
