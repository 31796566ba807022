using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>Reads the resources of a CIB, and merges each template into the resources that use it.</summary>
internal sealed class ResourceReader(AttributeReader sets, CibElement? configuration, bool isOfPacemaker3)
{
    private readonly Dictionary<string, CibElement> _templates = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<string>> _made = new(StringComparer.Ordinal);

    /// <summary>
    /// The ids of the resources that use each template. A constraint that names a template applies to all of them.
    /// </summary>
    public IEnumerable<KeyValuePair<string, IReadOnlyList<string>>> Templates =>
        _made.Select(pair => KeyValuePair.Create(pair.Key, (IReadOnlyList<string>)pair.Value));

    public List<ResourceDefinition> Read()
    {
        var all = configuration?.Child("resources");
        foreach (var template in all?.Children("template") ?? []) _templates[template.Id] = template;
        var elements = all?.Children("primitive", "group", "clone", "master", "bundle") ?? [];
        return [.. elements.Select(Resource)];
    }

    private ResourceDefinition Resource(CibElement element) => element.IgnoreAttributes("description").Name switch
    {
        "primitive" => Primitive(element),
        "group" => Outer(element, ResourceKind.Group),
        "bundle" => new ResourceDefinition(ResourceKind.Bundle, element.Id)
        {
            Meta = sets.Blocks(element, "meta_attributes"),
            Children = [.. element.Children("primitive").Select(Resource)],
            Container = ContainerReader.Read(element),
        },
        _ => Outer(element, ResourceKind.Clone),
    };

    private ResourceDefinition Outer(CibElement element, ResourceKind kind)
    {
        var meta = sets.Blocks(element, "meta_attributes");
        if (element.Name == "master") meta = [.. meta, Single("promotable", "true")];
        if (kind == ResourceKind.Clone && isOfPacemaker3 && IsUniqueByDefault(meta))
            meta = [.. meta, Single("globally-unique", "true")];
        return new ResourceDefinition(kind, element.Id)
        {
            Meta = meta,
            Parameters = sets.Blocks(element, "instance_attributes"),
            Children = [.. element.Children("primitive", "group").Select(Resource)],
        };
    }

    /// <summary>
    /// Whether a clone gets Pacemaker 3's default: it is globally unique if a node may run several of its instances.
    /// </summary>
    private bool IsUniqueByDefault(IReadOnlyList<AttributeBlock> meta)
    {
        var values = meta.Concat(sets.Blocks(configuration?.Child("rsc_defaults"), "meta_attributes"))
            .SelectMany(block => block.Values).ToLookup(pair => pair.Key, pair => pair.Value);
        return !values.Contains("globally-unique") && Written.Score(values["clone-node-max"].FirstOrDefault("1")) > 1;
    }

    private static AttributeBlock Single(string name, string value) =>
        new(Id: "", Score: 0, Rule: null, [KeyValuePair.Create(name, value)]);

    private ResourceDefinition Primitive(CibElement element)
    {
        CibElement? template = null;
        if (element["template"] is { } name && _templates.TryGetValue(name, out template))
        {
            if (!_made.TryGetValue(name, out var made))
            {
                made = [];
                _made[name] = made;
            }

            made.Add(element.Id);
        }

        IReadOnlyList<AttributeBlock> Both(string kind) =>
            [.. sets.Blocks(element, kind), .. sets.Blocks(template, kind)];
        var own = Operations(element);
        return new ResourceDefinition(ResourceKind.Primitive, element.Id)
        {
            Class = element["class"] ?? template?["class"] ?? "",
            Provider = element["provider"] ?? template?["provider"] ?? "",
            Type = element["type"] ?? template?["type"] ?? "",
            Meta = Both("meta_attributes"),
            Parameters = Both("instance_attributes"),
            Utilization = Both("utilization"),
            Operations =
            [
                .. own,
                // The template contributes only the operations that the resource does not define itself.
                .. Operations(template).Where(operation => !own.Exists(
                    mine => mine.Name == operation.Name && mine.Role == operation.Role)),
            ],
        };
    }

    private List<OperationDefinition> Operations(CibElement? element) =>
        element?.Child("operations") is not { } list
            ? []
            : [.. list.IgnoreAttributes("id").Children("op").Select(Operation)];

    private OperationDefinition Operation(CibElement element) => sets.From(element, new OperationDefinition(
        element.IgnoreAttributes("description", "start-delay", "interval-origin", "record-pending").Id,
        element.Text("name"),
        (long?)element.Value("interval", CibValue.Time)?.TotalMilliseconds
            ?? Math.Clamp(Written.Milliseconds(element.Peek("interval") ?? ""), 0, int.MaxValue),
        AttributeReader.Role(element, "role"),
        element.Value("enabled", CibValue.Flag) ?? true,
        element["on-fail"],
        element["timeout"],
        sets.Blocks(element, "meta_attributes"))
    {
        Parameters = sets.Blocks(element, "instance_attributes"),
    });
}
