using System.Xml.Linq;

namespace Ocf.Client;

/// <summary>Builds an agent's XML meta-data (RA API 1.1, "Resource Agent Meta-Data").</summary>
internal static class AgentMetaData
{
    public static XElement Build(
        string name, string description, IEnumerable<ResourceParameter> parameters, IEnumerable<string> actions,
        TimeSpan timeout) =>
        new(
            "resource-agent",
            new XAttribute("name", name),
            new XElement("version", "1.1"),
            CreateDescriptions(description),
            new XElement("parameters", parameters.Select(Build)),
            new XElement("actions", actions.Select(action => BuildAction(action, timeout))));

    private static XElement BuildAction(string action, TimeSpan timeout) => new(
        "action",
        new XAttribute("name", action),
        new XAttribute("timeout", $"{(long)Math.Ceiling(timeout.TotalSeconds)}s"),
        action == "monitor" ? new XAttribute("interval", "10s") : null);

    private static XElement Build(ResourceParameter parameter) => new(
        "parameter",
        new XAttribute("name", parameter.Name),
        new XAttribute("required", parameter.Default is null ? 1 : 0),
        new XAttribute("reloadable", parameter.IsReloadable ? 1 : 0),
        parameter.IsUnique ? new XAttribute("unique-group", parameter.Name) : null,
        CreateDescriptions(parameter.Description),
        new XElement(
            "content",
            new XAttribute("type", "string"),
            parameter.Default is null ? null : new XAttribute("default", parameter.Default)));

    private static XElement[] CreateDescriptions(string text) =>
        [new("longdesc", new XAttribute("lang", "en"), text), new("shortdesc", new XAttribute("lang", "en"), text)];
}
