using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Adds a resource to a cluster file.</summary>
/// <param name="Words">See <see cref="ResourceWords"/>.</param>
public sealed record CreateResource(string Id, string Agent, IReadOnlyList<string> Words) : FileEdit
{
    internal override EditFault? Change(ref YamlMapping file)
    {
        if (WhyTaken(file, Id, Agent) is { } taken) return taken;
        var words = new ResourceWords(new MappingBuilder().Add("id", Id).Add("agent", Agent).Mapping);
        if (words.Apply(Words) is { } wrong) return EditFault.Misread(wrong);
        var resource = words.Resource;
        file = words.Group == "" ? ResourceTree.Add(file, resource) : ResourceTree.AddTo(words.Group, file, resource);
        return null;
    }

    /// <summary>
    /// Returns an error if the id is in use, and else null. If the agents differ, the advice is to delete the resource,
    /// because an update cannot change a mistyped agent.
    /// </summary>
    internal static EditFault? WhyTaken(YamlMapping file, string id, string agent)
    {
        if (ResourceTree.Find(file, id) is not { } present) return null;
        var remedy = present.TextOf("agent") is { Length: > 0 } other && other != agent
            ? $"to replace its agent {other}, first run 'ocf resource delete {id}'"
            : $"'ocf resource update {id}' changes it";
        return new EditFault(EditFaultKind.Exists, $"there is a resource '{id}' already; {remedy}");
    }
}

/// <summary>Changes settings of a resource. An empty value resets a setting to its default.</summary>
/// <param name="Words">See <see cref="ResourceWords"/>.</param>
public sealed record UpdateResource(string Id, IReadOnlyList<string> Words) : FileEdit
{
    internal override EditFault? Change(ref YamlMapping file)
    {
        var wrong = default(string);
        var changed = ResourceTree.Replace(file, Id, resource =>
        {
            var words = new ResourceWords(resource);
            wrong = words.Apply(Words);
            if (wrong is null && words.Group != "") wrong = "a resource cannot go to another group";
            return words.Resource;
        });
        if (changed is null) return ResourceTree.Unknown(file, Id);
        file = changed;
        return EditFault.Misread(wrong);
    }
}

/// <summary>Removes a resource or group from a cluster file, together with its constraints.</summary>
public sealed record DeleteResource(string Id) : FileEdit
{
    internal override EditFault? Change(ref YamlMapping file)
    {
        var id = ResourceTree.CloneNamed(file, Id) ?? Id;
        if (ResourceTree.Replace(file, id, _ => null) is not { } changed) return ResourceTree.Unknown(file, id);
        file = WithoutReferences(changed, file);
        return null;
    }

    /// <summary>
    /// Returns the changed file without the constraints and tag entries that name resources which the change deleted.
    /// </summary>
    internal static YamlMapping WithoutReferences(YamlMapping changed, YamlMapping previous)
    {
        // Constraints and tags may name the instances of a globally unique clone or a bundle.
        var instances =
            from id in ResourceTree.IdsOf(previous).Except(ResourceTree.IdsOf(changed))
            from stem in (string[])[id, $"{id}-ip"]
            from number in Enumerable.Range(0, UniqueClone.MostInstances)
            select $"{stem}-{number}";
        string[] gone = [.. ResourceTree.IdsOf(previous).Concat(instances).Except(ResourceTree.IdsOf(changed))];
        var file = ConstraintTree.Without(changed, gone);
        if (file.Find("tags") is not YamlMapping tags) return file;
        foreach (var (tag, members) in tags.Entries)
            if (members is YamlSequence list && list.Items.Any(IsGone))
                tags = tags.With(tag.Value, list with { Items = [.. list.Items.Where(item => !IsGone(item))] });
        return file.With("tags", tags);

        bool IsGone(YamlNode item) => item is YamlScalar word && gone.Contains(word.Value);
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
        if (ResourceTree.Replace(file, Id, found => found.Put("id", MappingBuilder.Word(NewId))) is not { } changed)
            return ResourceTree.Unknown(file, Id);
        if (Id == NewId) return null;
        if (ids.Contains(NewId)) return new EditFault(EditFaultKind.Exists, $"there is a resource '{NewId}' already");
        if (Names.CheckReferable(NewId, "resource's id") is { } wrong) return EditFault.Misread(wrong);

        // The instances of a globally unique clone or a bundle are named after it, so references to them change too,
        // unless another resource has that id. The empty suffix stands for the resource itself.
        var instanceSuffixes = Enumerable.Range(0, UniqueClone.MostInstances)
            .SelectMany(number => new[] { $"-{number}", $"-ip-{number}" })
            .Where(ending => !ids.Contains(Id + ending));
        var renamed = instanceSuffixes.Append("").ToDictionary(ending => Id + ending, ending => NewId + ending);
        file = ConstraintTree.Renamed(changed, renamed);
        if (file.Find("tags") is YamlMapping tags)
        {
            var renamedTags = tags;
            foreach (var tag in tags.Entries) renamedTags = InList(renamedTags, tag.Key.Value);
            file = file.With("tags", renamedTags);
        }

        if (file.ItemsOf("fencing") is [_, ..] devices)
        {
            var updated = devices.Select(each => each is YamlMapping device ? InList(device, "resources") : each);
            file = file.PutItems("fencing", [.. updated]);
        }

        return null;

        // Returns the same mapping if no item changes, so that its formatting is preserved.
        YamlMapping InList(YamlMapping mapping, string key) =>
            mapping.Find(key) is YamlSequence list && list.Items.Any(item => !ReferenceEquals(Of(item), item))
                ? mapping.With(key, list with { Items = [.. list.Items.Select(Of)] })
                : mapping;

        YamlNode Of(YamlNode item) =>
            item is YamlScalar word && renamed.TryGetValue(word.Value, out var id) ? MappingBuilder.Word(id) : item;
    }
}
