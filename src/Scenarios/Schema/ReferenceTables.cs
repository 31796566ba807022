using System.Text;
using System.Text.Json;

namespace Ocf.Scenarios;

/// <summary>
/// Writes the tables of the scenario reference that are generated from the schema: keys, verbs by family, and values.
/// </summary>
internal sealed class ReferenceTables(JsonElement root, StringBuilder page)
{
    private static readonly (string Title, VerbFamily Family)[] Families =
    [
        ("The network", VerbFamily.Network), ("Machines and processes", VerbFamily.Machines),
        ("Clocks", VerbFamily.Clocks), ("Disks, power switches and agents", VerbFamily.Outside),
        ("The operator", VerbFamily.Operator), ("The course of the run", VerbFamily.Course),
    ];

    private const string Root = "The file";

    private readonly SchemaWords _words = new(root);

    // The paths of the keys that the schema marks as not supported yet.
    private readonly List<string> _refused = [];

    public void Write()
    {
        Section(Root, root);
        var values = new SortedDictionary<string, (string Kind, string Meaning)>(StringComparer.Ordinal);
        while (_words.TryNext(out var name))
        {
            var definition = _words.Definition(name);
            // Describing a value may mention other definitions, which are then queued too.
            if (!HasKeys(definition)) values.Add(name, (_words.Kind(definition), _words.Meaning(definition)));
            else if (name == "step") Steps(definition);
            else Section($"`{name}`", definition);
        }

        page.Append("\n## Values\n\n| value | is | meaning |\n|---|---|---|\n");
        // The kinds of fault have a section of their own on the page.
        foreach (var (name, value) in values)
            if (name != "faultKind")
                Row($"<a id=\"{name.ToLowerInvariant()}\"></a>{name}", value.Kind, value.Meaning);

        page.Append("\n## Keys that this version refuses\n\nThey belong to the language, but are not supported yet: ")
            .Append(string.Join(", ", _refused.Order(StringComparer.Ordinal).Select(path => $"`{path}`")))
            .Append(".\n");
    }

    private void Section(string title, JsonElement definition)
    {
        page.Append($"\n## {title}\n\n").Append(_words.Meaning(definition)).Append("\n\n");
        TableHead();
        Keys(path: "", title.Trim('`'), definition, _ => true);
    }

    /// <summary>Writes the section on steps: first the keys that say when a step runs, then the verbs.</summary>
    private void Steps(JsonElement definition)
    {
        var verbs = StandardVerbs.All;
        page.Append("\n## `step`\n\n").Append(_words.Meaning(definition)).Append("\n\n");
        TableHead();
        Keys(path: "", "step", definition, key => verbs.Find(key) is null);
        var properties = definition.GetProperty("properties");
        foreach (var (title, family) in Families)
        {
            var names = verbs.Kinds.Where(verb => verb.Family == family).Select(verb => verb.Name).ToList();
            page.Append($"\n### {title}\n\n");
            TableHead();
            foreach (var verb in names) Key(path: "", "step", definition, verb, properties.GetProperty(verb));
            page.Append("\n```yaml\n");
            foreach (var verb in names) Examples(verb, properties.GetProperty(verb));
            page.Append("```\n");
        }
    }

    private void Examples(string verb, JsonElement element)
    {
        foreach (var example in element.GetProperty("examples").EnumerateArray())
            page.Append($"{verb}: {FlowText.Write(example)}\n");
    }

    private void TableHead() => page.Append("| key | takes | meaning |\n|---|---|---|\n");

    /// <summary>Writes a row for each key of an object, and for the keys of nested objects under their paths.</summary>
    private void Keys(string path, string owner, JsonElement definition, Predicate<string> wanted)
    {
        foreach (var (at, inner) in Parts(path, definition))
        {
            if (inner.TryGetProperty("properties", out var properties))
                foreach (var key in properties.EnumerateObject())
                    if (wanted(key.Name))
                        Key(at, owner, inner, key.Name, key.Value);
            // The schema has two key patterns: the extension keys, and the statistics of a limit.
            if (inner.TryGetProperty("patternProperties", out var patterns))
                foreach (var pattern in patterns.EnumerateObject())
                    if (pattern.Name == "^x-") Row($"`{at}x-...`", "anything", _words.Meaning(pattern.Value));
                    else Row($"`{at}max`, `min`, `mean`, `p1` to `p99`", "text", _words.Meaning(pattern.Value));
        }
    }

    private void Key(string path, string owner, JsonElement definition, string name, JsonElement element)
    {
        var meaning = _words.Meaning(element, isVerb: owner == "step" && path == "");
        if (element.TryGetProperty("refused", out _))
        {
            _refused.Add(owner == Root ? path + name : $"{owner}.{path}{name}");
            return;
        }

        Row($"`{path}{name}`{(IsRequired(definition, name) ? " *" : "")}", _words.Kind(element), meaning);
        Keys($"{path}{name}.", owner, element, _ => true);
    }

    /// <summary>Enumerates a schema element and, recursively, its list items and <c>anyOf</c> alternatives.</summary>
    private static IEnumerable<(string Path, JsonElement Element)> Parts(string path, JsonElement element)
    {
        yield return (path, element);
        if (element.TryGetProperty("items", out var items))
            foreach (var part in Parts(path.Length == 0 ? "" : path[..^1] + "[].", items))
                yield return part;
        if (element.TryGetProperty("anyOf", out var forms))
            foreach (var part in forms.EnumerateArray().SelectMany(form => Parts(path, form)))
                yield return part;
    }

    private static bool HasKeys(JsonElement definition) =>
        Parts(path: "", definition).Any(part => part.Element.TryGetProperty("properties", out _));

    private static bool IsRequired(JsonElement definition, string key) =>
        definition.TryGetProperty("required", out var required)
        && required.EnumerateArray().Any(name => name.GetString() == key);

    private void Row(string key, string kind, string meaning) =>
        page.Append($"| {key} | {kind.Replace("|", "\\|")} | {meaning.Replace("|", "\\|")} |\n");
}
