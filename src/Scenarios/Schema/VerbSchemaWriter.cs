using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Inserts the schema fragment of each verb into the schema of scenario files.</summary>
internal static class VerbSchemaWriter
{
    /// <summary>
    /// Returns the schema with its verbs and kinds of fault replaced by the given ones, and with the current options of
    /// a resource.
    /// </summary>
    public static string InsertVerbs(string schema, VerbList verbs)
    {
        var root = JsonNode.Parse(schema) ?? throw new InvariantViolation("the schema is empty");
        var definitions = root["definitions"] ?? throw new InvariantViolation("the schema has no definitions");
        WriteFaults(definitions["faultKind"], verbs.Faults);
        WriteVerbs(definitions["step"], verbs.Kinds);
        OptionSchemaWriter.Write(definitions["resource"]);
        return Serialize(root);
    }

    public static string Serialize(JsonNode root)
    {
        using var bytes = new MemoryStream();
        var options = new JsonWriterOptions
        {
            Indented = true,
            NewLine = "\n",
            Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        };
        using (var writer = new Utf8JsonWriter(bytes, options)) root.WriteTo(writer);
        return Encoding.UTF8.GetString(bytes.ToArray()) + "\n";
    }

    private static void WriteFaults(JsonNode? kinds, IReadOnlyList<ChaosKind> faults)
    {
        if (kinds is null) throw new InvariantViolation("the schema has no kinds of fault");
        kinds["enum"] = new JsonArray([.. faults.Select(fault => JsonValue.Create(fault.Name))]);
        kinds["enumDescriptions"] = new JsonArray([.. faults.Select(fault => JsonValue.Create(fault.Meaning))]);
    }

    /// <summary>
    /// Replaces the verbs in the definition of a step. Each verb appears there twice: as a property, and as an
    /// alternative <c>{required: [verb]}</c> of <c>oneOf</c>, which makes a step have exactly one verb. Verbs that are
    /// reserved but not supported yet are kept.
    /// </summary>
    private static void WriteVerbs(JsonNode? step, IReadOnlyList<VerbKind> verbs)
    {
        if (step?["properties"] is not JsonObject properties || step["oneOf"] is not JsonArray alternatives)
            throw new InvariantViolation("the schema has no steps");
        var previousNames = alternatives.Select(alternative => $"{alternative?["required"]?[0]}").ToList();
        foreach (var name in previousNames)
            if (!VerbReader.UnsupportedVerbs.Contains(name))
                properties.Remove(name);
        foreach (var verb in verbs) properties[verb.Name] = ParseVerbSchema(verb);
        var names = verbs.Select(verb => verb.Name).Concat(previousNames.Intersect(VerbReader.UnsupportedVerbs));
        step["oneOf"] = new JsonArray(
            [.. names.Select(name => new JsonObject { ["required"] = new JsonArray(JsonValue.Create(name)) })]);
    }

    private static JsonNode? ParseVerbSchema(VerbKind verb)
    {
        var source = new SourceText($"schema of {verb}", verb.Schema);
        var diagnostics = new Diagnostics(source);
        var tree = YamlTree.Read(source, diagnostics);
        if (tree is null || diagnostics.HasErrors)
            throw new InvariantViolation(string.Join('\n', diagnostics.Report()));
        return YamlJson.ToJson(tree);
    }
}
