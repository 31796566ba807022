using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>Reads the <c>attributes</c> of a node.</summary>
internal static class NodeAttributesText
{
    public static IReadOnlyList<KeyValuePair<string, string>> Read(ValueReader values, YamlNode? node, string nodeName)
    {
        if (values.Mapping(node, "'attributes'") is not { } mapping) return [];
        var attributes = new List<KeyValuePair<string, string>>();
        foreach (var (key, value) in mapping.Mapping.Entries)
        {
            if (Check(nodeName, key.Value) is { } nameError)
                values.Diagnostics.Error(key.Place, Codes.BadName, nameError);
            else if (values.Scalar(value, $"attribute '{key.Value}'") is { } text)
                attributes.Add(KeyValuePair.Create(key.Value, text.Value));
        }

        return attributes;
    }

    /// <summary>Returns why a cluster file may not set this attribute on the node, or null if it may.</summary>
    public static string? Check(string nodeName, string name) =>
        new AttributeName(AttributeName.Permanent, nodeName, name) switch
        {
            { IsValid: false } => $"'{name}' cannot be an attribute's name: use a short one without '/'",
            { Name: "standby" or "maintenance" } => $"'{name}' is a command; remove it, and run 'ocf node {name}'",
            { PromotedResource: { } id } => $"the agent sets '{name}'; write a location of 'promoted {id}' instead",
            { Name: "shutdown" or "terminate" or ['#', ..] }
                when !name.StartsWith("#health", StringComparison.Ordinal) =>
                $"the cluster sets '{name}' itself; choose another name",
            _ => null,
        };
}
