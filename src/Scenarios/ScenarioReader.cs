using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Parses scenario files. Any content yields a scenario or diagnostics, never an exception.</summary>
public static class ScenarioReader
{
    private const int MaxSummaryLength = 200;

    private static readonly TimeSpan DefaultLimit = TimeSpan.FromMinutes(10);

    /// <param name="bytes">The file's content, in UTF-8.</param>
    /// <param name="fileName">The file name to show in diagnostics.</param>
    /// <param name="testbed">
    /// The vocabulary that conditions and claims may use, or null for the standard testbed.
    /// </param>
    public static ReadResult<Scenario> Read(ReadOnlySpan<byte> bytes, string fileName, Testbed? testbed = null) =>
        FileReader.Read(bytes, fileName, (root, values) => ReadFile(root, values, testbed));

    public static ReadResult<Scenario> Read(string text, string fileName, Testbed? testbed = null) =>
        FileReader.Read(text, fileName, (root, values) => ReadFile(root, values, testbed));

    private static Scenario? ReadFile(YamlNode root, ValueReader values, Testbed? testbed)
    {
        if (root is not YamlMapping file) return ReadWithInlineCluster(root, values, testbed);

        // 'cluster' is the path of a cluster file, or asks for a cluster generated from each seed, or is the cluster.
        var cluster = file.Find("cluster");
        if (cluster is YamlScalar { IsNull: false } path) return ExternalClusterReader.Read(path, values, testbed);
        return ClusterDraw.Read(values, cluster) is { } draw
            ? new GeneratedScenario(file, draw, values.Source, testbed).Read(values)
            : ReadWithInlineCluster(root, values, testbed);
    }

    /// <summary>Reads a scenario that defines its cluster inline.</summary>
    internal static Scenario? ReadWithInlineCluster(YamlNode root, ValueReader values, Testbed? testbed)
    {
        testbed ??= StandardTestbed.Testbed;
        if (values.Mapping(root, "the scenario") is not { } file) return null;

        // Fetch every top-level key first. Finish then reports the keys that were not fetched as unknown.
        values.Number(file.Require("ocf"), "'ocf' (the version of the format)", otherwise: 1, min: 1, max: 1);
        var name = ReadName(values, file.Require("name"));
        var summary = ReadSummary(values, file.Get("summary"));
        var tags = ReadTags(values, file.Get("tags"));
        var seeds = SeedsReader.Read(values, file.Get("seeds"));
        var limit = values.Time(file.Get("limit"), "'limit'", DefaultLimit);
        var outcome = values.Word(
            file.Get("outcome"), "'outcome'", Outcome.Pass,
            ("pass", Outcome.Pass), ("fail", Outcome.Fail), ("unknown", Outcome.Unknown));
        var levels = ReadLevels(values, file.Get("protocol-levels"));
        var clusterNode = file.Require("cluster");
        var otherNode = file.Get("other-cluster");
        var networkNode = file.Get("network");
        var agents = AgentModels.Read(values, file.Get("agents"));
        var workloadNode = file.Get("workload");
        var stepsNode = file.Require("steps");
        var expectNode = file.Require("expect");
        file.MarkUnsupported("version");
        file.Finish();

        // The remaining sections refer to the cluster's nodes and resources, and to the ids of steps.
        var stepIds = StepReader.CollectIds(values, stepsNode);
        if (values.Mapping(clusterNode, "'cluster'") is not { } cluster) return null;
        var clusterReader = new ClusterReader(values, testbed.Components);
        if (clusterReader.Read(cluster, name, isRealCluster: false) is not { } clusterParts) return null;
        clusterParts =
            clusterParts with { Configuration = SimulatedCluster.WithActualFenceScopes(clusterParts.Configuration) };
        var testbedWithoutPlugins = testbed;
        testbed = WithPlugins(testbed, clusterParts, values, cluster.Mapping.Place);
        var names = new ConditionNames(clusterParts.Configuration, stepIds, testbed.Facts);
        var otherCluster =
            OtherClusterReader.Read(values, otherNode, cluster.Mapping, clusterParts.Configuration, testbed);
        var context = new ScenarioReadContext(values, clusterParts.Configuration, names, testbed.Verbs)
        {
            CheckEdit = new ClusterEdits(clusterParts.Configuration, cluster.Mapping).Check,
            OtherCluster = otherCluster?.Context,
        };
        var network = NetworkReader.Read(context, networkNode);
        var workloads = new WorkloadReader(context, testbed).Read(workloadNode);
        var steps = new StepReader(context).Read(values.List(stepsNode, "'steps'"));
        var expect = new ExpectationsReader(context, testbed, workloads, steps).Read(expectNode);
        return new Scenario(
            values.Source.FileName, name, summary, tags, seeds, limit, outcome, clusterParts.Configuration,
            clusterParts.Devices, network, clusterParts.Clocks, steps, expect)
        {
            Testbed = testbed,
            ReadWith = testbedWithoutPlugins,
            Workloads = workloads,
            Agents = agents,
            ProtocolLevels = levels,
            OtherCluster = otherCluster?.Parts,
            Text = values.Source.Text,
        };
    }

