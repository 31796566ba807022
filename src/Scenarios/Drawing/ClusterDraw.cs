namespace Ocf.Scenarios;

/// <summary>
/// A scenario's settings for a cluster that is generated anew for each seed: <c>cluster: {drawn: {nodes: 1..9}}</c>.
/// </summary>
/// <param name="HasDependencies">Whether clones and constraints are generated too.</param>
/// <param name="HasAllObjects">Whether every other kind of object and option is generated as well.</param>
public sealed record ClusterDraw(
    int LeastNodes, int MostNodes, bool HasDependencies = false, bool HasAllObjects = false)
{
    /// <summary>The largest cluster that a run can simulate in a fraction of a second.</summary>
    internal const int MaxNodes = 9;

    private const string Key = "drawn";

    private static readonly ClusterDraw Default = new(LeastNodes: 1, MaxNodes);

    /// <summary>
    /// Whether the workloads and steps that exercise every part of Ocf are generated too, and added to the scenario.
    /// </summary>
    public bool HasEverything { get; init; }

    /// <summary>Whether even seeds use a reference architecture instead of a generated cluster.</summary>
    internal bool HasArchitectures { get; init; }

    /// <summary>Generates the <c>cluster</c> section of a scenario file.</summary>
    internal YamlMapping Draw(IChoices choices)
    {
        if (!HasEverything) return new ClusterGenerator(choices, this).Draw();
        var random = new RandomSource(choices, "cluster", "shape");
        // One cluster in four gets dependencies, and another one in four gets all kinds of object.
        var variant = random.Below(4);
        var shape = this with
        {
            HasDependencies = HasDependencies || variant == 2, HasAllObjects = HasAllObjects || variant == 3,
        };
        // Pairs are the most common clusters, and have rules of their own, so one cluster in three is made a pair.
        var isPair = LeastNodes <= 2 && MostNodes >= 2 && random.OneOf(false, true, false);
        return new ClusterGenerator(choices, shape).Draw(isPair);
    }

    internal YamlMapping ToYaml() => new MappingBuilder()
        .Add(Key, new MappingBuilder()
            .Add("nodes", $"{LeastNodes}..{MostNodes}")
            .AddFlag("dependencies", HasDependencies)
            .AddFlag("all-objects", HasAllObjects)
            .AddFlag("everything", HasEverything)
            .AddFlag("architectures", HasArchitectures)
            .Mapping)
        .Mapping;

    /// <summary>
    /// Reads the settings from a <c>cluster</c> section. Returns null if it describes a fixed cluster.
    /// </summary>
    internal static ClusterDraw? Read(ValueReader values, YamlNode? cluster)
    {
        if (cluster is not YamlMapping mapping || mapping.Find(Key) is null) return null;
        var reader = new MappingReader(mapping, "a drawn 'cluster'", values.Diagnostics);
        var drawnSection = values.Mapping(reader.Get(Key), $"'{Key}'");
        reader.Finish();
        if (drawnSection is null) return Default;
        var nodes = values.Scalar(drawnSection.Get("nodes"), "'nodes'");
        var settings = Default with
        {
            HasDependencies = values.Flag(drawnSection.Get("dependencies"), "'dependencies'", otherwise: false),
            HasAllObjects = values.Flag(drawnSection.Get("all-objects"), "'all-objects'", otherwise: false),
            HasEverything = values.Flag(drawnSection.Get("everything"), "'everything'", otherwise: false),
            HasArchitectures = values.Flag(drawnSection.Get("architectures"), "'architectures'", otherwise: false),
        };
        drawnSection.Finish();
        if (nodes is null) return settings;

        // The value is one number, or a range such as "1..9".
        var bounds = nodes.Value.Split("..");
        if (bounds.Length <= 2 && int.TryParse(bounds[0], out var minNodes)
            && int.TryParse(bounds[^1], out var maxNodes)
            && IsValidRange(minNodes, maxNodes))
            return settings with { LeastNodes = minNodes, MostNodes = maxNodes };
        values.Diagnostics.Error(
            nodes.Place, Codes.BadNumber,
            $"'{nodes.Value}' is no number of nodes to draw; write one such as 5, or a range from 1..{MaxNodes}");
        return Default;
    }

    private static bool IsValidRange(int min, int max) => min >= 1 && min <= max && max <= MaxNodes;
}
