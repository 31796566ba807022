using System.Text;
using System.Text.Json;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>The page of every key is up to date and leaves nothing unexplained; its examples can be read.</summary>
public sealed class ScenarioReferenceTests
{
    private static readonly JsonElement Schema = JsonDocument.Parse(ScenarioSchema.Text).RootElement;

    public static TheoryData<string> Verbs => [.. StandardVerbs.All.Kinds.Select(verb => verb.Name)];

    [Fact]
    public void The_page_in_the_tree_is_the_one_that_is_made() => GeneratedFile.AssertCurrent(
        ScenarioReference.Markdown(), Path.Combine(Repository.Root, "docs/reference/scenarios.md"));

    [Fact]
    public void The_page_of_the_cluster_file_explains_every_key()
    {
        using var schema = JsonDocument.Parse(ClusterFileSchema.Text);
        Assert.Empty(Unexplained("the file", schema.RootElement));
        var page = new StringBuilder("""
            # cluster.yaml

            This page is generated from the JSON schema that `ocf sim schema cluster` prints for editors. An asterisk
            marks a required key, and `[]` each item of a list. An unknown key is an error. `ocf config check FILE`
            validates a file, and [Concepts](../start/concepts.md#a-cluster-file) has an example.

            ## Spelling

            | what | forms |
            |---|---|
            | `true`, `false` | Also `yes`, `on`, `y`, `1` and `no`, `off`, `n`, `0`, in any case. |
            | [durations](#duration) | `90s`, `1m30s`, `2min`, `PT30S`. The unit is required. |
            | names | All keep their case. Nodes are found in any case, everything else only as written. |
            | `params` | Reach the agent as written: `True` and `03` stay as they are. |
            | `&anchor`, `*alias`, `<<` | As in YAML 1.1, within [limits](limits.md#cluster). Tags are refused. |
            | top-level keys `x-...` | Ignored, so they can hold anchors. |

            A command such as `ocf resource update` changes only what it names. If that value has an anchor, its other
            users keep the old value: an alias is written out, and a merge gets an override.

            """);
        new ReferenceTableWriter(schema.RootElement, page).Write();
        GeneratedFile.AssertCurrent($"{page}", Path.Combine(Repository.Root, "docs/reference/cluster-yaml.md"));
    }

    [Fact]
    public void Every_key_says_what_it_means_and_every_word_too() => Assert.Empty(Unexplained("the file", Schema));

    [Fact]
    public void Every_link_inside_the_page_leads_somewhere()
    {
        var page = ScenarioReference.Markdown();
        foreach (var target in page.Split("](#").Skip(1).Select(part => part.Split(')')[0]).Distinct())
            Assert.True(
                page.Contains($"<a id=\"{target}\">")
                || page.Contains($"\n## `{target}`", StringComparison.OrdinalIgnoreCase)
                || page.Contains($"\n## {target.Replace('-', ' ')}\n", StringComparison.OrdinalIgnoreCase),
                target);
    }

    [Theory, MemberData(nameof(Verbs))]
    public void The_examples_of_a_verb_can_be_read(string verb)
    {
        var element = Schema.GetProperty("definitions").GetProperty("step").GetProperty("properties").GetProperty(verb);
        var steps = element.GetProperty("examples").EnumerateArray()
            .Select(example => $"  - {{at: 1s, {verb}: {FlowYamlFormatter.Format(example)}}}\n");
        var text = $"""
            ocf: 1
            name: example
            cluster:
              networks: [lan, backup]
              nodes: [n1, n2, n3]
              fencing: [{"{"}id: pdu, agent: "sim:power-switch"{"}"}]
              resources: [{"{"}id: vip, agent: "ocf:heartbeat:Dummy"{"}"}]
            steps:
            {string.Concat(steps)}
            expect:
              always: [{"{"}that: active(vip) <= 1{"}"}]
            """;
        var read = ScenarioReader.Read(text, "example.yaml");
        Assert.Empty(read.Diagnostics.Select(each => $"{each}"));
    }

    /// <summary>The paths of keys without a description, and of words that have not a meaning each.</summary>
    private static IEnumerable<string> Unexplained(string path, JsonElement schema)
    {
        if (IsNotSupported(schema)) yield break;
        var words = schema.TryGetProperty("enum", out var all) ? all.GetArrayLength() : 0;
        var meanings = schema.TryGetProperty("enumDescriptions", out var each) ? each.GetArrayLength() : 0;
        if (words != meanings && !path.EndsWith(".metric")) yield return $"{path}: {all}";
        foreach (var (name, inner, isKey) in Inside(schema))
        {
            var at = $"{path}.{name}";
            if (isKey && !inner.TryGetProperty("description", out _)) yield return at;
            foreach (var wrong in Unexplained(at, inner)) yield return wrong;
        }
    }

    private static IEnumerable<(string Name, JsonElement Schema, bool IsKey)> Inside(JsonElement schema)
    {
        foreach (var group in (string[])["properties", "patternProperties", "definitions"])
            if (schema.TryGetProperty(group, out var keys))
                foreach (var key in keys.EnumerateObject())
                    yield return (key.Name, key.Value, true);
        if (schema.TryGetProperty("items", out var items)) yield return ("[]", items, false);
        if (schema.TryGetProperty("anyOf", out var forms))
            foreach (var form in forms.EnumerateArray())
                yield return ("or", form, false);
    }

    private static bool IsNotSupported(JsonElement schema) =>
        schema.TryGetProperty("refused", out _);
}
