using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Adds a resource to a cluster file.</summary>
/// <param name="Words">See <see cref="ResourceSettingsParser"/>.</param>
public sealed record CreateResource(string Id, string Agent, IReadOnlyList<string> Words) : FileEdit
{
    internal override EditFault? Change(ref YamlMapping file)
    {
        if (CheckIdIsFree(file, Id, Agent) is { } conflict) return conflict;
        var parser = new ResourceSettingsParser(new MappingBuilder().Add("id", Id).Add("agent", Agent).Mapping);
        if (parser.Apply(Words) is { } error) return EditFault.Misread(error);
        var resource = parser.Resource;
        file = parser.Group == ""
            ? ResourceTree.Add(file, resource)
            : ResourceTree.AddToGroup(parser.Group, file, resource);
        return null;
    }

    /// <summary>
    /// Returns an error if the id is in use, and else null. If the agents differ, the advice is to delete the resource,
    /// because an update cannot change a mistyped agent.
    /// </summary>
    internal static EditFault? CheckIdIsFree(YamlMapping file, string id, string agent)
    {
        if (ResourceTree.Find(file, id) is not { } existing) return null;
        var remedy = existing.TextOf("agent") is { Length: > 0 } existingAgent && existingAgent != agent
            ? $"to replace its agent {existingAgent}, first run 'ocf resource delete {id}'"
            : $"'ocf resource update {id}' changes it";
        return new EditFault(EditFaultKind.Exists, $"there is a resource '{id}' already; {remedy}");
    }
}

/// <summary>Changes settings of a resource. An empty value resets a setting to its default.</summary>
/// <param name="Words">See <see cref="ResourceSettingsParser"/>.</param>
public sealed record UpdateResource(string Id, IReadOnlyList<string> Words) : FileEdit
{
    internal override EditFault? Change(ref YamlMapping file)
    {
        var error = default(string);
        var changed = ResourceTree.Replace(file, Id, resource =>
        {
            var parser = new ResourceSettingsParser(resource);
            error = parser.Apply(Words);
            if (error is null && parser.Group != "") error = "a resource cannot go to another group";
            return parser.Resource;
        });
        if (changed is null) return ResourceTree.CreateUnknownResourceFault(file, Id);
        file = changed;
        // Misread turns a message into a syntax fault, and null into null, which means success.
        return EditFault.Misread(error);
    }
}

/// <summary>Removes a resource or group from a cluster file, together with its constraints.</summary>
public sealed record DeleteResource(string Id) : FileEdit
{
    internal override EditFault? Change(ref YamlMapping file)
    {
        var id = ResourceTree.ResolveCloneName(file, Id) ?? Id;
        if (ResourceTree.Replace(file, id, _ => null) is not { } changed)
            return ResourceTree.CreateUnknownResourceFault(file, id);
        file = WithoutReferences(changed, file);
        return null;
    }

    /// <summary>
    /// Returns the changed file without the constraints and tag entries that name resources which the change deleted.
    /// </summary>
    internal static YamlMapping WithoutReferences(YamlMapping changed, YamlMapping previous)
    {
        // Constraints and tags may name the instances of a globally unique clone or a bundle, such as web-0, or the
        // address of a bundle's instance, such as web-ip-0. So list all such ids that a deleted resource may have had.
        var instances =
            from id in ResourceTree.IdsOf(previous).Except(ResourceTree.IdsOf(changed))
            from stem in (string[])[id, $"{id}-ip"]
            from number in Enumerable.Range(0, UniqueClone.MostInstances)
            select $"{stem}-{number}";
        string[] deletedIds = [.. ResourceTree.IdsOf(previous).Concat(instances).Except(ResourceTree.IdsOf(changed))];
        var file = ConstraintTree.WithoutResources(changed, deletedIds);
        if (file.Find("tags") is not YamlMapping tags) return file;
        foreach (var (tag, members) in tags.Entries)
            if (members is YamlSequence list && list.Items.Any(IsDeleted))
                tags = tags.With(tag.Value, list with { Items = [.. list.Items.Where(item => !IsDeleted(item))] });
        return file.With("tags", tags);

        bool IsDeleted(YamlNode item) => item is YamlScalar word && deletedIds.Contains(word.Value);
    }
}

/// <summary>
/// Gives a resource or group another id, also in the constraints, tags and fence devices that name it.
/// </summary>
internal sealed record RenameResource(string Id, string NewId) : FileEdit
{
    internal override EditFault? Change(ref YamlMapping file)
    {
        var ids = ResourceTree.IdsOf(file).ToHashSet();
        if (ResourceTree.Replace(file, Id, found => found.Put("id", MappingBuilder.CreateScalar(NewId)))
            is not { } changed)
            return ResourceTree.CreateUnknownResourceFault(file, Id);
        if (Id == NewId) return null;
        if (ids.Contains(NewId)) return new EditFault(EditFaultKind.Exists, $"there is a resource '{NewId}' already");
        if (Names.CheckReferable(NewId, "resource's id") is { } error) return EditFault.Misread(error);

        // The instances of a globally unique clone or a bundle are named after it, as in web-0. So are a bundle's
        // addresses, as in web-ip-0. Rename references to these ids too, except to an id that belongs to another
        // resource. The empty suffix stands for the resource itself.
        var instanceSuffixes = Enumerable.Range(0, UniqueClone.MostInstances)
            .SelectMany(number => new[] { $"-{number}", $"-ip-{number}" })
            .Where(suffix => !ids.Contains(Id + suffix));
        var newIdByOldId = instanceSuffixes.Append("").ToDictionary(suffix => Id + suffix, suffix => NewId + suffix);
        file = ConstraintTree.WithRenamedResources(changed, newIdByOldId);
        if (file.Find("tags") is YamlMapping tags)
        {
            var renamedTags = tags;
            foreach (var tag in tags.Entries) renamedTags = RenameInList(renamedTags, tag.Key.Value);
            file = file.With("tags", renamedTags);
        }

        if (file.ItemsOf("fencing") is [_, ..] devices)
        {
            var updated = devices.Select(each => each is YamlMapping device ? RenameInList(device, "resources") : each);
            file = file.PutItems("fencing", [.. updated]);
        }

        return null;

        // Returns the same mapping if no item changes, so that its formatting is preserved.
        YamlMapping RenameInList(YamlMapping mapping, string key) =>
            mapping.Find(key) is YamlSequence list && list.Items.Any(item => !ReferenceEquals(RenameItem(item), item))
                ? mapping.With(key, list with { Items = [.. list.Items.Select(RenameItem)] })
                : mapping;

        YamlNode RenameItem(YamlNode item) =>
            item is YamlScalar word && newIdByOldId.TryGetValue(word.Value, out var id)
                ? MappingBuilder.CreateScalar(id)
                : item;
    }
}
