using System.Text;
using System.Text.Json.Nodes;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>The schema that editors use says the same as the reader, as far as a schema can.</summary>
public sealed class ScenarioSchemaTests
{
    private static readonly JsonObject Schema =
        JsonNode.Parse(ScenarioSchema.Text) as JsonObject ?? throw new InvalidOperationException(
            "the schema is not an object");

    private static readonly SchemaChecker Checker = new(Schema);

    public static TheoryData<string> Files => ShippedScenariosTests.Files;

    [Theory, MemberData(nameof(Files))]
    public void Every_shipped_scenario_fits(string file) =>
        Assert.Null(Checker.Check(Parse(File.ReadAllText(Path.Combine(Repository.Root, file)))));

    [Theory, MemberData(nameof(Files))]
    public void Every_shipped_scenario_tells_editors_where_the_schema_is(string file)
    {
        var path = Path.Combine(Repository.Root, file);
        var first = File.ReadLines(path).First();
        Assert.StartsWith("# yaml-language-server: $schema=", first);
        var schema = Path.Combine(Path.GetDirectoryName(path) ?? "", first.Split('=')[1]);
        Assert.Equal(ScenarioSchema.Text, File.ReadAllText(schema));
    }

    [Theory]
    [InlineData("unknown-key")]
    [InlineData("unknown-key-at-the-top")]
    [InlineData("time-without-unit")]
    [InlineData("time-with-space")]
    [InlineData("two-verbs")]
    [InlineData("no-verb")]
    [InlineData("missing-within")]
    [InlineData("missing-key")]
    [InlineData("percent-without-sign")]
    [InlineData("agent-misspelt")]
    [InlineData("empty-nodes")]
    [InlineData("too-many-nodes")]
    [InlineData("unknown-metric")]
    [InlineData("wrong-type-flag")]
    public void An_editor_notices_what_a_schema_can_notice(string name) => Assert.NotNull(Checker.Check(
        Parse(File.ReadAllText(Path.Combine(Repository.Root, "tests", "Scenarios.Tests", "Bad", name + ".yaml")))));

    [Theory]
    [InlineData("", true)]
    [InlineData("ocf: 1\nformer-key-file: old.key\naccess: {read: a, use: b, administer: c}", true)]
    [InlineData("ocf: 2", false)]
    [InlineData("colour: red", false)]
    [InlineData("access: {write: a}", false)]
    public void The_schema_of_cluster_files_agrees_with_their_reader(string more, bool isGood)
    {
        var checker = new SchemaChecker(Assert.IsType<JsonObject>(JsonNode.Parse(ClusterFileSchema.Text)));
        var samples = Directory.GetFiles(Path.Combine(Repository.Root, "samples", "clusters"), "*.yaml");
        foreach (var file in samples.Select(File.ReadAllText).Append(Sample.ClusterFile))
        {
            var text = $"{file}\n{more}\n";
            Assert.Equal(isGood, ClusterFileReader.Read(Encoding.UTF8.GetBytes(text), "").Value is not null);
            Assert.True(isGood == checker.Check(Parse(text)) is null, checker.Check(Parse(text)));
        }
    }

    [Theory]
    [InlineData("properties: {startup-fencing: True, shutdown-lock: yes, maintenance-mode: OFF}", true)]
    [InlineData("quorum: {wait-for-all: 1}", true)]
    [InlineData("quorum: {wait-for-all: 2}", false)]
    [InlineData("quorum: {wait-for-all: maybe}", false)]
    [InlineData("resources: [{id: App, agent: 'lsb:a', monitor: 2min, start-timeout: PT30S}]", true)]
    [InlineData("resources: [{id: app, agent: 'lsb:a', monitor: P1M}]", false)]
    [InlineData("resources: [{id: app, agent: 'lsb:a', monitor: PT}]", false)]
    [InlineData("x-base: &base {agent: 'lsb:a'}\nresources: [{<<: *base, id: app}]", true)]
    public void Schema_and_reader_take_the_same_spellings(string more, bool isGood)
    {
        var checker = new SchemaChecker(Assert.IsType<JsonObject>(JsonNode.Parse(ClusterFileSchema.Text)));
        var text = "name: Grove\nkey-file: k\nnodes: {ASH: {address: 10.0.0.1}}\n"
            + $"fencing: [{{id: pdu, agent: fence_apc, targets: [Ash]}}]\n{more}\n";
        Assert.Equal(isGood, ClusterFileReader.Read(Encoding.UTF8.GetBytes(text), "").Value is not null);
        Assert.True(isGood == checker.Check(Parse(text)) is null, checker.Check(Parse(text)));
    }

    /// <summary>What it says of verbs and of kinds of fault comes from them.</summary>
    [Fact]
    public void The_file_that_editors_read_is_the_one_that_is_made() => GeneratedFile.AssertCurrent(
        ScenarioSchema.Text,
        Path.Combine(Repository.Root, "src", "Scenarios", "Schema", "ocf-scenario-1.schema.json"));

    [Fact]
    public void Every_key_of_a_step_that_is_read_is_in_it()
    {
        var step = Schema["definitions"]?["step"]?["properties"] as JsonObject;
        Assert.NotNull(step);
        Assert.Empty(StepReader.Keys.Except(step.Select(each => each.Key)));
    }

    [Fact]
    public void Every_metric_is_in_it()
    {
        var limits = Schema["definitions"]?["expect"]?["properties"]?["limits"]?["items"]?["properties"];
        var names = (limits?["metric"]?["enum"] as JsonArray)?.Select(each => $"{each}");
        Assert.Equal(StandardTestbed.Testbed.Metrics.Select(metric => metric.Name), names);
    }

    private static JsonNode? Parse(string text)
    {
        var source = new SourceText("schema.yaml", text);
        return YamlTree.Read(source, new Diagnostics(source)) is { } root ? YamlJson.ToJson(root) : null;
    }
}
