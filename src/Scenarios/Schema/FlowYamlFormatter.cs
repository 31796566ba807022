using System.Text.Json;

namespace Ocf.Scenarios;

/// <summary>
/// Formats a JSON example from the schema as one line of YAML, as it would appear in a scenario file.
/// </summary>
internal static class FlowYamlFormatter
{
    public static string Format(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Array => $"[{string.Join(", ", value.EnumerateArray().Select(Format))}]",
        JsonValueKind.Object =>
            $"{{{string.Join(", ", value.EnumerateObject().Select(each => $"{each.Name}: {Format(each.Value)}"))}}}",
        JsonValueKind.String =>
            YamlWriter.FormatScalar(new YamlScalar(Place: default, value.GetString() ?? "", IsPlain: true)),
        _ => value.GetRawText(),
    };
}
