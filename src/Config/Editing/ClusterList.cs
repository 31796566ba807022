using System.Text.Json;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>The effective value of a cluster property.</summary>
/// <param name="IsSet">Whether the file sets the value. Otherwise it is the default.</param>
public sealed record PropertyValue(string Name, string Value, bool IsSet, string Meaning);

/// <summary>Lists the parts of a cluster file, in the syntax that <see cref="FileEdit"/> uses to change them.</summary>
public static class ClusterList
{
    /// <summary>Returns the file's constraints, such as <c>colocation vip with promoted db score=100</c>.</summary>
    public static IReadOnlyList<string> ConstraintsOf(string text) =>
        TryParseMapping(text) is { } file ? [.. ConstraintTree.Describe(file)] : [];

    /// <summary>Returns every cluster property of the schema, with its value in the file or else its default.</summary>
    public static IReadOnlyList<PropertyValue> PropertiesOf(string text)
    {
        var writtenProperties = TryParseMapping(text)?.Find("properties") as YamlMapping;
        using var schema = JsonDocument.Parse(EmbeddedFile.Schema);
        var properties = new List<PropertyValue>();
        foreach (var property in FindPropertyDefinitions(schema.RootElement).EnumerateObject())
        {
            var writtenValue = FormatValue(writtenProperties?.Find(property.Name));
            var value = writtenValue ?? $"{property.Value.GetProperty("default")}".ToLowerInvariant();
            var description = property.Value.GetProperty("description").GetString() ?? "";
            properties.Add(new PropertyValue(property.Name, value, IsSet: writtenValue is not null, description));
        }

        return properties;

        static string? FormatValue(YamlNode? node) => node switch
        {
            YamlSequence list => string.Join(',', list.Items.OfType<YamlScalar>().Select(item => item.Value)),
            YamlMapping pairs => string.Join(' ', pairs.Entries.Select(pair => FormatPair(pair.Key.Value, pairs))),
            YamlScalar scalar => scalar.Value,
            _ => null,
        };

        static string FormatPair(string name, YamlMapping pairs)
        {
            var text = pairs.TextOf(name) ?? "";
            return $"{name}={(Secrets.IsSecret(name, text) ? Secrets.MaskText : text)}";
        }
    }

    /// <summary>Converts the file to JSON. Returns an empty string if the text is not a YAML mapping.</summary>
    public static string AsJson(string text) => TryParseMapping(text) is { } file ? $"{YamlJson.ToJson(file)}" : "";

    /// <summary>
    /// Returns the file with the values under <c>params</c> replaced and without comments, or null if it is not a
    /// mapping.
    /// </summary>
    /// <param name="replace">Returns the new value for the name and value of a parameter.</param>
    public static string? WithParameters(string text, Func<string, string, string> replace) =>
        TryParseMapping(text) is { } file ? YamlWriter.Write(WithParameters(file, replace)) : null;

    /// <summary>Passes every value that may be a secret through <paramref name="replace"/>, to mask it.</summary>
    internal static YamlMapping WithParameters(YamlMapping file, Func<string, string, string> replace)
    {
        // The Boolean parameter of the local functions is true anywhere below a key whose values may be secrets.
        return ReplaceInMapping(WithoutExtensionKeys(file), isInSecretSection: false);

        // Drop the top-level "x-" keys, which only hold YAML anchors. A secret there has no key that would reveal it.
        static YamlMapping WithoutExtensionKeys(YamlMapping root) =>
            root with { Entries = [.. root.Entries.Where(each => !ClusterFileReader.IsExtension(each.Key.Value))] };

        YamlMapping ReplaceInMapping(YamlMapping mapping, bool isInSecretSection) =>
            mapping with { Entries = [.. mapping.Entries.Select(each => ReplaceInEntry(each, isInSecretSection))] };

        YamlEntry ReplaceInEntry(YamlEntry entry, bool isInSecretSection)
        {
            var key = entry.Key.Value;
            // A file with errors may have a password anywhere. The key 'token' is a timeout, and no secret.
            var isMisplacedPassword = Resources.ParameterName.IsPassword(key) && key != "token";
            var isSectionWithSecrets = key is "params" or "exec" or "recipients" or EnvironmentText.Key;
            var mayBeSecret = isInSecretSection || isMisplacedPassword || isSectionWithSecrets;
            return entry with { Value = ReplaceInNode(entry.Value, key, mayBeSecret) };
        }

        YamlNode ReplaceInNode(YamlNode node, string name, bool isInSecretSection) => node switch
        {
            YamlMapping mapping => ReplaceInMapping(mapping, isInSecretSection),
            YamlSequence list =>
                list with { Items = [.. list.Items.Select(each => ReplaceInNode(each, name, isInSecretSection))] },
            YamlScalar scalar when isInSecretSection => scalar with { Value = replace(name, scalar.Value) },
            _ => node,
        };
    }

    /// <summary>
    /// Finds the definitions of the cluster properties in the JSON schema. The middle <c>properties</c> is the key of
    /// the cluster file, and the other two are the keyword of JSON Schema.
    /// </summary>
    private static JsonElement FindPropertyDefinitions(JsonElement schema) => schema.GetProperty("definitions")
        .GetProperty("cluster").GetProperty("properties").GetProperty("properties").GetProperty("properties");

    /// <summary>Parses YAML and ignores its errors. Returns null if the text is not a mapping.</summary>
    internal static YamlMapping? TryParseMapping(string text)
    {
        var source = new SourceText(fileName: "", text);
        return YamlTree.Read(source, new Diagnostics(source)) as YamlMapping;
    }
}
