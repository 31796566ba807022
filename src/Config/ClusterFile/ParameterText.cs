using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Reads and writes <c>params</c>: the parameters of an agent, in the order of the file.</summary>
internal static class ParameterText
{
    public static IReadOnlyList<KeyValuePair<string, string>> Read(ValueReader values, YamlNode? node)
    {
        if (values.Mapping(node, "'params'") is not { } mapping) return [];
        var parameters = new List<KeyValuePair<string, string>>();
        foreach (var (key, value) in mapping.Mapping.Entries)
        {
            // The key NAME@file gives the path of a file that holds the value. The agent sees only NAME.
            var name = ParameterName.ForAgent(key.Value);
            var isFromFile = name != key.Value;
            if (!IsValidName(key.Value))
                values.Diagnostics.Error(
                    key.Place,
                    Codes.BadName,
                    $"'{key.Value}' cannot be a parameter's name: use letters, digits and '_'");
            if (values.Scalar(value, $"parameter '{key.Value}'") is { } text)
            {
                if (text.Value.Contains('\0'))
                    values.Diagnostics.Error(
                        text.Place,
                        Codes.BadName,
                        $"parameter '{key.Value}' holds a zero character, which no agent can be given");
                else if (isFromFile && !text.Value.StartsWith('/'))
                    values.Diagnostics.Error(
                        text.Place, Codes.BadName, $"'{key.Value}' must be an absolute path, such as /etc/ocf/{name}");
                else if (isFromFile && mapping.Mapping.Find(name) is not null)
                    values.Diagnostics.Error(
                        key.Place, Codes.BadName, $"'{name}' and '{key.Value}' are the same parameter; remove one");
                else parameters.Add(new KeyValuePair<string, string>(key.Value, text.Value));
            }
        }

        return parameters;
    }

    public static MappingBuilder Write(IReadOnlyList<KeyValuePair<string, string>> parameters)
    {
        var builder = new MappingBuilder();
        foreach (var (key, value) in parameters) builder.Add(key, value);
        return builder;
    }

    /// <summary>
    /// Returns whether the key is a valid parameter name. The name becomes an environment variable of a shell script.
    /// </summary>
    public static bool IsValidName(string key)
    {
        var name = ParameterName.ForAgent(key);
        return name != "" && name.All(each => char.IsAsciiLetterOrDigit(each) || each is '_' or '-');
    }
}
