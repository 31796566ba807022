namespace Ocf.Scenarios;

/// <summary>
/// Reads <c>templates</c> and <c>tags</c>, and expands references to them. Each names a set of resources: those that
/// use the template, or those that the tag lists. Both are only shorthand, and do not appear in the configuration.
/// </summary>
internal sealed class ResourceSets(ValueReader values)
{
    private readonly Dictionary<string, YamlMapping> _templates = new(StringComparer.Ordinal);
    private readonly OrderedDictionary<string, (Place Place, List<string> Members)> _sets = new(StringComparer.Ordinal);

    /// <summary>Returns the members of the tag or template with that id, or else the id itself.</summary>
    public IReadOnlyList<string> Resolve(string id) => _sets.TryGetValue(id, out var set) ? set.Members : [id];

    public bool Contains(string id) => _sets.ContainsKey(id);

    public void ReadTemplates(YamlNode? node)
    {
        foreach (var item in values.List(node, "'templates'"))
        {
            if (values.MappingWithId(item, "template") is not { } template) continue;
            template.Require("agent");
            if (template.Get("template") is { } nested)
                values.Diagnostics.Error(
                    nested.Place, Codes.Contradiction, "a template cannot have a template; write its settings out");
            // Store the template without its id, which resources must not inherit. Put with null removes a key.
            if (values.Scalar(template.Require("id"), "'id'") is { } id && TryDeclare(id))
                _templates.Add(id.Value, template.Mapping.Put("id", null));
        }
    }

    /// <summary>
    /// Returns the resource merged with its template, if it names one, and records it as a member of that template's
    /// set.
    /// </summary>
    public YamlNode ApplyTemplate(YamlNode item)
    {
        if (item is not YamlMapping resource || resource.Find("template") is not { } templateNode) return item;
        resource = resource.Put("template", null);
        if (values.Scalar(templateNode, "'template'") is not { Value: var id }) return resource;
        if (!_templates.TryGetValue(id, out var template))
        {
            values.Diagnostics.Error(
                templateNode.Place, Codes.UnknownResource,
                $"unknown template '{id}'.{Suggestion.For(id, _templates.Keys)}");
            return resource;
        }

        _sets[id].Members.Add(resource.TextOf("id"));
        return Merge(resource, template);
    }

    /// <summary>Reads <c>tags</c>. <paramref name="ids"/> holds the ids of all resources and groups.</summary>
    public void ReadTags(YamlNode? node, IReadOnlyList<string> ids)
    {
        var resourceIds = ids.ToHashSet();
        foreach (var (tag, members) in values.Mapping(node, "'tags'")?.Mapping.Entries ?? [])
        {
            if (!TryDeclare(tag)) continue;
            foreach (var item in values.List(members, $"tag '{tag.Value}'"))
            {
                if (values.Scalar(item, "a resource") is not { Value: var id }) continue;
                if (resourceIds.Contains(id)) _sets[tag.Value].Members.Add(id);
                else
                    values.Diagnostics.Error(
                        item.Place, Codes.UnknownResource,
                        $"unknown resource '{id}'.{values.Diagnostics.Suggest(id, ids)}");
            }
        }

        // No tag or template may have the id of a resource.
        foreach (var (name, set) in _sets.Where(each => resourceIds.Contains(each.Key)))
            values.Diagnostics.Error(set.Place, Codes.DuplicateName, $"'{name}' is the id of a resource already");
    }

    /// <summary>
    /// Registers an empty set under the id, and reports an invalid name. Returns false if the id is already in use.
    /// </summary>
    private bool TryDeclare(YamlScalar id)
    {
        if (Names.CheckReferable(id.Value, "tag's or template's id") is { } nameError)
            values.Diagnostics.Error(id.Place, Codes.BadName, nameError);
        if (_sets.TryAdd(id.Value, (id.Place, []))) return true;
        values.Diagnostics.Error(id.Place, Codes.DuplicateName, $"'{id.Value}' is a template already");
        return false;
    }

    /// <summary>Adds the template's entries that the resource lacks. Nested mappings are merged recursively.</summary>
    private static YamlMapping Merge(YamlMapping resource, YamlMapping template)
    {
        foreach (var entry in template.Entries)
            resource = (resource.Find(entry.Key.Value), entry.Value) switch
            {
                (null, _) => resource with { Entries = [.. resource.Entries, entry] },
                (YamlMapping ownValue, YamlMapping templateValue) =>
                    resource.With(entry.Key.Value, Merge(ownValue, templateValue)),
                _ => resource,
            };
        return resource;
    }
}
