using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Reads the resources of a CIB (Pacemaker's XML configuration), and merges each template into the resources that use
/// it.
/// </summary>
/// <remarks>
/// <c>IgnoreAttributes</c> marks XML attributes as deliberately unused, so that they are not reported as unsupported,
/// and returns the element. A "block" is one set of name-value pairs.
/// </remarks>
internal sealed class ResourceReader(AttributeReader attributeReader, CibElement? configuration, bool isFromPacemaker3)
{
    private readonly Dictionary<string, CibElement> _templates = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<string>> _usersByTemplate = new(StringComparer.Ordinal);

    /// <summary>
    /// The ids of the resources that use each template. A constraint that names a template applies to all of them.
    /// </summary>
    public IEnumerable<KeyValuePair<string, IReadOnlyList<string>>> Templates =>
        _usersByTemplate.Select(pair => KeyValuePair.Create(pair.Key, (IReadOnlyList<string>)pair.Value));

    public List<ResourceDefinition> Read()
    {
        var section = configuration?.ReadChild("resources");
        foreach (var template in section?.ReadChildren("template") ?? []) _templates[template.Id] = template;
        var elements = section?.ReadChildren("primitive", "group", "clone", "master", "bundle") ?? [];
        return [.. elements.Select(ReadResource)];
    }

    private ResourceDefinition ReadResource(CibElement element) => element.IgnoreAttributes("description").Name switch
    {
        "primitive" => ReadPrimitive(element),
        "group" => ReadGroupOrClone(element, ResourceKind.Group),
        "bundle" => new ResourceDefinition(ResourceKind.Bundle, element.Id)
        {
            Meta = attributeReader.ReadBlocks(element, "meta_attributes"),
            Children = [.. element.ReadChildren("primitive").Select(ReadResource)],
            Container = ContainerReader.Read(element),
        },
        _ => ReadGroupOrClone(element, ResourceKind.Clone),
    };

    private ResourceDefinition ReadGroupOrClone(CibElement element, ResourceKind kind)
    {
        var meta = attributeReader.ReadBlocks(element, "meta_attributes");
        // 'master' is the older form of a promotable clone.
        if (element.Name == "master") meta = [.. meta, CreateBlock("promotable", "true")];
        if (kind == ResourceKind.Clone && isFromPacemaker3 && IsUniqueByDefault(meta))
            meta = [.. meta, CreateBlock("globally-unique", "true")];
        return new ResourceDefinition(kind, element.Id)
        {
            Meta = meta,
            Parameters = attributeReader.ReadBlocks(element, "instance_attributes"),
            Children = [.. element.ReadChildren("primitive", "group").Select(ReadResource)],
        };
    }

    /// <summary>
    /// Whether a clone gets Pacemaker 3's default: it is globally unique if a node may run several of its instances.
    /// </summary>
    private bool IsUniqueByDefault(IReadOnlyList<AttributeBlock> meta)
    {
        var values =
            meta.Concat(attributeReader.ReadBlocks(configuration?.ReadChild("rsc_defaults"), "meta_attributes"))
                .SelectMany(block => block.Values).ToLookup(pair => pair.Key, pair => pair.Value);
        if (values.Contains("globally-unique")) return false;
        // Pacemaker writes this count in its notation for scores.
        var instancesPerNode = Written.Score(values["clone-node-max"].FirstOrDefault("1"));
        return instancesPerNode > 1;
    }

    private static AttributeBlock CreateBlock(string name, string value) =>
        new(Id: "", Score: 0, Rule: null, [KeyValuePair.Create(name, value)]);

    private ResourceDefinition ReadPrimitive(CibElement element)
    {
        CibElement? template = null;
        if (element["template"] is { } name && _templates.TryGetValue(name, out template))
        {
            if (!_usersByTemplate.TryGetValue(name, out var users))
            {
                users = [];
                _usersByTemplate[name] = users;
            }

            users.Add(element.Id);
        }

        IReadOnlyList<AttributeBlock> OwnAndTemplateBlocks(string kind) =>
            [.. attributeReader.ReadBlocks(element, kind), .. attributeReader.ReadBlocks(template, kind)];
        var ownOperations = ReadOperations(element);
        return new ResourceDefinition(ResourceKind.Primitive, element.Id)
        {
            Class = element["class"] ?? template?["class"] ?? "",
            Provider = element["provider"] ?? template?["provider"] ?? "",
            Type = element["type"] ?? template?["type"] ?? "",
            Meta = OwnAndTemplateBlocks("meta_attributes"),
            Parameters = OwnAndTemplateBlocks("instance_attributes"),
            Utilization = OwnAndTemplateBlocks("utilization"),
            Operations =
            [
                .. ownOperations,
                // The template contributes only the operations that the resource does not define itself.
                .. ReadOperations(template).Where(operation => !ownOperations.Exists(
                    ownOperation => ownOperation.Name == operation.Name && ownOperation.Role == operation.Role)),
            ],
        };
    }

    private List<OperationDefinition> ReadOperations(CibElement? element) =>
        element?.ReadChild("operations") is not { } list
            ? []
            : [.. list.IgnoreAttributes("id").ReadChildren("op").Select(ReadOperation)];

    private OperationDefinition ReadOperation(CibElement element) =>
        attributeReader.RecordOrigin(element, new OperationDefinition(
            element.IgnoreAttributes("description", "start-delay", "interval-origin", "record-pending").Id,
            element.GetText("name"),
            ReadIntervalMilliseconds(element),
            AttributeReader.ReadRole(element, "role"),
            element.ParseAttribute("enabled", CibValue.ParseBoolean) ?? true,
            element["on-fail"],
            element["timeout"],
            attributeReader.ReadBlocks(element, "meta_attributes"))
        {
            Parameters = attributeReader.ReadBlocks(element, "instance_attributes"),
        });

    /// <summary>Reads an operation's interval. A text that is not a valid duration is parsed leniently.</summary>
    private static long ReadIntervalMilliseconds(CibElement operation)
    {
        if (operation.ParseAttribute("interval", CibValue.ParseDuration) is { } interval)
            return (long)interval.TotalMilliseconds;
        return Math.Clamp(Written.Milliseconds(operation.Peek("interval") ?? ""), 0, int.MaxValue);
    }
}
