using System.Globalization;
using System.Text.Json.Nodes;

namespace Ocf.Scenarios;

/// <summary>Converts YAML to JSON, with the types that an editor would infer.</summary>
internal static class YamlJson
{
    /// <summary>Plain words become booleans, numbers and null where they look like it.</summary>
    public static JsonNode? ToJson(YamlNode node) => node switch
    {
        YamlSequence sequence => new JsonArray([.. sequence.Items.Select(ToJson)]),
        YamlMapping mapping => new JsonObject(
            mapping.Entries.Select(entry => KeyValuePair.Create(entry.Key.Value, ToJson(entry.Value)))),
        YamlScalar { IsNull: true } => null,
        YamlScalar { IsPlain: true, Value: "true" or "false" } flag => JsonValue.Create(flag.Value == "true"),
        // A number must convert back to the same text, so that a value such as 007 remains a string.
        YamlScalar { IsPlain: true, Value: var text }
            when long.TryParse(text, CultureInfo.InvariantCulture, out var number)
                && text == number.ToString(CultureInfo.InvariantCulture) => JsonValue.Create(number),
        YamlScalar scalar => JsonValue.Create(scalar.Value),
        _ => null,
    };
}
