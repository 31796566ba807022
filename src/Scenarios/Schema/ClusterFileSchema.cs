using System.Text.Json.Nodes;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// The JSON schema of <c>cluster.yaml</c> (paper 4.7): the cluster of a scenario, and the keys of real nodes.
/// </summary>
public static class ClusterFileSchema
{
    /// <summary>The outer schema. Its properties and definitions are copied from the scenario schema.</summary>
    private const string Own = """
        {
          "$schema": "http://json-schema.org/draft-07/schema#",
          "title": "Ocf cluster file, version 1",
          "description": "The configuration of a cluster. All nodes have the same file.",
          "type": "object",
          "required": ["name", "key-file", "nodes"],
          "additionalProperties": false,
          "patternProperties": {"^x-": {"description": "Ignored: a place for values with anchors."}},
          "properties": {}
        }
        """;

    /// <summary>Matches true, false, y, yes, n, no, on, off, 0 and 1, in any case.</summary>
    private const string FlagPattern =
        "^([Tt][Rr][Uu][Ee]|[Ff][Aa][Ll][Ss][Ee]|[Yy]([Ee][Ss])?|[Nn][Oo]?|[Oo][Nn]|[Oo][Ff][Ff]|[01])$";

    public static string Text { get; } = Make();

    private static string Make()
    {
        var definitions = JsonNode.Parse(ScenarioSchema.Text)?["definitions"];
        if (JsonNode.Parse(Own) is not { } root || root["properties"] is not JsonObject keys
            || definitions?["cluster"]?["properties"] is not JsonObject shared)
            throw new InvariantViolation("the schema has no cluster");
        foreach (var (key, schema) in shared) keys[key] = schema?.DeepClone();
        root["definitions"] = definitions.DeepClone();
        WidenFlags(root);
        return VerbSchema.TextOf(root);
    }

    /// <summary>
    /// Lets each boolean in the schema also accept strings and integers, because an editor parses most spellings of
    /// <see cref="YamlScalar.Flag"/> as such.
    /// </summary>
    private static void WidenFlags(JsonNode? node)
    {
        foreach (var item in node as JsonArray ?? []) WidenFlags(item);
        if (node is not JsonObject schema) return;
        foreach (var (_, value) in schema) WidenFlags(value);
        if (schema["type"] is not JsonValue type || $"{type}" != "boolean") return;
        schema["type"] = new JsonArray("boolean", "string", "integer");
        schema["pattern"] = FlagPattern;
        schema["minimum"] = 0;
        schema["maximum"] = 1;
    }
}
