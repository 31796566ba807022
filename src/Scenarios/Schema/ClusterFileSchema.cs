using System.Text.Json.Nodes;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// The JSON schema of <c>cluster.yaml</c>. It is built from the definition of <c>cluster</c> in the scenario schema.
/// </summary>
public static class ClusterFileSchema
{
    /// <summary>The outer schema. Its properties and definitions are copied from the scenario schema.</summary>
    private const string SchemaSkeleton = """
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

    public static string Text { get; } = BuildSchema();

    private static string BuildSchema()
    {
        var definitions = JsonNode.Parse(ScenarioSchema.Text)?["definitions"];
        if (JsonNode.Parse(SchemaSkeleton) is not { } root || root["properties"] is not JsonObject properties
            || definitions?["cluster"]?["properties"] is not JsonObject clusterProperties)
            throw new InvariantViolation("the schema has no cluster");
        foreach (var (key, schema) in clusterProperties) properties[key] = schema?.DeepClone();
        root["definitions"] = definitions.DeepClone();
        AllowBooleanSpellings(root);
        return VerbSchemaWriter.Serialize(root);
    }

    /// <summary>
    /// Lets each boolean in the schema also accept strings and integers. Ocf reads <c>yes</c>, <c>on</c> or <c>1</c> as
    /// a boolean (<see cref="YamlScalar.Flag"/>), but an editor parses them as a string or an integer.
    /// </summary>
    private static void AllowBooleanSpellings(JsonNode? node)
    {
        foreach (var item in node as JsonArray ?? []) AllowBooleanSpellings(item);
        if (node is not JsonObject schema) return;
        foreach (var (_, value) in schema) AllowBooleanSpellings(value);
        if (schema["type"] is not JsonValue type || $"{type}" != "boolean") return;
        schema["type"] = new JsonArray("boolean", "string", "integer");
        // The pattern restricts only strings, and the bounds restrict only integers.
        schema["pattern"] = FlagPattern;
        schema["minimum"] = 0;
        schema["maximum"] = 1;
    }
}