    /// <summary>Extends the testbed with the vocabulary and invariants of the plug-ins that the cluster runs.</summary>
    private static Testbed WithPlugins(
        Testbed testbed, ClusterParts clusterParts, ValueReader values, Place clusterPlace)
    {
        if (clusterParts.Plugins.Count == 0) return testbed;
        try
        {
            return testbed.With(
            [
                .. from each in clusterParts.Plugins
                   // A plug-in without test vocabulary of its own gets an empty slice, so that it still runs.
                   let slice = (each.Plugin as ITestbedPlugin)?.Slice ?? new TestbedSlice(each.Kind.Role)
                   select slice with { Component = each.Kind },
            ]);
        }
        catch (Exception exception)
        {
            // A name may already be in use, and a plug-in's code may throw any exception.
            values.Diagnostics.Error(clusterPlace, Codes.BadCluster, $"a plug-in does not fit: {exception.Message}");
            return testbed;
        }
    }

    private static LevelRange? ReadLevels(ValueReader values, YamlNode? node)
    {
        if (node is null || values.Mapping(node, "'protocol-levels'") is not { } levels) return null;
        var (oldest, newest) = LevelRange.Ours;
        var from = values.Number(levels.Require("from"), "'from'", otherwise: oldest, min: oldest, max: newest);
        var to = values.Number(levels.Get("to"), "'to'", otherwise: newest, min: from, max: newest);
        levels.Finish();
        return new LevelRange(from, to);
    }

    private static string ReadName(ValueReader values, YamlNode? node)
    {
        if (values.Scalar(node, "'name'") is not { } name) return "";
        if (Names.Check(name.Value, "scenario's name") is { } error)
            values.Diagnostics.Error(name.Place, Codes.BadName, error);
        return name.Value;
    }

    private static string ReadSummary(ValueReader values, YamlNode? node)
    {
        if (values.Scalar(node, "'summary'") is not { } summary) return "";
        if (summary.Value.Length > MaxSummaryLength)
            values.Diagnostics.Error(
                summary.Place,
                Codes.OutOfBounds,
                $"'summary' has {summary.Value.Length} characters; {MaxSummaryLength} are the most");
        return summary.Value;
    }

    private static List<string> ReadTags(ValueReader values, YamlNode? node)
    {
        var tags = new List<string>();
        foreach (var item in values.List(node, "'tags'"))
        {
            if (values.Scalar(item, "a tag") is not { } tag) continue;
            if (Names.Check(tag.Value, "tag") is { } error) values.Diagnostics.Error(tag.Place, Codes.BadName, error);
            if (tags.Contains(tag.Value))
                values.Diagnostics.Error(tag.Place, Codes.DuplicateName, $"tag '{tag.Value}' is listed twice");
            tags.Add(tag.Value);
        }

        return tags;
    }
}
