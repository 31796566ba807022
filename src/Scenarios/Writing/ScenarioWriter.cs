namespace Ocf.Scenarios;

/// <summary>
/// Writes a scenario as a file that parses back to an equal scenario. The comments and the notation of the original
/// file are not preserved.
/// </summary>
public static class ScenarioWriter
{
    /// <summary>
    /// Returns the scenario file that a seed generates. That file runs only this seed. Returns null if the scenario
    /// has a fixed cluster instead of generating one from the seed.
    /// </summary>
    public static string? Generate(Scenario scenario, ulong seed)
    {
        if (scenario.For(seed) is not { GeneratedFile: { } file } run) return null;
        return $"# Generated from {scenario.Name} with seed {seed}.\n"
            + string.Concat(run.FeatureIndexes.Select(index => $"# - {run.Testbed.Features[index].Name}\n"))
            + YamlWriter.Write(WithoutSweepClaims(file).Put("seeds", MappingBuilder.CreateScalar($"{seed}")));
    }

    /// <summary>Builds the YAML tree of a scenario's file. A key whose value is null is left out.</summary>
    internal static YamlMapping BuildTree(Scenario scenario)
    {
        var builder = new MappingBuilder()
            .Add("ocf", "1")
            .Add("name", scenario.Name)
            .AddUnless(scenario.Summary == "", "summary", scenario.Summary);
        if (scenario.Tags.Count > 0) builder.Add("tags", MappingBuilder.CreateSequence(scenario.Tags));
        var levels = new MappingBuilder();
        if (scenario.ProtocolLevels is var (from, to)) levels.Add("from", $"{from}").Add("to", $"{to}");
        return builder
            .Add("seeds", WriteSeeds(scenario.Seeds))
            .Add("limit", TimeText.Write(scenario.Limit))
            .AddUnless(scenario.Outcome == Outcome.Pass, "outcome", scenario.Outcome.ToString().ToLowerInvariant())
            .AddUnlessEmpty("protocol-levels", levels)
            // A scenario that generates its cluster from the seed has the rules for that instead of a fixed cluster.
            .Add("cluster", scenario.Drawn?.ToYaml()
                ?? new ClusterWriter(scenario.Cluster, scenario.Name, scenario.Devices, scenario.Clocks).Write())
            .Add("other-cluster", scenario.OtherCluster is { } other
                ? new ClusterWriter(other.Configuration, defaultName: "", other.Devices, other.Clocks).Write()
                : null)
            .AddUnlessEmpty("network", WriteNetwork(scenario))
            .Add("agents", AgentModelsWriter.BuildTree(scenario.Agents))
            .Add("workload", WriteWorkloads(scenario))
            .Add("steps", new StepWriter(scenario.Cluster, scenario.Steps).Write())
            .Add("expect", new ExpectationsWriter(scenario).Write(scenario.Expect))
            .Mapping;
    }

    /// <summary>
    /// Removes the <c>sometimes</c> claims, by setting their key to an empty value. They apply to all seeds of a sweep
    /// together, so a single seed need not satisfy them.
    /// </summary>
    private static YamlMapping WithoutSweepClaims(YamlMapping file) => file.Put("expect", "sometimes", "");

    private static YamlSequence? WriteWorkloads(Scenario scenario) => scenario.Workloads.Count == 0
        ? null
        : new YamlSequence(Place: default, [.. scenario.Workloads.Select(Write)]);

    /// <summary>
    /// Writes one workload. A kind of workload without keys (<c>Keys</c> is 0) has no <c>timeout</c> either.
    /// </summary>
    private static YamlMapping Write(Workload workload) => new MappingBuilder()
        .Add("id", workload.Id)
        .Add("kind", workload.Kind.Name)
        .AddUnless(workload.Via == "", "via", workload.Via)
        .Add("clients", $"{workload.Clients}")
        .AddUnless(workload.Keys == 0, "keys", $"{workload.Keys}")
        .AddSpan("think", workload.Think)
        .AddTime("from", workload.From)
        .AddUnless(workload.Until is null, "until", TimeText.Write(workload.Until ?? TimeSpan.Zero))
        .AddUnless(workload.Keys == 0, "timeout", TimeText.Write(workload.Timeout))
        .Mapping;

    private static YamlNode WriteSeeds(SeedSet seeds) => seeds.Ranges.Count == 1
        ? MappingBuilder.CreateScalar($"{seeds.Ranges[0]}")
        : MappingBuilder.CreateSequence(seeds.Ranges.Select(range => $"{range}"));

    /// <summary>Writes <c>network</c>: the link properties that differ from the defaults, and the link rules.</summary>
    private static MappingBuilder WriteNetwork(Scenario scenario)
    {
        var (quality, links) = scenario.Network;
        var defaultQuality = LinkQuality.Default;
        var change = new LinkChange
        {
            Latency = quality.Latency == defaultQuality.Latency ? null : quality.Latency,
            Loss = quality.Loss == defaultQuality.Loss ? null : quality.Loss,
            Duplicate = quality.Duplicate == defaultQuality.Duplicate ? null : quality.Duplicate,
            Reorder = quality.Reorder == defaultQuality.Reorder ? null : quality.Reorder,
            Corrupt = quality.Corrupt == defaultQuality.Corrupt ? null : quality.Corrupt,
            Bandwidth = quality.Bandwidth == defaultQuality.Bandwidth ? null : quality.Bandwidth,
            Queue = quality.Queue == defaultQuality.Queue ? null : quality.Queue,
            DropLarger = quality.DropLarger == defaultQuality.DropLarger ? null : quality.DropLarger,
        };
        var network = new MappingBuilder()
            .AddUnlessEmpty("default", LinkYaml.AddChange(new MappingBuilder(), change));
        var nodes = new SelectorWriter(scenario.Cluster);
        return links.Count == 0
            ? network
            : network.Add("links", new YamlSequence(
                Place: default, [.. links.Select(link => LinkYaml.WriteRule(nodes, link))]));
    }
}
