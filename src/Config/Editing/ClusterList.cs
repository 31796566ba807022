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
        Read(text) is { } file ? [.. ConstraintTree.Describe(file)] : [];

    public static IReadOnlyList<PropertyValue> PropertiesOf(string text)
    {
        var given = Read(text)?.Find("properties") as YamlMapping;
        using var schema = JsonDocument.Parse(EmbeddedFile.Schema);
        return
        [
            .. from each in PropertiesIn(schema.RootElement).EnumerateObject()
               let value = given?.Find(each.Name) switch
               {
                   YamlSequence list => string.Join(',', list.Items.OfType<YamlScalar>().Select(item => item.Value)),
                   YamlMapping pairs => string.Join(
                       ' ', pairs.Entries.Select(pair => Describe(pair.Key.Value, pairs))),
                   var other => (other as YamlScalar)?.Value,
               }
               select new PropertyValue(
                   each.Name, value ?? $"{each.Value.GetProperty("default")}".ToLowerInvariant(), value is not null,
                   each.Value.GetProperty("description").GetString() ?? ""),
        ];

        static string Describe(string name, YamlMapping pairs)
        {
            var value = pairs.TextOf(name) ?? "";
            return $"{name}={(Secrets.IsSecret(name, value) ? Secrets.Masked : value)}";
        }
    }

    /// <summary>Converts the file to JSON. Returns an empty string if the text is not a YAML mapping.</summary>
    public static string AsJson(string text) => Read(text) is { } file ? $"{YamlJson.ToJson(file)}" : "";

    /// <summary>
    /// Returns the file with the values under <c>params</c> replaced and without comments, or null if it is not a
    /// mapping.
    /// </summary>
    /// <param name="replace">Returns the new value for the name and value of a parameter.</param>
    public static string? WithParameters(string text, Func<string, string, string> replace) =>
        Read(text) is { } file ? YamlWriter.Write(WithParameters(file, replace)) : null;

    internal static YamlMapping WithParameters(YamlMapping file, Func<string, string, string> replace)
    {
        return InMapping(Settings(file), isParameter: false);

        // Drop the extension keys: whether an anchored value is a secret shows only where it is used.
        static YamlMapping Settings(YamlMapping root) =>
            root with { Entries = [.. root.Entries.Where(each => !ClusterFileReader.IsExtension(each.Key.Value))] };

        YamlMapping InMapping(YamlMapping mapping, bool isParameter) => mapping with
        {
            Entries =
            [
                .. from each in mapping.Entries
                   let key = each.Key.Value
                   // A file with errors may have a password anywhere. The key 'token' is a timeout, and no secret.
                   let isMisplaced = Resources.ParameterName.IsPassword(key) && key != "token"
                   let mayBeSecret = isParameter || isMisplaced
                       || key is "params" or "exec" or "recipients" or EnvironmentText.Key
                   select each with { Value = In(each.Value, key, mayBeSecret) },
            ],
        };

        YamlNode In(YamlNode node, string name, bool isParameter) => node switch
        {
            YamlMapping mapping => InMapping(mapping, isParameter),
            YamlSequence list => list with { Items = [.. list.Items.Select(each => In(each, name, isParameter))] },
            YamlScalar scalar when isParameter => scalar with { Value = replace(name, scalar.Value) },
            _ => node,
        };
    }

    private static JsonElement PropertiesIn(JsonElement schema) => schema.GetProperty("definitions")
        .GetProperty("cluster").GetProperty("properties").GetProperty("properties").GetProperty("properties");

    internal static YamlMapping? Read(string text)
    {
        var source = new SourceText(fileName: "", text);
        return YamlTree.Read(source, new Diagnostics(source)) as YamlMapping;
    }
}
