using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>
/// Resolves the references between crm shell statements, which may come in any order. It moves resources into their
/// containers, assigns ids and resolves <c>id-ref</c> attributes.
/// </summary>
/// <remarks>
/// A "pair" is an <c>nvpair</c> element, and a "set" is an element that contains pairs. <c>CibWord.FindSourceWord</c>
/// returns the word of the text from which an element was parsed, so that errors can give its position.
/// </remarks>
internal static class CrmLinker
{
    /// <summary>How many characters of its owner's id a generated id may repeat.</summary>
    private const int MaxIdPrefixLength = 200;

    /// <summary>The most fencing levels that <see cref="ExpandUntargetedLevels"/> may create.</summary>
    private const int MaxCopiedLevels = 1000;

    private static readonly string[] ElementsNeedingIds =
    [
        "cluster_property_set", "instance_attributes", "meta_attributes", "utilization", "nvpair", "op", "rule",
        "expression", "date_expression", "date_spec", "duration", "resource_set", "fencing-level", "port-mapping",
        "storage-mapping", "recipient", "attribute", "rsc_expression", "op_expression",
    ];

    public static void Link(XElement configuration)
    {
        foreach (var resources in configuration.Elements("resources")) NestMembers(resources);
        ExpandUntargetedLevels(configuration);
        AddIds(configuration);
        ResolveReferences(configuration);
    }

    private static string GetId(XElement element) => element.Attribute("id")?.Value ?? "";

    /// <summary>Moves each resource into the group, clone or bundle that refers to it.</summary>
    private static void NestMembers(XElement resources)
    {
        var allResources = resources.Elements().ToList();
        var byId = allResources.ToLookup(GetId);
        // A reference is a placeholder that the parser has put where a container names a member. It can also be a copy:
        // a container that is printed as XML repeats its members, which also have statements of their own.
        var references = allResources.Elements().Where(IsReference).ToList();
        // Detach all resources. After that, a resource has a parent only once it has been moved into a container.
        resources.RemoveNodes();
        foreach (var reference in references)
        {
            var word = CibWord.FindSourceWord(reference);
            var id = GetId(reference);
            var containerKind = reference.Parent?.Name.LocalName;
            var member =
                byId[id].FirstOrDefault() ?? throw word.CreateFault($"no statement defines the resource '{id}'");
            if (member.Parent is { } currentContainer)
                throw word.CreateFault($"'{id}' is part of '{GetId(currentContainer)}' already");
            // Any container may hold a primitive, and a clone (formerly "master") may also hold a group.
            var memberKind = $"{member.Name}";
            var isPrimitiveInContainer = memberKind == "primitive" && containerKind != "primitive";
            var isGroupInClone = memberKind == "group" && containerKind is "clone" or "master";
            var isAllowed = isPrimitiveInContainer || isGroupInClone;
            if (!isAllowed) throw word.CreateFault($"a {containerKind} cannot contain the {member.Name} '{id}'");
            reference.ReplaceWith(member);
        }

        resources.Add(allResources.FindAll(each => each.Parent is null));

        bool IsReference(XElement child) =>
            child.Name == CrmResources.ReferenceElementName
            || (child.Name.LocalName is "primitive" or "group" && byId.Contains(GetId(child)));
    }

    /// <summary>
    /// Repeats each fencing level that has no target for every node. If the text has no nodes, or the copies would be
    /// too many, the level gets a pattern that matches any name instead.
    /// </summary>
    private static void ExpandUntargetedLevels(XElement configuration)
    {
        var nodes = configuration.Elements("nodes").Elements().Attributes("uname").ToList();
        var levels = configuration.Elements("fencing-topology").Elements().Where(level => !HasTarget(level)).ToList();
        var copyCount = (long)nodes.Count * levels.Count;
        if (copyCount is 0 or > MaxCopiedLevels)
        {
            levels.ForEach(level => level.SetAttributeValue("target-pattern", ".*"));
            return;
        }

        levels[0].AddBeforeSelf(
            from node in nodes
            from level in levels
            select CibWord.FindSourceWord(level).CreateElement(
                "fencing-level", ("target", node.Value), ("index", level.Attribute("index")?.Value),
                ("devices", level.Attribute("devices")?.Value)));
        levels.Remove();
    }

    /// <summary>Whether a fencing level selects its nodes: by name, by pattern or by attribute.</summary>
    private static bool HasTarget(XElement level) =>
        level.Attributes().Any(each => $"{each.Name}".StartsWith("target", StringComparison.Ordinal));

    /// <summary>
    /// Gives sets and pairs the ids that the crm shell would generate, because a reference may use those ids.
    /// </summary>
    public static void AddIds(XElement configuration)
    {
        var usedIds = configuration.Descendants().Select(GetId).ToHashSet();
        var suffix = 0;
        foreach (var element in configuration.Descendants()
            .Where(each => ElementsNeedingIds.Contains(each.Name.LocalName)))
        {
            if ((element.Attribute("id") ?? element.Attribute("id-ref")) is not null) continue;
            // The id is OWNER-NAME, where the owner is the nearest ancestor with an id. A number makes it unique.
            var owner = element.Ancestors().Select(GetId).FirstOrDefault(each => each != "", "cib");
            var name = element.Attribute("name")?.Value ?? element.Name.LocalName;
            var stem = $"{owner[..Math.Min(owner.Length, MaxIdPrefixLength)]}-{name}";
            var id = stem;
            while (!usedIds.Add(id)) id = $"{stem}-{suffix++}";
            element.SetAttributeValue("id", id);
        }
    }

    /// <summary>
    /// Resolves each <c>id-ref</c>. Its value may be the id of the target, the id of the target's parent (such as a
    /// resource), or the name of a pair if only one pair has that name.
    /// </summary>
    private static void ResolveReferences(XElement configuration)
    {
        var byId = configuration.Descendants().ToLookup(GetId);
        var byName = configuration.Descendants("nvpair").ToLookup(each => each.Attribute("name")?.Value);
        // The total length of the copied values. It is limited, because many references can repeat one long value.
        var copiedLength = 0;
        foreach (var element in configuration.Descendants())
        {
            if (element.Attribute("id-ref") is not { Value: var id } reference) continue;
            var word = CibWord.FindSourceWord(element);
            if (element.HasElements)
                throw word.CreateFault("a reference cannot have content of its own; remove one of them");
            var elementsWithId = byId[id];
            var uniquePairWithName = byName[id].Count() == 1 ? byName[id] : [];
            var candidates = elementsWithId.Concat(elementsWithId.Elements()).Concat(uniquePairWithName);
            // The target must be of the same kind as the referring element, and must not be a reference itself.
            var target =
                candidates.FirstOrDefault(each => each.Name == element.Name && each.Attribute("id-ref") is null)
                    ?? throw word.CreateFault(
                        $"the text does not define '{id}'; use the output of 'cibadmin --query' instead");
            if (GetId(target) == "") target.SetAttributeValue("id", $"{id}-{target.Name}");

            // Point the reference at the target's real id.
            reference.Value = GetId(target);
            var isPairWithOwnName = element.Name == "nvpair" && element.Attribute("name") is not null;
            if (!isPairWithOwnName) continue;
            // Such a pair shares only the value, so replace its reference with a copy of that value.
            reference.Remove();
            element.SetAttributeValue("value", target.Attribute("value")?.Value);
            copiedLength += target.Attribute("value")?.Value.Length ?? 0;
            if (copiedLength > CibText.MaxLength)
                throw word.CreateFault("the references of the text expand to more than 4 MiB");
        }
    }
}
