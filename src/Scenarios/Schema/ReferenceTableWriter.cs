using System.Text;
using System.Text.Json;

namespace Ocf.Scenarios;

/// <summary>
/// Writes the tables of the scenario reference that are generated from the schema: keys, verbs by family, and values.
/// </summary>
/// <remarks>
/// In this class, <c>owner</c> is the title of the section that is being written, such as "step". <c>path</c> is the
/// prefix of a nested key within the section, such as "chaos." or "links[].", and is empty at the top level.
/// </remarks>
internal sealed class ReferenceTableWriter(JsonElement root, StringBuilder page)
{
    private static readonly (string Title, VerbFamily Family)[] Families =
    [
        ("The network", VerbFamily.Network), ("Machines and processes", VerbFamily.Machines),
        ("Clocks", VerbFamily.Clocks), ("Disks, power switches and agents", VerbFamily.Outside),
        ("The operator", VerbFamily.Operator), ("The course of the run", VerbFamily.Course),
    ];

    private const string RootTitle = "The file";

    private readonly SchemaDescriber _describer = new(root);

    // The paths of the keys that the schema marks as not supported yet.
    private readonly List<string> _unsupportedKeys = [];

    public void Write()
    {
        WriteSection(RootTitle, root);

        // A definition with keys gets a section of its own. The others are collected for the table "Values".
        var values = new SortedDictionary<string, (string Kind, string Meaning)>(StringComparer.Ordinal);
        while (_describer.TryDequeueDefinition(out var name))
        {
            var definition = _describer.GetDefinition(name);
            // Describing a value may mention other definitions, which are then queued too.
            if (!HasKeys(definition))
                values.Add(name, (_describer.DescribeType(definition), _describer.DescribeMeaning(definition)));
            else if (name == "step") WriteStepSection(definition);
            else WriteSection($"`{name}`", definition);
        }

        page.Append("\n## Values\n\n| value | is | meaning |\n|---|---|---|\n");
        // The kinds of fault have a section of their own on the page.
        foreach (var (name, value) in values)
            if (name != "faultKind")
                WriteRow($"<a id=\"{name.ToLowerInvariant()}\"></a>{name}", value.Kind, value.Meaning);

        page.Append("\n## Keys that this version refuses\n\nThey belong to the language, but are not supported yet: ")
            .Append(string.Join(", ", _unsupportedKeys.Order(StringComparer.Ordinal).Select(path => $"`{path}`")))
            .Append(".\n");
    }

    private void WriteSection(string title, JsonElement definition)
    {
        page.Append($"\n## {title}\n\n").Append(_describer.DescribeMeaning(definition)).Append("\n\n");
        WriteTableHeader();
        WriteKeys(path: "", title.Trim('`'), definition, _ => true);
    }

    /// <summary>Writes the section on steps: first the keys that say when a step runs, then the verbs.</summary>
    private void WriteStepSection(JsonElement definition)
    {
        var verbs = StandardVerbs.All;
        page.Append("\n## `step`\n\n").Append(_describer.DescribeMeaning(definition)).Append("\n\n");
        WriteTableHeader();
        WriteKeys(path: "", "step", definition, key => verbs.Find(key) is null);
        var properties = definition.GetProperty("properties");
        foreach (var (title, family) in Families)
        {
            var names = verbs.Kinds.Where(verb => verb.Family == family).Select(verb => verb.Name).ToList();
            page.Append($"\n### {title}\n\n");
            WriteTableHeader();
            foreach (var verb in names) WriteKey(path: "", "step", definition, verb, properties.GetProperty(verb));
            page.Append("\n```yaml\n");
            foreach (var verb in names) WriteExamples(verb, properties.GetProperty(verb));
            page.Append("```\n");
        }
    }

    private void WriteExamples(string verb, JsonElement element)
    {
        foreach (var example in element.GetProperty("examples").EnumerateArray())
            page.Append($"{verb}: {FlowYamlFormatter.Format(example)}\n");
    }

    private void WriteTableHeader() => page.Append("| key | takes | meaning |\n|---|---|---|\n");

    /// <summary>Writes a row for each key of an object, and for the keys of nested objects under their paths.</summary>
    private void WriteKeys(string path, string owner, JsonElement definition, Predicate<string> shouldInclude)
    {
        foreach (var (subschemaPath, subschema) in EnumerateSubschemas(path, definition))
        {
            if (subschema.TryGetProperty("properties", out var properties))
                foreach (var key in properties.EnumerateObject())
                    if (shouldInclude(key.Name))
                        WriteKey(subschemaPath, owner, subschema, key.Name, key.Value);
            if (subschema.TryGetProperty("patternProperties", out var patterns))
                foreach (var pattern in patterns.EnumerateObject())
                    WriteKeyPattern(subschemaPath, pattern.Name, pattern.Value);
        }
    }

    /// <summary>
    /// Writes the row for a pattern of keys. The schema has only two: extension keys, and the statistics of a limit.
    /// </summary>
    private void WriteKeyPattern(string path, string pattern, JsonElement element)
    {
        var meaning = _describer.DescribeMeaning(element);
        if (pattern == "^x-") WriteRow($"`{path}x-...`", "anything", meaning);
        else WriteRow($"`{path}max`, `min`, `mean`, `p1` to `p99`", "text", meaning);
    }

    private void WriteKey(string path, string owner, JsonElement definition, string name, JsonElement element)
    {
        var meaning = _describer.DescribeMeaning(element, isVerb: owner == "step" && path == "");

        // "refused" is Ocf's own schema keyword for a key that is not supported yet.
        if (element.TryGetProperty("refused", out _))
        {
            _unsupportedKeys.Add(owner == RootTitle ? path + name : $"{owner}.{path}{name}");
            return;
        }

        var requiredMark = IsRequired(definition, name) ? " *" : "";
        WriteRow($"`{path}{name}`{requiredMark}", _describer.DescribeType(element), meaning);
        WriteKeys($"{path}{name}.", owner, element, _ => true);
    }

    /// <summary>Enumerates a schema element and, recursively, its list items and <c>anyOf</c> alternatives.</summary>
    private static IEnumerable<(string Path, JsonElement Element)> EnumerateSubschemas(string path, JsonElement element)
    {
        yield return (path, element);

        // For the items of a list, the path "links." becomes "links[].".
        if (element.TryGetProperty("items", out var items))
            foreach (var part in EnumerateSubschemas(path.Length == 0 ? "" : path[..^1] + "[].", items))
                yield return part;
        if (element.TryGetProperty("anyOf", out var alternatives))
            foreach (var part in alternatives.EnumerateArray()
                .SelectMany(alternative => EnumerateSubschemas(path, alternative)))
                yield return part;
    }

    private static bool HasKeys(JsonElement definition) =>
        EnumerateSubschemas(path: "", definition).Any(part => part.Element.TryGetProperty("properties", out _));

    private static bool IsRequired(JsonElement definition, string key) =>
        definition.TryGetProperty("required", out var required)
        && required.EnumerateArray().Any(name => name.GetString() == key);

    private void WriteRow(string key, string kind, string meaning) =>
        page.Append($"| {key} | {kind.Replace("|", "\\|")} | {meaning.Replace("|", "\\|")} |\n");
}
