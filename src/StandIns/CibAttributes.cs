using System.Xml;
using System.Xml.Linq;
using Ocf.Groups;

namespace Ocf.StandIns;

/// <summary>
/// Reads and writes attributes in a CIB (Pacemaker's XML document of configuration and status). Maps each attribute
/// scope to its place in the XML.
/// </summary>
/// <remarks>
/// An attribute is an <c>nvpair</c> element. Its parent is called the set, and the parent of the set is the owner, as
/// in <c>node/instance_attributes/nvpair</c>. For a cluster option, <c>AttributeName.Owner</c> names the set instead.
/// <c>GetOrAdd(name, "id", value)</c> returns the first child of that name, or creates one with that id.
/// </remarks>
internal static class CibAttributes
{
    // The scopes that exist in addition to AttributeName.Transient and AttributeName.Permanent.
    public const string OptionsScope = "crm_config";
    public const string NodeUtilization = "utilization";
    public const string ResourceUtilization = "resource-utilization";

    /// <summary>The owner of options for which the caller names no set.</summary>
    public const string DefaultSet = "default";

    private const string DefaultSetId = "cib-bootstrap-options";

    public static IEnumerable<ListedAttribute> Read(XElement cib) =>
        from pair in cib.Descendants("nvpair")
        let name = ReadAttributeName(pair)
        where name is not null
        select new ListedAttribute(name.Value, pair.Get("value"));

    public static string? Find(this IEnumerable<ListedAttribute> attributes, AttributeName name) =>
        attributes.FirstOrDefault(each => each.Name == name)?.Value;

    /// <summary>Replaces an attribute's value, or removes the attribute if the value is null.</summary>
    /// <returns>False if the CIB has no place for the attribute.</returns>
    public static bool TryWrite(XElement cib, AttributeName name, string? value)
    {
        if (GetOrAddSet(cib, name) is not { Parent: { } owner } set) return false;
        // Remove the attribute from all of the owner's sets of this kind, because it may be in another than the first.
        owner.Elements(set.Name).Elements("nvpair").Where(pair => ReadAttributeName(pair) == name).Remove();
        if (value is null) return true;
        var xmlSafeName =
            string.Concat(name.Name.Select(character => XmlConvert.IsNCNameChar(character) ? character : '.'));
        var id = $"{set.Get("id")}-{xmlSafeName}";
        set.Add(CibXml.Create(
            "nvpair", "id", id, "name", ReplaceInvalidXmlChars(name.Name), "value", ReplaceInvalidXmlChars(value)));
        return true;
    }

    /// <summary>Converts the XML id of a set of cluster options to the owner in an attribute's name.</summary>
    public static string OwnerOfSet(string id) => id == DefaultSetId ? DefaultSet : id;

    /// <summary>The inverse of <see cref="OwnerOfSet"/>.</summary>
    public static string IdOfSet(string owner) => owner == DefaultSet ? DefaultSetId : owner;

    private static string ReplaceInvalidXmlChars(string text) =>
        string.Concat(
            text.Select(character => XmlConvert.IsXmlChar(character) || char.IsSurrogate(character) ? character : ' '));

    /// <summary>
    /// Derives the attribute's name from where an <c>nvpair</c> stands in the CIB. Returns null if it is no attribute.
    /// </summary>
    private static AttributeName? ReadAttributeName(XElement pair)
    {
        if (pair.Parent is not { } set) return null;
        if (set.Parent is not { } owner) return null;
        if (owner.Parent is not { } ownerParent) return null;
        var key = pair.Get("name");
        return (owner.Name.LocalName, set.Name.LocalName) switch
        {
            // The node's name is on the node_state element around transient_attributes.
            ("transient_attributes", _) => new AttributeName(AttributeName.Transient, ownerParent.Get("uname"), key),
            ("node", "utilization") => new AttributeName(NodeUtilization, owner.Get("uname"), key),
            ("node", _) => new AttributeName(AttributeName.Permanent, owner.Get("uname"), key),
            ("primitive", "utilization") => new AttributeName(ResourceUtilization, owner.Get("id"), key),
            (OptionsScope, _) => new AttributeName(OptionsScope, OwnerOfSet(set.Get("id")), key),
            _ => null,
        };
    }

    /// <summary>
    /// Returns the element that holds the attribute, and creates it if needed. Returns null if the CIB lacks the owner.
    /// </summary>
    private static XElement? GetOrAddSet(XElement cib, AttributeName name)
    {
        var node = cib.Section("nodes").Elements().FirstOrDefault(each => each.Get("uname") == name.Owner);
        var nodeId = node?.Get("id") ?? "";
        return name.Scope switch
        {
            AttributeName.Transient => cib.GetOrAdd("status").Elements("node_state").FindById(nodeId)
                ?.GetOrAdd("transient_attributes", "id", nodeId)
                    .GetOrAdd("instance_attributes", "id", $"status-{nodeId}"),
            AttributeName.Permanent => node?.GetOrAdd("instance_attributes", "id", $"nodes-{nodeId}"),
            NodeUtilization => node?.GetOrAdd("utilization", "id", $"nodes-{nodeId}-utilization"),
            ResourceUtilization =>
                CibXml.ResourcesIn(cib)
                    .FindById(name.Owner)?.GetOrAdd("utilization", "id", $"{name.Owner}-utilization"),
            OptionsScope => cib.Section(OptionsScope).Elements().FindById(IdOfSet(name.Owner))
                ?? cib.Section(OptionsScope).AddChild(CibXml.Create("cluster_property_set", "id", IdOfSet(name.Owner))),
            _ => null,
        };
    }
}
