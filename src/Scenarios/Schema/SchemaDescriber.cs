using System.Diagnostics.CodeAnalysis;
using System.Text.Json;

namespace Ocf.Scenarios;

/// <summary>
/// Writes the Markdown for the reference page of the scenario file: which values an element of the JSON schema accepts,
/// and what the element means. Also queues each definition that a description links to, so that it gets documented too.
/// </summary>
internal sealed class SchemaDescriber(JsonElement root)
{
    private readonly Queue<string> _undocumentedDefinitions = new();
    private readonly List<string> _linkedDefinitions = [];

    /// <summary>Dequeues the next definition that was linked to and is not documented yet.</summary>
    public bool TryDequeueDefinition([NotNullWhen(true)] out string? name) =>
        _undocumentedDefinitions.TryDequeue(out name);

    public JsonElement GetDefinition(string name) => root.GetProperty("definitions").GetProperty(name);

    public string DescribeType(JsonElement element)
    {
        if (element.TryGetProperty("$ref", out var reference)) return LinkToDefinition(GetDefinitionName(reference));
        if (element.TryGetProperty("const", out var constant)) return $"`{constant}`";
        if (element.TryGetProperty("enum", out var words))
            return string.Join(", ", words.EnumerateArray().Select(word => $"`{word}`"));
        if (element.TryGetProperty("anyOf", out var alternatives))
            return string.Join(" or ", alternatives.EnumerateArray().Select(DescribeType).Distinct());
        return element.TryGetProperty("type", out var type) ? Format(element, type) : "anything";
    }

    /// <summary>Returns the description of an element, with its default and examples.</summary>
    /// <param name="isVerb">
    /// Whether the element is a verb, that is, a kind of scenario step. Its examples are then omitted, because the page
    /// prints them separately.
    /// </param>
    public string DescribeMeaning(JsonElement element, bool isVerb = false)
    {
        var meaning = GetStringProperty(element, "description") ?? GetReferencedDescription(element);
        if (element.TryGetProperty("default", out var defaultValue))
            meaning += $" The default is `{Format(defaultValue)}`.";
        if (!isVerb && element.TryGetProperty("examples", out var examples))
            meaning += $" Such as {string.Join(", ", examples.EnumerateArray().Select(each => $"`{Format(each)}`"))}.";
        return meaning.Trim() + DescribeEnumValues(element);
    }

    /// <summary>Lists the meaning of each value of an enumeration.</summary>
    private static string DescribeEnumValues(JsonElement element)
    {
        if (element.TryGetProperty("enumDescriptions", out var meanings))
        {
            var words = element.GetProperty("enum").EnumerateArray().Zip(meanings.EnumerateArray());
            return string.Concat(words.Select(pair => $"<br>`{pair.First}`: {pair.Second}"));
        }

        if (element.TryGetProperty("items", out var items)) return DescribeEnumValues(items);
        return element.TryGetProperty("anyOf", out var alternatives)
            ? string.Concat(alternatives.EnumerateArray().Select(DescribeEnumValues))
            : "";
    }

    /// <summary>Describes an element by its <c>type</c>. Of a list of types, only the first is described.</summary>
    private string Format(JsonElement element, JsonElement type)
    {
        var name = type.ValueKind == JsonValueKind.Array ? type[0].GetString() : type.GetString();
        return name switch
        {
            "array" => element.TryGetProperty("items", out var items) ? $"list of {DescribeType(items)}" : "list",
            "object" => DescribeObject(element),
            "integer" => "number" + DescribeBounds(element),
            "boolean" => "`true` or `false`",
            _ => "text",
        };
    }

    private string DescribeObject(JsonElement element) =>
        element.TryGetProperty("additionalProperties", out var valueSchema)
            && valueSchema.ValueKind == JsonValueKind.Object
            ? $"mapping of names to {DescribeType(valueSchema)}"
            : "mapping";

    /// <summary>Formats a default or an example as it would be written in a scenario file.</summary>
    private static string Format(JsonElement value) =>
        value.ValueKind == JsonValueKind.String ? value.GetString() ?? "" : FlowYamlFormatter.Format(value);

    private static string DescribeBounds(JsonElement element)
    {
        var lowerBound = element.TryGetProperty("minimum", out var minimum) ? $" from {minimum}" : "";
        return lowerBound + (element.TryGetProperty("maximum", out var maximum) ? $" to {maximum}" : "");
    }

    private string LinkToDefinition(string name)
    {
        if (!_linkedDefinitions.Contains(name))
        {
            _linkedDefinitions.Add(name);
            _undocumentedDefinitions.Enqueue(name);
        }

        // The fault kinds are documented under a heading that is not their definition's name.
        var anchor = name == "faultKind" ? "the-kinds-of-fault-of-a-swarm" : name.ToLowerInvariant();
        return $"[{name}](#{anchor})";
    }

    private string GetReferencedDescription(JsonElement element) =>
        element.TryGetProperty("$ref", out var reference)
            ? GetStringProperty(GetDefinition(GetDefinitionName(reference)), "description") ?? ""
            : "";

    private static string GetDefinitionName(JsonElement reference) => (reference.GetString() ?? "").Split('/')[^1];

    private static string? GetStringProperty(JsonElement element, string name) =>
        element.TryGetProperty(name, out var value) ? value.GetString() : null;
}
