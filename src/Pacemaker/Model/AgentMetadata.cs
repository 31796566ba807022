using System.Xml.Linq;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>The meta-data of a resource agent: its parameters and its recommended timeouts.</summary>
internal sealed class AgentMetadata(XElement root)
{
    private readonly XElement _root = root;

    public IEnumerable<string> Parameters => GetElements("parameters", "parameter").Select(each => NameOf(each));

    /// <summary>
    /// The required parameters, except those that have a default. Some agents mark such parameters as required too.
    /// </summary>
    public IEnumerable<string> RequiredParameters =>
        from each in GetElements("parameters", "parameter")
        where each.Attribute("required")?.Value == "1"
            && each.Element("content")?.Attribute("default")?.Value is null or ""
        select NameOf(each);

    /// <summary>
    /// Returns the minimum timeout in milliseconds that the agent advises for an action, preferring the entry for the
    /// given role. Returns null if the agent has no such action, or gives no timeout.
    /// </summary>
    public long? TimeoutOf(string action, Role role)
    {
        var entries = GetElements("actions", "action").Where(each => NameOf(each) == action).ToList();
        var bestEntry = entries.Find(each => RoleOf(each) == role) ?? entries.FirstOrDefault();
        return bestEntry?.Attribute("timeout") is { } timeout ? Written.Milliseconds(timeout.Value) : null;
    }

    private IEnumerable<XElement> GetElements(string list, string name) => _root.Element(list)?.Elements(name) ?? [];

    private static Role RoleOf(XElement action) =>
        CibValue.ParseRole(action.Attribute("role")?.Value ?? "") ?? Role.Unknown;

    private static string NameOf(XElement element) => element.Attribute("name")?.Value ?? "";
}
